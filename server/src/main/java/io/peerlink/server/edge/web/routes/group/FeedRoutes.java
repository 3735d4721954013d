package io.peerlink.server.edge.web.routes.group;

import com.google.gson.JsonObject;
import io.peerlink.protocol.v1.FeedEntry;
import io.peerlink.protocol.v1.GetFeedRequest;
import io.peerlink.server.edge.api.Operations;
import io.peerlink.server.edge.protocol.Names;
import io.peerlink.server.edge.web.http.Exchange;
import io.peerlink.server.edge.web.http.Reply;
import io.peerlink.server.edge.web.http.Route;
import io.peerlink.server.edge.web.routes.common.Deadline;
import io.peerlink.server.edge.web.routes.common.Json;
import io.peerlink.server.edge.web.routes.message.MessageRoutes;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** The route with which a back end follows its issuer's managed groups. */
public final class FeedRoutes {
    private FeedRoutes() {}

    public static List<Route> all() {
        return List.of(Route.of("GET /v1/issuers/{issuer}/changes", FeedRoutes::read)
                .withQuery("after", "limit", "wait", "group"));
    }

    private static CompletableFuture<Reply> read(Exchange exchange) {
        GetFeedRequest.Builder request = GetFeedRequest.newBuilder()
                .setIssuer(exchange.path("issuer"))
                .setAfter(exchange.query().text("after").orElse(""))
                .setGroup(exchange.query().text("group").map(Names::require).orElse(""))
                .setPageSize(exchange.query().pageSize());
        Deadline deadline = Deadline.after(MessageRoutes.waitTime(exchange.query(), "wait", Duration.ZERO));
        return exchange.callIdempotent(
                        Operations.GET_FEED,
                        () -> request.setWaitMs(deadline.remainingMs()).build())
                .thenApply(page -> Reply.ok(Json.object(
                        "groups",
                        Json.array(page.getGroupsList(), FeedRoutes::entry),
                        "cursor",
                        page.getCursor(),
                        "more",
                        page.getMore())));
    }

    private static JsonObject entry(FeedEntry entry) {
        return Json.object(
                "group", entry.getGroup(),
                "last", entry.getLast(),
                "revision", entry.getRevision(),
                "trimmed_up_to", entry.getTrimmedUpTo(),
                "deleted", entry.getDeleted(),
                "history_deleted", entry.getHistoryDeleted(),
                "settings_revision", entry.getSettingsRevision());
    }
}
