package io.peerlink.cli.exec;

import io.peerlink.cli.error.CliException;
import io.peerlink.cli.error.Failure;
import io.peerlink.cli.output.OutputEvent;
import io.peerlink.cli.output.Printer;
import io.peerlink.client.ErrorCode;
import io.peerlink.client.Job;
import io.peerlink.client.WorkOptions;
import io.peerlink.client.WorkQueue;
import io.peerlink.client.Worker;
import io.peerlink.text.KeyNormalizer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** Runs a program for the jobs of a queue, and prints each result once the routers have committed it. */
public final class JobRunner implements AutoCloseable {
    private static final long REPORT_TIMEOUT_SECONDS = 5;

    private final Program program;
    private final Printer printer;
    private final StopSignal stop;
    private final List<Worker> workers = new ArrayList<>();
    private final Map<Job, CompletableFuture<?>> reports = new ConcurrentHashMap<>();
    private final CompletableFuture<Void> ended = new CompletableFuture<>();

    /** For each order key in use, completes when its newest job's program has ended. */
    private final Map<String, CompletableFuture<Void>> lastOfKey = new ConcurrentHashMap<>();

    /** The runs that no worker has reserved yet. */
    private final AtomicLong unreserved = new AtomicLong(Long.MAX_VALUE);

    public JobRunner(Program program, Printer printer, StopSignal stop) {
        this.stop = stop;
        this.program = program;
        this.printer = printer;
    }

    /**
     * Starts to take jobs.
     *
     * @param count how often to run the program; null for no limit
     * @return a future that completes after the last run, and fails if an error stops the work
     */
    public CompletableFuture<Void> start(WorkQueue queue, WorkOptions options, @Nullable Long count) {
        if (count == null) {
            startWorker(queue, options);
        } else {
            // Each slot is a worker that reserves a run before it leases a job.
            long slots = Math.min(options.concurrency(), count);
            unreserved.set(count - slots);
            for (int i = 0; i < slots; i++) {
                startWorker(queue, options.withConcurrency(1));
            }
        }
        CompletableFuture.allOf(workers.stream().map(Worker::stopped).toArray(CompletableFuture<?>[]::new))
                .thenRun(() -> ended.complete(null));
        return ended;
    }

    private void startWorker(WorkQueue queue, WorkOptions options) {
        CompletableFuture<Worker> self = new CompletableFuture<>();
        Worker worker = queue.work(options, job -> {
            try {
                runInTurn(job);
            } finally {
                if (ended.isDone() || stop.first().isDone() || unreserved.decrementAndGet() < 0) {
                    self.join().close();
                }
            }
        });
        self.complete(worker);
        workers.add(worker);
        worker.stopped().exceptionally(failure -> {
            ended.completeExceptionally(failure);
            return null;
        });
    }

    /** With a count, each slot is its own worker, which cannot know that another slot's program is still being stopped. */
    private void runInTurn(Job job) throws AttemptFailedException, InterruptedException {
        Optional<String> key = job.orderKey().map(KeyNormalizer::canonical);
        CompletableFuture<Void> done = new CompletableFuture<>();
        try {
            key.map(text -> lastOfKey.put(text, done)).ifPresent(CompletableFuture::join);
            run(job);
        } finally {
            key.ifPresent(text -> lastOfKey.remove(text, done));
            done.complete(null);
        }
    }

    private void run(Job job) throws AttemptFailedException, InterruptedException {
        if (stop.first().isDone() || ended.isDone() || job.isAborted()) {
            job.returnToQueue();
            return;
        }
        CompletableFuture<Void> stopped = new CompletableFuture<>();
        job.aborted().thenRun(() -> stopped.complete(null));
        Optional<Program.Outcome> ran;
        try {
            ran = program.run(
                    ProgramInput.of(job), job::reply, CompletableFuture.anyOf(stopped, stop.second()), stop.second());
        } catch (CliException e) {
            ended.completeExceptionally(e);
            // The program did not start, so the job keeps its attempt.
            ran = Optional.empty();
        } finally {
            // Detaches this run from the signal's future, which lives as long as the process.
            stopped.complete(null);
        }
        // A closing worker aborts and returns a job whose reply still waits.
        if (ran.isEmpty() && (!job.isAborted() || job.aborted().join().code() == ErrorCode.CLIENT_CLOSED)) {
            report(job, () -> System.err.println("note: returned " + job.id() + " to the queue"));
            job.returnToQueue();
            return;
        }
        Program.Outcome outcome = ran.orElseGet(() -> Program.Outcome.failed(
                "the program was stopped: " + job.aborted().join().getMessage()));
        report(
                job,
                () -> printer.print(
                        new OutputEvent.Handled(job.id(), outcome.result(), job.attempt(), outcome.reason())));
        switch (outcome.result()) {
            case CONFIRMED -> {}
            case REJECTED -> job.reject(outcome.reason());
            case ATTEMPT_FAILED -> throw new AttemptFailedException(outcome.reason());
        }
    }

    private void report(Job job, Runnable counted) {
        CompletableFuture<?> printed = job.settled().whenComplete((done, error) -> {
            if (error == null) {
                counted.run();
            } else {
                Failure failure = Failure.of(error);
                printer.print(new OutputEvent.Failed(new Failure(
                        failure.exitCode(), failure.code(), job.id() + ": " + failure.message(), failure.hint())));
            }
        });
        reports.put(job, printed);
        printed.whenComplete((done, error) -> reports.remove(job));
    }

    /** Stops taking jobs, and waits for the running programs and their results. */
    @Override
    public void close() {
        ended.complete(null);
        // Each close blocks, and no worker may take a job while another one finishes.
        workers.stream()
                .map(worker ->
                        CompletableFuture.runAsync(worker::close, task -> new Thread(task, "worker-close").start()))
                .toList()
                .forEach(CompletableFuture::join);
        CompletableFuture.allOf(reports.values().toArray(CompletableFuture<?>[]::new))
                .exceptionally(printed -> null)
                .completeOnTimeout(null, REPORT_TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .join();
    }
}
