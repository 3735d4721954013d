package io.peerlink.server.edge.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import io.peerlink.log.v1.Command;
import io.peerlink.log.v1.SendMessage;
import io.peerlink.log.v1.SessionRequests;
import io.peerlink.protocol.v1.ClientFrame;
import io.peerlink.protocol.v1.CursorAck;
import io.peerlink.protocol.v1.Error;
import io.peerlink.protocol.v1.ErrorCode;
import io.peerlink.protocol.v1.MarkRead;
import io.peerlink.protocol.v1.Request;
import io.peerlink.protocol.v1.Requests;
import io.peerlink.protocol.v1.RouterFrame;
import io.peerlink.protocol.v1.Subscribe;
import io.peerlink.server.edge.auth.Principal;
import io.peerlink.server.submit.OutcomeCallback;
import io.peerlink.statemachine.Outcome;
import io.peerlink.statemachine.Rejection;
import io.peerlink.statemachine.StateView.InboxPage;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests cursor acks that arrive while another is in flight. The test supplies the pushes and the log's outcomes. */
final class AttachedSessionTest extends EdgeFixture {
    private static final long BOGUS = 1_000_000;

    private final AttachedSession session = new AttachedSession(
            context, mapper, new FrameWriter(client), Principal.ofKey("bob").inSession(1), () -> {});

    @BeforeEach
    void subscribe() {
        session.onFrame(ClientFrame.newBuilder()
                .setSubscribe(Subscribe.newBuilder().setCredit(1))
                .build());
        session.push(new InboxPage(List.of(), 5, false));
    }

    @Test
    void invalidAckDoesNotReplaceValidOne() {
        ack(3);
        assertThat(nextInLog()).isEqualTo(3);
        ack(BOGUS);
        ack(-1);
        ack(5);

        log.answer(new Outcome.CursorAdvanced(3));

        assertThat(nextInLog()).isEqualTo(5);
        log.answer(new Outcome.CursorAdvanced(5));
        assertThat(nextInLog()).isGreaterThan(BOGUS);
        log.answer(new Outcome.Refused(Rejection.CURSOR_BEYOND_HEAD));
        await().untilAsserted(() -> assertThat(errors()).hasSize(1));
        assertThat(errors().get(0).getCode()).isEqualTo(ErrorCode.CURSOR_BEYOND_HEAD);
        assertThat(errors().get(0).getHint()).isEqualTo("confirm only what was delivered");
        assertThat(client.ended).as("the session stays open").isNotDone();
    }

    @Test
    void streamClosedForInvalidRequestsIsCounted() {
        session.onFrame(ClientFrame.newBuilder()
                .setRequests(Requests.getDefaultInstance())
                .build());

        assertThat(errors()).extracting(Error::getCode).containsExactly(ErrorCode.PROTOCOL_VIOLATION);
        assertThat(meters.get("peerlink.streams.ended")
                        .tag("code", "PROTOCOL_VIOLATION")
                        .counter()
                        .count())
                .isEqualTo(1);
    }

    @Test
    void validAcksAreCoalescedIntoHighest() {
        ack(1);
        assertThat(nextInLog()).isEqualTo(1);
        ack(2);
        ack(4);
        ack(3);

        log.answer(new Outcome.CursorAdvanced(1));

        assertThat(nextInLog()).isEqualTo(4);
        log.answer(new Outcome.CursorAdvanced(4));
        ack(5);
        assertThat(nextInLog()).as("nothing else waited").isEqualTo(5);
    }

    @Test
    void ackBeyondPushedEntriesIsSubmittedToLog() {
        ack(5);
        assertThat(nextInLog()).isEqualTo(5);
        ack(7);

        log.answer(new Outcome.CursorAdvanced(5));

        assertThat(nextInLog()).isEqualTo(7);
    }

    @Test
    void readMarkWaitsForAckThatNeedsSeveralCommands() {
        session.push(new InboxPage(List.of(), 25_000, false));
        ack(25_000);
        assertThat(nextInLog()).isEqualTo(25_000);
        session.onFrame(ClientFrame.newBuilder()
                .setRequests(Requests.newBuilder()
                        .setFirstSequence(1)
                        .addRequests(Request.newBuilder()
                                .setMarkRead(MarkRead.newBuilder().setConversation("alice~bob"))))
                .build());

        log.answer(new Outcome.CursorAdvanced(10_000));
        assertThat(nextInLog()).isEqualTo(25_000);
        assertThat(client.sent).as("the paused client gets a heartbeat").anyMatch(RouterFrame::hasOutcomes);
        log.answer(new Outcome.CursorAdvanced(20_000));
        assertThat(nextInLog()).isEqualTo(25_000);
        log.answer(new Outcome.CursorAdvanced(25_000));

        await().until(batcher::appendNext);
        assertThat(log.batch()
                        .getCommands(0)
                        .getSessionRequests()
                        .getRequests(0)
                        .hasMarkRead())
                .isTrue();
    }

    @Test
    void sendsGoingAwayWhileBatcherIsOverfull() {
        ByteString body = ByteString.copyFrom(new byte[1 << 20]);
        Command large = Command.newBuilder()
                .setSessionRequests(SessionRequests.newBuilder()
                        .addRequests(io.peerlink.log.v1.Request.newBuilder()
                                .setSendMessage(SendMessage.newBuilder().addBodies(body))))
                .build();
        int frames = (int) (2 * config.raft().waitingBytes() / body.size());
        for (int i = 0; i < frames; i++) {
            assertThat(batcher.isOverfull()).isFalse();
            batcher.submit("crowd" + i, large, new IgnoredOutcome());
        }

        session.onFrame(ClientFrame.newBuilder()
                .setRequests(Requests.newBuilder().setFirstSequence(1).addRequests(Request.newBuilder()))
                .build());

        assertThat(client.sent.get(client.sent.size() - 1).getGoingAway().getReason())
                .contains("raft.waiting-bytes");
        assertThat(client.ended).isDone();
    }

    private static final class IgnoredOutcome implements OutcomeCallback {
        @Override
        public void onOutcome(Outcome outcome) {}

        @Override
        public void onUnknown(String reason, Optional<String> leaderAddress) {}
    }

    private void ack(long inboxSequence) {
        session.onFrame(ClientFrame.newBuilder()
                .setCursorAck(CursorAck.newBuilder().setInboxSequence(inboxSequence))
                .build());
    }

    /** Waits for the next entry and returns its cursor. */
    private long nextInLog() {
        await().until(batcher::appendNext);
        assertThat(log.batch().getCommandsCount()).isOne();
        return log.batch().getCommands(0).getAdvanceCursor().getInboxSequence();
    }
}
