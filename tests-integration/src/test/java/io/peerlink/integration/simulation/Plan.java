package io.peerlink.integration.simulation;

import java.time.Duration;
import java.util.EnumSet;
import java.util.Random;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The scenario that a seed generates. Each seed omits some kinds of fault, because a frequent fault hides the bugs that occur only without
 * it (swarm testing).
 *
 * @param acts the number of peer actions
 * @param nanos the period over which the actions are spread
 * @param troubles the enabled kinds of fault
 * @param troubleCount the number of faults
 * @param sessionsKept how long routers keep an idle session
 * @param conditions the network conditions
 * @param roundTripNanos the round-trip time that distance adds between routers, at which they pipeline proposals and reads
 */
record Plan(
        int routers,
        int peers,
        int groups,
        int acts,
        long nanos,
        Set<Trouble> troubles,
        int troubleCount,
        Duration sessionsKept,
        Network.Conditions conditions,
        long roundTripNanos) {
    private static final long MILLI = 1_000_000;

    /** The kinds of fault. */
    enum Trouble {
        LEADER_CHANGE,
        ROUTER_RESTART,
        ROUTER_STOP,
        ROUTER_PAUSE,
        CHECKPOINT,
        NO_MAJORITY,
        REPLICA_LAG,
        LINK_FAULT,
        PARTITION,
        RESET,
        SILENCE,
        CLIENT_CRASH,
        CLIENT_LEAVE,
        CLIENT_PAUSE
    }

    static Plan of(long seed, @Nullable Bug bug) {
        Random random = new Random(seed);
        Set<Trouble> troubles = EnumSet.noneOf(Trouble.class);
        for (Trouble trouble : Trouble.values()) {
            // Checkpoints are rare, because opening one costs as much as a whole run.
            int oneIn = trouble == Trouble.CHECKPOINT ? 12 : 2;
            if (random.nextInt(oneIn) == 0) {
                troubles.add(trouble);
            }
        }
        if (bug != null && !bug.needs().isEmpty()) {
            troubles.retainAll(bug.needs());
            troubles.addAll(bug.needs());
        }
        int size = random.nextInt(20);
        int routers = bug != null ? 3 : size < 2 ? 1 : size < 7 ? 2 : 3;
        int peers = 2 + random.nextInt(4);
        long nanos = (1_500 + random.nextInt(4_500)) * MILLI;
        return new Plan(
                routers,
                peers,
                random.nextInt(3),
                20 + random.nextInt(50),
                nanos,
                troubles,
                troubles.isEmpty() ? 0 : 1 + random.nextInt(14),
                Duration.ofSeconds(random.nextInt(4) == 0 ? 1 + random.nextInt(4) : 1_000_000),
                new Network.Conditions(
                        (1 + random.nextInt(5)) * MILLI / 2,
                        (1 + random.nextInt(400)) * MILLI,
                        1 + random.nextInt(random.nextBoolean() ? 3 : 40),
                        bug),
                random.nextInt(4) == 0 ? (20 + random.nextInt(80)) * MILLI : 0);
    }
}
