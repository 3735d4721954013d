package io.peerlink.integration.sdk;

import static io.peerlink.testing.Timeouts.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.peerlink.client.ConnectionState;
import io.peerlink.client.DeadLetter;
import io.peerlink.client.ErrorCode;
import io.peerlink.client.Failure;
import io.peerlink.client.Job;
import io.peerlink.client.JobStatus;
import io.peerlink.client.MessageId;
import io.peerlink.client.OutgoingMessage;
import io.peerlink.client.PeerLinkClient;
import io.peerlink.client.PeerLinkException;
import io.peerlink.client.QueueInfo;
import io.peerlink.client.QueueOptions;
import io.peerlink.client.WorkOptions;
import io.peerlink.client.WorkQueue;
import io.peerlink.client.Worker;
import io.peerlink.client.identity.Identity;
import io.peerlink.integration.support.RouterProcesses;
import io.peerlink.integration.support.SdkFixture;
import io.peerlink.integration.support.TestCluster;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Workers that crash, hang or stop, and a cluster that goes down under them. */
@Tag("parallel")
@Tag("extended")
final class FailingWorkerIT extends SdkFixture {
    private static final QueueOptions ONE_ATTEMPT = QueueOptions.defaults().withMaxAttempts(1);

    @RegisterExtension
    static final TestCluster CLUSTER = TestCluster.ofOne().with("tick = 200ms");

    FailingWorkerIT() {
        super(CLUSTER);
    }

    private static List<MessageId> fill(PeerLinkClient boss, String queue, QueueOptions options, int jobs) {
        boss.queue(queue).create(options).join();
        return numbers(jobs).stream()
                .map(text -> boss.send(OutgoingMessage.text(queue, text)).id())
                .toList();
    }

    private static JobStatus job(PeerLinkClient boss, MessageId id) {
        return boss.status(id).join().job().orElseThrow();
    }

    @Test
    void aCrashFailsOnlyTheJobThatCausedIt() {
        PeerLinkClient boss = connect("crash-boss");
        fill(boss, "crash", ONE_ATTEMPT.withLease(Duration.ofSeconds(2)), 21);
        Identity worker = Identity.generate("crash-worker");
        connect(builder(worker)).queue("crash").join().join();
        CompletableFuture<Void> over = new CompletableFuture<>();
        AtomicInteger crashes = new AtomicInteger();

        for (int life = 1; life <= 3; life++) {
            PeerLinkClient process = connect(builder(worker));
            process.queue("crash").work(WorkOptions.defaults().withPrefetch(500), job -> {
                if (job.text().equals("0")) {
                    process.close();
                    crashes.incrementAndGet();
                    over.join();
                }
            });
            int lives = life;
            await().until(() -> crashes.get() == lives
                    || boss.queue("crash").info().join().totals().failed() > 0);
        }

        await().untilAsserted(() -> assertThat(boss.queue("crash").info().join().totals())
                .isEqualTo(new QueueInfo.Totals(21, 20, 1, 0, 0)));
        assertThat(crashes).hasValue(2);
        over.complete(null);
    }

    @Test
    void aBusyWorkerReturnsItsPrefetchedJobsToAnIdleOne() {
        PeerLinkClient boss = connect("hoard-boss");
        fill(boss, "hoard", ONE_ATTEMPT, 21);
        WorkQueue queue = boss.queue("hoard");
        CompletableFuture<Void> started = new CompletableFuture<>();
        CompletableFuture<Void> over = new CompletableFuture<>();
        queue.work(WorkOptions.defaults().withPrefetch(500), job -> {
            started.complete(null);
            over.join();
        });
        assertThat(started).succeedsWithin(PATIENCE);

        queue.work(job -> {});

        await().until(() -> queue.info().join().totals().confirmed() == 20);
        over.complete(null);
    }

    @Test
    @Tag("long")
    @RouterProcesses(1)
    void jobsThatFinishDuringAnOutageDoNotRunAgain() {
        PeerLinkClient boss = connect("outage-boss");
        Duration lease = Duration.ofSeconds(3);
        fill(boss, "outage", ONE_ATTEMPT.withLease(lease), 4);
        AtomicInteger runs = new AtomicInteger();
        CompletableFuture<Void> down = new CompletableFuture<>();
        boss.queue("outage").work(WorkOptions.defaults().withConcurrency(4), job -> {
            runs.incrementAndGet();
            down.join();
        });
        await().until(() -> runs.get() == 4);

        CLUSTER.killAll();
        down.complete(null);
        await().during(lease.multipliedBy(2)).until(() -> boss.state() != ConnectionState.ATTACHED);
        CLUSTER.startAll();

        await().untilAsserted(() ->
                assertThat(boss.queue("outage").info().join().totals()).isEqualTo(new QueueInfo.Totals(4, 4, 0, 0, 0)));
        assertThat(runs).hasValue(4);
    }

    @Test
    void aHandlerThatExceedsItsTimeLimitIsInterruptedAndCannotReply() {
        PeerLinkClient boss = connect("limit-boss");
        List<MessageId> ids = fill(boss, "limit", ONE_ATTEMPT, 2);
        CompletableFuture<Job> hanging = new CompletableFuture<>();

        boss.queue("limit").work(WorkOptions.defaults().withTimeLimit(Duration.ofSeconds(1)), job -> {
            if (hanging.complete(job)) {
                new CountDownLatch(1).await();
            }
        });

        await().until(() -> job(boss, ids.get(1)).state() == JobStatus.State.CONFIRMED);
        assertThat(boss.queue("limit").deadLetters("", 10).join().items())
                .singleElement()
                .extracting(DeadLetter::failure)
                .isEqualTo(new Failure("the job exceeded its time limit of 1000 ms", 1));
        assertThat(hanging.join().aborted())
                .succeedsWithin(PATIENCE)
                .extracting(PeerLinkException::code)
                .isEqualTo(ErrorCode.REQUEST_TIMED_OUT);
        assertThatThrownBy(() -> hanging.join().reply("late")).hasMessageContaining("the reply was not sent");
    }

    @Test
    void closeWithALimitReturnsAJobWhoseHandlerHangs() {
        PeerLinkClient boss = connect("stop-boss");
        MessageId id = fill(boss, "stop", ONE_ATTEMPT, 1).get(0);
        CompletableFuture<Job> hanging = new CompletableFuture<>();
        CompletableFuture<Void> over = new CompletableFuture<>();
        Worker worker = boss.queue("stop").work(job -> {
            hanging.complete(job);
            over.join();
        });
        assertThat(hanging).succeedsWithin(PATIENCE);

        worker.close(Duration.ofMillis(50));

        assertThat(hanging.join().isAborted()).isTrue();
        assertThat(job(boss, id))
                .extracting(JobStatus::state, JobStatus::attempts)
                .containsExactly(JobStatus.State.READY, 0);
        over.complete(null);
    }
}
