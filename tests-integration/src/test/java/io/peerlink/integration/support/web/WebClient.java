package io.peerlink.integration.support.web;

import static io.peerlink.testing.Timeouts.PATIENCE;

import io.peerlink.cli.local.LocalRouter;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.WebSocket;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;

/**
 * An HTTP client for one router and one credential. It checks every response against the OpenAPI description.
 *
 * @param base the scheme, host and port
 * @param token empty for none
 */
public record WebClient(HttpClient http, String base, String token) {
    private static final HttpClient PLAIN =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    public static WebClient of(LocalRouter router) {
        return new WebClient(PLAIN, "http://" + router.webAddress(), "");
    }

    public static WebClient of(URI base) {
        return new WebClient(PLAIN, base.toString(), "");
    }

    public WebClient at(LocalRouter router) {
        return new WebClient(http, base.replaceFirst("//.*", "//" + router.webAddress()), token);
    }

    public WebClient as(String otherToken) {
        return new WebClient(http, base, otherToken);
    }

    /** Registers a name, and returns a client with its token. */
    public WebClient register(String name) {
        return as(
                as("").post("/v1/peers", "{'name':'" + name + "'}").expect(201).text("token"));
    }

    /** Creates a token with the fields of this JSON object, and returns a client that uses it. */
    public WebClient withNewToken(String json) {
        return as(post("/v1/tokens", json).expect(201).text("token"));
    }

    public WebResponse get(String target, String... headers) {
        return request("GET", target, "", headers);
    }

    /** Single quotes in the JSON stand for double quotes. */
    public WebResponse post(String target, String json) {
        return request("POST", target, json.replace('\'', '"'));
    }

    public WebResponse put(String target, String json) {
        return request("PUT", target, json.replace('\'', '"'));
    }

    public WebResponse delete(String target) {
        return request("DELETE", target, "");
    }

    /** Sends a text message. {@code to} may end with a query string. */
    public WebResponse send(String to, String text, String... headers) {
        return request("POST", "/v1/conversations/" + to.replaceFirst("(\\?|$)", "/messages$1"), text, headers);
    }

    public void acknowledge(String cursor) {
        post("/v1/inbox/ack", "{'cursor':'" + cursor + "'}").expect(204);
    }

    /** Reads and acknowledges a page of the inbox. */
    public WebResponse take() {
        WebResponse page = get("/v1/inbox?wait=30s&limit=1000").expect(200);
        acknowledge(page.text("cursor"));
        return page;
    }

    public WebResponse request(String method, String target, String body, String... headers) {
        return request(method, target, body.getBytes(StandardCharsets.UTF_8), headers);
    }

    public WebResponse request(String method, String target, byte[] body, String... headers) {
        HttpRequest request = builder(target, headers)
                .method(method, BodyPublishers.ofByteArray(body))
                .build();
        HttpResponse<String> raw =
                http.sendAsync(request, BodyHandlers.ofString()).join();
        WebResponse response = new WebResponse(raw.statusCode(), raw.headers(), raw.body());
        OpenApi.check(method, target, response);
        return response;
    }

    /** Runs a GET request on a thread of its own. */
    public CompletableFuture<WebResponse> getLater(String target) {
        return CompletableFuture.supplyAsync(() -> get(target), task -> new Thread(task).start());
    }

    public EventReader events(String query, String... headers) {
        return stream("/v1/events" + query, "Item", headers);
    }

    public EventReader signals(String query) {
        return stream("/v1/signals" + query, "Signal");
    }

    private EventReader stream(String target, String schema, String... headers) {
        return new EventReader(
                http.sendAsync(builder(target, headers).build(), BodyHandlers.ofInputStream())
                        .join(),
                schema);
    }

    public WebSocketClient webSocket(String... headers) {
        WebSocket.Builder builder = http.newWebSocketBuilder();
        for (int i = 0; i < headers.length; i += 2) {
            builder.header(headers[i], headers[i + 1]);
        }
        return new WebSocketClient(builder, URI.create(base.replaceFirst("http", "ws") + "/v1/ws"));
    }

    /** Opens a WebSocket and sends Hello and Attach with this client's token. The next frame is the response. */
    public WebSocketClient attach(String name) {
        WebSocketClient socket = webSocket();
        socket.send("{'hello':{'protocol_version':1,'name':'" + name + "'}}");
        socket.expect("challenge");
        socket.send("{'attach':{'token':'" + token + "'}}");
        return socket;
    }

    private HttpRequest.Builder builder(String target, String... headers) {
        HttpRequest.Builder builder =
                HttpRequest.newBuilder(URI.create(base + target)).timeout(PATIENCE);
        if (!token.isEmpty()) {
            builder.header("Authorization", "Bearer " + token);
        }
        return headers.length == 0 ? builder : builder.headers(headers);
    }
}
