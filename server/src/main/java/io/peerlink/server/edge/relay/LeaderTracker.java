package io.peerlink.server.edge.relay;

import io.peerlink.server.raft.LogUnavailableException;
import io.peerlink.server.raft.RouterStatus.Member;
import io.peerlink.server.raft.Routers;
import io.peerlink.server.timer.OnDemandPoll;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;

/** Tracks which other router leads, and notifies relayed calls when that changes. Thread-safe. */
final class LeaderTracker {
    /** How often the leader is checked while a call depends on it. */
    private static final long WATCH_MS = 25;

    private final Routers routers;
    private final OnDemandPoll poll;
    private volatile Optional<Tenure> current = Optional.empty();
    private volatile boolean closed;

    /** An uninterrupted period in which this router follows one leader. */
    static final class Tenure {
        private final Member leader;
        private final Runnable onWatched;
        private final Set<Runnable> watchers = ConcurrentHashMap.newKeySet();
        private volatile boolean ended;

        private Tenure(Member leader, Runnable onWatched) {
            this.leader = leader;
            this.onWatched = onWatched;
        }

        Member leader() {
            return leader;
        }

        /** Runs the watcher once when the tenure ends, or now if it has ended. The watcher must not block. */
        void watch(Runnable watcher) {
            watchers.add(watcher);
            onWatched.run();
            if (ended) {
                fire(watcher);
            }
        }

        void unwatch(Runnable watcher) {
            watchers.remove(watcher);
        }

        private void end() {
            ended = true;
            watchers.forEach(this::fire);
        }

        private void fire(Runnable watcher) {
            if (watchers.remove(watcher)) {
                watcher.run();
            }
        }
    }

    LeaderTracker(Routers routers, ScheduledExecutorService timer) {
        this.routers = routers;
        this.poll = new OnDemandPoll(timer, WATCH_MS, this::refreshWatched);
    }

    private boolean refreshWatched() {
        return refresh().filter(tenure -> !tenure.watchers.isEmpty()).isPresent();
    }

    /** Returns the current tenure, after ending the previous one if the leader has changed. */
    Optional<Tenure> refresh() {
        Optional<Tenure> known = current;
        if (known.map(Tenure::leader).equals(otherLeader())) {
            return known;
        }
        Optional<Tenure> ended = Optional.empty();
        synchronized (this) {
            Optional<Member> leader = otherLeader();
            if (!current.map(Tenure::leader).equals(leader)) {
                ended = current;
                current = leader.map(member -> new Tenure(member, poll::wake));
            }
            known = current;
        }
        ended.ifPresent(Tenure::end);
        return known;
    }

    /** Returns the client address of the leader as of the last refresh. */
    Optional<String> leaderAddress() {
        return current.map(tenure -> tenure.leader().clientAddress());
    }

    private Optional<Member> otherLeader() {
        try {
            return closed ? Optional.empty() : routers.otherLeader();
        } catch (LogUnavailableException stopped) {
            return Optional.empty();
        }
    }

    /** Ends the current tenure and starts no other. */
    void close() {
        closed = true;
        refresh();
    }
}
