package io.peerlink.server.edge.web.routes.group;

import com.google.gson.JsonObject;
import io.peerlink.protocol.v1.ChangeGroup;
import io.peerlink.protocol.v1.ErrorCode;
import io.peerlink.protocol.v1.GetGroupRequest;
import io.peerlink.protocol.v1.GroupRole;
import io.peerlink.protocol.v1.JoinGroup;
import io.peerlink.protocol.v1.LeaveGroup;
import io.peerlink.protocol.v1.ListMembersRequest;
import io.peerlink.protocol.v1.Member;
import io.peerlink.protocol.v1.Request;
import io.peerlink.server.edge.api.Operations;
import io.peerlink.server.edge.protocol.ErrorMapper;
import io.peerlink.server.edge.web.http.Exchange;
import io.peerlink.server.edge.web.http.Parameters;
import io.peerlink.server.edge.web.http.Problem;
import io.peerlink.server.edge.web.http.Reply;
import io.peerlink.server.edge.web.http.Route;
import io.peerlink.server.edge.web.routes.common.Json;
import io.peerlink.server.edge.web.routes.message.MessageRoutes;
import io.peerlink.statemachine.Rejection;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** The routes for members, invitations, bans and deletion, which groups and queues have in common. */
public final class MembershipRoutes {
    private static final List<String> ROLES = List.of("reader", "member", "admin", "owner");

    private final String kind;
    private final boolean forOperators;

    private MembershipRoutes(String kind, boolean forOperators) {
        this.kind = kind;
        this.forOperators = forOperators;
    }

    /** Returns the routes below {@code /v1/groups/{group}} or {@code /v1/queues/{queue}}, for the kind "group" or "queue". */
    public static List<Route> of(String kind) {
        return new MembershipRoutes(kind, false).ofPeers();
    }

    /** Returns the routes below {@code /v1/cluster/groups/{group}}, with which an operator administers a managed group. */
    public static List<Route> ofOperators() {
        MembershipRoutes routes = new MembershipRoutes("group", true);
        return routes.administration("role")
                .map(route -> route.withAccess(Route.Access.OPERATOR))
                .toList();
    }

    /**
     * The protocol's requests accept both kinds, but a caller that deletes a queue must not lose a group. Every other refusal is left to the
     * request itself, such as that of a peer's name.
     */
    private static CompletableFuture<?> requireNoGroup(Exchange exchange) {
        GetGroupRequest request =
                GetGroupRequest.newBuilder().setGroup(exchange.path("queue")).build();
        return exchange.call(Operations.GET_GROUP, request).handle((group, failure) -> {
            Problem problem = failure == null ? null : Problem.of(failure);
            if (problem == null || problem.error().getCode() == ErrorCode.NOT_A_MEMBER) {
                throw Problem.of(ErrorMapper.error(Rejection.NOT_A_QUEUE));
            }
            if (problem.error().getCode() != ErrorCode.UNKNOWN_NAME) {
                throw problem;
            }
            return true;
        });
    }

    private List<Route> ofPeers() {
        Stream<Route> own = Stream.of(
                Route.of(
                        operation("POST", "/join"),
                        exchange -> MessageRoutes.submit(
                                exchange,
                                Request.newBuilder()
                                        .setJoinGroup(JoinGroup.newBuilder().setGroup(exchange.path(kind))))),
                Route.of(
                        operation("POST", "/leave"),
                        exchange -> MessageRoutes.submit(
                                exchange,
                                Request.newBuilder()
                                        .setLeaveGroup(LeaveGroup.newBuilder().setGroup(exchange.path(kind))))),
                Route.of(
                        operation("PUT", "/invitations/{peer}"),
                        exchange -> change(
                                exchange, forPeer(exchange).setInvite(ChangeGroup.Invite.getDefaultInstance()))));
        return Stream.concat(own, administration("role", "hand_over")).toList();
    }

    private Stream<Route> administration(String... fieldsOfRole) {
        Route delete = Route.of(operation("DELETE", ""), this::delete);
        return Stream.of(
                kind.equals("queue") ? delete.after(MembershipRoutes::requireNoGroup) : delete.withQuery("history"),
                Route.of(operation("GET", "/members"), this::members).withQuery("after", "limit"),
                Route.of(operation("PUT", "/members/{peer}"), this::setRole).withFields(fieldsOfRole),
                Route.of(operation("DELETE", "/members/{peer}"), exchange -> remove(exchange, false)),
                Route.of(operation("PUT", "/bans/{peer}"), exchange -> remove(exchange, true)),
                Route.of(
                        operation("DELETE", "/bans/{peer}"),
                        exchange ->
                                change(exchange, forPeer(exchange).setUnban(ChangeGroup.Unban.getDefaultInstance()))));
    }

    private String operation(String method, String subpath) {
        return method + (forOperators ? " /v1/cluster/" : " /v1/") + kind + "s/{" + kind + "}" + subpath;
    }

    public static GroupRole role(String text) {
        return GroupRole.valueOf(Parameters.parseChoice("role", text, ROLES).toUpperCase(Locale.ROOT));
    }

    private CompletableFuture<Reply> delete(Exchange exchange) {
        return change(
                exchange,
                ChangeGroup.newBuilder()
                        .setDelete(ChangeGroup.Delete.newBuilder()
                                .setHistory(exchange.query().flag("history"))));
    }

    private CompletableFuture<Reply> setRole(Exchange exchange) {
        return change(
                exchange,
                forPeer(exchange)
                        .setSetRole(ChangeGroup.SetRole.newBuilder()
                                .setRole(role(exchange.fields().text("role")))
                                .setHandOver(exchange.fields().flag("hand_over"))));
    }

    private CompletableFuture<Reply> remove(Exchange exchange, boolean ban) {
        return change(
                exchange,
                forPeer(exchange).setRemove(ChangeGroup.Remove.newBuilder().setBan(ban)));
    }

    private static ChangeGroup.Builder forPeer(Exchange exchange) {
        return ChangeGroup.newBuilder().setPeer(exchange.path("peer"));
    }

    private CompletableFuture<Reply> change(Exchange exchange, ChangeGroup.Builder change) {
        change.setGroup(exchange.path(kind));
        return forOperators
                ? exchange.call(Operations.CHANGE_ANY_GROUP, change.build()).thenApply(done -> Reply.NO_CONTENT)
                : MessageRoutes.submit(exchange, Request.newBuilder().setChangeGroup(change));
    }

    private CompletableFuture<Reply> members(Exchange exchange) {
        ListMembersRequest request = ListMembersRequest.newBuilder()
                .setGroup(exchange.path(kind))
                .setAfterPeer(exchange.query().text("after").orElse(""))
                .setPageSize(exchange.query().pageSize())
                .build();
        return exchange.call(forOperators ? Operations.LIST_ANY_MEMBERS : Operations.LIST_MEMBERS, request)
                .thenApply(page -> Reply.ok(Json.object(
                        "members",
                        Json.array(page.getMembersList(), MembershipRoutes::member),
                        "more",
                        page.getMore())));
    }

    private static JsonObject member(Member member) {
        return Json.object(
                "peer",
                member.getPeer(),
                "display_name",
                member.getDisplayName(),
                "since",
                Json.time(member.getSinceMs()),
                "role",
                Json.lowerCase(member.getRole()));
    }
}
