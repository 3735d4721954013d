package org.apache.ratis.server.impl;

import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLog;
import org.jspecify.annotations.Nullable;

/**
 * Starts the election that a follower would start by itself after the election time-out, for a caller who has proof that the
 * leader is gone. It is Ratis' own election with its pre-vote: it needs a majority, and an up-to-date log, as ever. The proof
 * only replaces the wait, so a wrong proof costs a round of pre-votes and no leadership.
 */
public final class EarlyElection {
    private static final String RUN = "run";
    private static final String WAIT = "waitForResults";
    /** The methods of {@link LeaderElection} that this class looks for in stack traces. */
    public static final List<String> METHODS_FOUND_BY_NAME = List.of(RUN, WAIT);

    /** Longer than an election waits. */
    private static final long LOST_MAX_MS = 3_000;
    /** An election's thread runs by then. */
    private static final long BEGUN_MS = 1_000;
    /** More than a division has. */
    private static final int THREADS_MAX = 256;

    private EarlyElection() {}

    /**
     * Forgets the leader of a term, so that this follower answers the pre-vote of another without waiting out the time-out.
     * Any thread; takes the division's lock.
     *
     * @return whether it followed that leader in that term
     */
    public static boolean forget(RaftServer.Division division, RaftPeerId leader, long term) {
        RaftServerImpl server = (RaftServerImpl) division;
        synchronized (server) {
            if (!follows(server, leader, term)) {
                return false;
            }
            server.getState().setLeader(null, "its port is closed");
            return true;
        }
    }

    /**
     * Stands for election if this is still a follower in that term, of that leader. Any thread; takes the division's lock.
     *
     * @param leader whom it follows; null: nobody (any more)
     * @return whether it stood
     */
    public static boolean stand(RaftServer.Division division, @Nullable RaftPeerId leader, long term) {
        RaftServerImpl server = (RaftServerImpl) division;
        synchronized (server) {
            if (!follows(server, leader, term) || isBusy(server)) {
                return false;
            }
            server.changeToCandidate(false);
            return true;
        }
    }

    /**
     * Ends the wait of an election that this router has lost: it follows again, and its election still waits for a silent router's
     * answer. Ratis (3.3.0) gives its vote to another candidate only when that wait is over, up to a whole time-out after the vote
     * was written ({@code RaftServerImpl.requestVote} joins the loser's thread). To be called often; any thread; takes the
     * division's lock.
     */
    // Ratis workaround: withheld-vote
    public static void endLost(RaftServer.Division division) {
        RaftServerImpl server = (RaftServerImpl) division;
        synchronized (server) {
            if (server.getInfo().isFollower() && server.getRole().getRoleElapsedTimeMs() < LOST_MAX_MS) {
                interruptWaiting(server.getThreadGroup());
            }
        }
    }

    /**
     * Lets a candidate follow again whose election died, so that it stands anew after a time-out. An election of Ratis (3.3.0) ends
     * for good when it cannot write its vote, for example on a full disk, and leaves the router a candidate that asks nobody: with
     * the longest log, no other can win either. To be called from time to time; any thread; takes the division's lock.
     *
     * @return whether there was such a one
     */
    // Ratis workaround: dead-election
    public static boolean revive(RaftServer.Division division) throws IOException {
        RaftServerImpl server = (RaftServerImpl) division;
        synchronized (server) {
            if (!server.isRunning()
                    || !server.getInfo().isCandidate()
                    || server.getRole().getRoleElapsedTimeMs() < BEGUN_MS
                    || threads(server.getThreadGroup()).anyMatch(thread -> isIn(thread, RUN))) {
                return false;
            }
            // The term stays, and with it whom this router voted for.
            server.changeToFollowerAndPersistMetadata(server.getInfo().getCurrentTerm(), false, "its election died");
            return true;
        }
    }

    /**
     * Lets a follower stand for election again that takes itself for busy. Ratis (3.3.0) counts what it appends as begun, and not as ended if the log
     * refuses it ({@code RaftServerImpl.appendEntriesAsync}), as when an old connection of the leader still writes: the follower
     * would never stand again. To be called from time to time; any thread; takes the division's lock.
     *
     * @param unheardMs for how long no leader has said anything: longer than one takes for the next piece of a checkpoint
     * @return whether there was such a one
     */
    // Ratis workaround: busy-follower
    public static boolean unblock(RaftServer.Division division, long unheardMs) {
        RaftServerImpl server = (RaftServerImpl) division;
        synchronized (server) {
            RaftLog log = server.getRaftLog();
            if (!isBusy(server) || !isUnheard(server, unheardMs) || log.getFlushIndex() < log.getNextIndex() - 1) {
                return false;
            }
            server.getRole().shutdownFollowerState();
            server.getRole().startFollowerState(server, "was not busy");
            return true;
        }
    }

    private static boolean isUnheard(RaftServerImpl server, long forMs) {
        return server.isRunning()
                && server.getRole()
                        .getFollowerState()
                        .filter(state -> state.getLastRpcTime().elapsedTimeMs() >= forMs)
                        .isPresent();
    }

    /** Only while no election of theirs can win: a closed one looks whether it may go on, and ends. */
    static void interruptWaiting(ThreadGroup group) {
        threads(group)
                .filter(thread -> thread.getState() == Thread.State.TIMED_WAITING && isIn(thread, WAIT))
                .forEach(Thread::interrupt);
    }

    private static Stream<Thread> threads(ThreadGroup group) {
        Thread[] threads = new Thread[THREADS_MAX];
        int count = group.enumerate(threads);
        return Arrays.stream(threads, 0, count);
    }

    /** Whether it is in this method of an election. */
    private static boolean isIn(Thread thread, String method) {
        return Arrays.stream(thread.getStackTrace())
                .anyMatch(frame -> frame.getClassName().equals(LeaderElection.class.getName())
                        && frame.getMethodName().equals(method));
    }

    /** In the middle of an append or of a snapshot, as Ratis' own path asks too. */
    private static boolean isBusy(RaftServerImpl server) {
        return server.getRole()
                .getFollowerState()
                .map(state -> state.getOutstandingOp() != 0)
                .orElse(false);
    }

    private static boolean follows(RaftServerImpl server, @Nullable RaftPeerId leader, long term) {
        return server.isRunning()
                && server.getInfo().isFollower()
                && server.getInfo().getCurrentTerm() == term
                && Objects.equals(leader, server.getState().getLeaderId());
    }
}
