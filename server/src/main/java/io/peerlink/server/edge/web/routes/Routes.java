package io.peerlink.server.edge.web.routes;

import io.peerlink.server.edge.web.http.Reply;
import io.peerlink.server.edge.web.http.Route;
import io.peerlink.server.edge.web.http.Route.Access;
import io.peerlink.server.edge.web.routes.account.AccountRoutes;
import io.peerlink.server.edge.web.routes.account.BackEndRoutes;
import io.peerlink.server.edge.web.routes.account.DirectoryRoutes;
import io.peerlink.server.edge.web.routes.account.ErasureRoutes;
import io.peerlink.server.edge.web.routes.account.NotificationRoutes;
import io.peerlink.server.edge.web.routes.account.SignInCookie;
import io.peerlink.server.edge.web.routes.account.SignInLinkRoutes;
import io.peerlink.server.edge.web.routes.account.SignInRoutes;
import io.peerlink.server.edge.web.routes.chat.ChatRoutes;
import io.peerlink.server.edge.web.routes.chat.SearchRoutes;
import io.peerlink.server.edge.web.routes.chat.ThreadRoutes;
import io.peerlink.server.edge.web.routes.chat.TimelineRoutes;
import io.peerlink.server.edge.web.routes.group.FeedRoutes;
import io.peerlink.server.edge.web.routes.group.GroupRoutes;
import io.peerlink.server.edge.web.routes.group.ImportRoutes;
import io.peerlink.server.edge.web.routes.group.ManagedGroupRoutes;
import io.peerlink.server.edge.web.routes.group.MembershipRoutes;
import io.peerlink.server.edge.web.routes.group.ModerationRoutes;
import io.peerlink.server.edge.web.routes.message.InboxRoutes;
import io.peerlink.server.edge.web.routes.message.MessageRoutes;
import io.peerlink.server.edge.web.routes.message.ReplyRoutes;
import io.peerlink.server.edge.web.routes.message.ScheduleRoutes;
import io.peerlink.server.edge.web.routes.message.WithdrawRoutes;
import io.peerlink.server.edge.web.routes.operator.InspectionRoutes;
import io.peerlink.server.edge.web.routes.operator.OperatorRoutes;
import io.peerlink.server.edge.web.routes.operator.RecoveryRoutes;
import io.peerlink.server.edge.web.routes.queue.JobRoutes;
import io.peerlink.server.edge.web.routes.queue.LeaseRoutes;
import io.peerlink.server.edge.web.routes.queue.QueueRoutes;
import io.peerlink.server.edge.web.routes.webhook.WebhookRoutes;
import io.peerlink.server.edge.web.routes.websocket.WebSocketSession;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** The table of all routes. A test keeps it in step with {@code openapi.json}. */
public final class Routes {
    private Routes() {}

    /** Returns the routes in matching order, with the most frequent first. */
    public static List<Route> all() {
        Reply description = new Reply(200, openApi());
        return Stream.of(
                        MessageRoutes.all(),
                        InboxRoutes.all(),
                        List.of(
                                Route.of("GET /v1/ws", WebSocketSession::open).withAccess(Access.PUBLIC),
                                Route.of(
                                                "GET /v1/openapi.json",
                                                exchange -> CompletableFuture.completedFuture(description))
                                        .withAccess(Access.PUBLIC)),
                        LeaseRoutes.all(),
                        ReplyRoutes.all(),
                        ChatRoutes.all(),
                        TimelineRoutes.all(),
                        SearchRoutes.all(),
                        ThreadRoutes.all(),
                        WithdrawRoutes.all(),
                        ScheduleRoutes.all(),
                        QueueRoutes.all(),
                        JobRoutes.all(),
                        GroupRoutes.all(),
                        MembershipRoutes.of("group"),
                        MembershipRoutes.ofOperators(),
                        ManagedGroupRoutes.all(),
                        ModerationRoutes.all(),
                        FeedRoutes.all(),
                        ImportRoutes.all(),
                        BackEndRoutes.all(),
                        WebhookRoutes.all(),
                        DirectoryRoutes.all(),
                        AccountRoutes.all(),
                        // These have paths that would also match /v1/sign-ins/{id}.
                        SignInCookie.routes(),
                        NotificationRoutes.all(),
                        SignInRoutes.all(),
                        SignInLinkRoutes.all(),
                        ErasureRoutes.all(),
                        OperatorRoutes.all(),
                        InspectionRoutes.all(),
                        RecoveryRoutes.all())
                .flatMap(List::stream)
                .toList();
    }

    private static String openApi() {
        try (InputStream file = Objects.requireNonNull(Routes.class.getResourceAsStream("openapi.json"))) {
            return new String(file.readAllBytes(), StandardCharsets.UTF_8).strip();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
