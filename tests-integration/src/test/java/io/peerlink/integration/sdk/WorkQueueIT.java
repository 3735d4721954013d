package io.peerlink.integration.sdk;

import static io.peerlink.testing.Timeouts.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.peerlink.client.DeadLetter;
import io.peerlink.client.ErrorCode;
import io.peerlink.client.Failure;
import io.peerlink.client.Job;
import io.peerlink.client.JobStatus;
import io.peerlink.client.MessageId;
import io.peerlink.client.MessageStatus;
import io.peerlink.client.OutgoingMessage;
import io.peerlink.client.Page;
import io.peerlink.client.PeerLinkClient;
import io.peerlink.client.PeerLinkException;
import io.peerlink.client.QueueInfo;
import io.peerlink.client.QueueOptions;
import io.peerlink.client.Receipt;
import io.peerlink.client.RouterTrust;
import io.peerlink.client.WorkOptions;
import io.peerlink.client.WorkQueue;
import io.peerlink.client.Worker;
import io.peerlink.client.identity.Identity;
import io.peerlink.client.session.Platform;
import io.peerlink.integration.support.InProcessRouter;
import io.peerlink.integration.support.SdkFixture;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Work queues through the SDK. */
@Tag("parallel")
final class WorkQueueIT extends SdkFixture {
    @RegisterExtension
    static final InProcessRouter ROUTER = InProcessRouter.shared();

    WorkQueueIT() {
        super(ROUTER);
    }

    private WorkQueue create(PeerLinkClient owner, String name, QueueOptions options) {
        WorkQueue queue = owner.queue(name);
        queue.create(options).join();
        return queue;
    }

    private static MessageId add(PeerLinkClient sender, WorkQueue queue, String text) {
        return sender.send(OutgoingMessage.text(queue.name(), text)).id();
    }

    @Test
    void prefetchingWorkersRunEachJobOnce() {
        PeerLinkClient boss = connect("many-boss");
        WorkQueue queue = create(boss, "many", QueueOptions.defaults());
        int count = 20_000;
        numbers(count).stream()
                .map(text -> boss.sendAsync(OutgoingMessage.text("many", text)))
                .toList()
                .forEach(CompletableFuture::join);
        Set<String> seen = ConcurrentHashMap.newKeySet();
        AtomicInteger runs = new AtomicInteger();
        AtomicInteger counted = new AtomicInteger();

        List<Worker> workers = IntStream.range(0, 8)
                .mapToObj(i -> queue.work(new WorkOptions(2, 500), job -> {
                    runs.incrementAndGet();
                    seen.add(job.text());
                    job.settled().thenRun(counted::incrementAndGet);
                }))
                .toList();
        await().until(() -> counted.get() == count);
        workers.forEach(Worker::close);

        assertThat(runs).hasValue(count);
        assertThat(seen).hasSize(count);
        assertThat(queue.info().join().totals()).isEqualTo(new QueueInfo.Totals(count, count, 0, 0, 0));
        assertThat(boss.queues().join()).extracting(QueueInfo::name).containsExactly("many");
        assertThat(errors).isEmpty();
    }

    @Test
    void aQueueHandleJoinsAndLeavesAGroup() {
        connect("plain-owner").createGroup("plain-group").join();
        PeerLinkClient guest = connect("plain-guest");

        guest.queue("plain-group").join().join();
        assertThat(failureOf(guest.joinGroup("plain-group"))).isEqualTo(ErrorCode.ALREADY_A_MEMBER);
        guest.queue("plain-group").leave().join();
        assertThat(failureOf(guest.leaveGroup("plain-group"))).isEqualTo(ErrorCode.NOT_A_MEMBER);
    }

    @Test
    void failedJobsBecomeDeadLettersThatCanBeRetriedAndPurged() {
        PeerLinkClient boss = connect("dead-boss");
        WorkQueue queue =
                create(boss, "dead", QueueOptions.defaults().withMaxAttempts(2).withBackoff(Duration.ofMillis(1)));
        boss.subscribeToReceipts();
        AtomicBoolean repaired = new AtomicBoolean();
        MessageId thrown = add(boss, queue, "throw");
        MessageId rejected = add(boss, queue, "reject");
        queue.work(job -> {
            if (job.text().equals("reject")) {
                job.reject("never");
            } else if (job.attempt() == 1) {
                job.retryAfter(Duration.ZERO);
            } else if (!repaired.get()) {
                throw new IOException("disk full");
            }
        });

        assertThat(failureOf(boss.track(thrown).worker())).isEqualTo(ErrorCode.MESSAGE_FAILED);
        assertThat(failureOf(boss.track(rejected).worker())).isEqualTo(ErrorCode.MESSAGE_FAILED);
        assertThat(boss.track(thrown).failures()).isEqualTo(Map.of("dead-boss", new Failure("disk full", 2)));
        assertThat(boss.status(thrown).join().job().orElseThrow().state()).isEqualTo(JobStatus.State.DEAD);
        Page<DeadLetter> first = queue.deadLetters("", 1).join();
        Page<DeadLetter> second = queue.deadLetters(first.cursor(), 1).join();
        assertThat(Stream.concat(first.items().stream(), second.items().stream())
                        .map(DeadLetter::failure))
                .containsExactlyInAnyOrder(new Failure("disk full", 2), new Failure("never", 1));
        assertThat(second.more()).isFalse();

        repaired.set(true);
        assertThat(queue.retry(thrown).join()).isEqualTo(1);
        assertThat(boss.track(thrown).worker()).succeedsWithin(PATIENCE).isEqualTo("dead-boss");
        assertThat(boss.track(thrown).states()).isEqualTo(Map.of("dead-boss", Receipt.Kind.DELIVERED));
        assertThat(queue.purge().join()).isEqualTo(1);
        assertThat(state(boss, rejected)).isEqualTo(MessageStatus.State.FAILED);
    }

    @Test
    void aHandlerThatOutlivesTheLeaseTimeKeepsItsJob() {
        PeerLinkClient boss = connect("slow-boss");
        WorkQueue queue = create(boss, "slow", QueueOptions.defaults().withLease(Duration.ofSeconds(2)));
        List<Job> runs = new CopyOnWriteArrayList<>();
        queue.work(WorkOptions.defaults().withConcurrency(2), job -> {
            runs.add(job);
            // Runs for more than two lease times.
            Thread.sleep(5_000);
        });

        MessageId id = add(boss, queue, "slow");

        assertThat(boss.track(id).worker()).succeedsWithin(PATIENCE).isEqualTo("slow-boss");
        assertThat(runs)
                .singleElement()
                .satisfies(job -> assertThat(job.settled()).succeedsWithin(PATIENCE));
        assertThat(errors).isEmpty();
    }

    @Test
    void aPausedWorkerLosesItsLeaseAndStartsNoPrefetchedJob() throws Exception {
        PeerLinkClient boss = connect("paused-boss");
        WorkQueue queue = create(boss, "paused", QueueOptions.defaults().withLease(Duration.ofSeconds(1)));
        add(boss, queue, "running");
        MessageId prefetched = add(boss, queue, "prefetched");
        ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
        Platform system = Platform.system(RouterTrust.plainText(), true);
        CountDownLatch frozen = new CountDownLatch(1);
        CompletableFuture<Void> resume = new CompletableFuture<>();
        List<Job> runs = new CopyOnWriteArrayList<>();
        try (PeerLinkClient paused = builder(Identity.generate("paused-worker"))
                .build(new Platform(
                        system.nanoTime(), system.wallClock(), name -> thread, system.channels(), system.chance()))
                .connect()) {
            paused.queue("paused").join().join();
            Worker worker = paused.queue("paused").work(new WorkOptions(1, 1), job -> {
                runs.add(job);
                // Blocks the session thread, as a pause of the process would.
                thread.execute(() -> {
                    frozen.countDown();
                    resume.orTimeout(PATIENCE.toSeconds(), TimeUnit.SECONDS).join();
                });
                assertThat(boss.track(prefetched).worker()).succeedsWithin(PATIENCE);
            });
            assertThat(frozen.await(PATIENCE.toSeconds(), TimeUnit.SECONDS)).isTrue();
            queue.work(job -> {});
            assertThat(boss.track(prefetched).worker()).succeedsWithin(PATIENCE).isEqualTo("paused-boss");
            // Lets the handler return, so that the worker considers the prefetched job while it is still paused.
            Thread.sleep(200);
            resume.complete(null);

            assertThat(failureOf(runs.get(0).settled())).isEqualTo(ErrorCode.LEASE_LOST);
            worker.close();
            assertThat(runs).extracting(Job::text).containsExactly("running");
            await().until(() -> errors.stream().anyMatch(error -> error.code() == ErrorCode.LEASE_LOST));
        } finally {
            thread.shutdownNow();
        }
    }

    @Test
    void aHandlerLearnsThatItsLeaseIsLostAndCannotReply() {
        PeerLinkClient boss = connect("lost-boss");
        WorkQueue queue = create(boss, "lost", QueueOptions.defaults().withLease(Duration.ofSeconds(1)));
        MessageId id = add(boss, queue, "job");
        ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
        Platform system = Platform.system(RouterTrust.plainText(), true);
        CompletableFuture<Job> started = new CompletableFuture<>();
        CompletableFuture<Void> resume = new CompletableFuture<>();
        try (PeerLinkClient paused = builder(Identity.generate("lost-worker"))
                .build(new Platform(
                        system.nanoTime(), system.wallClock(), name -> thread, system.channels(), system.chance()))
                .connect()) {
            paused.queue("lost").join().join();
            paused.queue("lost").work(job -> {
                started.complete(job);
                job.aborted().join();
            });
            assertThat(started).succeedsWithin(PATIENCE);
            thread.execute(() ->
                    resume.orTimeout(PATIENCE.toSeconds(), TimeUnit.SECONDS).join());
            queue.work(job -> {});
            assertThat(boss.track(id).worker()).succeedsWithin(PATIENCE).isEqualTo("lost-boss");

            CompletableFuture<?> reply =
                    CompletableFuture.runAsync(() -> started.join().reply("stale"));
            resume.complete(null);

            assertThat(failureOf(reply)).isEqualTo(ErrorCode.LEASE_LOST);
            assertThat(started.join().aborted())
                    .succeedsWithin(PATIENCE)
                    .extracting(PeerLinkException::code)
                    .isEqualTo(ErrorCode.LEASE_LOST);
        } finally {
            thread.shutdownNow();
        }
    }

    @Test
    void closeFinishesTheRunningJobAndReturnsTheOthers() {
        PeerLinkClient boss = connect("close-boss");
        WorkQueue queue = create(boss, "closing", QueueOptions.defaults());
        List<MessageId> ids =
                numbers(3).stream().map(text -> add(boss, queue, text)).toList();
        CompletableFuture<Void> started = new CompletableFuture<>();
        Worker worker = queue.work(new WorkOptions(1, 10), job -> {
            started.complete(null);
            await().until(() -> queue.info().join().ready() == 2);
        });
        assertThat(started).succeedsWithin(PATIENCE);

        worker.close();

        assertThat(worker.stopped()).succeedsWithin(PATIENCE);
        assertThat(ids)
                .map(id -> boss.status(id).join().job().orElseThrow())
                .map(job -> job.state() + " " + job.attempts())
                .containsExactly("CONFIRMED 1", "READY 0", "READY 0");
    }

    @Test
    void idleWorkersLeaveQueriesFreeAndOutlastTheRequestTimeout() throws Exception {
        PeerLinkClient boss = connect(builder(Identity.generate("idle-boss")).requestTimeout(Duration.ofSeconds(2)));
        WorkQueue queue = create(boss, "idle", QueueOptions.defaults());
        List<Worker> workers =
                IntStream.range(0, 20).mapToObj(i -> queue.work(job -> {})).toList();
        // Stays idle for longer than the request timeout.
        Thread.sleep(2_500);

        assertThat(boss.track(add(boss, queue, "late")).worker()).succeedsWithin(PATIENCE);
        assertThat(errors).isEmpty();
        boss.close();
        assertThat(workers)
                .allSatisfy(worker -> assertThat(failureOf(worker.stopped())).isEqualTo(ErrorCode.CLIENT_CLOSED));
    }

    @Test
    void badInputIsRefused() {
        PeerLinkClient boss = connect("bad-boss");
        PeerLinkClient other = connect("bad-other");
        WorkQueue queue = create(boss, "bad", QueueOptions.defaults());
        boss.createGroup("bad-group").join();

        assertThat(failureOf(queue.create(QueueOptions.defaults()))).isEqualTo(ErrorCode.GROUP_EXISTS);
        for (Duration lease : List.of(Duration.ZERO, Duration.ofMillis(10), Duration.ofDays(1))) {
            assertThat(failureOf(
                            boss.queue("bad-2").create(QueueOptions.defaults().withLease(lease))))
                    .isEqualTo(ErrorCode.BAD_QUEUE_SETTINGS);
        }
        assertThat(failureOf(boss.queue("bad-group").info())).isEqualTo(ErrorCode.NOT_A_QUEUE);
        assertThat(failureOf(boss.queue("nowhere").work(job -> {}).stopped())).isEqualTo(ErrorCode.UNKNOWN_NAME);
        assertThat(failureOf(other.queue("bad").work(job -> {}).stopped())).isEqualTo(ErrorCode.NOT_A_MEMBER);
        assertThat(failureOf(queue.retry(MessageId.parse("other/1")))).isEqualTo(ErrorCode.BAD_ID);
        assertThat(failureOf(boss.track(send(boss, other, "no job")).worker())).isEqualTo(ErrorCode.NOT_A_QUEUE);
        assertThatThrownBy(() -> new WorkOptions(0, 0)).isInstanceOf(IllegalArgumentException.class);
        assertThat(queue.join()).succeedsWithin(PATIENCE);
    }
}
