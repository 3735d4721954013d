package io.peerlink.server.edge.admin;

import io.peerlink.protocol.v1.ChangeMembersRequest;
import io.peerlink.protocol.v1.ChangeMembersResponse;
import io.peerlink.protocol.v1.ErrorCode;
import io.peerlink.protocol.v1.IntroduceResponse;
import io.peerlink.protocol.v1.Replacement;
import io.peerlink.protocol.v1.RouterAddress;
import io.peerlink.server.cluster.RouterIdentityVerifier;
import io.peerlink.server.config.ServerConfig;
import io.peerlink.server.edge.protocol.ErrorMapper;
import io.peerlink.server.edge.protocol.RouterException;
import io.peerlink.server.format.ClusterFormat;
import io.peerlink.server.identity.RaftIds;
import io.peerlink.server.raft.MembershipChange;
import io.peerlink.server.raft.MembershipOutcome;
import io.peerlink.server.raft.RouterStatus.Member;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Adds, removes and replaces routers. Before a router joins, this class contacts it and verifies its identity,
 * addresses and log format. Runs on the work threads of the leader.
 */
final class MembershipAdministration {
    private static final Logger LOGGER = LoggerFactory.getLogger(MembershipAdministration.class);

    private final ServerConfig config;
    private final ClusterFormat format;
    private final Executor work;
    private final ClusterAccess cluster;

    MembershipAdministration(ServerConfig config, ClusterFormat format, ClusterAccess cluster, Executor work) {
        this.config = config;
        this.format = format;
        this.work = work;
        this.cluster = cluster;
    }

    CompletableFuture<ChangeMembersResponse> change(ChangeMembersRequest request) {
        LOGGER.info("membership change requested: {}", request.getChangeCase());
        CompletableFuture<MembershipOutcome> change = switch (request.getChangeCase()) {
            case ADD -> admit(request.getAdd(), router -> addition(request.getAdd(), router));
            case REPLACE ->
                admit(
                        replacement(request.getReplace()),
                        router -> new MembershipChange.Replace(
                                request.getReplace().getOldRouterId(), router));
            case REMOVE -> cluster.membership().change(new MembershipChange.Remove(request.getRemove()));
            case CHANGE_NOT_SET ->
                throw new RouterException(
                        ErrorCode.BAD_REQUEST, "the request names no membership change", "set add, remove or replace");
        };
        return change.thenApply(outcome -> {
            ErrorMapper.requireDone(outcome);
            ChangeMembersResponse.Builder members = ChangeMembersResponse.newBuilder();
            cluster.status().get().members().forEach(member -> members.addRouters(ClusterHandler.address(member)));
            return members.build();
        });
    }

    /** The request must name the role, so that a line missing from a listener's file cannot enlarge the quorum. */
    private static MembershipChange addition(RouterAddress requested, Member router) {
        if (requested.getListener() != router.listener()) {
            throw new RouterException(
                    ErrorCode.BAD_ROUTER,
                    router.id() + " is configured as a " + (router.listener() ? "listener" : "voter"),
                    "a listener needs both role = listener in its entry of routers and: peerlink cluster add --listener");
        }
        return new MembershipChange.Add(router);
    }

    private RouterAddress replacement(Replacement request) {
        if (request.hasReplacement()) {
            return request.getReplacement();
        }
        return cluster.status().get().members().stream()
                .filter(member -> member.id().equals(request.getOldRouterId()))
                .map(ClusterHandler::address)
                .findFirst()
                .orElseThrow(() -> new RouterException(
                        ErrorCode.UNKNOWN_ROUTER,
                        "no router " + ErrorMapper.printable(request.getOldRouterId()) + " in this cluster",
                        "list the routers with: peerlink cluster members"));
    }

    /** Verifies the new router, then makes the change. */
    private CompletableFuture<MembershipOutcome> admit(
            RouterAddress router, Function<Member, MembershipChange> change) {
        checkForm(router);
        return cluster.others()
                .introduce(router.getClientAddress(), self())
                .exceptionallyCompose(unreachable -> CompletableFuture.failedFuture(new RouterException(
                        ErrorCode.ROUTER_UNREACHABLE,
                        "no router answers at " + router.getClientAddress(),
                        "start it first, with --join or with join-when-empty = true")))
                .thenComposeAsync(
                        answer -> {
                            checkFormat(router, answer);
                            checkIdentity(router, answer);
                            return cluster.membership()
                                    .change(change.apply(new Member(
                                            router.getRouterId(),
                                            router.getClientAddress(),
                                            router.getRaftAddress(),
                                            answer.getSelf().getRaftId(),
                                            answer.getSelf().getListener())));
                        },
                        work);
    }

    private static void checkForm(RouterAddress router) {
        if (!ServerConfig.isRouterId(router.getRouterId())) {
            throw badRouter("\"" + ErrorMapper.printable(router.getRouterId()) + "\" is not a valid router id");
        }
        for (String address : new String[] {router.getClientAddress(), router.getRaftAddress()}) {
            if (ServerConfig.HostPort.parse(address).isEmpty()) {
                throw badRouter("\"" + ErrorMapper.printable(address) + "\" is not host:port");
            }
        }
    }

    private void checkIdentity(RouterAddress router, IntroduceResponse answer) {
        var other = answer.getSelf();
        if (!other.getClusterId().equals(config.clusterId())) {
            throw badRouter("the router at " + router.getClientAddress() + " belongs to cluster " + other.getClusterId()
                    + ", not to " + config.clusterId());
        }
        if (!other.getRouterId().equals(router.getRouterId())) {
            throw badRouter("the router at " + router.getClientAddress() + " is " + other.getRouterId() + ", not "
                    + router.getRouterId());
        }
        if (!other.getClientAddress().equals(router.getClientAddress())
                || !other.getRaftAddress().equals(router.getRaftAddress())) {
            throw badRouter(router.getRouterId() + " is configured as client = " + other.getClientAddress()
                    + ", raft = " + other.getRaftAddress());
        }
        String raftId = other.getRaftId();
        if (!RaftIds.routerId(raftId).equals(other.getRouterId())) {
            throw badRouter(router.getRouterId() + " reports the Raft id of another router");
        }
        Optional<String> known = cluster.data().directoryIdOf(raftId);
        if (known.isPresent() && !known.get().equals(other.getIncarnation())) {
            throw new RouterException(
                    ErrorCode.ROUTER_EXISTS,
                    "the id " + other.getRouterId() + " was used before with another data directory",
                    "start it with an empty data directory and join-when-empty = true, or give it a new id");
        }
        boolean member = cluster.status().get().members().stream()
                .anyMatch(now -> now.raftId().equals(raftId));
        if (!member && !other.getOrigin().equals("joined")) {
            throw badRouter(router.getRouterId() + " was not started with --join and has its own data");
        }
    }

    private void checkFormat(RouterAddress router, IntroduceResponse answer) {
        int supported = answer.getSupportedFormat();
        int required = format.requiredToJoin();
        if (supported < required) {
            throw new RouterException(
                    ErrorCode.CHANGE_REFUSED,
                    router.getRouterId() + " supports log format " + supported + ", but the cluster uses format "
                            + required,
                    "upgrade " + router.getRouterId() + " first");
        }
    }

    private static RuntimeException badRouter(String message) {
        return new RouterException(
                ErrorCode.BAD_ROUTER, message, "pass the id and addresses from the new router's configuration file");
    }

    private io.peerlink.protocol.v1.RouterIdentity self() {
        return RouterIdentityVerifier.self(config, cluster.data().owner());
    }
}
