package io.peerlink.client.session;

import io.peerlink.client.PeerLinkException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The endpoints that a leader search skips because of an untrusted certificate or a TLS mismatch.
 *
 * <p>One such endpoint among several is harmless, because nothing was sent to it. Session thread only. Keeps at most
 * {@value #ADDRESSES_MAX} addresses.
 */
final class UntrustedEndpoints {
    private static final int ADDRESSES_MAX = 64;

    private final Map<String, PeerLinkException> reasons = new LinkedHashMap<>();

    void clear() {
        reasons.clear();
    }

    boolean contains(String address) {
        return reasons.containsKey(address);
    }

    /** Records why a connection ended, if the cause is a TLS failure. */
    void record(String address, PeerLinkException why) {
        if (why.code().isDistrust() && reasons.size() < ADDRESSES_MAX) {
            reasons.put(address, ErrorMapper.of(address, why));
        }
    }

    /**
     * Returns the error that ends the search, if the known leader or every responding endpoint is untrusted.
     *
     * @param othersRespond whether another endpoint responds or still might
     */
    Optional<PeerLinkException> fatalError(Optional<String> leader, boolean othersRespond) {
        Optional<PeerLinkException> ofLeader = leader.flatMap(address -> Optional.ofNullable(reasons.get(address)));
        return ofLeader.isPresent() || othersRespond
                ? ofLeader
                : reasons.values().stream().findFirst();
    }
}
