package io.peerlink.cli.bench.online;

import io.peerlink.cli.bench.support.Disruption;
import io.peerlink.cli.local.LocalCluster;
import io.peerlink.cli.local.LocalRouter;

/** What happens to the cluster at the start of the fault phase. */
enum Fault {
    NONE,
    TRANSFER,
    KILL,
    FREEZE,
    /** A rolling restart of all routers, with the leader last. */
    RESTART,
    /** Users lose their connections to one router at once. The routers stay as they are. */
    STORM;

    /** Returns true if the leader stays out of service, so that its recovery takes no CPU time from the other routers. */
    boolean removesLeader() {
        return this == KILL || this == FREEZE;
    }

    void inject(LocalCluster cluster, LocalRouter leader) throws InterruptedException {
        switch (this) {
            case NONE, STORM -> {}
            case TRANSFER -> Disruption.TRANSFER.inject(leader);
            case KILL -> Disruption.KILL.inject(leader);
            case FREEZE -> Disruption.PAUSE.inject(leader);
            case RESTART -> RollingRestart.run(cluster, leader);
        }
    }
}
