package io.peerlink.server.edge.web.routes.account;

import io.peerlink.protocol.v1.AddMembersRequest;
import io.peerlink.protocol.v1.EraseUserRequest;
import io.peerlink.protocol.v1.GrantBackEndRequest;
import io.peerlink.protocol.v1.PutUserRequest;
import io.peerlink.server.edge.api.Operations;
import io.peerlink.server.edge.web.http.Exchange;
import io.peerlink.server.edge.web.http.Problem;
import io.peerlink.server.edge.web.http.Reply;
import io.peerlink.server.edge.web.http.Route;
import io.peerlink.server.edge.web.routes.common.Json;
import io.peerlink.server.edge.web.routes.common.MessageJson;
import io.peerlink.server.edge.web.routes.group.MembershipRoutes;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** The routes of an issuer's back end, and the operator's grant. */
public final class BackEndRoutes {
    /** Room for 1,000 names of the maximum length, even if they are indented. */
    private static final int MEMBERS_BYTES_MAX = 96 * 1024;

    private BackEndRoutes() {}

    public static List<Route> all() {
        return List.of(
                Route.of("PUT /v1/issuers/{issuer}/users/{subject}", BackEndRoutes::putUser)
                        .withFields("display_name", "description", "tags", "listed"),
                Route.of("DELETE /v1/issuers/{issuer}/users/{subject}", BackEndRoutes::eraseUser),
                Route.of("POST /v1/groups/{group}/members", BackEndRoutes::addMembers)
                        .withFields("names", "role")
                        .withJsonBytesMax(MEMBERS_BYTES_MAX),
                Route.of("PUT /v1/peers/{peer}/grant", exchange -> grant(exchange, issuer(exchange)))
                        .withFields("issuer")
                        .withAccess(Route.Access.OPERATOR),
                Route.of("DELETE /v1/peers/{peer}/grant", exchange -> grant(exchange, ""))
                        .withAccess(Route.Access.OPERATOR));
    }

    private static CompletableFuture<Reply> putUser(Exchange exchange) {
        PutUserRequest.Builder request =
                PutUserRequest.newBuilder().setIssuer(exchange.path("issuer")).setSubject(exchange.path("subject"));
        // Any of these fields makes the profile present.
        exchange.fields()
                .optionalText("display_name")
                .ifPresent(name -> request.getProfileBuilder().setDisplayName(name));
        exchange.fields()
                .optionalText("description")
                .ifPresent(text -> request.getProfileBuilder().setDescription(text));
        exchange.fields()
                .texts("tags")
                .ifPresent(tags -> request.getProfileBuilder().addAllTags(tags));
        exchange.fields()
                .optionalFlag("listed")
                .ifPresent(listed -> request.getProfileBuilder().setListed(listed));
        return exchange.callIdempotent(Operations.PUT_USER, request::build)
                .thenApply(user -> Reply.ok(Json.object("name", user.getName(), "created", user.getCreated())));
    }

    private static CompletableFuture<Reply> eraseUser(Exchange exchange) {
        EraseUserRequest request = EraseUserRequest.newBuilder()
                .setIssuer(exchange.path("issuer"))
                .setSubject(exchange.path("subject"))
                .build();
        return exchange.callIdempotent(Operations.ERASE_USER, () -> request)
                .thenApply(user -> Reply.accepted(Json.object("name", user.getName())));
    }

    private static CompletableFuture<Reply> addMembers(Exchange exchange) {
        AddMembersRequest.Builder request = AddMembersRequest.newBuilder()
                .setGroup(exchange.path("group"))
                .addAllPeers(exchange.fields()
                        .texts("names")
                        .orElseThrow(
                                () -> Problem.badRequest("the field names is missing", "add it to the JSON body")));
        exchange.fields().optionalText("role").map(MembershipRoutes::role).ifPresent(request::setRole);
        return exchange.callIdempotent(Operations.ADD_MEMBERS, request::build)
                .thenApply(result -> Reply.ok(Json.object(
                        "added",
                        result.getAdded(),
                        "skipped",
                        Json.array(
                                result.getSkippedList(),
                                skipped -> Json.merge(
                                        Json.object("name", skipped.getPeer()),
                                        MessageJson.error(skipped.getError()))))));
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
