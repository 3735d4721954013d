package io.peerlink.server.edge.admin;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;

/**
 * An administrative request and the credentials that came with it.
 *
 * @param method the full method name, such as {@code peerlink.v1.Administration/LockPeer}; the proof signs it
 * @param proof a serialized {@code OperatorProof}, not yet verified; empty if the client sent none
 * @param bearerToken not yet verified; empty if the client sent none
 * @param channelBinding the SHA-256 hash of the router's certificate on this connection; empty without TLS
 * @param from the client's address, for the audit log
 * @param proxied whether the client may be behind a proxy
 * @param relayedBy the router that issued and redeemed the proof's challenge, if it is not this one; otherwise empty
 * @param localOperator whether that router has verified the caller as its local operator
 * @param readOnly whether the call changes nothing and reveals no message bodies, so that a read-only operator may make it
 * @param format the cluster format that the call needs
 */
public record OperatorCall<Q extends Message>(
        String method,
        Q request,
        ByteString proof,
        String bearerToken,
        ByteString channelBinding,
        String from,
        boolean proxied,
        String relayedBy,
        boolean localOperator,
        boolean readOnly,
        int format) {

    /** Omits the credentials. */
    @Override
    public String toString() {
        return method + " from " + from;
    }

    /** Returns the method name without its service. */
    String name() {
        return method.substring(method.lastIndexOf('/') + 1);
    }
}
