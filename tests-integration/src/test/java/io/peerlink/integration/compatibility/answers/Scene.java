package io.peerlink.integration.compatibility.answers;

import static io.peerlink.testing.Timeouts.PATIENCE;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.peerlink.integration.support.web.WebResponse;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The peers, groups and other objects that one request names. A scene creates each on first use, under a name that no other scene has.
 * The baselines depend on what a placeholder means, so add placeholders but do not change them.
 */
final class Scene {
    /** The valid values of the inputs that name something. */
    static final Map<String, String> PLAIN = Map.ofEntries(
            Map.entry("peer", "@peer@"),
            Map.entry("names", "@user@"),
            Map.entry("confirm", "@me@"),
            Map.entry("group", "@group@"),
            Map.entry("conversation", "@group@"),
            Map.entry("queue", "@queue@"),
            Map.entry("jobs", "@queue@/1"),
            Map.entry("lease", "@lease@"),
            Map.entry("in_reply_to", "@direct@/1"),
            Map.entry("schedule", "@schedule@"),
            Map.entry("id", "@token@"),
            Map.entry("hash", "@invite@"),
            Map.entry("invite", ""),
            Map.entry("ticket", ""),
            Map.entry("after", ""),
            Map.entry("cursor", "@cursor@"),
            Map.entry("Last-Event-ID", "@cursor@"),
            Map.entry("since", "@revision@"),
            Map.entry("owner", "@me@"),
            Map.entry("router", "n1"),
            Map.entry("issuer", "@issuer@"),
            Map.entry("url", "@origin@/"));

    /** The valid value of the only input that is an object. */
    static final String IMPORTED_MESSAGE = "{'sender':'@user@','sent_at':'2001-02-03T04:05:06Z','text':'text'}";

    private static final Pattern PLACEHOLDER = Pattern.compile("@([a-zA-Z]+)@");

    private final HttpClient http;
    private final Observer observer;
    private final String base;
    private final String origin;
    private final String issuer;
    private final int number;
    private final String operation;
    private final Map<String, String> values = new HashMap<>();
    private final Map<String, String> tokens = new HashMap<>();

    /** Sees every response that is not an event stream. */
    interface Observer {
        void responded(String method, String target, WebResponse response);
    }

    /** @param origin the only origin that webhooks may have */
    Scene(HttpClient http, Observer observer, String base, String origin, String issuer, int number, String operation) {
        this.http = http;
        this.observer = observer;
        this.base = base;
        this.origin = origin;
        this.issuer = issuer;
        this.number = number;
        this.operation = operation;
    }

    /** Returns a value that makes the operation succeed. */
    static String plainText(String operation, String input) {
        if (input.equals("name")) {
            if (operation.endsWith("/cancel")) {
                return "@queue@";
            }
            return operation.contains("{name}") ? "@peer@" : "@unused@";
        }
        if (input.equals("peer") && operation.contains("/invitations/")) {
            return "@stranger@";
        }
        if (input.equals("group") && operation.contains("/issuers/")) {
            return operation.endsWith("/import") ? "@importable@" : "@unused@";
        }
        if (input.equals("group") && operation.contains("/cluster/") && !operation.contains("/owners/")) {
            return "@managed@";
        }
        if (input.equals("peer") && operation.startsWith("GET /v1/cluster/erasures")) {
            return "@erased@";
        }
        if (input.equals("peer") && operation.endsWith("/suspension")) {
            return "@user@";
        }
        if (input.equals("subject") && operation.startsWith("GET")) {
            return "@user@";
        }
        return PLAIN.getOrDefault(input, "@unused@");
    }

    Answer answer(Probe probe) {
        String target = resolve(probe.target());
        String body = resolve(probe.body());
        Map<String, String> headers = new HashMap<>();
        probe.headers().forEach((name, value) -> headers.put(name, resolve(value)));
        if (operation.contains("/webhook") && !operation.startsWith("PUT")) {
            value(operation.contains("/issuers/") ? "issuerWebhook" : "webhook");
        }
        String token = probe.operator() ? "" : token(caller());
        if (operation.startsWith("DELETE") && operation.endsWith("/users/{subject}")) {
            // If the router refuses to create this user, the probe's own answer shows it.
            send("PUT", target, token, Map.of(), "{}");
        }
        Response response = send(probe.method(), target, token, headers, body);
        return new Answer(response.status(), response.status() < 400 ? "" : response.code(), probe);
    }

    private String caller() {
        if (operation.endsWith("/join")) {
            return "stranger";
        }
        return operation.endsWith("/leave") ? "peer" : "me";
    }

    private String resolve(String text) {
        return PLACEHOLDER.matcher(text).replaceAll(match -> Matcher.quoteReplacement(value(match.group(1))));
    }

    private String value(String placeholder) {
        String value = values.get(placeholder);
        if (value == null) {
            value = create(placeholder);
            values.put(placeholder, value);
        }
        return value;
    }

    private String create(String placeholder) {
        String name = "%.2s%06d".formatted(placeholder, number);
        return switch (placeholder) {
            case "unused" -> name;
            case "origin" -> origin;
            case "soon" -> Instant.now().plus(Duration.ofHours(1)).toString();
            case "PEER", "GROUP" -> value(placeholder.toLowerCase(Locale.ROOT)).toUpperCase(Locale.ROOT);
            case "me", "stranger" -> register(placeholder, name);
            case "peer" -> withMessage(register(placeholder, name));
            case "direct" -> resolve("@me@~@peer@");
            case "group" -> withMember("groups", name);
            case "queue" -> queue(name);
            case "lease" -> call("me", "POST /queues/@queue@/leases", "").text("lease");
            case "schedule" -> schedule();
            case "token" ->
                call(operation.contains("/cluster/") ? "peer" : "me", "POST /tokens", "")
                        .text("id");
            case "invite" -> call("", "POST /invites", "").text("hash");
            case "cursor" -> cursor();
            case "revision" ->
                call("me", "GET /conversations/@peer@/messages", "").text("revision");
            case "webhook" ->
                call("me", "PUT /me/webhook", "{'url':'@origin@/'}").text("secret");
            case "issuerWebhook" ->
                call("me", "PUT /issuers/@issuer@/webhook", "{'url':'@origin@/'}")
                        .body();
            case "issuer" -> grant();
            case "user" ->
                call("me", "PUT /issuers/@issuer@/users/" + name, "{}").text("name");
            case "erased" -> erased(name);
            case "managed" -> managedGroup(name);
            case "importable" -> importableGroup(name);
            default -> throw new IllegalArgumentException("unknown placeholder " + placeholder);
        };
    }

    private String register(String role, String name) {
        tokens.put(role, call("", "POST /peers", "{'name':'" + name + "'}").text("token"));
        return name;
    }

    private String token(String role) {
        value(role);
        return tokens.getOrDefault(role, "");
    }

    /** An edit without a type meets a type that its text cannot have. */
    private String withMessage(String conversation) {
        String target = "/v1/conversations/" + conversation + "/messages";
        send("POST", target, token("me"), Map.of("Content-Type", "application/json"), "{}")
                .require(target);
        return conversation;
    }

    private String withMember(String kind, String name) {
        call("me", "POST /" + kind, "{'name':'" + name + "'}");
        call("peer", "POST /" + kind + "/" + name + "/join", "");
        return withMessage(name);
    }

    private String queue(String name) {
        withMember("queues", name);
        if (operation.contains("/dead")) {
            String leases = "POST /queues/" + name + "/leases";
            String lease = call("me", leases, "").text("lease");
            call("me", leases + "/" + lease + "/reject", "{'jobs':['" + name + "/1']}");
        }
        return name;
    }

    private String schedule() {
        String sender = operation.contains("/cluster/") ? "peer" : "me";
        return call(sender, "POST /conversations/@peer@/messages?delay=1d", "later")
                .text("schedule");
    }

    private String cursor() {
        call("peer", "POST /conversations/@me@/messages", "unread");
        return call("me", "GET /inbox?limit=1", "").text("cursor");
    }

    /** The caller becomes the issuer's back end. */
    private String grant() {
        call("", "PUT /peers/@me@/grant", "{'issuer':'" + issuer + "'}");
        return issuer;
    }

    private String erased(String name) {
        call("", "PUT /cluster/erasures/" + register("erased", name), "{}");
        return name;
    }

    private String managedGroup(String name) {
        call("me", "PUT /issuers/@issuer@/groups/" + name, "{}");
        call("me", "PUT /groups/" + name + "/invitations/@peer@", "");
        call("peer", "POST /groups/" + name + "/join", "");
        return withMessage(name);
    }

    /** The group has one message, because the plain value of {@code after} is 1. */
    private String importableGroup(String name) {
        String group = "/issuers/@issuer@/groups/" + name;
        call("me", "PUT " + group, "{'history':'shared'}");
        call(
                "me",
                "POST " + group + "/import",
                "{'after':0,'messages':[{'sender':'@me@','sent_at':'1970-01-02T00:00:00Z','text':'old'}]}");
        return name;
    }

    /** @param role the caller; empty for an operator */
    private Response call(String role, String request, String json) {
        String[] parts = resolve(request).split(" ", 2);
        String body = resolve(json).replace('\'', '"');
        return send(parts[0], "/v1" + parts[1], role.isEmpty() ? "" : token(role), Map.of(), body)
                .require(request);
    }

    private Response send(String method, String target, String token, Map<String, String> headers, String body) {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(base + target))
                .timeout(PATIENCE)
                .method(method, HttpRequest.BodyPublishers.ofString(body, StandardCharsets.ISO_8859_1));
        headers.forEach(request::header);
        if (!token.isEmpty()) {
            request.header("Authorization", "Bearer " + token);
        }
        try {
            HttpResponse<InputStream> response = http.send(request.build(), HttpResponse.BodyHandlers.ofInputStream());
            try (InputStream content = response.body()) {
                boolean endless =
                        response.headers().firstValue("Content-Type").orElse("").startsWith("text/event-stream");
                if (endless) {
                    return new Response(response.statusCode(), "");
                }
                String text = new String(content.readAllBytes(), StandardCharsets.UTF_8);
                observer.responded(method, target, new WebResponse(response.statusCode(), response.headers(), text));
                return new Response(response.statusCode(), text);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(method + " " + target, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    private record Response(int status, String body) {
        Response require(String request) {
            if (status >= 300) {
                throw new IllegalStateException("cannot prepare a scene: " + request + " gave " + body);
            }
            return this;
        }

        String code() {
            return body.startsWith("{") ? text("code") : "";
        }

        String text(String field) {
            JsonObject json = JsonParser.parseString(body).getAsJsonObject();
            if (!json.has(field)) {
                throw new IllegalStateException("no " + field + " in " + body);
            }
            return json.get(field).getAsString();
        }
    }
}
