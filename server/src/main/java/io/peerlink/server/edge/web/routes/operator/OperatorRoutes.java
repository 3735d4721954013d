package io.peerlink.server.edge.web.routes.operator;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import com.google.protobuf.ByteString;
import io.peerlink.protocol.v1.AssignPeerRequest;
import io.peerlink.protocol.v1.ChangeMembersRequest;
import io.peerlink.protocol.v1.CreateCheckpointRequest;
import io.peerlink.protocol.v1.CreateInviteRequest;
import io.peerlink.protocol.v1.ErrorCode;
import io.peerlink.protocol.v1.FreeNameRequest;
import io.peerlink.protocol.v1.GetChallengeRequest;
import io.peerlink.protocol.v1.GetLeaderRequest;
import io.peerlink.protocol.v1.GetRouterRequest;
import io.peerlink.protocol.v1.Invite;
import io.peerlink.protocol.v1.ListInvitesRequest;
import io.peerlink.protocol.v1.LockPeerRequest;
import io.peerlink.protocol.v1.RevokeInviteRequest;
import io.peerlink.protocol.v1.RouterAddress;
import io.peerlink.protocol.v1.TransferLeadershipRequest;
import io.peerlink.server.config.ServerConfig;
import io.peerlink.server.edge.api.Operations;
import io.peerlink.server.edge.auth.Signatures;
import io.peerlink.server.edge.web.http.Exchange;
import io.peerlink.server.edge.web.http.Problem;
import io.peerlink.server.edge.web.http.Reply;
import io.peerlink.server.edge.web.http.Route;
import io.peerlink.server.edge.web.routes.common.Json;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Cluster status and administration. The core authenticates the operator and writes the audit log. */
public final class OperatorRoutes {
    private static final Duration CODE_TTL_DEFAULT = Duration.ofDays(7);
    private static final String CODE_PREFIX = "plinv_";
    private static final int CODE_BYTES = 20;
    private static final Pattern HASH = Pattern.compile("[0-9a-fA-F]{64}");
    private static final SecureRandom RANDOM = new SecureRandom();

    private OperatorRoutes() {}

    public static List<Route> all() {
        Stream<Route> restricted = Stream.of(
                        Route.of("GET /v1/cluster", OperatorRoutes::status),
                        Route.of("GET /v1/cluster/routers", RouterOverview::get),
                        Route.of("POST /v1/cluster/transfer", OperatorRoutes::transfer)
                                .withFields("router"),
                        Route.of("POST /v1/cluster/checkpoint", OperatorRoutes::checkpoint)
                                .withFields("router"),
                        Route.of("POST /v1/cluster/members", OperatorRoutes::addMember)
                                .withFields("router", "client", "raft", "listener", "replaces"),
                        Route.of(
                                "DELETE /v1/cluster/members/{router}",
                                exchange -> changeMembers(
                                        exchange,
                                        ChangeMembersRequest.newBuilder().setRemove(exchange.path("router")))),
                        Route.of("GET /v1/invites", OperatorRoutes::listInvites).withQuery("after", "limit"),
                        Route.of("POST /v1/invites", OperatorRoutes::createInvite)
                                .withFields("name", "ttl"),
                        Route.of("DELETE /v1/invites/{hash}", OperatorRoutes::revokeInvite),
                        Route.of("POST /v1/peers/{peer}/lock", OperatorRoutes::lock)
                                .withFields("ttl"),
                        Route.of("PUT /v1/peers/{peer}/issuer", OperatorRoutes::assign)
                                .withFields("issuer", "subject"),
                        Route.of("DELETE /v1/names/{name}", OperatorRoutes::free))
                .map(route -> route.withAccess(Route.Access.OPERATOR));
        Route leader =
                Route.of("GET /v1/cluster/leader", OperatorRoutes::leader).withAccess(Route.Access.PUBLIC);
        Route info = Route.of("GET /v1/info", OperatorRoutes::info).withAccess(Route.Access.PUBLIC);
        return Stream.concat(Stream.of(leader, info), restricted).toList();
    }

    private static CompletableFuture<Reply> info(Exchange exchange) {
        ServerConfig config = exchange.services().context().config();
        List<String> urls = config.web().urls();
        boolean tokenNeeded = !Exchange.mayAdministerWithoutToken(config, exchange.request());
        ServerConfig.Registration registration =
                exchange.isProxied() && config.access().registration() == ServerConfig.Registration.AUTO
                        ? ServerConfig.Registration.INVITE
                        : exchange.services().registration();
        return exchange.call(Operations.GET_CHALLENGE, GetChallengeRequest.getDefaultInstance())
                .thenApply(router -> Reply.ok(Json.object(
                        "cluster", router.getClusterId(),
                        "router", router.getRouterId(),
                        "urls", Json.array(urls, url -> url),
                        "registration", Json.lowerCase(registration),
                        "body_bytes", config.limits().bodyBytes(),
                        "operator_token_needed", router.getProofNeeded() || tokenNeeded)));
    }

    private static CompletableFuture<Reply> leader(Exchange exchange) {
        return exchange.call(Operations.GET_LEADER, GetLeaderRequest.getDefaultInstance())
                .thenApply(known -> Reply.ok(
                        Json.object("router", known.getRouterId(), "leader", Json.orNull(known.getLeaderId()))));
    }

    private static CompletableFuture<Reply> status(Exchange exchange) {
        return exchange.call(Operations.GET_ROUTER, GetRouterRequest.getDefaultInstance())
                .thenApply(router -> Reply.ok(Json.object(
                        "cluster", router.getClusterId(),
                        "router", router.getRouterId(),
                        "role", Json.lowerCase(router.getRole()),
                        "leader", Json.orNull(router.getLeaderId()),
                        "term", router.getTerm(),
                        "committed", router.getCommitIndex(),
                        "applied", router.getAppliedIndex(),
                        "checkpoint", router.getCheckpointIndex(),
                        "sessions", router.getSessions(),
                        "disk_free_mb", router.getDiskFreeBytes() >> 20,
                        "version", router.getVersion(),
                        "format", router.getClusterFormat(),
                        "max_format", router.getSupportedFormat(),
                        "members", members(router.getRoutersList()))));
    }

    private static JsonArray members(List<RouterAddress> members) {
        return Json.array(members, RouterOverview::addresses);
    }

    private static CompletableFuture<Reply> transfer(Exchange exchange) {
        TransferLeadershipRequest request = TransferLeadershipRequest.newBuilder()
                .setRouterId(exchange.fields().optionalText("router").orElse(""))
                .build();
        return exchange.call(Operations.TRANSFER_LEADERSHIP, request)
                .thenApply(done -> Reply.ok(Json.object("leader", done.getLeaderId())));
    }

    private static CompletableFuture<Reply> checkpoint(Exchange exchange) {
        CreateCheckpointRequest request = CreateCheckpointRequest.newBuilder()
                .setTargetRouterId(exchange.fields().optionalText("router").orElse(""))
                .build();
        return exchange.call(Operations.CREATE_CHECKPOINT, request)
                .thenApply(done -> Reply.ok(Json.object("router", done.getRouterId(), "checkpoint", done.getIndex())));
    }

    private static CompletableFuture<Reply> addMember(Exchange exchange) {
        RouterAddress.Builder added = RouterAddress.newBuilder()
                .setRouterId(exchange.fields().text("router"))
                .setClientAddress(exchange.fields().text("client"))
                .setRaftAddress(exchange.fields().text("raft"))
                .setListener(exchange.fields().flag("listener"));
        ChangeMembersRequest.Builder change = ChangeMembersRequest.newBuilder();
        exchange.fields()
                .optionalText("replaces")
                .ifPresentOrElse(
                        old -> change.getReplaceBuilder().setOldRouterId(old).setReplacement(added),
                        () -> change.setAdd(added));
        return changeMembers(exchange, change);
    }

    private static CompletableFuture<Reply> changeMembers(Exchange exchange, ChangeMembersRequest.Builder change) {
        return exchange.call(Operations.CHANGE_MEMBERS, change.build())
                .thenApply(done -> Reply.ok(Json.object("members", members(done.getRoutersList()))));
    }

    private static CompletableFuture<Reply> createInvite(Exchange exchange) {
        String code = newCode();
        CreateInviteRequest request = CreateInviteRequest.newBuilder()
                .setCodeHash(hashOf(code))
                .setName(exchange.fields().optionalText("name").orElse(""))
                .setTtlMs(ttlMs(exchange))
                .build();
        return exchange.call(Operations.CREATE_INVITE, request).thenApply(done -> created(code, done.getExpiresAtMs()));
    }

    private static CompletableFuture<Reply> lock(Exchange exchange) {
        String code = newCode();
        LockPeerRequest request = LockPeerRequest.newBuilder()
                .setPeer(exchange.path("peer"))
                .setCodeHash(hashOf(code))
                .setTtlMs(ttlMs(exchange))
                .build();
        return exchange.call(Operations.LOCK_PEER, request).thenApply(done -> created(code, done.getExpiresAtMs()));
    }

    private static CompletableFuture<Reply> assign(Exchange exchange) {
        if (exchange.fields().optionalText("subject").filter(String::isEmpty).isPresent()) {
            throw Problem.badRequest("the field subject is empty", "omit it to let the next JWT for the name decide");
        }
        AssignPeerRequest request = AssignPeerRequest.newBuilder()
                .setPeer(exchange.path("peer"))
                .setIssuer(exchange.fields().text("issuer"))
                .setSubject(exchange.fields().optionalText("subject").orElse(""))
                .build();
        return exchange.call(Operations.ASSIGN_PEER, request).thenApply(done -> Reply.NO_CONTENT);
    }

    private static CompletableFuture<Reply> free(Exchange exchange) {
        FreeNameRequest request =
                FreeNameRequest.newBuilder().setName(exchange.path("name")).build();
        return exchange.call(Operations.FREE_NAME, request).thenApply(done -> Reply.NO_CONTENT);
    }

    private static CompletableFuture<Reply> listInvites(Exchange exchange) {
        ListInvitesRequest request = ListInvitesRequest.newBuilder()
                .setAfterCodeHash(exchange.query()
                        .text("after")
                        .map(OperatorRoutes::parseHash)
                        .orElse(ByteString.EMPTY))
                .setPageSize(
                        exchange.query().pageSize() == 0
                                ? 100
                                : exchange.query().pageSize())
                .build();
        return exchange.call(Operations.LIST_INVITES, request)
                .thenApply(page -> Reply.ok(Json.object(
                        "invites", Json.array(page.getInvitesList(), OperatorRoutes::invite), "more", page.getMore())));
    }

    private static JsonObject invite(Invite invite) {
        return Json.object(
                "hash", hex(invite.getCodeHash()),
                "for", Json.orNull(invite.getName()),
                "expires_at", Json.time(invite.getExpiresAtMs()),
                "operator", invite.getOperator(),
                "kind", invite.getUnlocks() ? "unlock" : "register");
    }

    private static CompletableFuture<Reply> revokeInvite(Exchange exchange) {
        RevokeInviteRequest request = RevokeInviteRequest.newBuilder()
                .setCodeHash(parseHash(exchange.path("hash")))
                .build();
        return exchange.call(Operations.REVOKE_INVITE, request).thenApply(done -> Reply.NO_CONTENT);
    }

    private static long ttlMs(Exchange exchange) {
        return exchange.fields().duration("ttl").orElse(CODE_TTL_DEFAULT).toMillis();
    }

    private static String newCode() {
        byte[] bytes = new byte[CODE_BYTES];
        RANDOM.nextBytes(bytes);
        return CODE_PREFIX + HexFormat.of().formatHex(bytes);
    }

    private static Reply created(String code, long expiresAtMs) {
        return Reply.created(
                Json.object("code", code, "hash", hex(hashOf(code)), "expires_at", Json.time(expiresAtMs)));
    }

    private static ByteString hashOf(String code) {
        return Signatures.sha256(ByteString.copyFromUtf8(code));
    }

    private static String hex(ByteString hash) {
        return HexFormat.of().formatHex(hash.toByteArray());
    }

    private static ByteString parseHash(String text) {
        if (!HASH.matcher(text).matches()) {
            throw new Problem(
                    400, ErrorCode.BAD_ID, "an invite's hash has 64 hexadecimal digits", "see GET /v1/invites");
        }
        return ByteString.fromHex(text);
    }
}
