package io.peerlink.client.session;

import io.peerlink.protocol.v1.Challenge;
import org.jspecify.annotations.Nullable;

/** A router that a {@link LeaderSearch} has contacted, and the state of its handshake. Session thread only. */
final class Candidate {
    final Connection connection;
    final long openedNanos;

    @Nullable Challenge challenge;

    /** The time from opening the stream until the Challenge arrived. */
    long challengeDelayNanos;

    long attachNanos;

    Candidate(Connection connection, long openedNanos) {
        this.connection = connection;
        this.openedNanos = openedNanos;
    }

    /** Returns true if both challenges came from one router. */
    boolean reachesSameRouter(Candidate other) {
        return challenge != null
                && other.challenge != null
                && challenge.getRouterId().equals(other.challenge.getRouterId());
    }

    /** Returns true if the router sent a challenge without knowing yet whether it will become the leader. */
    boolean isUndecided() {
        return challenge != null && challenge.getUndecided();
    }
}
