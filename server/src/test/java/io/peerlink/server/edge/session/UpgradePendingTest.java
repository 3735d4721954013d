package io.peerlink.server.edge.session;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import io.peerlink.protocol.v1.ClientFrame;
import io.peerlink.protocol.v1.CreateTokenRequest;
import io.peerlink.protocol.v1.ErrorCode;
import io.peerlink.protocol.v1.ExpireDeliveries;
import io.peerlink.protocol.v1.InboxRange;
import io.peerlink.protocol.v1.RegisterRequest;
import io.peerlink.protocol.v1.Request;
import io.peerlink.protocol.v1.Requests;
import io.peerlink.protocol.v1.RevokeTokenRequest;
import io.peerlink.protocol.v1.SubmitRequest;
import io.peerlink.server.edge.account.TokenHandler;
import io.peerlink.server.edge.auth.Principal;
import io.peerlink.server.edge.protocol.RequestMapper;
import io.peerlink.server.edge.request.SubmitHandler;
import io.peerlink.server.format.FormatRaiser;
import io.peerlink.statemachine.Formats;
import io.peerlink.statemachine.Outcome;
import io.peerlink.statemachine.Rejection;
import io.peerlink.statemachine.StateView.InboxPage;
import java.util.List;
import java.util.Map;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

/** Requests that need a newer log format, before and after the raise. */
final class UpgradePendingTest extends EdgeFixture {
    private final AttachedSession session = new AttachedSession(
            context, mapper, new FrameWriter(client), Principal.ofKey("bob").inSession(1), () -> {});

    @Test
    void newRequestGetsRetryableErrorNamingOldRoutersBeforeRaise() {
        new FormatRaiser(
                        format, batcher, () -> Map.of("n2", completedFuture(10), "n3", completedFuture(Formats.NEWEST)))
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
    void expiryIsAdvertisedAndLoggedAfterRaise() {
        session.push(new InboxPage(List.of(), 1, false));
        appliedFormat.set(Formats.SESSION_DELIVERY);
        session.push(new InboxPage(List.of(), 2, false));

        assertThat(client.sent.get(0).getDeliveries().getClockMs()).isZero();
        assertThat(client.sent.get(1).getDeliveries().getClockMs()).isPositive();
        assertThat(logged(1, 1_000).hasExpireDeliveries()).isTrue();
    }

    @Test
    void refusesExpiryOfMoreThanAThousandEntries() {
        appliedFormat.set(Formats.SESSION_DELIVERY);

        assertThat(logged(1, 1_001).getRefused().getRejection()).isEqualTo(Rejection.BAD_REQUEST.number());
    }

    @Test
    void everyMessageOfASendWithHeadersWaitsForFormat12() {
        appliedFormat.set(Formats.SESSION_DELIVERY);
        Request.Builder request = Request.newBuilder();
        request.getSendBuilder()
                .setTo("alice")
                .addBodies(ByteString.EMPTY)
                .addBodies(ByteString.EMPTY)
                .addHeadersBuilder()
                .setName("trace");

        session.onFrame(ClientFrame.newBuilder()
                .setRequests(Requests.newBuilder().setFirstSequence(1).addRequests(request))
                .build());
        await().until(batcher::appendNext);

        var logged = log.batch().getCommands(0).getSessionRequests().getRequests(0);
        assertThat(logged.hasRefused()).isTrue();
        assertThat(logged.getChecksumsCount()).isEqualTo(2);
    }

    @Test
    void aSendWithoutReceiptsWaitsForFormat12() {
        Request.Builder request = Request.newBuilder();
        request.getSendBuilder().setTo("alice").setNoReceipts(true);
        assertThat(RequestMapper.formatOf(Principal.ofKey("alice"), request.build()))
                .isEqualTo(Formats.TOKENS_AND_HEADERS);
        appliedFormat.set(Formats.TOKENS_AND_HEADERS);

        session.onFrame(ClientFrame.newBuilder()
                .setRequests(Requests.newBuilder().setFirstSequence(1).addRequests(request))
                .build());

        await().until(batcher::appendNext);
        var logged = log.batch().getCommands(0).getSessionRequests().getRequests(0);
        assertThat(logged.getSendMessage().getNoReceipts()).isTrue();
    }

    @Test
    void noTokenCommandEntersTheLogBeforeFormat12() {
        leadership.gained(1);
        appliedFormat.set(Formats.SESSION_DELIVERY);
        Principal bob = Principal.ofKey("bob").inSession(1);
        TokenHandler tokens =
                new TokenHandler(writes, context.random(), config.limits().tokensPerPeer());

        assertThat(List.<ThrowingCallable>of(
                        () -> tokens.register(
                                RegisterRequest.newBuilder().setName("carol").build(), null, false),
                        () -> tokens.create(bob, CreateTokenRequest.getDefaultInstance()),
                        () -> tokens.revoke(
                                bob,
                                RevokeTokenRequest.newBuilder()
                                        .setId("0".repeat(16))
                                        .build(),
                                false),
                        () -> new SubmitHandler(
                                        writes,
                                        new NoReads(),
                                        context.signals(),
                                        context.observer(),
                                        Runnable::run,
                                        config.limits().bodyBytes())
                                .submit(bob, SubmitRequest.getDefaultInstance())))
                .allSatisfy(call -> assertThatThrownBy(call).hasMessageStartingWith("UPGRADE_PENDING"));
        assertThat(batcher.appendNext()).isFalse();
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
