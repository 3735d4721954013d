package io.peerlink.server.edge.web.routes;

import com.google.gson.JsonObject;
import io.peerlink.protocol.v1.ChangeGroup;
import io.peerlink.protocol.v1.GroupRole;
import io.peerlink.protocol.v1.Invitation;
import io.peerlink.protocol.v1.JoinGroup;
import io.peerlink.protocol.v1.LeaveGroup;
import io.peerlink.protocol.v1.ListGroupsRequest;
import io.peerlink.protocol.v1.ListInvitationsRequest;
import io.peerlink.protocol.v1.ListMembersRequest;
import io.peerlink.protocol.v1.Member;
import io.peerlink.protocol.v1.Request;
import io.peerlink.protocol.v1.SubmitRequest;
import io.peerlink.server.edge.api.Operations;
import io.peerlink.server.edge.web.http.Exchange;
import io.peerlink.server.edge.web.http.Parameters;
import io.peerlink.server.edge.web.http.Reply;
import io.peerlink.server.edge.web.http.Route;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;

/** Groups, their members, invitations and bans. */
final class GroupRoutes {
    private static final List<String> ROLES = List.of("reader", "member", "admin", "owner");

    private GroupRoutes() {}

    static List<Route> all() {
        return List.of(
                Route.of("GET /v1/groups", GroupRoutes::list).withQuery("after", "limit"),
                Route.of("POST /v1/groups", GroupRoutes::create).withFields("name", "private"),
                Route.of(
                        "DELETE /v1/groups/{group}",
                        exchange -> change(
                                exchange, ChangeGroup.newBuilder().setDelete(ChangeGroup.Delete.getDefaultInstance()))),
                Route.of(
                        "POST /v1/groups/{group}/join",
                        exchange -> MessageRoutes.submit(
                                exchange,
                                Request.newBuilder()
                                        .setJoinGroup(JoinGroup.newBuilder().setGroup(exchange.path("group"))))),
                Route.of(
                        "POST /v1/groups/{group}/leave",
                        exchange -> MessageRoutes.submit(
                                exchange,
                                Request.newBuilder()
                                        .setLeaveGroup(LeaveGroup.newBuilder().setGroup(exchange.path("group"))))),
                Route.of("GET /v1/groups/{group}/members", GroupRoutes::members).withQuery("after", "limit"),
                Route.of("PUT /v1/groups/{group}/members/{peer}", GroupRoutes::setRole)
                        .withFields("role", "hand_over"),
                Route.of("DELETE /v1/groups/{group}/members/{peer}", exchange -> remove(exchange, false)),
                Route.of(
                        "PUT /v1/groups/{group}/invitations/{peer}",
                        exchange ->
                                change(exchange, forPeer(exchange).setInvite(ChangeGroup.Invite.getDefaultInstance()))),
                Route.of("PUT /v1/groups/{group}/bans/{peer}", exchange -> remove(exchange, true)),
                Route.of(
                        "DELETE /v1/groups/{group}/bans/{peer}",
                        exchange ->
                                change(exchange, forPeer(exchange).setUnban(ChangeGroup.Unban.getDefaultInstance()))),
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

    private static CompletableFuture<Reply> setRole(Exchange exchange) {
        String role = Parameters.parseChoice("role", exchange.fields().text("role"), ROLES);
        return change(
                exchange,
                forPeer(exchange)
                        .setSetRole(ChangeGroup.SetRole.newBuilder()
                                .setRole(GroupRole.valueOf(role.toUpperCase(Locale.ROOT)))
                                .setHandOver(exchange.fields().flag("hand_over"))));
    }

    private static CompletableFuture<Reply> remove(Exchange exchange, boolean ban) {
        return change(
                exchange,
                forPeer(exchange).setRemove(ChangeGroup.Remove.newBuilder().setBan(ban)));
    }

    private static ChangeGroup.Builder forPeer(Exchange exchange) {
        return ChangeGroup.newBuilder().setPeer(exchange.path("peer"));
    }

    private static CompletableFuture<Reply> change(Exchange exchange, ChangeGroup.Builder change) {
        return MessageRoutes.submit(
                exchange, Request.newBuilder().setChangeGroup(change.setGroup(exchange.path("group"))));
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

    private static CompletableFuture<Reply> members(Exchange exchange) {
        ListMembersRequest request = ListMembersRequest.newBuilder()
                .setGroup(exchange.path("group"))
                .setAfterPeer(exchange.query().text("after").orElse(""))
                .setPageSize(exchange.query().pageSize())
                .build();
        return exchange.call(Operations.LIST_MEMBERS, request)
                .thenApply(page -> Reply.ok(Json.object(
                        "members", Json.array(page.getMembersList(), GroupRoutes::member), "more", page.getMore())));
    }

    private static JsonObject member(Member member) {
        return Json.object(
                "peer",
                member.getPeer(),
                "since",
                Json.time(member.getSinceMs()),
                "role",
                Json.lowerCase(member.getRole()));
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
