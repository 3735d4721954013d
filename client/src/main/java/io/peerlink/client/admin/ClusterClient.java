package io.peerlink.client.admin;

import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import io.peerlink.client.RouterTrust;
import io.peerlink.client.identity.Identity;
import io.peerlink.client.session.Channels;
import io.peerlink.client.session.ErrorMapper;
import io.peerlink.protocol.v1.AccountsGrpc;
import io.peerlink.protocol.v1.AdministrationGrpc;
import io.peerlink.protocol.v1.ClusterGrpc;
import io.peerlink.protocol.v1.ClusterGrpc.ClusterBlockingStub;
import io.peerlink.protocol.v1.GetChallengeRequest;
import io.peerlink.protocol.v1.GetChallengeResponse;
import io.peerlink.protocol.v1.GetLeaderRequest;
import io.peerlink.protocol.v1.GetLeaderResponse;
import io.peerlink.protocol.v1.GetRouterRequest;
import io.peerlink.protocol.v1.GetRouterResponse;
import io.peerlink.protocol.v1.GetSelfRequest;
import io.peerlink.protocol.v1.RouterLoad;
import io.peerlink.protocol.v1.RouterRole;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * Reads the status of individual routers, for monitoring. Every router, leader or not, reports its own state. Each call
 * opens its own connection and blocks. Thread-safe.
 *
 * <p>Every method also accepts {@code host:port/ID} as the address. The router at {@code host:port} then relays the call
 * to the router with that id, so one load balancer's address reaches all routers.
 */
public final class ClusterClient implements AutoCloseable {
    private final Duration timeout;
    private final Channels channels;
    private final OperatorCredential operator;

    /**
     * Creates a client without TLS or an operator key.
     *
     * @param timeout the timeout of each call
     */
    public ClusterClient(Duration timeout) {
        this(timeout, RouterTrust.plainText());
    }

    /**
     * Creates a client without an operator key.
     *
     * @param timeout the timeout of each call
     * @param trust how to verify routers
     */
    public ClusterClient(Duration timeout, RouterTrust trust) {
        this(timeout, trust, Optional.empty());
    }

    /**
     * Creates a client that authenticates as an operator.
     *
     * @param timeout the timeout of each call
     * @param trust how to verify routers
     * @param operator the key that signs calls restricted to operators
     */
    public ClusterClient(Duration timeout, RouterTrust trust, Optional<Identity> operator) {
        this(timeout, trust, OperatorCredential.of(operator));
    }

    /** Creates a client that authenticates with an operator token. */
    public ClusterClient(Duration timeout, RouterTrust trust, OperatorToken token) {
        this(timeout, trust, OperatorCredential.of(token));
    }

    private ClusterClient(Duration timeout, RouterTrust trust, OperatorCredential operator) {
        this.timeout = timeout;
        this.channels = new Channels(trust);
        this.operator = operator;
    }

    /**
     * Returns the leader as known to one router. Needs no operator key.
     *
     * @param hostPort the router's client address
     * @throws io.peerlink.client.PeerLinkException UNAVAILABLE if the router does not respond in time, or the router's
     *     error
     */
    public Leadership leadership(String hostPort) {
        Route route = Route.parse(hostPort);
        GetLeaderRequest request = GetLeaderRequest.newBuilder()
                .setTargetRouterId(route.routerId())
                .build();
        GetLeaderResponse response =
                call(route.address(), channel -> stub(channel).getLeader(request));
        return new Leadership(
                response.getRouterId(),
                response.getReady(),
                leader(response.getLeaderId(), response.getLeaderAddress()));
    }

    /**
     * Returns a router's status.
     *
     * @param hostPort the router's client address
     * @throws io.peerlink.client.PeerLinkException UNAVAILABLE if the router does not respond in time, OPERATOR_NEEDED
     *     if it requires an operator key, or another error from the router
     */
    public RouterInfo router(String hostPort) {
        return status(hostPort, GetRouterRequest.getDefaultInstance());
    }

    /** Like {@link #router}, but includes load statistics. */
    public RouterInfo routerWithLoad(String hostPort) {
        return status(hostPort, GetRouterRequest.newBuilder().setWithLoad(true).build());
    }

    /** Like {@link #router}, but includes a digest of the router's whole state. This is slow if the state is large. */
    public RouterInfo routerWithDigest(String hostPort) {
        return status(
                hostPort, GetRouterRequest.newBuilder().setWithDigest(true).build());
    }

    /** Returns a router's log formats. Fails like {@link #router}. */
    public LogFormats logFormats(String hostPort) {
        GetRouterResponse response = getRouter(hostPort, GetRouterRequest.getDefaultInstance());
        return new LogFormats(response.getClusterFormat(), response.getSupportedFormat());
    }

    /**
     * Returns how far the cluster clock is ahead of real time, because the routers' clocks were set back. Fails like {@link #router}.
     */
    public Duration clusterClockAhead(String hostPort) {
        return Duration.ofMillis(
                getRouter(hostPort, GetRouterRequest.getDefaultInstance()).getClusterClockAheadMs());
    }

    /**
     * Returns the keys that a router's configuration lacks, each with the recorded value that stays in force, such as {@code
     * retention.history} with {@code 3650d}. Fails like {@link #router}.
     */
    public SortedMap<String, String> unsetRetentions(String hostPort) {
        SortedMap<String, String> values = new TreeMap<>();
        getRouter(hostPort, GetRouterRequest.getDefaultInstance())
                .getUnsetRetentionsList()
                .forEach(unset -> values.put(unset.getKey(), unset.getValue()));
        return values;
    }

    /** Describes the mail relay and the push services whose last attempt failed. Only the leader has any. Fails like {@link #router}. */
    public List<String> notificationFailures(String hostPort) {
        return List.copyOf(
                getRouter(hostPort, GetRouterRequest.getDefaultInstance()).getNotificationFailuresList());
    }

    /** Returns the status of a router's scheduled backups; empty if it takes none. Fails like {@link #router}. */
    public Optional<BackupStatus> backups(String hostPort) {
        return Optional.of(getRouter(hostPort, GetRouterRequest.getDefaultInstance()))
                .filter(GetRouterResponse::hasBackups)
                .map(GetRouterResponse::getBackups)
                .map(status -> new BackupStatus(
                        status.hasAgeMs() ? Optional.of(Duration.ofMillis(status.getAgeMs())) : Optional.empty(),
                        Duration.ofMillis(status.getIntervalMs()),
                        status.getSharesDataDisk()));
    }

    WebEndpoint webEndpoint(String hostPort) {
        GetChallengeResponse router = call(hostPort, this::challenge);
        return new WebEndpoint(
                Optional.of(router.getWebUrl()).filter(url -> !url.isEmpty()),
                router.getProofNeeded() || router.getWebTokenNeeded());
    }

    String peerName(String hostPort, String token) {
        return call(
                hostPort,
                channel -> OperatorCredential.withBearer(AccountsGrpc.newBlockingStub(channel), token)
                        .withDeadlineAfter(timeout.toNanos(), TimeUnit.NANOSECONDS)
                        .getSelf(GetSelfRequest.getDefaultInstance())
                        .getName());
    }

    private GetChallengeResponse challenge(ManagedChannel channel) {
        return AdministrationGrpc.newBlockingStub(channel)
                .withDeadlineAfter(timeout.toNanos(), TimeUnit.NANOSECONDS)
                .getChallenge(GetChallengeRequest.getDefaultInstance());
    }

    /** Signs a token for the cluster of this router, and returns it if the router accepts it. */
    OperatorToken createToken(String hostPort, Identity key, Duration ttl) {
        return call(hostPort, channel -> {
            String clusterId = challenge(channel).getClusterId();
            OperatorToken token = OperatorToken.create(key, clusterId, ttl);
            var _ = OperatorCredential.of(token)
                    .applyTo(stub(channel), channel, timeout)
                    .getRouter(GetRouterRequest.getDefaultInstance());
            return token;
        });
    }

    private RouterInfo status(String hostPort, GetRouterRequest request) {
        return describe(getRouter(hostPort, request));
    }

    private GetRouterResponse getRouter(String hostPort, GetRouterRequest request) {
        Route route = Route.parse(hostPort);
        GetRouterRequest targeted =
                request.toBuilder().setTargetRouterId(route.routerId()).build();
        return call(
                route.address(),
                channel -> operator.applyTo(stub(channel), channel, timeout).getRouter(targeted));
    }

    private <T> T call(String hostPort, Function<ManagedChannel, T> rpc) {
        ManagedChannel channel = channels.open(hostPort);
        try {
            return rpc.apply(channel);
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

    private static RouterInfo describe(GetRouterResponse response) {
        return new RouterInfo(
                response.getRouterId(),
                response.getClusterId(),
                response.getVersion(),
                role(response.getRole()),
                response.getReady(),
                response.getTerm(),
                leader(response.getLeaderId(), response.getLeaderAddress()),
                new RouterInfo.LogState(
                        response.getCommitIndex(), response.getAppliedIndex(), response.getCheckpointIndex()),
                response.getSessions(),
                Duration.ofMillis(response.getUptimeMs()),
                new RouterInfo.Disk(response.getDiskFreeBytes(), response.getDiskTotalBytes()),
                Instant.ofEpochMilli(response.getClockMs()),
                response.getRoutersList().stream()
                        .map(router -> new RouterInfo.RouterAddress(
                                router.getRouterId(),
                                router.getClientAddress(),
                                router.getRaftAddress(),
                                router.getListener()))
                        .toList(),
                response.getDigest().isEmpty() ? Optional.empty() : Optional.of(digest(response)),
                response.hasLoad() ? Optional.of(load(response.getLoad())) : Optional.empty());
    }

    private static RouterInfo.StateDigest digest(GetRouterResponse response) {
        HexFormat hex = HexFormat.of();
        return new RouterInfo.StateDigest(
                hex.formatHex(response.getDigest().toByteArray()),
                hex.formatHex(response.getContentDigest().toByteArray()),
                response.getDigestIndex());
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
            case FOLLOWER, LISTENER -> RouterInfo.Role.FOLLOWER;
            case CANDIDATE -> RouterInfo.Role.CANDIDATE;
            case STARTING -> RouterInfo.Role.STARTING;
            case ROUTER_ROLE_UNSPECIFIED, UNRECOGNIZED -> RouterInfo.Role.UNKNOWN;
        };
    }

    /** Does nothing, because this client keeps no connections open. Call it anyway, since a later version may. */
    @Override
    public void close() {}
}
