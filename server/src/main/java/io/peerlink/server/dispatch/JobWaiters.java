package io.peerlink.server.dispatch;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The workers that wait for jobs, in one waiting line per queue for the whole cluster. Thread-safe.
 *
 * <p>Every lease attempt costs a log command, so this class wakes only as many workers as the available jobs require, longest wait first.
 * A worker's ticket is a Lamport time. Each router knows the first tickets of the others, and leaves them the jobs that are theirs. The log
 * still decides who gets a job, so a wrong view costs only an attempt or a short delay.
 */
public final class JobWaiters {
    /** After this time, a router no longer leaves a job to a worker on another router. */
    static final long PATIENCE_MS = 250;

    private static final int REPORTED_MAX = 16;
    private static final Comparator<Place> ORDER =
            Comparator.comparingLong(Place::ticket).thenComparing(Place::router);

    private final Executor executor;
    private final Map<String, Line> lines = new HashMap<>();
    private @Nullable Others others;
    private String self = "";
    private long lastTicket;

    /** A worker's place in a line. */
    record Place(long ticket, String router, int jobsMax) {}

    /** The connection to the other routers. Its methods must not block or call back. */
    interface Others {
        /** The queue's {@link #firstPlaces} must be reported again. */
        void changed(String queue);

        void after(long millis, Runnable task);
    }

    private static final class Line {
        /** This router's workers that have a ticket, whether they are parked or woken. */
        private final TreeMap<Long, Waiter> local = new TreeMap<>();
        /** New workers whose first attempt would take the job of one that has waited. */
        private final List<Waiter> held = new ArrayList<>();

        private List<Place> remote = List.of();
        private int members;
        private long jobs;
        /** Incremented whenever the log reports the number of jobs. */
        private long version;
        /** The first worker that is due to get one of the available jobs. */
        private @Nullable Place due;
        /** Incremented whenever {@link #due} changes. */
        private long turn;

        private boolean allPromised;
    }

    /** @param executor starts the attempts of woken workers */
    public JobWaiters(Executor executor) {
        this.executor = executor;
    }

    /** One call that leases jobs. It alternates between attempts and being parked, and keeps its place until it leaves. */
    public final class Waiter {
        private final String queue;
        private final Line line;
        private final int jobsMax;
        private final Runnable attempt;
        private long ticket;
        private long seen;
        private boolean parked;
        private boolean left;

        private Waiter(String queue, Line line, int jobsMax, Runnable attempt) {
            this.queue = queue;
            this.line = line;
            this.jobsMax = jobsMax;
            this.attempt = attempt;
        }

        /** Makes the first attempt, at the latest when the worker that is due has had its turn. */
        public void start() {
            synchronized (JobWaiters.this) {
                if (line.allPromised && !left) {
                    line.held.add(this);
                    return;
                }
                seen = line.version;
            }
            attempt.run();
        }

        /** Waits after an attempt that found no job. */
        public void park() {
            synchronized (JobWaiters.this) {
                if (left) {
                    return;
                }
                if (ticket == 0) {
                    ticket = ++lastTicket;
                    line.local.put(ticket, this);
                }
                attemptEnded();
                parked = true;
                changed(queue);
                distribute(queue, line);
            }
        }

        /** The attempt's outcome is newer than the known number of jobs, unless the log has reported one since it began. */
        private void attemptEnded() {
            if (seen == line.version) {
                line.jobs = 0;
            }
        }

        /** Stops waiting. Returns false if an attempt is in progress. */
        public boolean unpark() {
            synchronized (JobWaiters.this) {
                boolean wasParked = parked;
                parked = false;
                return wasParked;
            }
        }

        /** Leaves the line. Without a lease, the next worker gets the jobs that this one was woken for. */
        public void leave(boolean leased) {
            synchronized (JobWaiters.this) {
                left = true;
                parked = false;
                line.members--;
                line.held.remove(this);
                if (leased) {
                    attemptEnded();
                }
                if (line.local.remove(ticket) != null) {
                    changed(queue);
                }
                distribute(queue, line);
            }
        }

        private void wake() {
            parked = false;
            seen = line.version;
            executor.execute(attempt);
        }
    }

    /** Joins the line. {@code attempt} must not block. */
    public synchronized Waiter join(String queue, int jobsMax, Runnable attempt) {
        Line line = lines.computeIfAbsent(queue, name -> new Line());
        line.members++;
        return new Waiter(queue, line, jobsMax, attempt);
    }

    /** Takes the number of a queue's available jobs. Call it in log order. */
    synchronized void available(String queue, long jobs) {
        Line line = lines.get(queue);
        if (line != null) {
            line.version++;
            line.jobs = jobs;
            distribute(queue, line);
        }
    }

    /** Assigns the available jobs to the workers of all routers in the order of their tickets, and wakes those of this router. */
    private void distribute(String queue, Line line) {
        Iterator<Waiter> locals = line.local.values().iterator();
        Waiter local = locals.hasNext() ? locals.next() : null;
        int remotes = 0;
        long left = line.jobs;
        Place first = null;
        while (left > 0) {
            Place next = remotes < line.remote.size() ? line.remote.get(remotes) : null;
            if (local != null && (next == null || ORDER.compare(placeOf(local), next) < 0)) {
                next = placeOf(local);
                if (local.parked) {
                    local.wake();
                }
                local = locals.hasNext() ? locals.next() : null;
            } else if (next != null) {
                remotes++;
            } else {
                break;
            }
            first = first == null ? next : first;
            left -= next.jobsMax();
        }
        line.allPromised = first != null && left <= 0;
        boolean nextTurn = !Objects.equals(first, line.due);
        if (nextTurn) {
            beginTurn(queue, line, first);
        }
        if (nextTurn || !line.allPromised) {
            line.held.forEach(Waiter::wake);
            line.held.clear();
        }
        if (line.members == 0 && line.remote.isEmpty()) {
            lines.remove(queue, line);
        }
    }

    private Place placeOf(Waiter waiter) {
        return new Place(waiter.ticket, self, waiter.jobsMax);
    }

    private void beginTurn(String queue, Line line, @Nullable Place due) {
        line.due = due;
        long turn = ++line.turn;
        if (others != null && due != null && !due.router().equals(self)) {
            others.after(PATIENCE_MS, () -> endTurn(queue, line, turn, due.router()));
        }
    }

    /** Passes over a router that has not taken its job, until it reports again. */
    private synchronized void endTurn(String queue, Line line, long turn, String router) {
        if (line.turn == turn) {
            replace(queue, line, router, List.of());
        }
    }

    private void replace(String queue, Line line, String router, List<Place> places) {
        line.remote = Stream.concat(
                        line.remote.stream().filter(place -> !place.router().equals(router)), places.stream())
                .sorted(ORDER)
                .toList();
        distribute(queue, line);
    }

    private void changed(String queue) {
        if (others != null) {
            others.changed(queue);
        }
    }

    synchronized void shareThrough(String routerId, Others routers) {
        self = routerId;
        others = routers;
    }

    /** Takes another router's {@link #firstPlaces} and {@link #lastTicket}. */
    synchronized void reported(String queue, String router, List<Place> places, long ticket) {
        lastTicket = Math.max(lastTicket, ticket);
        replace(queue, lines.computeIfAbsent(queue, name -> new Line()), router, places);
    }

    /** Forgets the workers of another router. */
    synchronized void lost(String router) {
        new HashMap<>(lines).forEach((queue, line) -> replace(queue, line, router, List.of()));
    }

    /** Returns the places of this router's first workers. */
    synchronized List<Place> firstPlaces(String queue) {
        Line line = lines.get(queue);
        return line == null
                ? List.of()
                : line.local.values().stream()
                        .limit(REPORTED_MAX)
                        .map(this::placeOf)
                        .toList();
    }

    synchronized long lastTicket() {
        return lastTicket;
    }

    /** Returns the queues for which workers wait on any router. */
    synchronized Set<String> queues() {
        return new LinkedHashSet<>(lines.keySet());
    }
}
