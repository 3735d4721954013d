package io.peerlink.server.edge.web.routes;

import io.peerlink.server.config.ServerConfig;
import io.peerlink.server.edge.web.http.Reply;
import io.peerlink.server.edge.web.http.Route;
import io.peerlink.server.edge.web.http.Route.Access;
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
    /** The same allowance as on the gRPC port. It also covers the base64 expansion of the largest frame. */
    private static final int MESSAGE_OVERHEAD_BYTES = 2 * 1024 * 1024;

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
                        OutboxRoutes.all(),
                        QueueRoutes.all(),
                        JobRoutes.all(),
                        GroupRoutes.all(),
                        MembershipRoutes.of("group"),
                        BackEndRoutes.all(),
                        WebhookRoutes.all(),
                        DirectoryRoutes.all(),
                        AccountRoutes.all(),
                        ErasureRoutes.all(),
                        OperatorRoutes.all(),
                        InspectionRoutes.all(),
                        RecoveryRoutes.all())
                .flatMap(List::stream)
                .toList();
    }

    public static int webSocketMessageBytesMax(ServerConfig config) {
        return config.limits().bodyBytes() + MESSAGE_OVERHEAD_BYTES;
    }

    private static String openApi() {
        try (InputStream file = Objects.requireNonNull(Routes.class.getResourceAsStream("openapi.json"))) {
            return new String(file.readAllBytes(), StandardCharsets.UTF_8).strip();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
