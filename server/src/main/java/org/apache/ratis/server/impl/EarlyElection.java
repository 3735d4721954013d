package org.apache.ratis.server.impl;

import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLog;
import org.jspecify.annotations.Nullable;

/**
 * Starts a follower's election without waiting for the election timeout, when the caller has evidence that the leader is gone. This is
 * Ratis' normal election with pre-vote, so it still needs a majority and an up-to-date log. Wrong evidence therefore costs one round of
 * pre-votes, and does not depose a leader.
 */
public final class EarlyElection {

    private static final String WAIT = "waitForResults";
    /** The methods of {@link LeaderElection} that this class looks for in stack traces. */
    public static final List<String> METHODS_FOUND_BY_NAME = List.of(WAIT);

    /** Longer than an election waits for votes. */
    private static final long LOST_MAX_MS = 3_000;

    /** More threads than a division has. */
    private static final int THREADS_MAX = 256;

    private EarlyElection() {}

    /**
     * Forgets the leader of a term, so that this follower grants pre-votes without waiting for the timeout. Thread-safe; acquires the
     * division's lock.
     *
     * @return true if this router was following that leader in that term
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
     * Starts an election if this router still follows that leader in that term. Thread-safe; acquires the division's lock.
     *
     * @param leader the expected leader, or null for none
     * @return true if an election was started
     */
    public static boolean campaign(RaftServer.Division division, @Nullable RaftPeerId leader, long term) {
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
     * Interrupts a lost election that still waits for a silent router's reply, although this router is a follower again. Ratis 3.3.0 sends
     * its vote to another candidate only after that wait, which can take a full timeout ({@code RaftServerImpl.requestVote} joins the
     * election's thread). Thread-safe; acquires the division's lock.
     *
     * @return true if this router is a candidate or recently was one, so that the call must soon be repeated
     */
    // Ratis workaround: withheld-vote
    public static boolean endLost(RaftServer.Division division) {
        RaftServerImpl server = (RaftServerImpl) division;
        synchronized (server) {
            if (server.getInfo().isFollower() && server.getRole().getRoleElapsedTimeMs() < LOST_MAX_MS) {
                interruptWaiting(server.getThreadGroup());
                return true;
            }
            return server.getInfo().isCandidate();
        }
    }

    /**
     * Resets a follower that is wrongly marked as busy, and so would never start an election. Ratis 3.3.0 does not decrement its count of
     * outstanding appends if the log refuses one ({@code RaftServerImpl.appendEntriesAsync}), for example while an old connection of the
     * leader is still writing. Call it periodically. Thread-safe; acquires the division's lock.
     *
     * @param silenceMs the required time without contact from a leader; must exceed the time between checkpoint chunks
     * @return true if the follower was reset
     */
    // Ratis workaround: busy-follower
    public static boolean unblock(RaftServer.Division division, long silenceMs) {
        RaftServerImpl server = (RaftServerImpl) division;
        synchronized (server) {
            RaftLog log = server.getRaftLog();
            if (!isBusy(server) || !isLeaderSilent(server, silenceMs) || log.getFlushIndex() < log.getNextIndex() - 1) {
                return false;
            }
            server.getRole().shutdownFollowerState();
            server.getRole().startFollowerState(server, "was not busy");
            return true;
        }
    }

    private static boolean isLeaderSilent(RaftServerImpl server, long forMs) {
        return server.isRunning()
                && server.getRole()
                        .getFollowerState()
                        .filter(state -> state.getLastRpcTime().elapsedTimeMs() >= forMs)
                        .isPresent();
    }

    /**
     * Interrupts the elections that are waiting for votes. Call it only if none of them can win. An interrupted election finds that it was
     * closed, and exits.
     */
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

    /** Returns true if the thread is inside this method of {@link LeaderElection}. */
    private static boolean isIn(Thread thread, String method) {
        return Arrays.stream(thread.getStackTrace())
                .anyMatch(frame -> frame.getClassName().equals(LeaderElection.class.getName())
                        && frame.getMethodName().equals(method));
    }

    /** Returns true during an append or a snapshot installation. Ratis makes the same check before an election. */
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
