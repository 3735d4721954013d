package io.peerlink.server.edge.web.routes.group;

import com.google.gson.JsonObject;
import io.peerlink.protocol.v1.GetGroupRequest;
import io.peerlink.protocol.v1.GroupInfo;
import io.peerlink.protocol.v1.Invitation;
import io.peerlink.protocol.v1.ListGroupsRequest;
import io.peerlink.protocol.v1.ListInvitationsRequest;
import io.peerlink.protocol.v1.ListPublicGroupsRequest;
import io.peerlink.protocol.v1.SubmitRequest;
import io.peerlink.protocol.v1.UpdateGroupRequest;
import io.peerlink.server.edge.api.Operation;
import io.peerlink.server.edge.api.Operations;
import io.peerlink.server.edge.protocol.ErrorMapper;
import io.peerlink.server.edge.web.http.Exchange;
import io.peerlink.server.edge.web.http.JsonFields;
import io.peerlink.server.edge.web.http.Parameters;
import io.peerlink.server.edge.web.http.Problem;
import io.peerlink.server.edge.web.http.Reply;
import io.peerlink.server.edge.web.http.Route;
import io.peerlink.server.edge.web.routes.common.Json;
import io.peerlink.server.edge.web.routes.message.SendRequest;
import io.peerlink.statemachine.Rejection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** The routes that create, describe and change groups, and list groups and invitations. */
public final class GroupRoutes {
    private GroupRoutes() {}

    public static List<Route> all() {
        return List.of(
                Route.of(
                                "GET /v1/groups",
                                exchange -> exchange.query().flag("public") ? listPublic(exchange) : list(exchange))
                        .withQuery("after", "limit", "public", "order"),
                Route.of("GET /v1/groups/{group}", GroupRoutes::get),
                Route.of("PATCH /v1/groups/{group}", exchange -> update(exchange, Operations.UPDATE_GROUP))
                        .withFields("private", "history", "announcements", "title", "topic", "retention"),
                Route.of("POST /v1/groups", GroupRoutes::create)
                        .withFields(
                                "name",
                                "channel",
                                "private",
                                "history",
                                "announcements",
                                "title",
                                "topic",
                                "retention"),
                Route.of("GET /v1/invitations", GroupRoutes::invitations).withQuery("after", "limit"));
    }

    private static CompletableFuture<Reply> create(Exchange exchange) {
        SubmitRequest.Builder request = SubmitRequest.newBuilder();
        request.getRequestBuilder()
                .getCreateGroupBuilder()
                .setGroup(exchange.fields().text("name"))
                .setTitle(exchange.fields().optionalText("title").orElse(""))
                .setTopic(exchange.fields().optionalText("topic").orElse(""))
                .setRetentionMs(retentionMs(exchange.fields()).orElse(0L))
                .setSharedHistory(sharedHistory(exchange).orElse(false))
                .setAnnouncements(exchange.fields().flag("announcements"))
                .setChannel(isChannel(exchange))
                .setPrivate(exchange.fields().flag("private"));
        return exchange.call(Operations.SUBMIT, request.build())
                .thenApply(response ->
                        Reply.created(Json.object("group", response.getDone().getSubject())));
    }

    /** Reads the retention of a group or a queue. The word "default" gives 0. */
    public static Optional<Long> retentionMs(JsonFields fields) {
        return fields.optionalText("retention")
                .filter("default"::equals)
                .map(_ -> 0L)
                .or(() -> fields.duration("retention").map(SendRequest::ttlMs));
    }

    /** The protocol cannot tell an absent history from "joined", so this refuses the contradiction. */
    static boolean isChannel(Exchange exchange) {
        boolean channel = exchange.fields().flag("channel");
        if (channel && !sharedHistory(exchange).orElse(true)) {
            throw Problem.of(ErrorMapper.error(Rejection.CHANNEL_SHARES_HISTORY));
        }
        return channel;
    }

    static Optional<Boolean> sharedHistory(Exchange exchange) {
        return exchange.fields()
                .optionalText("history")
                .map(text -> Parameters.parseChoice("history", text, List.of("joined", "shared"))
                        .equals("shared"));
    }

    private static CompletableFuture<Reply> get(Exchange exchange) {
        return exchange.call(
                        Operations.GET_GROUP,
                        GetGroupRequest.newBuilder()
                                .setGroup(exchange.path("group"))
                                .build())
                .thenApply(info -> Reply.ok(group(info)));
    }

    static CompletableFuture<Reply> update(Exchange exchange, Operation<UpdateGroupRequest, GroupInfo> operation) {
        UpdateGroupRequest.Builder request = UpdateGroupRequest.newBuilder().setGroup(exchange.path("group"));
        exchange.fields().optionalFlag("private").ifPresent(request::setPrivate);
        exchange.fields().optionalFlag("announcements").ifPresent(request::setAnnouncements);
        sharedHistory(exchange).ifPresent(request::setSharedHistory);
        exchange.fields().optionalText("title").ifPresent(request::setTitle);
        exchange.fields().optionalText("topic").ifPresent(request::setTopic);
        retentionMs(exchange.fields()).ifPresent(request::setRetentionMs);
        return exchange.callIdempotent(operation, request::build).thenApply(info -> Reply.ok(group(info)));
    }

    private static CompletableFuture<Reply> listPublic(Exchange exchange) {
        ListPublicGroupsRequest request = ListPublicGroupsRequest.newBuilder()
                .setAfter(exchange.query().text("after").orElse(""))
                .setLargestFirst(Parameters.parseChoice(
                                "order", exchange.query().text("order").orElse("name"), List.of("name", "members"))
                        .equals("members"))
                .setPageSize(exchange.query().pageSize())
                .build();
        return exchange.call(Operations.LIST_PUBLIC_GROUPS, request)
                .thenApply(page -> Reply.ok(
                        Json.page("groups", Json.array(page.getGroupsList(), GroupRoutes::group), page.getCursor())));
    }

    static JsonObject group(GroupInfo info) {
        return Json.object(
                "group",
                info.getGroup(),
                "private",
                info.getPrivate(),
                "history",
                info.getSharedHistory() ? "shared" : "joined",
                "announcements",
                info.getAnnouncements(),
                "members",
                info.getMembers(),
                "role",
                Json.orNull(info.getRoleValue() == 0 ? "" : Json.lowerCase(info.getRole())),
                "visible_after",
                info.getVisibleAfter(),
                "title",
                info.getTitle(),
                "retention_ms",
                info.getRetentionMs(),
                "managed_by",
                Json.orNull(info.getManagedBy()),
                "channel",
                info.getChannel(),
                "pair",
                info.getPair(),
                "topic",
                info.getTopic(),
                "revision",
                info.getRevision());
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
                "title",
                invitation.getTitle(),
                "invited_by",
                invitation.getInvitedBy(),
                "at",
                Json.time(invitation.getAtMs()));
    }
}
