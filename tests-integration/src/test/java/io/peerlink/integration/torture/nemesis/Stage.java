package io.peerlink.integration.torture.nemesis;

import io.peerlink.cli.local.LocalCluster;
import io.peerlink.cli.local.LocalRouter;
import io.peerlink.client.admin.RouterInfo;
import io.peerlink.integration.torture.environment.Environment;
import io.peerlink.integration.torture.environment.Machine;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;

/**
 * The targets of faults.
 *
 * @param cluster the routers, with their processes, addresses and data directories
 * @param clients the client processes
 * @param ground the networks, disks and clocks
 * @param proxies the proxies in front of the routers
 * @param mayHalt the routers that the current fault may make exit by themselves; the fault adds them, and the nemesis clears the set
 */
public record Stage(
        LocalCluster cluster, ClientProcesses clients, Environment ground, Proxies proxies, Set<LocalRouter> mayHalt) {
    /** The time within which a healed cluster must be available. */
    public static final Duration RECOVERY_LIMIT = Duration.ofSeconds(60);

    /** Scales a time limit by the routers per processor. */
    Duration scaled(Duration strict) {
        return Machine.scaled(strict, cluster.routers().size());
    }

    /** Waits for a ready leader, and returns it. */
    LocalRouter leader() {
        return Waiting.value("a leader is elected", RECOVERY_LIMIT, cluster::leader);
    }

    /** Waits for a ready leader, and returns its status. */
    RouterInfo leaderInfo() {
        return Waiting.value("the leader tells its status", RECOVERY_LIMIT, () -> cluster.info(leader()));
    }

    /** All routers but this one. */
    List<LocalRouter> others(LocalRouter router) {
        return cluster.routers().stream().filter(other -> !other.equals(router)).toList();
    }

    /** Returns a random follower. {@link #followerObstacle} must be empty. */
    LocalRouter someFollower(Random random) {
        List<LocalRouter> followers = others(leader());
        return followers.get(random.nextInt(followers.size()));
    }

    /** Returns the reason why the cluster has no follower, or empty if it has one. */
    Optional<String> followerObstacle() {
        return cluster.routers().size() == 1 ? Optional.of("a single router has no follower") : Optional.empty();
    }

    /** The routers that are neither down nor paused. */
    List<LocalRouter> activeRouters() {
        return cluster.routers().stream()
                .filter(router -> router.isRunning() && !Signals.isStopped(router.pid()))
                .toList();
    }

    LocalRouter anyRouter(Random random) {
        return cluster.routers().get(random.nextInt(cluster.routers().size()));
    }

    /** Throws if a router has exited without an injected fault, which means that it halted on an error. */
    public void checkAlive() {
        for (LocalRouter router : cluster.routers()) {
            if (!router.isRunning()) {
                throw endedByItself(router);
            }
        }
    }

    /** Throws if a router has exited although the current fault neither signalled it nor may halt it. */
    void checkBystanders() {
        for (LocalRouter router : cluster.routers()) {
            if (!router.isRunning() && !mayHalt.contains(router) && !Signals.explains(router.exitStatus())) {
                throw endedByItself(router);
            }
        }
    }

    private static IllegalStateException endedByItself(LocalRouter router) {
        return new IllegalStateException("router " + router.id() + " ended by itself, see " + router.log());
    }

    /** Starts the routers that a fault has stopped, and waits until all know a ready leader. */
    public void restoreCluster() {
        checkBystanders();
        cluster.start();
        Waiting.until(
                "all routers follow a leader",
                scaled(RECOVERY_LIMIT),
                () -> cluster.leader().isPresent() && cluster.routers().stream().allMatch(this::followsLeader));
    }

    boolean followsLeader(LocalRouter router) {
        return cluster.info(router).filter(info -> info.leader().isPresent()).isPresent();
    }
}
