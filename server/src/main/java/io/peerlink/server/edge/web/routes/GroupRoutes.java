package io.peerlink.server.edge.web.routes;

import com.google.gson.JsonObject;
import io.peerlink.protocol.v1.Invitation;
import io.peerlink.protocol.v1.ListGroupsRequest;
import io.peerlink.protocol.v1.ListInvitationsRequest;
import io.peerlink.protocol.v1.SubmitRequest;
import io.peerlink.server.edge.api.Operations;
import io.peerlink.server.edge.web.http.Exchange;
import io.peerlink.server.edge.web.http.Reply;
import io.peerlink.server.edge.web.http.Route;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** The routes that create groups, and list the caller's groups and invitations. */
final class GroupRoutes {
    private GroupRoutes() {}

    static List<Route> all() {
        return List.of(
                Route.of("GET /v1/groups", GroupRoutes::list).withQuery("after", "limit"),
                Route.of("POST /v1/groups", GroupRoutes::create).withFields("name", "private"),
                Route.of("GET /v1/invitations", GroupRoutes::invitations).withQuery("after", "limit"));
    }

    private static CompletableFuture<Reply> create(Exchange exchange) {
        SubmitRequest.Builder request = SubmitRequest.newBuilder();
        request.getRequestBuilder()
                .getCreateGroupBuilder()
                .setGroup(exchange.fields().text("name"))
                .setPrivate(exchange.fields().flag("private"));
        return exchange.call(Operations.SUBMIT, request.build())
                .thenApply(response ->
                        Reply.created(Json.object("group", response.getDone().getSubject())));
    }

    private static CompletableFuture<Reply> list(Exchange exchange) {
        ListGroupsRequest request = ListGroupsRequest.newBuilder()
                .setAfterGroup(exchange.query().text("after").orElse(""))
                .setPageSize(exchange.query().pageSize())
                .build();
        return exchange.call(Operations.LIST_GROUPS, request)
                .thenApply(page -> Reply.ok(Json.object(
                        "groups", Json.array(page.getGroupsList(), group -> Json.object("group", group)),
                        "more", page.getMore())));
    }

    private static CompletableFuture<Reply> invitations(Exchange exchange) {
        ListInvitationsRequest request = ListInvitationsRequest.newBuilder()
                .setAfterGroup(exchange.query().text("after").orElse(""))
                .setPageSize(exchange.query().pageSize())
                .build();
        return exchange.call(Operations.LIST_INVITATIONS, request)
                .thenApply(page -> Reply.ok(Json.object(
                        "invitations", Json.array(page.getInvitationsList(), GroupRoutes::invitation),
                        "more", page.getMore())));
    }

    private static JsonObject invitation(Invitation invitation) {
        return Json.object(
                "group",
                invitation.getGroup(),
                "invited_by",
                invitation.getInvitedBy(),
                "at",
                Json.time(invitation.getAtMs()));
    }
}
