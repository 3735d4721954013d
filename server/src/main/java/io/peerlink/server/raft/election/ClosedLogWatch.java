package io.peerlink.server.raft.election;

import io.peerlink.server.raft.FatalFault;
import io.peerlink.server.raft.Halt;
import io.peerlink.server.raft.LogUnavailableException;
import io.peerlink.server.raft.transport.RaftMembers;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;

/**
 * Halts the router if Ratis has closed the division. Ratis does so after a log error, a failed fsync or a long pause, but leaves the
 * process running. Run it periodically on one thread.
 */
// Ratis workaround: closed-division
public final class ClosedLogWatch implements Runnable {
    private final Supplier<RaftServer.Division> division;
    private final RaftPeerId self;
    private final BooleanSupplier unknownToOthers;
    private final Halt halt;

    /** @param unknownToOthers returns true if most other routers report that this router is not a member */
    public ClosedLogWatch(
            Supplier<RaftServer.Division> division, RaftPeerId self, BooleanSupplier unknownToOthers, Halt halt) {
        this.division = division;
        this.self = self;
        this.unknownToOthers = unknownToOthers;
        this.halt = halt;
    }

    @Override
    public void run() {
        try {
            RaftServer.Division now = division.get();
            if (!now.getInfo().isAlive()) {
                haltClosed(now);
            }
        } catch (LogUnavailableException e) {
            halt.halt(FatalFault.LOG_CLOSED, "Ratis removed the group", e);
        } catch (Throwable t) {
            // An exception would cancel the schedule, and a closed log would then go unnoticed.
            halt.halt(FatalFault.LOG_CLOSED, "cannot determine whether the log is open", t);
        }
    }

    private void haltClosed(RaftServer.Division closed) {
        IllegalStateException state =
                new IllegalStateException("division is " + closed.getInfo().getLifeCycleState());
        if (isRemoved(closed)) {
            halt.halt(FatalFault.NOT_WELCOME, "this router was removed from the cluster", state);
        } else {
            halt.halt(FatalFault.LOG_CLOSED, "Ratis closed the log", state);
        }
    }

    /**
     * Returns true if this router was removed. The last configuration that a removed router receives still lists it among the old members.
     * A router that was down during the change receives none, and Ratis shuts it down only when it requests votes.
     */
    private boolean isRemoved(RaftServer.Division closed) {
        return RaftMembers.current(closed.getRaftConf()).stream()
                        .noneMatch(peer -> peer.getId().equals(self))
                || unknownToOthers.getAsBoolean();
    }
}
