package io.peerlink.client;

import static io.peerlink.protocol.v1.JobAction.JOB_CONFIRM;
import static io.peerlink.protocol.v1.JobAction.JOB_RELEASE;
import static io.peerlink.protocol.v1.JobAction.JOB_RETURN;
import static io.peerlink.testing.Timeouts.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.peerlink.protocol.v1.JobAction;
import io.peerlink.protocol.v1.LeaseJobsResponse;
import io.peerlink.protocol.v1.QueuesGrpc;
import io.peerlink.protocol.v1.SettleJobsResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The way in which one handler call ends must not affect other jobs and messages. */
final class HandlerEndingTest extends ClientFixture {
    private static final WorkOptions PREFETCHING = WorkOptions.defaults().withPrefetch(8);

    private final FakeRouter router = router("r1");
    private final Map<Long, JobAction> results = new ConcurrentSkipListMap<>();

    @BeforeEach
    void offerTwoJobs() {
        Queue<Long> waiting = new ConcurrentLinkedQueue<>(List.of(1L, 2L));
        router.serve(QueuesGrpc.getLeaseJobsMethod(), request -> {
            LeaseJobsResponse.Builder lease = LeaseJobsResponse.newBuilder()
                    .setLeaseId(request.getLeaseId())
                    .setLeaseMs(600_000);
            for (Long job = waiting.poll(); job != null; job = waiting.poll()) {
                lease.addJobsBuilder()
                        .setAttempt(1)
                        .getMessagesBuilder()
                        .setConversation("jobs")
                        .setGroup("jobs")
                        .setSender("bob")
                        .setFirstSequence(job)
                        .addBodies(ByteString.EMPTY);
            }
            return lease.build();
        });
        router.serve(QueuesGrpc.getSettleJobsMethod(), request -> {
            request.getResultsList().forEach(result -> {
                for (int i = 0; i < result.getCount(); i++) {
                    results.put(result.getFirstSequence() + i, result.getAction());
                    if (result.getAction() == JOB_RETURN) {
                        waiting.add(result.getFirstSequence() + i);
                    }
                }
            });
            return SettleJobsResponse.getDefaultInstance();
        });
    }

    @Test
    void anInterruptDoesNotReachTheNextJob() {
        connect(router).queue("jobs").work(PREFETCHING, job -> {
            assertThat(Thread.currentThread().isInterrupted()).isFalse();
            Thread.currentThread().interrupt();
        });

        await().untilAsserted(() -> assertThat(results.values()).containsExactly(JOB_CONFIRM, JOB_CONFIRM));
    }

    @Test
    void anInterruptDoesNotReachTheNextMessage() {
        List<Boolean> interrupted = new CopyOnWriteArrayList<>();
        addMessages(2);

        connect(router).subscribe(message -> {
            interrupted.add(Thread.currentThread().isInterrupted());
            Thread.currentThread().interrupt();
        });

        await().until(() -> cluster.cursor() == 2);
        assertThat(interrupted).containsExactly(false, false);
    }

    @Test
    void anUnprintableErrorFailsOnlyItsJob() {
        connect(router).queue("jobs").work(PREFETCHING, job -> {
            if (job.id().sequence() == 1) {
                throw new Unprintable();
            }
        });

        await().untilAsserted(() -> assertThat(results.values()).containsExactly(JOB_RELEASE, JOB_CONFIRM));
    }

    @Test
    void anUnprintableErrorRejectsItsMessage() {
        addMessages(1);

        connect(router).subscribe(SubscribeOptions.auto().withMaxAttempts(1), message -> {
            throw new Unprintable();
        });

        await().untilAsserted(() -> assertThat(cluster.executed())
                .extracting(request -> request.getRejectDelivery().getFailure().getReason())
                .containsExactly(Unprintable.class.getName()));
    }

    @Test
    @SuppressWarnings("NullAway")
    void aSubscriptionThatCouldNeverRunIsRefused() {
        PeerLinkClient client = connect(router);
        assertThatThrownBy(() -> client.subscribe(null)).hasMessage("handler");

        client.close();

        assertThatThrownBy(() -> client.subscribe(message -> {})).hasMessageContaining("closed");
    }

    @Test
    void aShutdownHookDoesNotWaitForTheHandlerThatExits() throws Exception {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        Process program = new ProcessBuilder(
                        java,
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        ExitingWorker.class.getName(),
                        router.address())
                .start();
        try {
            assertThat(program.waitFor(PATIENCE.toSeconds(), TimeUnit.SECONDS)).isTrue();
        } finally {
            program.destroyForcibly();
        }

        assertThat(results.values()).containsExactly(JOB_RELEASE, JOB_RETURN);
    }

    static final class ExitingWorker {
        private ExitingWorker() {}

        public static void main(String[] servers) {
            CompletableFuture<Worker> worker = new CompletableFuture<>();
            PeerLinkClient client = PeerLinkClient.builder()
                    .servers(List.of(servers))
                    .identity(ALICE)
                    .build()
                    .connect();
            Runtime.getRuntime().addShutdownHook(new Thread(() -> worker.join().close()));
            worker.complete(client.queue("jobs").work(PREFETCHING, job -> System.exit(1)));
            worker.join().stopped().join();
        }
    }

    private static final class Unprintable extends Error {
        @Override
        public String getMessage() {
            throw new Unprintable();
        }
    }
}
