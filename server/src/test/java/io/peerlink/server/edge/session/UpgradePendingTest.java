package io.peerlink.server.edge.session;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.peerlink.protocol.v1.ClientFrame;
import io.peerlink.protocol.v1.ErrorCode;
import io.peerlink.protocol.v1.ExpireDeliveries;
import io.peerlink.protocol.v1.InboxRange;
import io.peerlink.protocol.v1.Request;
import io.peerlink.protocol.v1.Requests;
import io.peerlink.server.edge.session.SessionRegistry.SessionKey;
import io.peerlink.server.format.FormatRaiser;
import io.peerlink.statemachine.Formats;
import io.peerlink.statemachine.Outcome;
import io.peerlink.statemachine.Rejection;
import io.peerlink.statemachine.StateView.InboxPage;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A request that needs log format 11, before and after the raise. */
final class UpgradePendingTest extends EdgeFixture {
    private final AttachedSession session =
            new AttachedSession(context, mapper, new FrameWriter(client), new SessionKey("bob", 1), () -> {});

    @Test
    void beforeTheRaiseItIsRefusedAsRetryableAndNamesTheOldRouters() {
        new FormatRaiser(format, batcher, () -> Map.of("n2", completedFuture(10), "n3", completedFuture(11)))
                .setLeading(true);

        assertThat(logged(1, 1).getRefused().getRejection()).isEqualTo(Rejection.RATE_LIMITED.number());
        log.answer(new Outcome.Settled(
                List.of(new Outcome.RequestRun(1, 1, new Outcome.RequestResult.Refused(Rejection.RATE_LIMITED)))));

        await().until(() -> !client.sent.isEmpty());
        var error = client.sent.get(0).getOutcomes().getRuns(0).getRefused();
        assertThat(error.getCode()).isEqualTo(ErrorCode.UPGRADE_PENDING);
        assertThat(error.getRetryable()).isTrue();
        assertThat(error.getMessage()).contains("format 11", "format 10", "n2").doesNotContain("n3");
    }

    @Test
    void afterTheRaiseItIsAnnouncedAndLogged() {
        session.push(new InboxPage(List.of(), 1, false));
        appliedFormat.set(Formats.SESSION_DELIVERY);
        session.push(new InboxPage(List.of(), 2, false));

        assertThat(client.sent.get(0).getDeliveries().getClockMs()).isZero();
        assertThat(client.sent.get(1).getDeliveries().getClockMs()).isPositive();
        assertThat(logged(1, 1_000).hasExpireDeliveries()).isTrue();
    }

    @Test
    void moreThanAThousandEntriesAreRefused() {
        appliedFormat.set(Formats.SESSION_DELIVERY);

        assertThat(logged(1, 1_001).getRefused().getRejection()).isEqualTo(Rejection.BAD_REQUEST.number());
    }

    private io.peerlink.log.v1.Request logged(long first, long last) {
        session.onFrame(ClientFrame.newBuilder()
                .setRequests(Requests.newBuilder()
                        .setFirstSequence(1)
                        .addRequests(Request.newBuilder()
                                .setExpireDeliveries(ExpireDeliveries.newBuilder()
                                        .addRanges(InboxRange.newBuilder()
                                                .setFirst(first)
                                                .setLast(last)))))
                .build());
        await().until(batcher::appendNext);
        return log.batch().getCommands(0).getSessionRequests().getRequests(0);
    }
}
