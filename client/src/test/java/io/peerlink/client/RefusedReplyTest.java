package io.peerlink.client;

import static io.peerlink.protocol.v1.JobAction.JOB_CONFIRM;
import static io.peerlink.protocol.v1.JobAction.JOB_RELEASE;
import static io.peerlink.protocol.v1.JobAction.JOB_RETURN;
import static io.peerlink.testing.Timeouts.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.peerlink.protocol.v1.ClientFrame;
import io.peerlink.protocol.v1.Error;
import io.peerlink.protocol.v1.ExtendLeaseResponse;
import io.peerlink.protocol.v1.JobAction;
import io.peerlink.protocol.v1.LeaseJobsResponse;
import io.peerlink.protocol.v1.Messages;
import io.peerlink.protocol.v1.QueuesGrpc;
import io.peerlink.protocol.v1.SettleJobsResponse;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A temporary refusal of a reply must use no attempt, and must not repeat the handler's work. */
final class RefusedReplyTest extends ClientFixture {
    private static final long MINUTE_MS = 60_000;

    private final FakeRouter router = router("r1");
    private final List<JobAction> results = new CopyOnWriteArrayList<>();
    private final List<ErrorCode> reported = new CopyOnWriteArrayList<>();
    private final CompletableFuture<Void> handlerFailure = new CompletableFuture<>();
    private final AtomicInteger runs = new AtomicInteger();
    private volatile ExtendLeaseResponse extension = ExtendLeaseResponse.getDefaultInstance();

    @BeforeEach
    void supportReplies() {}

    @ParameterizedTest
    @ValueSource(
            strings = {
                "RATE_LIMITED",
                "FANOUT_LIMITED",
                "INBOX_FULL",
                "INBOX_BYTES_FULL",
                "OVERLOADED",
                "STORAGE_LOW",
                "UPGRADE_PENDING"
            })
    void aWorkerRepeatsOnlyItsReply(String code) {
        refuse(code, 0);

        work(start(builder()), MINUTE_MS, 600_000);

        await().until(() -> !results.isEmpty());
        assertThat(results).containsExactly(JOB_CONFIRM);
        assertThat(cluster.accepted()).containsExactly("answer");
        assertThat(runs).hasValue(1);
    }

    @Test
    void aHandlerWaitsForTheStatedTimeAndReportsTheWaitOnce() {
        refuse("RATE_LIMITED", 300);
        refuse("RATE_LIMITED", 1);
        PeerLinkClient client = start(builder()).connect();
        long startNanos = System.nanoTime();

        listen(client, MINUTE_MS);

        await().until(() -> cluster.cursor() == 1 && !reported.isEmpty());
        assertThat(Duration.ofNanos(System.nanoTime() - startNanos)).isGreaterThan(Duration.ofMillis(300));
        assertThat(cluster.accepted()).containsExactly("answer");
        assertThat(reported).containsExactly(ErrorCode.RATE_LIMITED);
    }

    @Test
    void aReplyOutlastsTheRequestTimeoutAndIsSentOnce() {
        router.ignoresRequests = true;
        PeerLinkClient client =
                start(builder().requestTimeout(Duration.ofMillis(100))).connect();
        listen(client, MINUTE_MS);
        await().until(() -> !router.frames(ClientFrame.KindCase.REQUESTS).isEmpty());
        // Requests time out in order, so the reply's timeout has passed once this one fails.
        assertThat(client.sendAsync(OutgoingMessage.text("nobody", "later"))).failsWithin(PATIENCE);

        router.ignoresRequests = false;
        router.breakStreams();

        await().until(() -> cluster.cursor() == 1);
        assertThat(handlerFailure).isNotDone();
        assertThat(cluster.accepted()).containsExactly("answer");
    }

    @Test
    void aPermanentRefusalFailsTheAttempt() {
        cluster.sendRefusals.add(FakeCluster.error(io.peerlink.protocol.v1.ErrorCode.NOT_PERMITTED, "no"));

        work(start(builder()), MINUTE_MS, 600_000);

        await().until(() -> !results.isEmpty());
        assertThat(results).containsExactly(JOB_RELEASE);
    }

    @Test
    void closingTheWorkerReturnsTheJob() {
        refuse("RATE_LIMITED", MINUTE_MS);
        Worker worker = work(start(builder()), 10 * MINUTE_MS, 600_000);
        await().until(() -> !reported.isEmpty());

        assertThat(CompletableFuture.runAsync(worker::close)).succeedsWithin(PATIENCE);

        assertThat(results).containsExactly(JOB_RETURN);
    }

    @Test
    void aCancellationEndsTheWait() {
        refuse("RATE_LIMITED", MINUTE_MS);
        work(start(builder()), 10 * MINUTE_MS, 300);
        await().until(() -> !reported.isEmpty());

        extension = ExtendLeaseResponse.newBuilder().addCancelled(1).build();

        assertThat(errorOf(handlerFailure)).isEqualTo(ErrorCode.MESSAGE_CANCELLED);
    }

    @Test
    void closingTheClientEndsTheWaitWithoutARejection() {
        refuse("RATE_LIMITED", MINUTE_MS);
        PeerLinkClient client = start(builder());
        listen(client, 10 * MINUTE_MS);
        await().until(() -> !reported.isEmpty());

        client.close();

        assertThat(errorOf(handlerFailure)).isEqualTo(ErrorCode.CLIENT_CLOSED);
        assertThat(cluster.executed()).noneMatch(request -> request.hasRejectDelivery());
    }

    @Test
    void theTimeToLiveEndsTheWait() {
        refuse("RATE_LIMITED", MINUTE_MS);

        listen(start(builder()), 100);

        assertThat(errorOf(handlerFailure)).isEqualTo(ErrorCode.RATE_LIMITED);
    }

    @Test
    void aJobWhoseTimeToLiveEndsDuringTheWaitIsReturned() {
        refuse("RATE_LIMITED", MINUTE_MS);

        work(start(builder()), 100, 600_000);

        await().until(() -> !results.isEmpty());
        assertThat(results).containsExactly(JOB_RETURN);
    }

    @Test
    void aReplyDoesNotWaitBeyondItsLimit() {
        refuse("RATE_LIMITED", MINUTE_MS);
        cluster.add(message("alice~bob", 10 * MINUTE_MS).build());

        start(builder()).subscribe(message -> message.reply(new byte[0], OutgoingMessage.TEXT, Duration.ofSeconds(59)));

        assertThat(errorOf(handlerFailure)).isEqualTo(ErrorCode.RATE_LIMITED);
    }

    @Test
    void aSendAndAReplyToAConfirmedMessageFailAtOnce() {
        PeerLinkClient client = start(builder());
        CompletableFuture<IncomingMessage> received = new CompletableFuture<>();
        cluster.add(message("alice~bob", MINUTE_MS).build());
        client.subscribe(received::complete);
        await().until(() -> cluster.cursor() == 1);
        refuse("RATE_LIMITED", 1);
        refuse("RATE_LIMITED", 1);

        assertThatThrownBy(() -> client.send(text("single"))).hasToString(refusalText());
        assertThatThrownBy(() -> received.join().reply("late")).hasToString(refusalText());
    }

    private static String refusalText() {
        return PeerLinkException.class.getName() + ": RATE_LIMITED not now";
    }

    private void refuse(String code, long retryAfterMs) {
        cluster.sendRefusals.add(Error.newBuilder()
                .setCode(io.peerlink.protocol.v1.ErrorCode.valueOf(code))
                .setMessage("not now")
                .setRetryable(true)
                .setRetryAfterMs(retryAfterMs)
                .build());
    }

    private ClientBuilder builder() {
        return builder(router).errorListener(new ErrorListener() {
            @Override
            public void handlerFailed(IncomingMessage message, Throwable error) {
                handlerFailure.completeExceptionally(error);
            }

            @Override
            public void jobFailed(Job job, Throwable error) {
                handlerFailure.completeExceptionally(error);
            }

            @Override
            public void failed(PeerLinkException error) {
                reported.add(error.code());
            }
        });
    }

    private static Messages.Builder message(String conversation, long ttlMs) {
        return Messages.newBuilder()
                .setConversation(conversation)
                .setSender("bob")
                .setFirstSequence(1)
                .setSentAtMs(1)
                .setExpiresAtMs(1 + ttlMs)
                .addBodies(ByteString.EMPTY);
    }

    private void listen(PeerLinkClient client, long ttlMs) {
        cluster.add(message("alice~bob", ttlMs).build());
        client.subscribe(SubscribeOptions.auto().withMaxAttempts(1), message -> message.reply("answer"));
    }

    /** Starts a worker on a queue with one job. */
    private Worker work(PeerLinkClient client, long ttlMs, int leaseMs) {
        AtomicBoolean leased = new AtomicBoolean();
        router.serve(QueuesGrpc.getLeaseJobsMethod(), request -> {
            LeaseJobsResponse.Builder lease = LeaseJobsResponse.newBuilder()
                    .setLeaseId(request.getLeaseId())
                    .setEndsAtMs(leaseMs)
                    .setLeaseMs(leaseMs);
            lease.addJobsBuilder()
                    .setAttempt(1)
                    .setMessages(message("jobs", ttlMs).setGroup("jobs"));
            return leased.getAndSet(true) ? null : lease.build();
        });
        router.serve(QueuesGrpc.getExtendLeaseMethod(), request -> extension);
        router.serve(QueuesGrpc.getSettleJobsMethod(), request -> {
            request.getResultsList().forEach(result -> results.add(result.getAction()));
            return SettleJobsResponse.getDefaultInstance();
        });
        return client.queue("jobs").work(job -> {
            runs.incrementAndGet();
            job.reply("answer");
        });
    }
}
