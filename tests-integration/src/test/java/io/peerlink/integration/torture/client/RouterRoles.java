package io.peerlink.integration.torture.client;

import io.peerlink.client.PeerLinkException;
import io.peerlink.client.admin.ClusterClient;
import io.peerlink.client.admin.Leadership;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Asks each router once a second whether it is a follower. Thread-safe. */
final class RouterRoles {
    private static final Duration INTERVAL = Duration.ofSeconds(1);
    private static final Duration START_LIMIT = Duration.ofSeconds(15);

    private final Set<String> followers = ConcurrentHashMap.newKeySet();

    private RouterRoles() {}

    /** Starts one daemon thread for each client address, and waits briefly for the first follower. */
    static RouterRoles watch(List<String> servers) {
        RouterRoles roles = new RouterRoles();
        for (String server : servers) {
            Thread thread = new Thread(() -> roles.poll(server), "role-" + server);
            thread.setDaemon(true);
            thread.start();
        }
        long deadline = System.nanoTime() + START_LIMIT.toNanos();
        while (servers.size() > 1 && roles.followers.isEmpty() && System.nanoTime() < deadline) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(20));
        }
        return roles;
    }

    /** Returns whether the router at this client address named another router as the leader in its last response. */
    boolean isFollower(String server) {
        return followers.contains(server);
    }

    private void poll(String server) {
        try (ClusterClient cluster = new ClusterClient(INTERVAL.multipliedBy(2))) {
            while (true) {
                if (follows(cluster, server)) {
                    followers.add(server);
                } else {
                    followers.remove(server);
                }
                LockSupport.parkNanos(INTERVAL.toNanos());
            }
        }
    }

    private static boolean follows(ClusterClient cluster, String server) {
        try {
            Leadership router = cluster.leadership(server);
            return router.leader()
                    .filter(leader -> !leader.routerId().equals(router.routerId()))
                    .isPresent();
        } catch (PeerLinkException e) {
            return false;
        }
    }
}
