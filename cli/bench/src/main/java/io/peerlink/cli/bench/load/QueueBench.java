package io.peerlink.cli.bench.load;

import io.peerlink.cli.error.CliException;
import io.peerlink.cli.error.ExitCode;
import io.peerlink.cli.local.Polling;
import io.peerlink.client.OutgoingMessage;
import io.peerlink.client.PeerLinkClient;
import io.peerlink.client.QueueInfo;
import io.peerlink.client.QueueOptions;
import io.peerlink.client.WorkOptions;
import io.peerlink.client.WorkQueue;
import io.peerlink.client.Worker;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs one producer and several workers on a queue, and checks that each job is confirmed exactly once.
 *
 * <p>The producer stays a bounded number of jobs ahead of the confirmations. With a backlog, a worker may finish a job only
 * after the producer has added one, so the queue never holds fewer jobs than the backlog.
 */
final class QueueBench implements AutoCloseable {
    private static final Duration STALL_MAX = Duration.ofSeconds(10);
    private static final int DRAIN_PREFETCH = 2_000;

    record Plan(
            int workers,
            int prefetch,
            int backlog,
            int keys,
            int blocked,
            int inFlight,
            int size,
            Duration warmUp,
            Duration time) {
        /** The most jobs that the workers hold. */
        int held() {
            return workers * (prefetch + 1);
        }

        int preloaded() {
            return backlog == 0 ? 0 : backlog + held();
        }
    }

    private final BenchPeers peers;
    private final Plan plan;
    private final List<PeerLinkClient> clients = new ArrayList<>();
    private final LoadMeter acknowledgements = new LoadMeter();
    private final LoadMeter confirmations = new LoadMeter();
    private final LoadMeter waits = new LoadMeter();
    private final AtomicLong acknowledged = new AtomicLong();
    private final AtomicLong confirmed = new AtomicLong();
    private final AtomicLong errors = new AtomicLong();
    private final Semaphore sendWindow;
    private final Semaphore lead;
    private final Semaphore surplus;

    /** The numbers of the confirmed jobs. Guarded by itself. */
    private final BitSet done = new BitSet();

    private volatile boolean stopped;
    private long readyMin = Long.MAX_VALUE;
    private long readyMax;

    QueueBench(BenchPeers peers, Plan plan) {
        this.peers = peers;
        this.plan = plan;
        this.sendWindow = new Semaphore(plan.inFlight());
        // Workers also hold results that are not committed yet.
        this.lead = new Semaphore(plan.preloaded() + 2 * plan.held() + plan.inFlight());
        this.surplus = new Semaphore(-plan.preloaded());
    }

    Measurement run(Consumer<String> progress) throws InterruptedException {
        PeerLinkClient producer = connect("producer");
        WorkQueue queue = producer.queue(peers.name("jobs"));
        queue.create(QueueOptions.defaults().withBlockOnDead(plan.blocked() > 0))
                .join();
        if (plan.blocked() > 0) {
            preloadBlockedKey(producer, queue);
        }
        List<WorkQueue> members = IntStream.range(0, plan.workers())
                .mapToObj(i -> connect("w" + i).queue(queue.name()))
                .toList();
        members.forEach(member -> member.join().join());
        Thread producing = new Thread(() -> produce(producer, queue.name()), "bench-producer");
        producing.setDaemon(true);
        producing.start();
        if (!reaches(acknowledged, plan.preloaded())) {
            throw new CliException(
                    ExitCode.FAILED,
                    "STUCK",
                    "preloaded only " + acknowledged + " of " + plan.preloaded() + " jobs",
                    "");
        }
        System.gc();
        List<Worker> workers =
                members.stream().map(member -> work(member, plan.prefetch())).toList();
        watch(plan.warmUp(), progress, () -> {});
        List<LoadMeter> meters = List.of(acknowledgements, confirmations, waits);
        meters.forEach(LoadMeter::open);
        watch(plan.time(), progress, () -> sample(queue));
        meters.forEach(LoadMeter::close);

        stopped = true;
        lead.release();
        surplus.release(2 * plan.workers() + plan.preloaded());
        producing.join();
        sendWindow.acquire(plan.inFlight());
        // A small prefetch would take too long to confirm the backlog.
        Worker drain = work(queue, DRAIN_PREFETCH);
        reaches(confirmed, acknowledged.get());
        drain.close();
        workers.forEach(Worker::close);
        return result(queue.info().join());
    }

    /** Makes a key's first job a dead letter, which blocks the others. */
    private void preloadBlockedKey(PeerLinkClient producer, WorkQueue queue) throws InterruptedException {
        OutgoingMessage job = OutgoingMessage.bytes(queue.name(), new byte[plan.size()], SendChannel.CONTENT_TYPE)
                .withOrderKey("blocked");
        Worker rejecting = queue.work(first -> first.reject("blocks its key"));
        for (int left = plan.blocked() + 1; left > 0; left -= plan.inFlight()) {
            Stream.generate(() -> producer.sendAsync(job))
                    .limit(Math.min(left, plan.inFlight()))
                    .toList()
                    .forEach(CompletableFuture::join);
        }
        Polling.atMost(STALL_MAX, () -> queue.info().join().dead() > 0);
        rejecting.close();
    }

    private PeerLinkClient connect(String name) {
        PeerLinkClient client = peers.connect(name);
        clients.add(client);
        return client;
    }

    private void produce(PeerLinkClient producer, String queue) {
        for (int number = 0; !stopped && errors.get() == 0 && number < Integer.MAX_VALUE; number++) {
            lead.acquireUninterruptibly();
            sendWindow.acquireUninterruptibly();
            long sent = System.nanoTime();
            byte[] body = new LoadBody(number, sent).bytes(plan.size());
            OutgoingMessage job = OutgoingMessage.bytes(queue, body, SendChannel.CONTENT_TYPE);
            producer.sendAsync(plan.keys() == 0 ? job : job.withOrderKey("key-" + number % plan.keys()))
                    .whenComplete((receipt, failure) -> {
                        if (failure == null) {
                            acknowledged.incrementAndGet();
                            acknowledgements.add(sent);
                            if (plan.backlog() > 0) {
                                surplus.release();
                            }
                        } else {
                            errors.incrementAndGet();
                        }
                        sendWindow.release();
                    });
        }
    }

    private Worker work(WorkQueue queue, int prefetch) {
        AtomicLong idleSince = new AtomicLong(System.nanoTime());
        return queue.work(WorkOptions.defaults().withPrefetch(prefetch), job -> {
            waits.add(idleSince.get());
            if (plan.backlog() > 0 && !stopped) {
                surplus.acquire();
            }
            LoadBody body = LoadBody.of(job.body());
            long now = System.nanoTime();
            job.settled().whenComplete((result, failure) -> settled(body, now, failure));
            idleSince.set(now);
        });
    }

    private void settled(LoadBody body, long startedNanos, @Nullable Throwable failure) {
        if (failure == null) {
            // A job that waited in the backlog may have been sent before the measurement, so it is timed from its
            // start.
            confirmations.add(plan.backlog() > 0 ? startedNanos : body.dueNanos());
            synchronized (done) {
                done.set((int) body.number());
            }
            confirmed.incrementAndGet();
        } else {
            errors.incrementAndGet();
        }
        lead.release();
    }

    private void watch(Duration time, Consumer<String> progress, Runnable eachSecond) throws InterruptedException {
        long end = System.nanoTime() + time.toNanos();
        for (long left = time.toNanos(); left > 0; left = end - System.nanoTime()) {
            long before = confirmed.get();
            eachSecond.run();
            TimeUnit.NANOSECONDS.sleep(Math.min(left, TimeUnit.SECONDS.toNanos(1)));
            progress.accept((confirmed.get() - before) + " in the last second");
        }
    }

    private void sample(WorkQueue queue) {
        long ready = queue.info().join().ready();
        readyMin = Math.min(readyMin, ready);
        readyMax = Math.max(readyMax, ready);
    }

    /** Waits for as long as the counter grows, and returns whether it reached the goal. */
    private static boolean reaches(AtomicLong counter, long goal) throws InterruptedException {
        long seen = -1;
        while (counter.get() < goal && counter.get() > seen) {
            seen = counter.get();
            Polling.atMost(STALL_MAX, () -> counter.get() >= goal);
        }
        return counter.get() >= goal;
    }

    private Measurement result(QueueInfo queue) {
        long distinct;
        synchronized (done) {
            distinct = done.cardinality();
        }
        long lost = Math.max(0, acknowledged.get() - distinct);
        long doubled = confirmed.get() - distinct;
        boolean good = lost == 0
                && doubled == 0
                && errors.get() == 0
                && queue.totals().confirmed() == acknowledged.get()
                && confirmations.count() > 0;
        return new Measurement("queue", good)
                .timing("acknowledged", "acknowledged_", acknowledgements)
                .timing("confirmed", "", confirmations)
                .timing("next job", "next_job_", waits)
                .count("workers", plan.workers())
                .count("prefetch", plan.prefetch())
                .count("backlog", plan.backlog())
                .count("keys", plan.keys())
                .count("blocked", queue.blocked())
                .count("in_flight", plan.inFlight())
                .count("size", plan.size())
                .count("ready_min", readyMin)
                .count("ready_max", readyMax)
                .count("acknowledged", acknowledged.get())
                .count("confirmed", confirmed.get())
                .count("confirmed_by_routers", queue.totals().confirmed())
                .count("lost", lost)
                .count("doubled", doubled)
                .count("errors", errors.get());
    }

    @Override
    public void close() {
        stopped = true;
        clients.forEach(PeerLinkClient::close);
    }
}
