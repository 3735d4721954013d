package io.peerlink.server.edge.session;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.peerlink.log.v1.Command;
import io.peerlink.log.v1.Tick;
import io.peerlink.protocol.v1.ClientFrame;
import io.peerlink.protocol.v1.CursorAck;
import io.peerlink.protocol.v1.MarkRead;
import io.peerlink.protocol.v1.Request;
import io.peerlink.protocol.v1.Requests;
import io.peerlink.protocol.v1.Subscribe;
import io.peerlink.server.edge.auth.Principal;
import io.peerlink.server.submit.OutcomeCallback;
import io.peerlink.statemachine.Outcome;
import io.peerlink.statemachine.StateView.InboxEntry;
import io.peerlink.statemachine.StateView.InboxPage;
import io.peerlink.statemachine.StateView.MessagesView;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests when a confirmation waits to share the log entry of another command. */
final class SharedEntryTest extends EdgeFixture {
    private final AttachedSession session = new AttachedSession(
            context, mapper, new FrameWriter(client), Principal.ofKey("bob").inSession(1), () -> {});
    private Instant now = Instant.ofEpochSecond(1_000_000);

    @BeforeEach
    void subscribe() {
        time = () -> now;
        session.onFrame(ClientFrame.newBuilder()
                .setSubscribe(Subscribe.newBuilder().setCredit(1))
                .build());
    }

    @Test
    void confirmationSharesTheEntryOfTheNextCommand() {
        chat(10);
        confirmMessage(1);
        assertThat(batcher.appendNext()).isFalse();

        submit("ann");

        assertThat(nextEntry()).containsExactly(Command.KindCase.ADVANCE_CURSOR, Command.KindCase.TICK);
    }

    @Test
    void confirmationOfAMessageWaitsAtMost30Ms() {
        chat(10);
        confirmMessage(1);

        assertWaits(30);
    }

    @Test
    void confirmationOfAReceiptWaitsAtMost250Ms() throws Exception {
        chat(10);
        confirmMessage(1);
        assertWaits(30);
        log.answer(new Outcome.CursorAdvanced(1));
        awaitReplies();
        chat(10);
        session.push(new InboxPage(List.of(), 2, false));
        ack(2);

        assertWaits(250);
    }

    @Test
    void confirmationDoesNotWaitIfCommandsAreRare() {
        chat(100);
        confirmMessage(1);

        assertThat(batcher.appendNext()).isTrue();
    }

    @Test
    void confirmationDoesNotWaitAfterTheChatHasEnded() {
        chat(10);
        now = now.plusSeconds(1);
        confirmMessage(1);

        assertThat(batcher.appendNext()).isTrue();
    }

    /** Such senders may be waiting for this very confirmation. */
    @Test
    void confirmationDoesNotWaitForBusySenders() {
        commands(1, number -> "sender" + number % 8);
        confirmMessage(1);

        assertThat(batcher.appendNext()).isTrue();
    }

    @Test
    void secondConfirmationEndsTheWaitAndDoesNotWait() throws Exception {
        chat(10);
        confirmMessage(1);
        confirmMessage(2);

        assertThat(nextEntry()).containsExactly(Command.KindCase.ADVANCE_CURSOR);
        log.answer(new Outcome.CursorAdvanced(1));
        awaitReplies();
        assertThat(nextEntry()).containsExactly(Command.KindCase.ADVANCE_CURSOR);
    }

    @Test
    void readMarkEndsTheWait() {
        chat(10);
        confirmMessage(1);
        session.onFrame(ClientFrame.newBuilder()
                .setRequests(Requests.newBuilder()
                        .setFirstSequence(1)
                        .addRequests(Request.newBuilder()
                                .setMarkRead(MarkRead.newBuilder().setConversation("alice~bob"))))
                .build());

        assertThat(nextEntry()).containsExactly(Command.KindCase.ADVANCE_CURSOR);
    }

    @Test
    void detachEndsTheWait() {
        chat(10);
        confirmMessage(1);
        session.detach(false);

        assertThat(nextEntry()).containsExactly(Command.KindCase.ADVANCE_CURSOR);
    }

    @Test
    void shutdownReportsThatTheOutcomeIsUnknown() {
        chat(10);
        confirmMessage(1);
        batcher.close();

        assertThat(client.ended).succeedsWithin(Duration.ofSeconds(30));
        assertThat(client.sent.get(client.sent.size() - 1).getGoingAway().getReason())
                .contains("shutting down");
    }

    @Test
    void clockThatIsSetBackEndsTheWait() {
        chat(10);
        confirmMessage(1);
        now = now.minusSeconds(3_600);

        assertThat(batcher.appendNext()).isTrue();
    }

    private void assertWaits(long millis) {
        now = now.plusMillis(millis - 1);
        assertThat(batcher.appendNext()).isFalse();
        now = now.plusMillis(1);
        assertThat(nextEntry()).containsExactly(Command.KindCase.ADVANCE_CURSOR);
    }

    /** Commits the commands of many different users. */
    private void chat(long intervalMs) {
        commands(intervalMs, number -> "user" + now.toEpochMilli());
    }

    private void commands(long intervalMs, IntFunction<String> source) {
        for (int number = 0; number < 200; number++) {
            now = now.plusMillis(intervalMs);
            submit(source.apply(number));
            Outcome any = new Outcome.CursorAdvanced(0);
            log.answer(Collections.nCopies(nextEntry().size(), any).toArray(Outcome[]::new));
        }
    }

    private void submit(String source) {
        batcher.submit(
                source, Command.newBuilder().setTick(Tick.getDefaultInstance()).build(), new OutcomeCallback() {
                    @Override
                    public void onOutcome(Outcome outcome) {}

                    @Override
                    public void onUnknown(String reason, Optional<String> leaderAddress) {}
                });
    }

    private void confirmMessage(long sequence) {
        MessagesView message =
                new MessagesView("alice~bob", sequence, "alice", 1, 0, "", List.of(ByteString.copyFromUtf8("hi")));
        session.push(new InboxPage(List.of(new InboxEntry.MessagesEntry(sequence, message)), sequence, false));
        ack(sequence);
    }

    private void ack(long sequence) {
        session.onFrame(ClientFrame.newBuilder()
                .setCursorAck(CursorAck.newBuilder().setInboxSequence(sequence))
                .build());
    }

    private List<Command.KindCase> nextEntry() {
        assertThat(batcher.appendNext()).isTrue();
        return log.batch().getCommandsList().stream().map(Command::getKindCase).toList();
    }
}
