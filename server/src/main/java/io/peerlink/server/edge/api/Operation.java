package io.peerlink.server.edge.api;

import com.google.protobuf.Message;
import io.peerlink.server.edge.session.LeaderGate;
import java.util.Set;

/**
 * One unary RPC of the public protocol.
 *
 * @param method the full gRPC method name, such as {@code peerlink.v1.Router/Submit}
 * @param request the default instance of the request type
 * @param response the default instance of the response type
 * @param format the lowest cluster format in which the operation is available
 */
public record Operation<Q extends Message, R extends Message>(
        String method, Q request, R response, Access access, int format, Set<Trait> traits) {
    /** The properties of an operation that the relay depends on. */
    public enum Trait {
        /** Only the leader executes it. */
        LEADER_ONLY,
        /** Any router executes it while its replica is current. Other routers relay it to the leader. */
        CURRENT_REPLICA,
        /** It changes nothing, so an interrupted call has no unknown outcome. */
        READ_ONLY
    }

    public Operation {
        traits = Set.copyOf(traits);
    }

    public boolean is(Trait trait) {
        return traits.contains(trait);
    }

    /** Returns true if this router cannot execute the operation now, whereas the leader can. */
    public boolean needsLeader(LeaderGate gate) {
        return (is(Trait.LEADER_ONLY) && !gate.isLeading()) || (is(Trait.CURRENT_REPLICA) && !gate.isServing());
    }

    /** Returns the message as this operation's request type. */
    @SuppressWarnings("unchecked") // Checked by Class.cast.
    public Q asRequest(Object message) {
        return (Q) request.getClass().cast(message);
    }

    /** Returns the message as this operation's response type. */
    @SuppressWarnings("unchecked") // Checked by Class.cast.
    public R asResponse(Object message) {
        return (R) response.getClass().cast(message);
    }
}
