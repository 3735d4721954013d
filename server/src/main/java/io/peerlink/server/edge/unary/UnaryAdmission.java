package io.peerlink.server.edge.unary;

import io.peerlink.protocol.v1.ErrorCode;
import io.peerlink.server.config.ServerConfig;
import io.peerlink.server.edge.EdgeObserver;
import io.peerlink.server.edge.limits.ClientLimits;
import io.peerlink.server.edge.limits.PeerQuota;
import io.peerlink.server.edge.protocol.ErrorMapper;
import io.peerlink.server.edge.protocol.FrameMapper;
import io.peerlink.server.edge.protocol.RouterException;
import io.peerlink.server.format.ClusterFormat;
import io.peerlink.server.submit.CommandBatcher;
import io.peerlink.statemachine.Formats;
import io.peerlink.statemachine.Rejection;
import java.net.SocketAddress;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a unary call may submit a command.
 *
 * <p>A session is throttled by not reading from its stream. A unary call has already been read, so it is refused
 * instead, with a retryable {@link RouterException}.
 */
public final class UnaryAdmission {
    /** Registrations share one lane of the log's queue, so that many names cannot crowd out peers. No name has a "~". */
    public static final String REGISTRATIONS = "~registrations";

    private final ServerConfig.Limits settings;
    private final ClusterFormat clusterFormat;
    private final CommandBatcher batcher;
    private final ClientLimits limits;
    private final EdgeObserver observer;
    private final FrameMapper mapper;

    public UnaryAdmission(
            ServerConfig.Limits settings,
            ClusterFormat clusterFormat,
            CommandBatcher batcher,
            ClientLimits limits,
            EdgeObserver observer,
            FrameMapper mapper) {
        this.settings = settings;
        this.clusterFormat = clusterFormat;
        this.batcher = batcher;
        this.limits = limits;
        this.observer = observer;
        this.mapper = mapper;
    }

    /** Throws {@code UPGRADE_PENDING} unless the format is in force. Computes it only if the cluster does not have the newest. */
    public void requireFormat(IntSupplier format) {
        if (clusterFormat.inForce() < Formats.NEWEST) {
            requireFormat(clusterFormat, format.getAsInt());
        }
    }

    /** Like {@link #requireFormat(IntSupplier)}, for callers that need no other admission check. */
    public static void requireFormat(ClusterFormat cluster, int format) {
        if (cluster.inForce() < format) {
            throw new RouterException(ErrorMapper.upgradePending(format, cluster));
        }
    }

    /** Checks that the log has room for this source. */
    private void requireRoom(String source) {
        if (!batcher.hasRoom(source)) {
            throw new RouterException(
                    ErrorCode.OVERLOADED,
                    "too many commands are waiting for the log (raft.waiting-bytes)",
                    "retry shortly");
        }
    }

    /** Like {@link #admit}, but charges the separate allowance for frames without requests. */
    public void admitAcknowledgement(String peer) {
        requireRoom(peer);
        if (limits.sends().of(peer).otherFrame() > 0) {
            throw new RouterException(mapper.error(Rejection.RATE_LIMITED));
        }
    }

    /** Checks the room in the log. No rate limit applies to an import. */
    public void admitImport(String peer) {
        requireRoom(peer);
    }

    /** Charges a call that submits no command to the peer's rate limit, as one request. */
    public void admitSignal(String peer) {
        PeerQuota quota = limits.sends().of(peer);
        if (quota.refusal().isPresent()) {
            throw new RouterException(mapper.error(Rejection.RATE_LIMITED));
        }
        quota.chargeRequests(0, 1);
    }

    /** Checks that the log has room for a registration, and charges it to the client's address. */
    public void admitRegistration(@Nullable SocketAddress remote) {
        requireRoom(REGISTRATIONS);
        limits.attaches().admitAddress(remote).ifPresent(exceeded -> {
            observer.attachLimited(exceeded);
            throw new RouterException(ErrorMapper.error(exceeded, settings));
        });
    }

    /** Checks the cluster format and the room in the log, and charges the peer's rate limits. Returns the peer's quota. */
    public PeerQuota admit(String peer, long messages, long otherRequests) {
        requireRoom(peer);
        PeerQuota quota = limits.sends().of(peer);
        quota.refusal().ifPresent(rejection -> {
            throw new RouterException(mapper.error(rejection));
        });
        quota.chargeRequests(messages, otherRequests);
        return quota;
    }
}
