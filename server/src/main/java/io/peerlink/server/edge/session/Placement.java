package io.peerlink.server.edge.session;

import io.peerlink.protocol.v1.Hello;
import java.util.List;

/**
 * Steers the clients that greet several routers and attach to the first that challenges them. A router that is not preferred delays its
 * challenge. A small cluster prefers the leader, which saves its clients a round trip. A large one prefers routers with few sessions.
 * Thread-safe.
 */
public final class Placement {
    /** It exceeds the 250 ms for which the Java SDK tries only some of its addresses. */
    public static final long DELAY_MS = 300;

    private static final int CROWD_SESSIONS = 256;
    private static final double SHARE_MAX = 1.1;

    private volatile boolean crowded;
    private volatile boolean overloaded;
    private volatile boolean alone = true;

    /** @param others the sessions on each other router that accepts more */
    public void update(int own, List<Integer> others) {
        long total = own + others.stream().mapToLong(Integer::longValue).sum();
        alone = others.isEmpty();
        crowded = total >= CROWD_SESSIONS;
        overloaded = crowded && own > SHARE_MAX * total / (others.size() + 1);
    }

    /** Returns true if sessions should spread over all routers. */
    boolean isCrowded() {
        return crowded;
    }

    /** Returns true if no other router is known to accept sessions. */
    boolean isAlone() {
        return alone;
    }

    boolean delays(Hello hello, boolean leading, String ownAddress) {
        if (alone || hello.getRelayAtOnce()) {
            return false;
        }
        // A client that lost another router is waiting with its messages.
        boolean displaced =
                !hello.getLostLeader().isEmpty() && !hello.getLostLeader().equals(ownAddress);
        return !displaced && (crowded ? overloaded : !leading);
    }
}
