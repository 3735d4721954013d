package io.peerlink.server.edge.session;

import io.peerlink.protocol.v1.ErrorCode;
import io.peerlink.server.edge.limits.PeerQuota;
import io.peerlink.server.edge.protocol.ErrorMapper;
import io.peerlink.server.edge.protocol.FrameMapper;
import io.peerlink.server.edge.protocol.RouterException;
import io.peerlink.statemachine.Formats;
import io.peerlink.statemachine.Rejection;
import java.net.SocketAddress;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a unary call may submit a command.
 *
 * <p>A session is throttled by not reading from its stream. A unary call has already been read, so it is refused
 * instead, with a retryable {@link RouterException}.
 */
public final class UnaryAdmission {
    /** Registrations share one lane of the log's queue, so that many names cannot crowd out peers. No name has a "~". */
    static final String REGISTRATIONS = "~registrations";

    private final EdgeContext context;
    private final FrameMapper mapper;

    public UnaryAdmission(EdgeContext context, FrameMapper mapper) {
        this.context = context;
        this.mapper = mapper;
    }

    /** Throws {@code UPGRADE_PENDING} unless this log format is in force. */
    public void requireFormat(int format) {
        requireFormat(context, format);
    }

    public static void requireFormat(EdgeContext context, int format) {
        if (context.format().inForce() < format) {
            throw new RouterException(ErrorMapper.upgradePending(format, context.format()));
        }
    }

    /** Checks the cluster format, and that the log has room for this source. */
    private static void requireRoom(EdgeContext context, String source) {
        requireFormat(context, Formats.TOKENS_AND_HEADERS);
        if (!context.batcher().hasRoom(source)) {
            throw new RouterException(
                    ErrorCode.OVERLOADED,
                    "too many commands are waiting for the log (raft.waiting-bytes)",
                    "retry shortly");
        }
    }

    /** Like {@link #admit}, but charges the separate allowance for frames without requests. */
    public void admitAcknowledgement(String peer) {
        requireRoom(context, peer);
        if (context.limits().sends().of(peer).otherFrame() > 0) {
            throw new RouterException(mapper.error(Rejection.RATE_LIMITED));
        }
    }

    /** Charges a call that submits no command to the peer's rate limit, as one request. */
    public void admitSignal(String peer) {
        PeerQuota quota = context.limits().sends().of(peer);
        if (quota.refusal().isPresent()) {
            throw new RouterException(mapper.error(Rejection.RATE_LIMITED));
        }
        quota.chargeRequests(0, 1);
    }

    /** Checks that the log has room for a registration, and charges it to the client's address. */
    static void admitRegistration(EdgeContext context, @Nullable SocketAddress remote) {
        requireRoom(context, REGISTRATIONS);
        context.limits().attaches().admitAddress(remote).ifPresent(exceeded -> {
            context.observer().attachLimited(exceeded);
            throw new RouterException(
                    ErrorMapper.error(exceeded, context.config().limits()));
        });
    }

    /** Checks the cluster format and the room in the log, and charges the peer's rate limits. Returns the peer's quota. */
    PeerQuota admit(String peer, long messages, long otherRequests) {
        requireRoom(context, peer);
        PeerQuota quota = context.limits().sends().of(peer);
        quota.refusal().ifPresent(rejection -> {
            throw new RouterException(mapper.error(rejection));
        });
        quota.chargeRequests(messages, otherRequests);
        return quota;
    }
}
