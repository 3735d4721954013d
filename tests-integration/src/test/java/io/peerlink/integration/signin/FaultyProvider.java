package io.peerlink.integration.signin;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.Gson;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.peerlink.integration.support.TestIssuer;
import io.peerlink.server.edge.auth.ApiTokens;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLDecoder;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** An OpenID Connect provider on loopback whose ID tokens and faults a test chooses. It has no login page. */
final class FaultyProvider implements AutoCloseable {
    static final String CLIENT = "peerlink";

    private final TestIssuer signer = new TestIssuer("provider");
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final HttpServer server;
    private final Map<String, Grant> codes = new ConcurrentHashMap<>();
    private final Map<String, Fault> faults = new ConcurrentHashMap<>();
    private final Map<String, Map<String, Object>> announced = new ConcurrentHashMap<>();
    private final AtomicInteger redirectsFollowed = new AtomicInteger();
    private final Map<String, Answer> answers = new ConcurrentHashMap<>();
    private final String secret;

    enum Fault {
        DOWN,
        SLOW,
        HUGE,
        REDIRECT,
        HTML,
        MISSING
    }

    private record Answer(int status, String body) {}

    private record Grant(String challenge, String idToken) {}

    FaultyProvider(String secret) {
        this.secret = secret;
        try {
            server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        server.setExecutor(threads);
        server.createContext("/", exchange -> {
            try (exchange) {
                serve(exchange);
            }
        });
        server.start();
    }

    /** Each realm is a provider with its own address. */
    String iss(String realm) {
        return "http://127.0.0.1:" + server.getAddress().getPort() + "/" + realm;
    }

    /** Makes an endpoint fail, such as {@code /club/token}. */
    void fail(String path, Fault fault) {
        faults.put(path, fault);
    }

    /** Adds an entry to a realm's discovery document. */
    void announce(String realm, String key, Object value) {
        announced.computeIfAbsent(iss(realm), any -> new ConcurrentHashMap<>()).put(key, value);
    }

    /** Makes an endpoint give this response. */
    void answer(String path, int status, String body) {
        answers.put(path, new Answer(status, body));
    }

    /** Returns false once a router has presented the code at any realm. */
    boolean isUnused(String code) {
        return codes.containsKey(code);
    }

    void heal() {
        answers.clear();
        faults.clear();
    }

    int redirectsFollowed() {
        return redirectsFollowed.get();
    }

    /** Returns the code of a login at this URL. The claims replace those of a valid ID token. */
    String login(String url, Map<String, Object> claims) {
        Map<String, String> query = form(URI.create(url).getRawQuery());
        Map<String, Object> all = new HashMap<>(
                Map.of("iss", url.substring(0, url.indexOf("/login?")), "aud", CLIENT, "nonce", query.get("nonce")));
        all.putAll(claims);
        String idToken = (claims.containsKey("forged") ? new TestIssuer("other") : signer).with("", all);
        String code = UUID.randomUUID().toString();
        codes.put(code, new Grant(query.get("code_challenge"), idToken));
        return code;
    }

    /** Returns a bearer token of a realm. */
    String jwt(String realm, Map<String, Object> claims) {
        Map<String, Object> all = new HashMap<>(claims);
        all.put("iss", iss(realm));
        return signer.with("", all);
    }

    private void serve(HttpExchange exchange) throws IOException {
        String path = exchange.getRequestURI().getPath();
        String iss = iss(path.split("/", -1)[1]);
        Fault fault = faults.get(path);
        Answer answer = answers.get(path);
        if (fault != null) {
            misbehave(exchange, fault);
        } else if (answer != null) {
            respond(exchange, answer.status(), answer.body());
        } else if (path.endsWith("/openid-configuration")) {
            Map<String, Object> document = new HashMap<>(announced.getOrDefault(iss, Map.of()));
            document.put("issuer", iss);
            document.put("authorization_endpoint", iss + "/login");
            document.put("token_endpoint", iss + "/token");
            document.put("jwks_uri", iss + "/keys");
            respond(exchange, 200, new Gson().toJson(document));
        } else if (path.endsWith("/keys")) {
            respond(exchange, 200, signer.keySet());
        } else if (path.endsWith("/token")) {
            exchangeCode(exchange);
        } else {
            redirectsFollowed.incrementAndGet();
            respond(exchange, 404, "");
        }
    }

    private void exchangeCode(HttpExchange exchange) throws IOException {
        String basic = exchange.getRequestHeaders().getFirst("Authorization").substring("Basic ".length());
        if (!URLDecoder.decode(new String(Base64.getDecoder().decode(basic), UTF_8), UTF_8)
                .equals(CLIENT + ":" + secret)) {
            respond(exchange, 401, "{\"error\":\"invalid_client\"}");
            return;
        }
        Map<String, String> request = form(new String(exchange.getRequestBody().readAllBytes(), UTF_8));
        Grant grant = codes.remove(request.get("code"));
        byte[] hash = ApiTokens.hash(request.get("code_verifier")).toByteArray();
        if (grant == null
                || !grant.challenge()
                        .equals(Base64.getUrlEncoder().withoutPadding().encodeToString(hash))) {
            respond(exchange, 400, "{\"error\":\"invalid_grant\"}");
        } else {
            respond(exchange, 200, new Gson().toJson(Map.of("id_token", grant.idToken(), "access_token", "opaque")));
        }
    }

    private void misbehave(HttpExchange exchange, Fault fault) throws IOException {
        switch (fault) {
            case DOWN -> throw new IOException("closing the connection");
            case SLOW -> {
                exchange.sendResponseHeaders(200, 0);
                for (int i = 0; i < 300; i++) {
                    exchange.getResponseBody().write(' ');
                    exchange.getResponseBody().flush();
                    LockSupport.parkNanos(Duration.ofMillis(200).toNanos());
                }
            }
            case HUGE -> {
                exchange.sendResponseHeaders(200, 100_000_000);
                for (int i = 0; i < 1_000; i++) {
                    exchange.getResponseBody().write(new byte[100_000]);
                }
            }
            case REDIRECT -> {
                exchange.getResponseHeaders().add("Location", iss("elsewhere"));
                respond(exchange, 307, "");
            }
            case MISSING -> respond(exchange, 404, "");
            case HTML -> respond(exchange, 200, "<html>Maintenance</html>");
        }
    }

    private static void respond(HttpExchange exchange, int status, String body) throws IOException {
        byte[] bytes = body.getBytes(UTF_8);
        exchange.sendResponseHeaders(status, bytes.length == 0 ? -1 : bytes.length);
        exchange.getResponseBody().write(bytes);
    }

    private static Map<String, String> form(String text) {
        return Stream.of(text.split("&", -1))
                .map(pair -> pair.split("=", 2))
                .collect(Collectors.toMap(pair -> pair[0], pair -> URLDecoder.decode(pair[1], UTF_8)));
    }

    @Override
    public void close() {
        server.stop(0);
        threads.shutdownNow();
    }
}
