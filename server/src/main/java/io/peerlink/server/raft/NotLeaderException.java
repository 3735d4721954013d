package io.peerlink.server.raft;

import java.util.Optional;

/** Thrown if this router is not the leader. */
public final class NotLeaderException extends RuntimeException {
    private final transient Optional<String> leaderAddress;

    public NotLeaderException(Optional<String> leaderAddress) {
        super("not the leader"
                + leaderAddress.map(address -> "; the leader is " + address).orElse(""));
        this.leaderAddress = leaderAddress;
    }

    /** Returns the leader's client address, if known. */
    public Optional<String> leaderAddress() {
        return leaderAddress;
    }
}
