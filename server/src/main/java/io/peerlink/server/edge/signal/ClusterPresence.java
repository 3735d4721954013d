package io.peerlink.server.edge.signal;

import io.peerlink.protocol.v1.Presence;
import io.peerlink.protocol.v1.PresenceState;

/** Combines the presence of peers on this router and on the others. Another router counts as one connection. Thread-safe. */
final class ClusterPresence {
    final PresenceTable local = new PresenceTable();
    final PresenceTable remote = new PresenceTable();

    Presence of(String peer) {
        Presence here = local.of(peer);
        if (here.getState() == PresenceState.PRESENCE_ONLINE) {
            return here;
        }
        Presence there = remote.of(peer);
        return there.getState() == PresenceState.PRESENCE_ONLINE || there.getLastSeenMs() > here.getLastSeenMs()
                ? there
                : here;
    }
}
