package io.peerlink.server.dispatch;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The workers that wait for jobs, in one waiting line per queue. Thread-safe.
 *
 * <p>Every lease attempt costs a log command, so this class wakes only as many workers as the available jobs require. It wakes the
 * longest-waiting worker first.
 */
public final class JobWaiters {
    private final Map<String, Line> lines = new HashMap<>();

    private static final class Line {
        private final Set<Waiter> parked = new LinkedHashSet<>();
        private int members;
        /** Incremented whenever jobs become available. */
        private long version;
    }

    /** One call that leases jobs. It alternates between attempts and being parked. */
    public final class Waiter {
        private final String queue;
        private final Line line;
        private final int jobsMax;
        private final Runnable attempt;
        private long seen;
        private boolean left;

        private Waiter(String queue, Line line, int jobsMax, Runnable attempt) {
            this.queue = queue;
            this.line = line;
            this.jobsMax = jobsMax;
            this.attempt = attempt;
            this.seen = line.version;
        }

        /** Waits after an attempt that found no job. If jobs were reported during that attempt, the next one starts now. */
        public void park() {
            synchronized (JobWaiters.this) {
                if (left) {
                    return;
                }
                if (seen == line.version) {
                    line.parked.add(this);
                    return;
                }
                seen = line.version;
            }
            attempt.run();
        }

        /** Stops waiting. Returns false if an attempt is in progress. */
        public boolean unpark() {
            synchronized (JobWaiters.this) {
                return line.parked.remove(this);
            }
        }

        /**
         * Leaves the line.
         *
         * @param failed whether the call failed, in which case it may have been woken for a job that is still there
         */
        public void leave(boolean failed) {
            boolean wasParked;
            synchronized (JobWaiters.this) {
                left = true;
                wasParked = line.parked.remove(this);
                if (--line.members == 0) {
                    lines.remove(queue);
                }
            }
            if (failed && !wasParked) {
                available(queue, jobsMax);
            }
        }
    }

    /** Joins the line. The caller makes the first attempt; later ones are started through {@code attempt}, which must not block. */
    public synchronized Waiter join(String queue, int jobsMax, Runnable attempt) {
        Line line = lines.computeIfAbsent(queue, name -> new Line());
        line.members++;
        return new Waiter(queue, line, jobsMax, attempt);
    }

    synchronized boolean isEmpty() {
        return lines.isEmpty();
    }

    void available(String queue, long jobs) {
        List<Waiter> woken = new ArrayList<>();
        synchronized (this) {
            Line line = lines.get(queue);
            if (line == null) {
                return;
            }
            line.version++;
            Iterator<Waiter> parked = line.parked.iterator();
            for (long left = jobs; left > 0 && parked.hasNext(); ) {
                Waiter waiter = parked.next();
                parked.remove();
                waiter.seen = line.version;
                left -= waiter.jobsMax;
                woken.add(waiter);
            }
        }
        woken.forEach(waiter -> waiter.attempt.run());
    }
}
