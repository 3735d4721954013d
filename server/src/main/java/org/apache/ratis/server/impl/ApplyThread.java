package org.apache.ratis.server.impl;

import org.apache.ratis.server.RaftServer;

/**
 * Repeats the signal to Ratis' apply thread. That thread misses a commit that falls between its check and its wait, and then sleeps for
 * 100 ms ({@code StateMachineUpdater.waitForCommit}).
 */
// Ratis workaround: apply-wake-up
public final class ApplyThread {
    private ApplyThread() {}

    /** Wakes the apply thread if committed entries are waiting, and returns true in that case. Any thread may call this. */
    public static boolean wakeIfBehind(RaftServer.Division division) {
        boolean behind =
                division.getInfo().getLastAppliedIndex() < division.getRaftLog().getLastCommittedIndex();
        if (behind) {
            ((RaftServerImpl) division).getState().notifyStateMachineUpdater();
        }
        return behind;
    }
}
