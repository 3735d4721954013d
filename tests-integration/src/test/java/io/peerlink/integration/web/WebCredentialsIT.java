package io.peerlink.integration.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.peerlink.client.admin.OperatorToken;
import io.peerlink.client.identity.Identity;
import io.peerlink.integration.support.TestCluster;
import io.peerlink.integration.support.TestIssuer;
import io.peerlink.integration.support.web.EventReader;
import io.peerlink.integration.support.web.OpenApi;
import io.peerlink.integration.support.web.RawHttp;
import io.peerlink.integration.support.web.WebClient;
import io.peerlink.integration.support.web.WebResponse;
import io.peerlink.integration.support.web.WebSocketClient;
import java.io.IOException;
import java.io.InputStream;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * No route gives anything to a bad credential. The routes and their scopes come from the OpenAPI description, so a new
 * route is covered as soon as it is described. All requests go over TLS to a follower.
 */
@Tag("parallel")
final class WebCredentialsIT {
    private static final String CLUSTER_ID = "peerlink-local";
    private static final Identity OPERATOR = Identity.generate("olive");
    private static final TestIssuer ISSUER = new TestIssuer("app");
    private static final TestIssuer OTHER_ISSUER = new TestIssuer("other");
    private static final List<String> SCOPES = List.of("send", "interact", "receive", "manage");
    /** Valid values for required fields and path parameters, so that only the credential can be at fault. */
    private static final Map<String, String> VALUES = Map.of(
            "n",
            "1",
            "schedule",
            "1",
            "id",
            "0".repeat(16),
            "lease",
            "1".repeat(16),
            "hash",
            "0".repeat(64),
            "role",
            "member",
            "encryption_key",
            "a2V5",
            "signature",
            "c2ln",
            "start",
            "22:00",
            "end",
            "07:00");

    @RegisterExtension
    static final TestCluster CLUSTER = TestCluster.ofThree()
            .withWeb()
            .withTls()
            .operatedBy(OPERATOR)
            .with(ISSUER.config())
            .with(OTHER_ISSUER.config());

    private final WebClient web;

    WebCredentialsIT() throws Exception {
        KeyStore authorities = KeyStore.getInstance(KeyStore.getDefaultType());
        authorities.load(null, null);
        try (InputStream pem = Files.newInputStream(CLUSTER.authority())) {
            authorities.setCertificateEntry(
                    "ca", CertificateFactory.getInstance("X.509").generateCertificate(pem));
        }
        TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
        trust.init(authorities);
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(null, trust.getTrustManagers(), null);
        web = new WebClient(
                HttpClient.newBuilder().sslContext(tls).build(),
                "https://" + CLUSTER.follower().webAddress(),
                "");
    }

    @Test
    void aBadCredentialGetsNothingOnAnyRoute() {
        WebClient alice = web.register("alice");
        WebClient expiring = alice.withNewToken("{'ttl':'1s'}");
        WebResponse revoked = alice.post("/v1/tokens", "");
        alice.delete("/v1/tokens/" + revoked.text("id")).expect(204);
        web.as(ISSUER.valid("amy")).get("/v1/me").expect(200);
        await().until(() -> expiring.get("/v1/me").status() == 401);
        Map<String, String> forAlice = new LinkedHashMap<>();
        forAlice.put("none", "");
        forAlice.put("revoked", revoked.text("token"));
        forAlice.put("expired", expiring.token());
        forAlice.put("forged", "plk_alice_" + "A".repeat(43));
        forAlice.put("another peer's secret", web.register("mallory").token().replace("mallory", "alice"));
        forAlice.put("an issuer's JWT for a name that a token owns", ISSUER.valid("alice"));
        forAlice.put("an operator token", operatorToken(OPERATOR, CLUSTER_ID, Duration.ofHours(1)));
        Map<String, String> forAmy = new LinkedHashMap<>(ISSUER.invalid("amy"));
        forAmy.put("another issuer's JWT", OTHER_ISSUER.valid("amy"));

        forAlice.forEach((kind, token) -> assertRefusedEverywhere("alice", kind, token));
        forAmy.forEach((kind, token) -> assertRefusedEverywhere("amy", kind, token));

        assertThat(alice.get("/v1/inbox").objects("items")).isEmpty();
        assertThat(alice.get("/v1/groups").objects("groups")).isEmpty();
        assertThat(alice.get("/v1/tokens").objects("tokens")).hasSize(1);
    }

    private void assertRefusedEverywhere(String name, String kind, String token) {
        Map<String, JsonObject> operations = operations("peer");
        assertThat(operations).hasSizeGreaterThan(25);
        operations.forEach((operation, description) -> {
            if (kind.equals("an operator token") && operations("operator").containsKey(operation)) {
                return;
            }
            WebResponse response = call(web.as(token), operation, description, "");
            assertThat(response.status())
                    .as("%s with %s: %s", operation, kind, response.body())
                    .isEqualTo(401);
            assertThat(response.header("WWW-Authenticate")).isEqualTo("Bearer");
        });
        web.get("/v1/events?ticket=" + token).expect(401);
        try (WebSocketClient session = web.as(token).attach(name)) {
            session.expectError(token.isEmpty() ? "BAD_KEY" : "BAD_TOKEN");
        }
        try (WebSocketClient nameless = web.as(token).attach("")) {
            nameless.expectError(token.isEmpty() ? "BAD_NAME" : "BAD_TOKEN");
        }
    }

    @Test
    void aCredentialWithoutTheScopeGetsNothingOnAnyRoute() {
        WebClient bob = web.register("bob");
        WebClient ben = web.as(ISSUER.valid("ben"));
        for (String scope : SCOPES) {
            assertScopeEnforced(scope, bob.withNewToken("{'scopes':['" + scope + "']}"), bob);
            assertScopeEnforced(scope, web.as(ISSUER.scoped("ben", scope)), ben);
        }
    }

    private static void assertScopeEnforced(String scope, WebClient limited, WebClient full) {
        String name = full.get("/v1/me").text("name");
        full.send(name, "secret").expect(201);
        String cursor = full.get("/v1/inbox").text("cursor");
        operations("peer").forEach((operation, description) -> {
            String security = description.get("security").toString();
            if (!security.contains("[]") && !security.contains('"' + scope + '"')) {
                WebResponse response = call(limited, operation, description, cursor);
                assertThat(response.status())
                        .as("%s with only %s: %s", operation, scope, response.body())
                        .isEqualTo(403);
            }
        });
        if (!scope.equals("receive")) {
            assertThat(limited.get("/v1/inbox").body()).doesNotContain("secret");
            limited.post("/v1/inbox/ack", "{'cursor':'" + cursor + "'}").expect(403, "NOT_PERMITTED");
            try (WebSocketClient session = limited.attach("")) {
                JsonObject attached = session.expect("attached");
                assertThat(attached.get("name").getAsString()).isEqualTo(name);
                assertThat(attached.get("scopes"))
                        .isEqualTo(limited.get("/v1/me").json().get("scopes"));
                session.send("{'subscribe':{'credit':10}}");
                session.expectError("NOT_PERMITTED");
            }
        }
    }

    @Test
    void onlyAValidOperatorTokenOpensTheOperatorRoutes() throws IOException {
        WebClient expiring = web.as(operatorToken(OPERATOR, CLUSTER_ID, Duration.ofSeconds(1)));
        await().until(() -> expiring.get("/v1/cluster").status() == 401);
        List<String> refused = List.of(
                "",
                web.register("carol").token(),
                ISSUER.valid("olive"),
                expiring.token(),
                operatorToken(Identity.generate("olive"), CLUSTER_ID, Duration.ofHours(1)),
                operatorToken(OPERATOR, "another-cluster", Duration.ofHours(1)));

        Map<String, JsonObject> onlyForOperators = new LinkedHashMap<>(operations("operator"));
        onlyForOperators.keySet().removeAll(operations("peer").keySet());
        assertThat(onlyForOperators).hasSizeGreaterThan(8);
        for (String token : refused) {
            int status = call(
                            web.as(token),
                            "GET /v1/issuers/{issuer}/groups",
                            Objects.requireNonNull(operations("peer").get("GET /v1/issuers/{issuer}/groups")),
                            "")
                    .status();
            assertThat(status).isEqualTo(token.isEmpty() || token.startsWith("plo_") ? 401 : 403);
        }
        for (String token : refused) {
            onlyForOperators.forEach((operation, description) ->
                    call(web.as(token), operation, description, "").expect(401, "OPERATOR_NEEDED"));
        }

        WebClient operator = web.as(operatorToken(OPERATOR, CLUSTER_ID, Duration.ofHours(1)));
        assertThat(operator.get("/v1/cluster").text("role")).isEqualTo("follower");
        operator.post("/v1/invites", "").expect(201);
        assertThat(Files.readString(CLUSTER.leader().data().resolve("audit.log")))
                .containsPattern("olive.*CreateInvite")
                .doesNotContain(operator.token());
    }

    @Test
    void streamsEndWithTheirCredential() throws IOException {
        WebClient dave = web.register("dave");
        WebResponse created = dave.post("/v1/tokens", "");

        assertStreamsEnd(web.as(created.text("token")), "dave", () -> dave.delete("/v1/tokens/" + created.text("id")));
        WebClient operator = web.as(operatorToken(OPERATOR, CLUSTER_ID, Duration.ofHours(1)));
        assertStreamsEnd(web.as(ISSUER.valid("dora")), "dora", () -> operator.post("/v1/peers/dora/lock", ""));
        assertStreamsEnd(web.as(ISSUER.valid("dean", Duration.ofSeconds(6))), "dean", () -> {});
    }

    private static void assertStreamsEnd(WebClient client, String name, Runnable revoke) throws IOException {
        try (EventReader events = client.events("");
                WebSocketClient session = client.attach(name)) {
            session.expect("attached");
            CompletableFuture<WebResponse> poll = client.getLater("/v1/inbox?wait=50s");

            revoke.run();

            assertThat(poll)
                    .succeedsWithin(Duration.ofSeconds(15))
                    .extracting(WebResponse::status)
                    .isEqualTo(401);
            assertThat(events.next("type")).isEqualTo("error");
            events.expectEnd();
            session.expect("error");
            session.expect("closed");
        }
    }

    @Test
    void thePortSpeaksOnlyTls() throws IOException {
        assertThat(RawHttp.exchange(CLUSTER.leader(), "GET /v1/cluster/leader HTTP/1.1\nHost: localhost\n\n"))
                .isEmpty();
    }

    private static String operatorToken(Identity operator, String clusterId, Duration ttl) {
        return OperatorToken.create(operator, clusterId, ttl).secret();
    }

    private static Map<String, JsonObject> operations(String scheme) {
        Map<String, JsonObject> operations = OpenApi.operations();
        operations
                .values()
                .removeIf(operation -> !operation.get("security").toString().contains(scheme));
        return operations;
    }

    private static WebResponse call(WebClient client, String operation, JsonObject description, String cursor) {
        String[] parts = operation.split(" ", 2);
        String path = Pattern.compile("\\{(\\w+)}")
                .matcher(parts[1])
                .replaceAll(name -> VALUES.getOrDefault(name.group(1), "alice"));
        JsonObject body = new JsonObject();
        Optional.ofNullable(description.getAsJsonObject("requestBody"))
                .map(given -> given.getAsJsonObject("content").getAsJsonObject("application/json"))
                .map(json -> json.getAsJsonObject("schema").getAsJsonArray("required"))
                .ifPresent(required -> required.forEach(field -> {
                    String name = field.getAsString();
                    if (name.equals("jobs")) {
                        body.add(name, JsonParser.parseString("[\"alice/1\"]"));
                    } else if (name.equals("names")) {
                        body.add(name, JsonParser.parseString("[\"alice\"]"));
                    } else if (name.equals("after") || name.equals("messages")) {
                        body.add(name, JsonParser.parseString(name.equals("after") ? "0" : "[]"));
                    } else {
                        body.addProperty(name, name.equals("cursor") ? cursor : VALUES.getOrDefault(name, "team"));
                    }
                }));
        return client.request(parts[0], path, body.isEmpty() ? "" : body.toString());
    }
}
