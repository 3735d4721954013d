package io.peerlink.statemachine;

import io.peerlink.log.v1.QueueCommand;
import io.peerlink.statemachine.QueueView.Result;
import io.peerlink.statemachine.QueueView.State;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** A reference model of one queue, with an object for each job and no rows, ranges or timers. */
final class QueueModel {
    static final int MAX_ATTEMPTS = 3;
    static final int UNCOUNTED_MAX = 10;
    static final long LEASE_MS = 400;
    static final long BACKOFF_MS = 100;

    final String name;
    /** Job n is {@code jobs.get(n - 1)}. */
    final List<Job> jobs = new ArrayList<>();

    final Map<Lease, Long> leaseEndsMs = new LinkedHashMap<>();
    /** The newest lease of each worker that may prefetch. */
    private final Map<String, Tail> tails = new LinkedHashMap<>();
    /** For each lease of such a worker, the job that the worker got before. */
    private final Map<Lease, Optional<Tail>> prefetched = new LinkedHashMap<>();

    long clockMs;
    boolean deleted;

    /** A run ends before the routers forget one of these. */
    private final Set<Lease> endedLeases = new HashSet<>();

    QueueModel(String name) {
        this.name = name;
    }

    record Lease(String worker, long id) {}

    record Attempt(Lease lease, Result result) {}

    private record Tail(Lease lease, Job job) {}

    static final class Job {
        final long sequence;
        final long ttlMs;
        final List<Attempt> history = new ArrayList<>();
        /** The receipts that the job's sender must get, as "STATE peer reason". */
        final List<String> receipts = new ArrayList<>();

        /** The leases that timed out without counting, and the history's length at that time. */
        final Map<Lease, Integer> uncounted = new LinkedHashMap<>();

        State state = State.READY;
        int attempts;
        long expiresAtMs;
        long readyAtMs;
        long endedAtMs;

        Job(long sequence, long ttlMs, long nowMs) {
            this.sequence = sequence;
            this.ttlMs = ttlMs;
            this.expiresAtMs = nowMs + ttlMs;
        }

        Attempt last() {
            return history.get(history.size() - 1);
        }

        boolean hasTimedOut() {
            return uncounted.containsValue(history.size())
                    || (!history.isEmpty() && last().result() == Result.TIMED_OUT);
        }

        boolean isUnsettledIn(Lease lease) {
            return isHeldBy(lease)
                    || uncounted.containsKey(lease)
                    || history.contains(new Attempt(lease, Result.TIMED_OUT));
        }

        boolean isHeldBy(Lease lease) {
            return state == State.LEASED && last().lease().equals(lease);
        }
    }

    void send(int count, long ttlMs) {
        for (int i = 0; i < count; i++) {
            jobs.add(new Job(jobs.size() + 1L, ttlMs, clockMs));
        }
    }

    /** Returns the jobs as "sequence#attempt". */
    List<String> lease(Lease lease, int jobsMax) {
        if (endedLeases.contains(lease)) {
            return List.of();
        }
        if (!leaseEndsMs.containsKey(lease)) {
            int taken = 0;
            Job tail = null;
            for (Job job : jobs) {
                if (taken < jobsMax && job.state == State.READY && !endIfDue(job)) {
                    boolean alone = job.hasTimedOut();
                    if (alone && taken > 0) {
                        break;
                    }
                    job.state = State.LEASED;
                    job.attempts++;
                    job.history.add(new Attempt(lease, Result.IN_PROGRESS));
                    taken += alone ? jobsMax : 1;
                    tail = job;
                }
            }
            if (tail == null) {
                return List.of();
            }
            if (jobsMax > 1 || tails.containsKey(lease.worker())) {
                prefetched.put(lease, Optional.ofNullable(tails.put(lease.worker(), new Tail(lease, tail))));
            }
        }
        leaseEndsMs.put(lease, clockMs + LEASE_MS);
        return jobs.stream()
                .filter(job -> job.isHeldBy(lease))
                .map(job -> job.sequence + "#" + job.attempts)
                .toList();
    }

    boolean extend(Lease lease) {
        return leaseEndsMs.replace(lease, clockMs + LEASE_MS) != null;
    }

    /** Returns true if the result is accepted or repeats an accepted one. */
    boolean settle(Lease lease, Job job, QueueCommand.Result result) {
        Result outcome = switch (result.getAction()) {
            case CONFIRM -> Result.CONFIRMED;
            case RELEASE -> Result.RELEASED;
            case REJECT -> Result.REJECTED;
            default -> Result.IN_PROGRESS;
        };
        if (!job.isHeldBy(lease)) {
            return outcome == Result.IN_PROGRESS
                    || job.history
                            .subList(Math.max(0, job.history.size() - 10), job.history.size())
                            .contains(new Attempt(lease, outcome));
        }
        job.history.set(job.history.size() - 1, new Attempt(lease, outcome));
        switch (outcome) {
            case CONFIRMED -> end(job, State.CONFIRMED, "DELIVERED " + lease.worker() + " ");
            case REJECTED -> fail(job, result.getReason());
            case RELEASED ->
                retry(
                        job,
                        result.getReason(),
                        result.hasDelayMs() ? result.getDelayMs() : BACKOFF_MS << (job.attempts - 1));
            default -> {
                job.history.remove(job.history.size() - 1);
                job.attempts--;
                job.state = State.READY;
                endIfDue(job);
            }
        }
        return true;
    }

    long changeDead(long first, long last, boolean purge) {
        List<Job> dead = jobs.stream()
                .filter(job -> job.state == State.DEAD && first <= job.sequence && job.sequence <= last)
                .toList();
        for (Job job : dead) {
            job.state = purge ? State.FAILED : State.READY;
            if (!purge) {
                job.attempts = 0;
                job.uncounted.clear();
                job.expiresAtMs = clockMs + job.ttlMs;
            }
        }
        return dead.size();
    }

    void tick() {
        List<Lease> ended = leaseEndsMs.entrySet().stream()
                .filter(lease -> lease.getValue() <= clockMs)
                .map(Map.Entry::getKey)
                .toList();
        ended.forEach(this::timeOut);
        for (Job job : jobs) {
            if (job.state == State.DELAYED && job.readyAtMs <= clockMs) {
                job.state = State.READY;
            }
            if (job.state == State.DEAD && deleted) {
                job.state = State.FAILED;
            }
            if (job.state == State.READY || job.state == State.DELAYED) {
                endIfDue(job);
            }
        }
    }

    private void timeOut(Lease lease) {
        List<Job> held = jobs.stream().filter(job -> job.isHeldBy(lease)).toList();
        boolean mayBeUnstarted = prefetched.containsKey(lease)
                && (held.size() > 1
                        || prefetched
                                .get(lease)
                                .filter(before -> before.job().isUnsettledIn(before.lease()))
                                .isPresent());
        for (Job job : held) {
            job.history.remove(job.history.size() - 1);
            if (mayBeUnstarted && job.uncounted.size() < UNCOUNTED_MAX) {
                job.uncounted.put(lease, job.history.size());
                job.attempts--;
                job.state = State.READY;
                endIfDue(job);
            } else {
                job.history.add(new Attempt(lease, Result.TIMED_OUT));
                retry(job, "the lease timed out", 0);
            }
        }
        leaseEndsMs.remove(lease);
        endedLeases.add(lease);
        prefetched.remove(lease);
        tails.values().removeIf(tail -> tail.lease().equals(lease));
    }

    private void retry(Job job, String reason, long delayMs) {
        if (job.attempts == MAX_ATTEMPTS) {
            fail(job, reason);
        } else if (!endIfDue(job)) {
            job.state = delayMs == 0 ? State.READY : State.DELAYED;
            job.readyAtMs = clockMs + delayMs;
        }
    }

    private boolean endIfDue(Job job) {
        if (deleted) {
            fail(job, "the queue was deleted");
        } else if (job.expiresAtMs <= clockMs) {
            end(job, State.EXPIRED, "EXPIRED " + name + " ");
        }
        return deleted || job.state == State.EXPIRED;
    }

    private void fail(Job job, String reason) {
        end(
                job,
                deleted ? State.FAILED : State.DEAD,
                "FAILED " + (job.history.isEmpty() ? name : job.last().lease().worker()) + " " + reason);
    }

    private void end(Job job, State state, String receipt) {
        job.state = state;
        job.endedAtMs = clockMs;
        job.receipts.add(receipt);
    }

    long count(State state) {
        return jobs.stream().filter(job -> job.state == state).count();
    }
}
