package io.peerlink.integration.sdk;

import static io.peerlink.testing.Timeouts.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.peerlink.client.Encryption;
import io.peerlink.client.ErrorCode;
import io.peerlink.client.Failure;
import io.peerlink.client.HistoryMessage;
import io.peerlink.client.MessageStatus;
import io.peerlink.client.NoReplyException;
import io.peerlink.client.OutgoingMessage;
import io.peerlink.client.PeerLinkClient;
import io.peerlink.client.QueueOptions;
import io.peerlink.client.identity.Identity;
import io.peerlink.integration.support.InProcessRouter;
import io.peerlink.integration.support.SdkFixture;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Request and reply through the SDK. */
@Tag("parallel")
final class RequestReplyIT extends SdkFixture {
    @RegisterExtension
    static final InProcessRouter ROUTER = InProcessRouter.shared();

    RequestReplyIT() {
        super(ROUTER);
    }

    @Test
    void concurrentRequestsGetTheirOwnRepliesAndTheSubscriptionGetsNone() {
        PeerLinkClient caller = connect("many-caller");
        PeerLinkClient service = connect("many-service");
        List<String> received = new CopyOnWriteArrayList<>();
        caller.subscribe(message -> received.add(message.text()));
        service.subscribe(request -> request.reply("re " + request.text()));

        List<CompletableFuture<HistoryMessage>> replies = numbers(200).stream()
                .map(text -> caller.requestAsync(OutgoingMessage.text("many-service", text), PATIENCE))
                .toList();

        assertThat(replies)
                .map(reply -> reply.join().text())
                .isEqualTo(numbers(200).stream().map(text -> "re " + text).toList());
        send(service, caller, "ordinary");
        await().until(() -> received.contains("ordinary"));
        assertThat(received).containsExactly("ordinary");
    }

    @Test
    void unansweredRequestsTakeTurnsAndReportWhetherTheyWereDelivered() {
        PeerLinkClient caller = connect("turn-caller");
        connect("turn-absent");
        connect("turn-service").subscribe(request -> {
            if (request.text().equals("answer")) {
                request.reply("yes");
            }
        });
        List<CompletableFuture<HistoryMessage>> waiting = numbers(150).stream()
                .map(text -> caller.requestAsync(OutgoingMessage.text("turn-absent", text), PATIENCE))
                .toList();

        assertThat(caller.request(OutgoingMessage.text("turn-service", "answer"), Duration.ofSeconds(10))
                        .text())
                .isEqualTo("yes");
        assertThat(caller.pending(Optional.empty()).join().count()).isZero();
        assertThatThrownBy(() -> caller.request(OutgoingMessage.text("turn-service", "ignore"), Duration.ofSeconds(1)))
                .isInstanceOfSatisfying(NoReplyException.class, e -> {
                    assertThat(e.code()).isEqualTo(ErrorCode.REQUEST_TIMED_OUT);
                    assertThat(e.state()).contains(MessageStatus.State.DELIVERED);
                    assertThat(state(caller, e.requestId())).isEqualTo(MessageStatus.State.DELIVERED);
                });
        assertThatThrownBy(() -> caller.request(OutgoingMessage.text("turn-absent", "?"), Duration.ofMillis(300)))
                .isInstanceOfSatisfying(
                        NoReplyException.class,
                        e -> assertThat(e.state().orElseThrow())
                                .isIn(MessageStatus.State.SENT, MessageStatus.State.EXPIRED));
        caller.close();
        assertThat(waiting).allSatisfy(reply -> assertThat(failureOf(reply)).isEqualTo(ErrorCode.CLIENT_CLOSED));
    }

    @Test
    void aHandlerOnASingleThreadCanCallAQueue() {
        ExecutorService single = Executors.newSingleThreadExecutor();
        try {
            PeerLinkClient backend = connect("chain-backend");
            PeerLinkClient front =
                    connect(builder(Identity.generate("chain-front")).callbackExecutor(single));
            backend.queue("chain").create(QueueOptions.defaults()).join();
            front.queue("chain").join().join();
            backend.queue("chain").work(job -> job.reply(job.text() + "!"));
            front.subscribe(request ->
                    request.reply(front.request(OutgoingMessage.text("chain", request.text()), PATIENCE)
                            .text()));

            assertThat(connect("chain-caller")
                            .request(OutgoingMessage.text("chain-front", "hi"), PATIENCE)
                            .text())
                    .isEqualTo("hi!");
        } finally {
            single.shutdown();
        }
    }

    @Test
    void aSealedRequestAcceptsOnlyASealedReply(@TempDir Path keys) {
        PeerLinkClient caller =
                connect(builder(Identity.generate("sealed-caller")).endToEnd(keys));
        PeerLinkClient service =
                connect(builder(Identity.generate("sealed-service")).endToEnd(keys));
        caller.keyPublished().join();
        service.keyPublished().join();
        service.subscribe(request -> {
            if (request.text().equals("sealed")) {
                request.reply("secret");
            } else {
                service.send(OutgoingMessage.text(request.from(), "plain").inReplyTo(request.id()));
            }
        });

        HistoryMessage reply =
                caller.request(OutgoingMessage.text("sealed-service", "sealed").sealed(), PATIENCE);

        assertThat(reply.text()).isEqualTo("secret");
        assertThat(reply.encryption()).isEqualTo(Encryption.VERIFIED);
        assertThat(failureOf(caller.requestAsync(
                        OutgoingMessage.text("sealed-service", "plain").sealed(), PATIENCE)))
                .isEqualTo(ErrorCode.UNVERIFIED_REPLY);
    }

    @Test
    void rejectedAndInvalidRequestsFailAtOnce() {
        PeerLinkClient caller = connect("bad-caller");
        connect("bad-service").subscribe(request -> request.reject("no"));

        assertThatThrownBy(() -> caller.request(OutgoingMessage.text("bad-service", "?"), PATIENCE))
                .isInstanceOfSatisfying(
                        NoReplyException.class, e -> assertThat(e.failure()).contains(new Failure("no", 1)));
        assertThat(failureOf(caller.requestAsync(OutgoingMessage.text("nobody", "?"), PATIENCE)))
                .isEqualTo(ErrorCode.UNKNOWN_NAME);
        assertThatThrownBy(() -> caller.request(OutgoingMessage.text("bad-service", "?"), Duration.ZERO))
                .isInstanceOf(IllegalArgumentException.class);
    }
}
