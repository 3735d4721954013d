package io.peerlink.server.raft.node;

import io.peerlink.server.identity.StartRefusedException;
import io.peerlink.server.raft.FatalFault;
import io.peerlink.server.raft.Halt;
import io.peerlink.server.raft.transport.RaftMembers;
import org.apache.ratis.server.RaftServer;

/** Stops a router whose configuration file contradicts its role in the cluster. A founding router learns that role from the first leader. */
record RoleCheck(RaftServer.Division division, boolean listener, Halt halt) implements Runnable {
    /** @throws StartRefusedException if the roles differ */
    void verify() {
        if (RaftMembers.find(division.getRaftConf(), division.getId())
                .filter(self -> RaftMembers.isListener(self) != listener)
                .isPresent()) {
            String role = listener ? "voter" : "listener";
            throw new StartRefusedException(
                    "router " + RaftMembers.routerId(division.getId()) + " is a " + role
                            + " of the cluster, and a member's role cannot change",
                    "set role = " + role
                            + " in its entry of routers, or remove it from the cluster and add it with an empty data directory");
        }
    }

    @Override
    public void run() {
        try {
            verify();
        } catch (StartRefusedException e) {
            halt.halt(FatalFault.NOT_WELCOME, e.getMessage() + "; " + e.hint(), e);
        }
    }
}
