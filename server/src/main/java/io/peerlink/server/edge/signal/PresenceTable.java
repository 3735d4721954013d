package io.peerlink.server.edge.signal;

import io.peerlink.protocol.v1.Presence;
import io.peerlink.protocol.v1.PresenceState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Counts the connections of online peers, and keeps the last-seen times of offline peers. Thread-safe. */
final class PresenceTable {
    /** A client that reconnects or starts its next poll within this time stays online. */
    private static final long GRACE_MS = 5_000;
    /** This many entries use about 15 MiB with the longest names. */
    private static final int LAST_SEEN_MAX = 100_000;

    private final Map<String, Integer> connections = new HashMap<>();
    /** When each peer's last connection ended, oldest first. */
    private final Map<String, Long> leaving = new LinkedHashMap<>();

    private final Map<String, Long> lastSeen = new LinkedHashMap<>();

    /** Returns whether the peer came online. */
    synchronized boolean connect(String peer) {
        if (connections.merge(peer, 1, Integer::sum) > 1 || leaving.remove(peer) != null) {
            return false;
        }
        lastSeen.remove(peer);
        return true;
    }

    synchronized void disconnect(String peer, long nowMs) {
        if (connections.computeIfPresent(peer, (name, count) -> count == 1 ? null : count - 1) == null) {
            leaving.put(peer, nowMs);
        }
    }

    /** Returns the peers that have gone offline. */
    synchronized List<String> expire(long nowMs) {
        List<String> offline = new ArrayList<>();
        for (Map.Entry<String, Long> left : leaving.entrySet()) {
            if (nowMs - left.getValue() < GRACE_MS) {
                break;
            }
            offline.add(left.getKey());
            lastSeen.put(left.getKey(), left.getValue());
        }
        offline.forEach(leaving::remove);
        trim();
        return offline;
    }

    private void trim() {
        while (lastSeen.size() > LAST_SEEN_MAX) {
            lastSeen.remove(lastSeen.keySet().iterator().next());
        }
    }

    /** Ends a connection whose grace period has already passed. */
    synchronized void release(String peer) {
        connections.computeIfPresent(peer, (name, count) -> count == 1 ? null : count - 1);
    }

    synchronized void seen(String peer, long atMs) {
        lastSeen.merge(peer, atMs, Math::max);
        trim();
    }

    /** Returns the online peers, and then those with a last-seen time. */
    synchronized Set<String> peers() {
        Set<String> peers = new LinkedHashSet<>(connections.keySet());
        peers.addAll(leaving.keySet());
        peers.addAll(lastSeen.keySet());
        return peers;
    }

    synchronized Presence of(String peer) {
        Presence.Builder presence = Presence.newBuilder().setPeer(peer);
        Long seenMs = lastSeen.get(peer);
        if (connections.containsKey(peer) || leaving.containsKey(peer)) {
            presence.setState(PresenceState.PRESENCE_ONLINE);
        } else if (seenMs != null) {
            presence.setState(PresenceState.PRESENCE_OFFLINE).setLastSeenMs(seenMs);
        }
        return presence.build();
    }
}
