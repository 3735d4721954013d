package io.peerlink.server.edge.session;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.peerlink.protocol.v1.ClientFrame;
import io.peerlink.protocol.v1.ErrorCode;
import io.peerlink.protocol.v1.Request;
import io.peerlink.protocol.v1.Requests;
import io.peerlink.server.edge.auth.Principal;
import io.peerlink.server.format.FormatRaiser;
import io.peerlink.statemachine.Formats;
import io.peerlink.statemachine.Outcome;
import io.peerlink.statemachine.Rejection;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Requests that need a newer log format, before and after the raise. */
final class UpgradePendingTest extends EdgeFixture {
    private final AttachedSession session = new AttachedSession(
            context, mapper, new FrameWriter(client), Principal.ofKey("bob").inSession(1), () -> {});

    @Test
    void newRequestGetsRetryableErrorNamingOldRoutersBeforeRaise() {
        appliedFormat.set(Formats.VERSION_0_7);
        new FormatRaiser(
                        format, batcher, () -> Map.of("n2", completedFuture(19), "n3", completedFuture(Formats.NEWEST)))
                .setLeading(true);

        assertThat(logged(withTopic()).getRefused().getRejection()).isEqualTo(Rejection.RATE_LIMITED.number());
        log.answer(new Outcome.Settled(
                List.of(new Outcome.RequestRun(1, 1, new Outcome.RequestResult.Refused(Rejection.RATE_LIMITED)))));

        await().until(() -> !client.sent.isEmpty());
        var error = client.sent.get(0).getOutcomes().getRuns(0).getRefused();
        assertThat(error.getCode()).isEqualTo(ErrorCode.UPGRADE_PENDING);
        assertThat(error.getRetryable()).isTrue();
        assertThat(error.getMessage()).contains("format 19", "format 18", "n2").doesNotContain("n3");
    }

    @Test
    void newRequestIsLoggedAfterRaise() {
        assertThat(logged(withTopic()).hasCreateGroup()).isTrue();
    }

    @Test
    void refusesExpiryOfMoreThanAThousandEntries() {
        Request.Builder request = Request.newBuilder();
        request.getExpireDeliveriesBuilder().addRangesBuilder().setFirst(1).setLast(1_001);

        assertThat(logged(request).getRefused().getRejection()).isEqualTo(Rejection.BAD_REQUEST.number());
    }

    private static Request.Builder withTopic() {
        Request.Builder request = Request.newBuilder();
        request.getCreateGroupBuilder().setGroup("club").setTopic("News");
        return request;
    }

    private io.peerlink.log.v1.Request logged(Request.Builder request) {
        session.onFrame(ClientFrame.newBuilder()
                .setRequests(Requests.newBuilder().setFirstSequence(1).addRequests(request))
                .build());
        await().until(batcher::appendNext);
        return log.batch().getCommands(0).getSessionRequests().getRequests(0);
    }
}
