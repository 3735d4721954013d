package io.peerlink.integration.torture.client;

import io.peerlink.client.ErrorCode;
import io.peerlink.client.ErrorListener;
import io.peerlink.client.IncomingMessage;
import io.peerlink.client.Job;
import io.peerlink.client.JobStatus.Result;
import io.peerlink.client.PeerLinkException;
import io.peerlink.client.WorkOptions;
import io.peerlink.client.WorkQueue;
import io.peerlink.client.Worker;
import io.peerlink.integration.torture.history.Event;
import io.peerlink.integration.torture.history.HistoryWriter;
import io.peerlink.integration.torture.history.JobEvents;
import io.peerlink.integration.torture.history.JobEvents.Settlement;
import io.peerlink.integration.torture.history.Names;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A client process's worker on the Java SDK. It records each attempt that it starts, and whether the result counted. */
final class JobWorker implements ErrorListener {
    private static final int CONCURRENCY = 2;

    private final int number;
    private final HistoryWriter history;
    private final WorkQueue queue;
    private final JobHold hold;
    private final Queue<CompletableFuture<?>> records = new ConcurrentLinkedQueue<>();
    private @Nullable Worker worker;

    JobWorker(ClientSettings settings, HistoryWriter history, JobHold hold) {
        this.hold = hold;
        this.number = settings.client();
        this.history = history;
        this.queue = TortureQueue.client(settings, Names.worker(number))
                .errorListener(this)
                .build()
                .queue(TortureQueue.NAME);
    }

    CompletableFuture<Void> join() {
        return queue.join();
    }

    /** Starts to work. Every second process prefetches, so that it also holds jobs that it has not started. */
    void start() {
        worker = queue.work(new WorkOptions(CONCURRENCY, prefetches() ? CONCURRENCY : 0), this::handle);
    }

    private boolean prefetches() {
        return number % 2 == 1;
    }

    /** Returns when every result is recorded. Throws if an error had stopped the worker. */
    void stop() {
        if (worker != null) {
            worker.close();
            worker.stopped().join();
        }
        records.forEach(CompletableFuture::join);
    }

    private void handle(Job job) throws InterruptedException {
        JobType type = JobType.valueOf(job.text());
        Result result = type.resultOf(job.attempt());
        long sequence = job.id().sequence();
        Event started = JobEvents.started(sequence, number, job.attempt(), result);
        history.append(prefetches() ? JobEvents.prefetched(started) : started);
        records.add(job.settled()
                .handle((counted, failure) -> history.append(
                        JobEvents.settled(sequence, number, job.attempt(), result, settlement(failure)))));
        TimeUnit.NANOSECONDS.sleep(hold.durationOf(type, result).toNanos());
        if (type == JobType.EXPIRES) {
            job.retryAfter(JobType.LATE_RETRY);
        } else if (result == Result.REJECTED) {
            job.reject("planned rejection");
        } else if (result == Result.RELEASED) {
            throw new PlannedFailure();
        }
    }

    private static Settlement settlement(@Nullable Throwable failure) {
        if (failure == null) {
            return Settlement.COUNTED;
        }
        return Chronicle.codeOf(failure) == ErrorCode.LEASE_LOST ? Settlement.LEASE_LOST : Settlement.UNKNOWN;
    }

    @Override
    public void jobFailed(Job job, Throwable error) {
        if (!(error instanceof PlannedFailure)) {
            ErrorListener.super.jobFailed(job, error);
        }
    }

    @Override
    public void handlerFailed(IncomingMessage message, Throwable error) {
        System.err.println(Names.worker(number) + ": " + error);
    }

    @Override
    public void failed(PeerLinkException error) {
        System.err.println(Names.worker(number) + ": " + error);
    }

    private static final class PlannedFailure extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }
}
