package io.peerlink.integration.torture.client;

import io.peerlink.client.ErrorCode;
import io.peerlink.client.JobStatus;
import io.peerlink.client.MessageId;
import io.peerlink.client.MessageStatus;
import io.peerlink.client.OutgoingMessage;
import io.peerlink.client.PeerLinkClient;
import io.peerlink.client.QueueInfo;
import io.peerlink.client.Receipt;
import io.peerlink.integration.torture.history.HistoryWriter;
import io.peerlink.integration.torture.history.JobEvents;
import io.peerlink.integration.torture.history.Names;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

/**
 * Sends jobs, and records their receipts and final statuses. It runs in the harness's process, which no fault kills, so it must
 * see each receipt exactly once.
 */
public final class JobProducer implements AutoCloseable {
    static final Duration SHORT_TTL = Duration.ofSeconds(1);

    private static final Duration PACE = Duration.ofMillis(200);
    /** The jobs of an order key run one at a time. At a high latency, their backlog would otherwise grow for the whole run. */
    private static final int BACKLOG_MAX = 60;

    private final PeerLinkClient client;
    private final HistoryWriter history;
    private final Duration pace;
    private final Set<Long> receipted = ConcurrentHashMap.newKeySet();
    private final AtomicInteger acknowledged = new AtomicInteger();
    private final Thread thread = new Thread(this::produce, "job-producer");
    private volatile boolean stopping;

    /** Connects and creates the queue. */
    public JobProducer(ClientSettings settings, HistoryWriter history) {
        this.history = history;
        pace = settings.paced(PACE);
        client = TortureQueue.client(settings, "producer").build();
        try {
            client.onReceipt(this::record);
            client.subscribeToReceipts();
            client.queue(TortureQueue.NAME).create(TortureQueue.OPTIONS).join();
        } catch (RuntimeException e) {
            client.close();
            throw e;
        }
    }

    public void start() {
        thread.start();
    }

    private void produce() {
        for (long turn = 0; !stopping; turn++) {
            JobType type = JobType.of(turn);
            OutgoingMessage job = OutgoingMessage.text(TortureQueue.NAME, type.name());
            // Neighbours share a key. The periods are coprime to that of the types, so every combination occurs.
            int key = switch ((int) (turn % 7)) {
                case 0, 1 -> 1;
                case 2, 3 -> 2;
                default -> 0;
            };
            boolean cancels = turn % 11 == 10;
            job = key == 0 ? job : job.withOrderKey("key-" + key);
            client.sendAsync(type.hasShortTtl() ? job.withTtl(SHORT_TTL) : job).whenComplete((sent, failure) -> {
                if (sent != null) {
                    acknowledged.incrementAndGet();
                    history.append(JobEvents.sent(sent.id().sequence(), key, cancels));
                    if (cancels) {
                        client.cancel(sent.id());
                    }
                } else {
                    System.err.println("a job was not acknowledged: " + failure);
                }
            });
            do {
                LockSupport.parkNanos(pace.toNanos());
            } while (!stopping && acknowledged.get() - receipted.size() >= BACKLOG_MAX);
        }
    }

    private void record(Receipt receipt) {
        for (long job = receipt.fromSequence(); job <= receipt.upToSequence(); job++) {
            history.append(JobEvents.receipt(job, receipt.kind(), Names.workerNumber(receipt.peer())));
            receipted.add(job);
        }
    }

    /** Stops sending jobs. */
    public void stop() {
        stopping = true;
        try {
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Returns whether every send has an outcome, and every job has ended and has a receipt. */
    public boolean isDrained() {
        if (client.unsettled() > 0) {
            return false;
        }
        QueueInfo queue = info();
        return queue.ready() + queue.blocked() + queue.delayed() + queue.leased() == 0
                && receipted.size() >= queue.totals().sent();
    }

    private QueueInfo info() {
        return client.queue(TortureQueue.NAME).info().join();
    }

    /** Records the status of every job in the queue, including jobs whose send was not acknowledged. */
    public void recordStatuses() {
        long last = info().totals().sent();
        for (long job = 1; job <= last; job++) {
            try {
                record(job, client.status(new MessageId(TortureQueue.NAME, job)).join());
            } catch (CompletionException e) {
                if (Chronicle.codeOf(e) != ErrorCode.UNKNOWN_MESSAGE) {
                    throw e;
                }
                history.append(JobEvents.trimmed(job));
            }
        }
    }

    private void record(long job, MessageStatus message) {
        JobStatus status = message.job().orElseThrow();
        int number = 0;
        for (JobStatus.Attempt attempt : status.history()) {
            history.append(JobEvents.attempt(
                    job,
                    Names.workerNumber(attempt.worker()),
                    ++number,
                    attempt.result(),
                    attempt.startedAt().toEpochMilli(),
                    attempt.endedAt().map(Instant::toEpochMilli).orElse(Long.MAX_VALUE)));
        }
        history.append(JobEvents.status(
                job,
                status.state(),
                status.attempts(),
                message.recipients().get(0).at().toEpochMilli(),
                message.expiresAt().toEpochMilli()));
    }

    @Override
    public void close() {
        stop();
        client.close();
    }
}
