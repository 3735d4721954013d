package io.peerlink.integration.torture.nemesis;

import io.peerlink.integration.torture.environment.Environment.Need;
import io.peerlink.integration.torture.nemesis.KillRouters.Victims;
import io.peerlink.integration.torture.nemesis.NetworkFault.Trouble;
import io.peerlink.integration.torture.nemesis.ProxyFault.Effect;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** The list of all faults. Only append to it, because the histories store each fault's index. */
public final class FaultCatalogue {
    private static final List<Fault> ALL = List.of(
            new KillRouters(Victims.LEADER),
            new KillRouters(Victims.FOLLOWER),
            new KillRouters(Victims.MAJORITY),
            new KillRouters(Victims.ALL),
            new PauseRouter(Victims.LEADER),
            new PauseRouter(Victims.FOLLOWER),
            new RollingRestart(),
            new KillClient(),
            new SlowConsumer(),
            new ConnectionStorm(),
            new FsyncFault(FsyncFault.Effect.SLOW),
            new FsyncFault(FsyncFault.Effect.FAILED),
            new DamagedTail(),
            new NetworkFault(Trouble.PARTITION_LEADER),
            new NetworkFault(Trouble.PARTITION_ONE_WAY),
            new NetworkFault(Trouble.LEADER_CUT_FROM_CLIENTS),
            new NetworkFault(Trouble.FLAPPING),
            new NetworkFault(Trouble.PACKET_LOSS),
            new WipedRouter(),
            new MembershipUnderKill(),
            new PowerCut(),
            new DiskFull(),
            new SlowNetwork(),
            new ProxyFault(Effect.RESET_CONNECTIONS),
            new SnapshotUnderKill(),
            new ProxyFault(Effect.DELAYED_BYTES),
            new ProxyFault(Effect.HALF_CLOSED),
            new ProxyFault(Effect.ONE_WAY_CONNECTIONS),
            new ProxyFault(Effect.OVERTAKING_CONNECTIONS),
            new ClockJump(),
            new ProxyFault(Effect.LOST_ANSWERS),
            new PauseClient(),
            new CutLinks(),
            new KillRouters(Victims.ANY),
            new PauseRouter(Victims.ANY),
            new DamagedCheckpoint(),
            new PartitionDuringAdd(),
            new NarrowLink(),
            new TransferLeader(),
            new DiskFullElection(),
            new CorrectedClocks());

    /** The default faults of a run with a rate. None of them overlaps another. */
    public static final List<String> UNDER_LOAD = List.of(
            "kill-leader",
            "kill-follower",
            "pause-leader",
            "pause-follower",
            "partition-leader",
            "partition-one-way",
            "transfer-leader",
            "power-cut",
            "disk-full");

    /** The faults that can begin and end while the cluster is unavailable. */
    static final Set<String> OVERLAPPING = Set.of("kill-any", "pause-any");

    private FaultCatalogue() {}

    public static List<String> names() {
        return ALL.stream().map(Fault::name).toList();
    }

    static int number(Fault fault) {
        return ALL.indexOf(fault);
    }

    /** The faults with these names. */
    public static List<Fault> named(List<String> names) {
        List<Fault> found = new ArrayList<>();
        for (String name : names) {
            found.add(ALL.stream()
                    .filter(fault -> fault.name().equals(name))
                    .findFirst()
                    .orElseThrow(() -> new IllegalArgumentException("no fault '" + name + "'; there are " + names())));
        }
        return found;
    }

    /** Returns the facilities that these faults need. */
    public static Set<Need> needs(List<String> names) {
        return named(names).stream().flatMap(fault -> fault.needs().stream()).collect(Collectors.toSet());
    }
}
