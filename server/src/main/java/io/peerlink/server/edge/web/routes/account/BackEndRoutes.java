package io.peerlink.server.edge.web.routes.account;

import io.peerlink.protocol.v1.EraseUserRequest;
import io.peerlink.protocol.v1.GetUserRequest;
import io.peerlink.protocol.v1.GrantBackEndRequest;
import io.peerlink.protocol.v1.PutUserRequest;
import io.peerlink.protocol.v1.SuspendPeerRequest;
import io.peerlink.protocol.v1.UserResponse;
import io.peerlink.protocol.v1.UserRole;
import io.peerlink.server.edge.api.Operations;
import io.peerlink.server.edge.web.http.Exchange;
import io.peerlink.server.edge.web.http.Parameters;
import io.peerlink.server.edge.web.http.Problem;
import io.peerlink.server.edge.web.http.Reply;
import io.peerlink.server.edge.web.http.Route;
import io.peerlink.server.edge.web.routes.common.Json;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** The routes about an issuer's users, for its back end and for operators. */
public final class BackEndRoutes {
    private BackEndRoutes() {}

    public static List<Route> all() {
        return List.of(
                Route.of("PUT /v1/issuers/{issuer}/users/{subject}", BackEndRoutes::putUser)
                        .withFields("display_name", "description", "tags", "listed", "suspended", "role")
                        .withAccess(Route.Access.PEER_OR_OPERATOR),
                Route.of("GET /v1/issuers/{issuer}/users/{subject}", BackEndRoutes::getUser),
                Route.of("DELETE /v1/issuers/{issuer}/users/{subject}", BackEndRoutes::eraseUser)
                        .withAccess(Route.Access.PEER_OR_OPERATOR),
                Route.of("PUT /v1/peers/{peer}/suspension", exchange -> suspend(exchange, true))
                        .withAccess(Route.Access.OPERATOR),
                Route.of("DELETE /v1/peers/{peer}/suspension", exchange -> suspend(exchange, false))
                        .withAccess(Route.Access.OPERATOR),
                Route.of("PUT /v1/peers/{peer}/grant", exchange -> grant(exchange, issuer(exchange)))
                        .withFields("issuer")
                        .withAccess(Route.Access.OPERATOR),
                Route.of("DELETE /v1/peers/{peer}/grant", exchange -> grant(exchange, ""))
                        .withAccess(Route.Access.OPERATOR));
    }

    private static CompletableFuture<Reply> putUser(Exchange exchange) {
        PutUserRequest.Builder request =
                PutUserRequest.newBuilder().setIssuer(exchange.path("issuer")).setSubject(exchange.path("subject"));
        ProfileFields fields = ProfileFields.of(exchange.fields());
        if (fields.hasValue() || !fields.named().isEmpty()) {
            request.setProfile(fields.profile())
                    .setKeepDisplayName(!fields.named().contains("display_name"))
                    .setKeepDescription(!fields.named().contains("description"))
                    .setKeepTags(!fields.named().contains("tags"))
                    // A new profile would put the user into the directory.
                    .setKeepAbsentProfile(!fields.hasValue());
        }
        exchange.fields().optionalFlag("suspended").ifPresent(request::setSuspended);
        exchange.fields()
                .optionalText("role")
                .map(text -> Parameters.parseChoice("role", text, List.of("member", "guest")))
                .ifPresent(role ->
                        request.setRole(role.equals("guest") ? UserRole.USER_ROLE_GUEST : UserRole.USER_ROLE_MEMBER));
        return exchange.callIdempotent(
                        exchange.isOperator() ? Operations.PUT_ANY_USER : Operations.PUT_USER, request::build)
                .thenApply(BackEndRoutes::user);
    }

    private static CompletableFuture<Reply> getUser(Exchange exchange) {
        GetUserRequest request = GetUserRequest.newBuilder()
                .setIssuer(exchange.path("issuer"))
                .setSubject(exchange.path("subject"))
                .build();
        return exchange.call(Operations.GET_USER, request)
                .thenApply(user -> Reply.ok(Json.object(
                        "name", user.getName(),
                        "display_name", user.getProfile().getDisplayName(),
                        "description", user.getProfile().getDescription(),
                        "tags", Json.array(user.getProfile().getTagsList(), tag -> tag),
                        "listed", user.getProfile().getListed(),
                        "suspended", user.getSuspended(),
                        "role", user.getRole() == UserRole.USER_ROLE_GUEST ? "guest" : "member",
                        "erased", user.getErased())));
    }

    private static CompletableFuture<Reply> suspend(Exchange exchange, boolean suspended) {
        SuspendPeerRequest.Builder request =
                SuspendPeerRequest.newBuilder().setPeer(exchange.path("peer")).setSuspended(suspended);
        return exchange.callIdempotent(Operations.SUSPEND_PEER, request::build).thenApply(BackEndRoutes::user);
    }

    private static Reply user(UserResponse user) {
        return Reply.ok(
                Json.object("name", user.getName(), "created", user.getCreated(), "suspended", user.getSuspended()));
    }

    private static CompletableFuture<Reply> eraseUser(Exchange exchange) {
        EraseUserRequest request = EraseUserRequest.newBuilder()
                .setIssuer(exchange.path("issuer"))
                .setSubject(exchange.path("subject"))
                .build();
        return exchange.callIdempotent(
                        exchange.isOperator() ? Operations.ERASE_ANY_USER : Operations.ERASE_USER, () -> request)
                .thenApply(user -> Reply.accepted(Json.object("name", user.getName())));
    }

    private static String issuer(Exchange exchange) {
        return Json.ifNotEmpty(exchange.fields().text("issuer"))
                .orElseThrow(() -> Problem.badRequest(
                        "the field issuer is empty", "name an issuer, or use DELETE to revoke the grant"));
    }

    private static CompletableFuture<Reply> grant(Exchange exchange, String issuer) {
        GrantBackEndRequest request = GrantBackEndRequest.newBuilder()
                .setPeer(exchange.path("peer"))
                .setIssuer(issuer)
                .build();
        return exchange.callIdempotent(Operations.GRANT_BACK_END, () -> request).thenApply(done -> Reply.NO_CONTENT);
    }
}
