package io.peerlink.integration.compatibility;

import static io.peerlink.testing.Timeouts.PATIENCE;
import static org.awaitility.Awaitility.await;

import com.google.gson.JsonObject;
import com.sun.net.httpserver.HttpServer;
import io.peerlink.client.admin.ClusterAdmin;
import io.peerlink.client.admin.Erasure;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Optional;

/** The part of the stored data that needs log format 14: blob files, erasures, rooms, retractions, schedules and webhooks. */
final class StoredApplicationData implements AutoCloseable {
    /** Large enough for a blob file. */
    static final String LARGE = "0123456789".repeat(2_000);

    private final HttpServer endpoint =
            HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    private String author = "";

    StoredApplicationData() throws IOException {
        endpoint.createContext("/", exchange -> {
            try (exchange) {
                exchange.sendResponseHeaders(exchange.getRequestURI().getPath().equals("/gone") ? 410 : 503, -1);
            }
        });
        endpoint.start();
    }

    /** The origin of the webhooks, which accepts no post. */
    String origin() {
        return "http://127.0.0.1:" + endpoint.getAddress().getPort();
    }

    void writeBeforeCheckpoint(StoredApiData api, ClusterAdmin admin) {
        author = api.register("author");
        String reader = api.register("reader");
        api.call("POST /groups", author, "{'name':'news','announcements':true}");
        api.call("POST /groups/news/join", reader, "");
        api.call("POST /groups", author, "{'name':'room','history':'shared'}");
        api.call("POST /conversations/room/messages", author, LARGE);
        api.call("POST /groups/room/join", reader, "");
        api.call("POST /conversations/room/messages", author, "retracted");
        api.call("DELETE /conversations/room/messages/2", author, "");
        api.call("POST /conversations/room/messages", author, "retracted later");
        // The purge compacts the tables, which moves the large message to a blob file.
        erase(api, admin, "purged", Erasure.State.PURGED);
        erase(api, admin, "deleted", Erasure.State.DELETED);
        writeWebhooks(api, admin);
        writeSchedules(api);
    }

    private static void erase(StoredApiData api, ClusterAdmin admin, String name, Erasure.State state) {
        String peer = api.register(name);
        api.call("POST /groups/room/join", peer, "");
        api.call("POST /conversations/room/messages", peer, "erased");
        admin.erasePeer(name, state == Erasure.State.PURGED);
        await().atMost(PATIENCE).until(() -> admin.erasure(name).state() == state);
    }

    private void writeWebhooks(StoredApiData api, ClusterAdmin admin) {
        String hooked = api.register("hooked");
        api.keep("secret", api.call("PUT /me/webhook", hooked, "{'url':'" + origin() + "/gone'}"), "secret");
        api.call("POST /conversations/hooked/messages", author, "not posted yet");
        await().atMost(PATIENCE)
                .until(() ->
                        api.call("GET /me/webhook", hooked, "").get("paused").getAsBoolean());
        admin.grantBackEnd("author", Optional.of("shop"));
        api.call("PUT /issuers/shop/webhook", author, "{'url':'" + origin() + "/users','after':'1m'}");
    }

    private void writeSchedules(StoredApiData api) {
        api.call("POST /groups", author, "{'name':'closed'}");
        String failed = schedule(api, "failed", "closed", "5s");
        api.call("DELETE /groups/closed", author, "");
        schedule(api, "sent", "reader", "1ms");
        api.call("DELETE " + schedule(api, "cancelled", "reader", "1d"), author, "");
        await().atMost(PATIENCE)
                .until(() -> api.call("GET " + failed, author, "").has("code"));
        schedule(api, "in a minute", "reader", "1m");
        schedule(api, "in a year", "reader", "365d");
    }

    /** Adds what only the log contains. */
    void writeAfterCheckpoint(StoredApiData api) {
        api.call("DELETE /conversations/room/messages/3", author, "");
        schedule(api, "logged", "reader", "365d");
        api.call("PUT /me/webhook", author, "{'url':'" + origin() + "/logged','mode':'notify'}");
        api.call("DELETE /me?confirm=leaver", api.register("leaver"), "");
    }

    /** Keeps the schedule's id under its text, and returns its path. */
    private String schedule(StoredApiData api, String text, String to, String delay) {
        JsonObject response = api.call("POST /conversations/" + to + "/messages?delay=" + delay, author, text);
        return "/conversations/" + to + "/scheduled/" + api.keep(text, response, "schedule");
    }

    @Override
    public void close() {
        endpoint.stop(0);
    }
}
