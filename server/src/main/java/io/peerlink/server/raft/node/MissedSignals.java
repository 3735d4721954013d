package io.peerlink.server.raft.node;

import io.peerlink.server.timer.OnDemandPoll;
import java.util.concurrent.ScheduledExecutorService;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.impl.ApplyThread;
import org.apache.ratis.server.impl.EarlyElection;
import org.jspecify.annotations.Nullable;

/**
 * Wakes the threads of Ratis that can miss a signal: the apply thread, and that of a lost election. It checks frequently, but only after
 * the events that can lead to these states, so that an idle router sleeps. Thread-safe.
 */
final class MissedSignals {
    private static final long PERIOD_MS = 25;

    private final OnDemandPoll applying;
    private final OnDemandPoll electing;
    private volatile RaftServer.@Nullable Division division;

    /** @param thread must have one thread */
    MissedSignals(ScheduledExecutorService thread) {
        this.applying = new OnDemandPoll(thread, PERIOD_MS, this::checkApplying);
        this.electing = new OnDemandPoll(thread, PERIOD_MS, this::checkElecting);
    }

    void start(RaftServer.Division started) {
        division = started;
        applying.wake();
        electing.wake();
    }

    /** The apply thread misses a commit when it is about to wait, which follows an entry. */
    void onApplied() {
        applying.wake();
    }

    /** Call it when this router may have lost an election, in particular when another router requests its vote. */
    void onElection() {
        electing.wake();
    }

    private boolean checkApplying() {
        RaftServer.Division started = division;
        return started != null && ApplyThread.wakeIfBehind(started);
    }

    private boolean checkElecting() {
        RaftServer.Division started = division;
        return started != null && EarlyElection.endLost(started);
    }
}
