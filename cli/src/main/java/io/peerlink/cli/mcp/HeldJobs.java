package io.peerlink.cli.mcp;

import io.peerlink.client.Job;
import io.peerlink.client.MessageId;
import io.peerlink.client.PeerLinkClient;
import io.peerlink.client.WorkQueue;
import io.peerlink.client.Worker;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/** Leases jobs for the agent, one per queue at a time, and only while a tool call asks for one. Thread-safe. */
final class HeldJobs {
    private static final int QUEUES_MAX = 16;

    /** The timeout for the round trip to the leader in a non-waiting call. */
    private static final Duration WAIT_MIN = Duration.ofSeconds(1);

    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(2);

    private final PeerLinkClient client;
    private final Duration jobTime;
    private final Set<Worker> workers = ConcurrentHashMap.newKeySet();
    private final CompletableFuture<HeldJob.Outcome> ending = new CompletableFuture<>();
    private final Map<String, HeldJob> held = new HashMap<>();

    /** The queues on which a call is waiting. */
    private final Set<String> leasing = new HashSet<>();

    HeldJobs(PeerLinkClient client, Duration jobTime) {
        this.client = client;

        this.jobTime = jobTime;
    }

    /** Returns the queue's unfinished job, or else waits for a new one. */
    Optional<HeldJob> take(ToolCall call, WorkQueue queue) throws InterruptedException {
        synchronized (this) {
            held.values().removeIf(job -> !job.isOpen());
            HeldJob unfinished = held.get(queue.name());
            if (unfinished != null) {
                return Optional.of(unfinished);
            }
            if (held.size() + leasing.size() >= QUEUES_MAX) {
                throw new ToolException(
                        "TOO_MANY_JOBS",
                        "you hold or wait for jobs of " + QUEUES_MAX + " queues",
                        "Call finish_job first.");
            }
            if (!leasing.add(queue.name())) {
                throw new ToolException(
                        "ALREADY_WAITING",
                        "another take_job call is waiting on " + queue.name(),
                        "Use that call's result.");
            }
        }
        Optional<HeldJob> taken = Optional.empty();
        try {
            taken = lease(call, queue);
            return taken;
        } finally {
            synchronized (this) {
                leasing.remove(queue.name());
                taken.ifPresent(job -> held.put(queue.name(), job));
            }
        }
    }

    private Optional<HeldJob> lease(ToolCall call, WorkQueue queue) throws InterruptedException {
        CompletableFuture<Optional<HeldJob>> offer = new CompletableFuture<>();
        CompletableFuture<Worker> self = new CompletableFuture<>();
        Worker worker = queue.work(job -> {
            // Inside the handler, close returns immediately and prevents a second lease.
            self.join().close();
            HeldJob offered = new HeldJob(job, jobTime);
            if (call.isCancelled() || !offer.complete(Optional.of(offered))) {
                offered.finish(Job::returnToQueue);
            }
            offered.hold(ending);
        });
        self.complete(worker);
        workers.add(worker);
        worker.stopped().whenComplete((done, failure) -> workers.remove(worker));
        Duration slow = client.slowLinkTime();
        Duration wait = call.waitLeft();
        call.pause(wait.compareTo(WAIT_MIN) < 0 ? WAIT_MIN : wait, offer, worker.stopped());
        // The job may be on its way over a slow link.
        while (!offer.isDone()
                && !worker.stopped().isDone()
                && call.timeLeft().compareTo(STOP_TIMEOUT.plus(WAIT_MIN)) > 0
                && client.slowLinkTime().compareTo(slow) > 0) {
            slow = client.slowLinkTime();
            call.pause(WAIT_MIN, offer, worker.stopped());
        }
        if (!offer.isDone()) { // If a job arrives at this moment, close blocks until the agent has finished it.
            new Thread(worker::close, "mcp-worker-stop").start();
            call.pause(STOP_TIMEOUT, offer, worker.stopped());
        }
        if (offer.complete(Optional.empty()) && worker.stopped().isDone()) {
            call.await(worker.stopped());
        }
        return offer.join();
    }

    /** Returns the job if it is still unfinished. */
    synchronized Optional<HeldJob> find(MessageId id) {
        return Optional.ofNullable(held.get(id.conversation()))
                .filter(job -> job.isOpen() && job.job().id().equals(id));
    }

    /** Ends the unfinished jobs with this outcome, so that other workers need not wait for the leases to end. */
    void close(HeldJob.Outcome unfinished) {
        ending.complete(unfinished);
        List<Worker> open = List.copyOf(workers);
        open.forEach(worker -> new Thread(worker::close, "mcp-worker-stop").start());
        CompletableFuture.allOf(open.stream().map(Worker::stopped).toArray(CompletableFuture<?>[]::new))
                .exceptionally(failure -> null)
                .completeOnTimeout(null, STOP_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                .join();
    }
}
