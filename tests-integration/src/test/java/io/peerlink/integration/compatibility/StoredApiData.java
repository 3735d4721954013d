package io.peerlink.integration.compatibility;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.peerlink.integration.support.TestIssuer;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The part of the stored data that goes through the HTTP API: tokens, a JWT's name, a profile, an inbox cursor, and a queue
 * with a dead letter, a leased job and a waiting job.
 */
final class StoredApiData {
    /** The file with the clients' tokens and cursor, as a JSON object. */
    static final String FILE = StoredDataFixture.CLIENTS + "/api.json";

    /** The issuer's key differs in each run. That is harmless, because routers identify an issuer by its name. */
    static final TestIssuer ISSUER = new TestIssuer("shop");

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final String base;
    private final JsonObject kept = new JsonObject();

    StoredApiData(String base) {
        this.base = base;
    }

    void writeBeforeCheckpoint() {
        String owner = register("owner");
        String worker = register("worker");
        keep("send-only", call("POST /tokens", owner, "{'scopes':['send'],'label':'build server'}"), "token");
        call("PUT /me/profile", worker, "{'display_name':'Größe','tags':['ops']}");
        call("GET /me", ISSUER.valid("customer"), "");

        call("POST /conversations/worker/messages", owner, "seen");
        keep("cursor", call("GET /inbox", worker, ""), "cursor");
        call("POST /conversations/worker/messages", owner, "unseen");

        call("POST /queues", owner, "{'name':'builds','max_attempts':3,'lease':'12h'}");
        call("POST /queues/builds/join", worker, "");
        for (String job : new String[] {"dead", "leased", "waiting"}) {
            call("POST /conversations/builds/messages", owner, job);
        }
        String lease =
                call("POST /queues/builds/leases", worker, "").get("lease").getAsString();
        call("POST /queues/builds/leases/" + lease + "/reject", worker, "{'jobs':['builds/1'],'reason':'bad input'}");
        call("POST /queues/builds/leases", worker, "");
    }

    /** Adds a lease after the checkpoint, so that only the log contains it. Then saves the clients' tokens and cursor. */
    void writeAfterCheckpoint(Path directory) throws IOException {
        call("POST /queues/builds/leases", kept.get("worker").getAsString(), "");
        Files.writeString(directory.resolve(FILE), kept.toString());
    }

    /** Saves a field of the response in {@link #FILE}, and returns it. */
    String keep(String name, JsonObject response, String field) {
        kept.add(name, response.get(field));
        return response.get(field).getAsString();
    }

    String kept(String name) {
        return kept.get(name).getAsString();
    }

    /** Registers a peer, saves its token under its name, and returns the token. */
    String register(String name) {
        return keep(name, call("POST /peers", "", "{'name':'" + name + "'}"), "token");
    }

    /** @param headers names and values */
    JsonObject call(String operation, String token, String body, String... headers) {
        String[] parts = operation.split(" ", 2);
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(base + "/v1" + parts[1]))
                .method(parts[0], HttpRequest.BodyPublishers.ofString(body.replace('\'', '"')));
        if (headers.length > 0) {
            request.headers(headers);
        }
        if (!token.isEmpty()) {
            request.header("Authorization", "Bearer " + token);
        }
        HttpResponse<String> response = http.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString())
                .join();
        if (response.statusCode() >= 300) {
            throw new IllegalStateException(operation + ": " + response.body());
        }
        return response.body().isEmpty()
                ? new JsonObject()
                : JsonParser.parseString(response.body()).getAsJsonObject();
    }
}
