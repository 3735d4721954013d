package io.peerlink.client.admin;

import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import io.peerlink.client.RouterTrust;
import io.peerlink.client.identity.Identity;
import io.peerlink.client.session.Channels;
import io.peerlink.client.session.ErrorMapper;
import io.peerlink.protocol.v1.ClusterGrpc;
import io.peerlink.protocol.v1.ClusterGrpc.ClusterBlockingStub;
import io.peerlink.protocol.v1.GetLeaderRequest;
import io.peerlink.protocol.v1.GetLeaderResponse;
import io.peerlink.protocol.v1.GetRouterRequest;
import io.peerlink.protocol.v1.GetRouterResponse;
import io.peerlink.protocol.v1.RouterLoad;
import io.peerlink.protocol.v1.RouterRole;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HexFormat;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** Asks routers how they are; any router answers about itself, leader or not. Thread-safe; calls block. */
public final class ClusterClient implements AutoCloseable {
    /** The log format of a router that reports none. */
    private static final int UNREPORTED_FORMAT = 10;

    private final Duration timeout;
    private final Channels channels;
    private final Optional<Identity> operator;

    /** Each call opens a connection of its own and takes at most {@code timeout}. In plain text. */
    public ClusterClient(Duration timeout) {
        this(timeout, RouterTrust.plainText());
    }

    /** As {@link #ClusterClient(Duration)}, to routers that are trusted so. */
    public ClusterClient(Duration timeout, RouterTrust trust) {
        this(timeout, trust, Optional.empty());
    }

    /**
     * As {@link #ClusterClient(Duration, RouterTrust)}.
     *
     * @param operator who asks what only operators may ask, where routers want to know
     */
    public ClusterClient(Duration timeout, RouterTrust trust, Optional<Identity> operator) {
        this.timeout = timeout;
        this.channels = new Channels(trust);
        this.operator = operator;
    }

    /**
     * Who leads, by this router's word; anybody may ask.
     *
     * @param hostPort where it listens for clients
     * @throws io.peerlink.client.PeerLinkException UNAVAILABLE if it does not answer in time, or its refusal
     */
    public Leadership leadership(String hostPort) {
        GetLeaderResponse answer =
                ask(hostPort, channel -> stub(channel).getLeader(GetLeaderRequest.getDefaultInstance()));
        return new Leadership(
                answer.getRouterId(), answer.getReady(), leader(answer.getLeaderId(), answer.getLeaderAddress()));
    }

    /**
     * How this router is.
     *
     * @param hostPort where it listens for clients
     * @throws io.peerlink.client.PeerLinkException UNAVAILABLE if it does not answer in time; OPERATOR_NEEDED where only operators
     *     may ask; or another refusal
     */
    public RouterInfo router(String hostPort) {
        return ask(hostPort, GetRouterRequest.getDefaultInstance());
    }

    /** As {@link #router}, with how busy it is. */
    public RouterInfo routerWithLoad(String hostPort) {
        return ask(hostPort, GetRouterRequest.newBuilder().setWithLoad(true).build());
    }

    /** As {@link #router}, with a digest over its whole state; slow on a large one. */
    public RouterInfo routerWithDigest(String hostPort) {
        return ask(hostPort, GetRouterRequest.newBuilder().setWithDigest(true).build());
    }

    /** The log formats of this router. Fails as {@link #router} does. */
    public LogFormats logFormats(String hostPort) {
        GetRouterResponse answer = getRouter(hostPort, GetRouterRequest.getDefaultInstance());
        return new LogFormats(
                Math.max(UNREPORTED_FORMAT, answer.getClusterFormat()),
                Math.max(UNREPORTED_FORMAT, answer.getSupportedFormat()));
    }

    private RouterInfo ask(String hostPort, GetRouterRequest request) {
        return describe(getRouter(hostPort, request));
    }

    private GetRouterResponse getRouter(String hostPort, GetRouterRequest request) {
        return ask(hostPort, channel -> {
            ClusterBlockingStub stub = stub(channel);
            return (operator.isPresent()
                            ? stub.withInterceptors(OperatorProofs.challenged(operator.get(), channel, timeout))
                            : stub)
                    .getRouter(request);
        });
    }

    private <T> T ask(String hostPort, Function<ManagedChannel, T> question) {
        ManagedChannel channel = channels.open(hostPort);
        try {
            return question.apply(channel);
        } catch (StatusRuntimeException e) {
            throw ErrorMapper.of(hostPort, e);
        } finally {
            channel.shutdownNow();
        }
    }

    private ClusterBlockingStub stub(ManagedChannel channel) {
        return ClusterGrpc.newBlockingStub(channel).withDeadlineAfter(timeout.toNanos(), TimeUnit.NANOSECONDS);
    }

    private static Optional<Leadership.Leader> leader(String routerId, String address) {
        return routerId.isEmpty() ? Optional.empty() : Optional.of(new Leadership.Leader(routerId, address));
    }

    private static RouterInfo describe(GetRouterResponse answer) {
        return new RouterInfo(
                answer.getRouterId(),
                answer.getClusterId(),
                answer.getVersion(),
                role(answer.getRole()),
                answer.getReady(),
                answer.getTerm(),
                leader(answer.getLeaderId(), answer.getLeaderAddress()),
                new RouterInfo.LogState(answer.getCommitIndex(), answer.getAppliedIndex(), answer.getCheckpointIndex()),
                answer.getSessions(),
                Duration.ofMillis(answer.getUptimeMs()),
                new RouterInfo.Disk(answer.getDiskFreeBytes(), answer.getDiskTotalBytes()),
                Instant.ofEpochMilli(answer.getClockMs()),
                answer.getRoutersList().stream()
                        .map(router -> new RouterInfo.RouterAddress(
                                router.getRouterId(), router.getClientAddress(), router.getRaftAddress()))
                        .toList(),
                answer.getDigest().isEmpty() ? Optional.empty() : Optional.of(digest(answer)),
                answer.hasLoad() ? Optional.of(load(answer.getLoad())) : Optional.empty());
    }

    private static RouterInfo.StateDigest digest(GetRouterResponse answer) {
        HexFormat hex = HexFormat.of();
        return new RouterInfo.StateDigest(
                hex.formatHex(answer.getDigest().toByteArray()),
                hex.formatHex(answer.getContentDigest().toByteArray()),
                answer.getDigestIndex());
    }

    private static RouterInfo.Load load(RouterLoad load) {
        return new RouterInfo.Load(
                load.getRequests(),
                load.getDeliveries(),
                load.getBacklog(),
                Duration.of(load.getCommitP99Us(), ChronoUnit.MICROS),
                load.getResidentBytes());
    }

    private static RouterInfo.Role role(RouterRole role) {
        return switch (role) {
            case LEADER -> RouterInfo.Role.LEADER;
            case FOLLOWER -> RouterInfo.Role.FOLLOWER;
            case CANDIDATE -> RouterInfo.Role.CANDIDATE;
            case STARTING -> RouterInfo.Role.STARTING;
            case ROUTER_ROLE_UNSPECIFIED, UNRECOGNIZED -> RouterInfo.Role.UNKNOWN;
        };
    }

    /** Nothing to release today; here so that programs need not change when connections are kept. */
    @Override
    public void close() {}
}
