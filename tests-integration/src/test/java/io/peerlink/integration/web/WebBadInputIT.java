package io.peerlink.integration.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.peerlink.cli.local.LocalRouter;
import io.peerlink.client.identity.Identity;
import io.peerlink.integration.support.TestCluster;
import io.peerlink.integration.support.web.RawHttp;
import io.peerlink.integration.support.web.WebClient;
import io.peerlink.integration.support.web.WebResponse;
import io.peerlink.integration.support.web.WebSocketClient;
import java.io.IOException;
import java.net.http.WebSocketHandshakeException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Bad input on the web port gets a problem document or a protocol error, changes nothing and is not logged. */
@Tag("parallel")
final class WebBadInputIT {
    @RegisterExtension
    static final TestCluster CLUSTER = TestCluster.ofOne()
            .withWeb()
            .operatedBy(Identity.generate("operator"))
            .with("limits.body-bytes = 1 KiB")
            .with("access.registration = open")
            .with("web { origins = [\"https://App.example.com:443/\"], hosts = [chat.example.com] }");

    private final LocalRouter router = CLUSTER.routers().get(0);
    private final WebClient web = WebClient.of(router);

    @AfterEach
    void nothingWasLogged() throws IOException {
        assertThat(Files.readString(router.log())).doesNotContain("ERROR", "\tat ", "plk_");
    }

    @Test
    void badSendsAreRefused() {
        WebClient ann = web.register("ann");

        for (String query : List.of("tll=1h", "ttl=1", "ttl=1h&ttl=2h", "wait=soon", "timeout=2m", "receipts=no")) {
            ann.send("ann?" + query, "x").expect(400, "BAD_REQUEST");
        }
        ann.send("ann?ttl=0", "x").expect(400, "BAD_TTL");
        ann.send("ann?ttl=999999999d", "x").expect(400, "BAD_TTL");
        ann.send("ann?in_reply_to=7", "x").expect(400, "BAD_ID");
        ann.send("a%20b", "x").expect(400, "BAD_NAME");
        ann.send("nobody", "x").expect(404, "UNKNOWN_NAME");
        ann.send("bob~carol", "x").expect(404, "UNKNOWN_CONVERSATION");
        ann.send("ann", "x", "Idempotency-Key", "").expect(400, "BAD_REQUEST");
        ann.send("ann", "x", "Idempotency-Key", "a", "Idempotency-Key", "b").expect(400, "BAD_REQUEST");
        ann.send("ann", "x", "PeerLink-Header-a!", "v").expect(400, "BAD_HEADERS");
        ann.send("ann", "x", "Content-Type", "a".repeat(128)).expect(400, "BAD_CONTENT_TYPE");
        ann.send("ann", "x", "Content-Encoding", "gzip").expect(415, "BAD_REQUEST");
        ann.request("POST", "/v1/conversations/ann/messages", new byte[] {(byte) 0xff})
                .expect(400, "BAD_CONTENT_TYPE");
        assertThat(ann.send("ann", "x".repeat(1025))
                        .expect(413, "BODY_TOO_LARGE")
                        .text("detail"))
                .contains("1,024", "limits.body-bytes");

        assertThat(ann.get("/v1/inbox").objects("items")).isEmpty();
        ann.send("ann", "x".repeat(1024)).expect(201);
    }

    @Test
    void badJsonIsRefused() {
        for (String json : List.of(
                "",
                "name=bea",
                "[]",
                "{'name':'bea'",
                "{name:'bea'}",
                "{'name':'bea'} x",
                "{'name':7}",
                "{'name':null}",
                "{'name':'bea','nmae':1}",
                "{'name':'x','name':'bea'}",
                "{'name':'bea','invite':'\\ud800'}")) {
            web.post("/v1/peers", json).expect(400, "BAD_REQUEST");
        }
        assertThat(web.post("/v1/peers", "{'name':" + "[".repeat(9_000)).text("detail"))
                .contains("nested too deeply");
        web.post("/v1/peers", "{'name':'" + "b".repeat(20_000) + "'}").expect(413, "BODY_TOO_LARGE");

        WebClient bea = web.as(
                web.post("/v1/peers", "\uFEFF{'name':'bea'}\r\n").expect(201).text("token"));
        bea.post("/v1/tokens", "{'scopes':[]}").expect(400, "BAD_REQUEST");
        bea.post("/v1/tokens", "{'scopes':['root']}").expect(400, "BAD_REQUEST");
        bea.post("/v1/conversations/bea/read", "{'up_to':1e99}").expect(400, "BAD_REQUEST");
        bea.post("/v1/inbox/ack", "{'cursor':'17'}").expect(400, "BAD_ID");
        assertThat(bea.get("/v1/tokens").objects("tokens")).hasSize(1);
    }

    @Test
    void badHttpIsRefused() throws IOException {
        String send = "POST /v1/conversations/cat/messages HTTP/1.1\nHost: localhost\nAuthorization: Bearer "
                + web.register("cat").token() + "\n";
        Map<String, Integer> requests = Map.of(
                "nonsense\n\n",
                400,
                "GET /v1/%zz HTTP/1.1\nHost: localhost\n\n",
                400,
                "GET /v1/cluster/leader?%zz=1 HTTP/1.1\nHost: localhost\n\n",
                400,
                "GET /v1/me HTTP/1.1\n\n",
                400,
                "GET /" + "a".repeat(9_000) + " HTTP/1.1\n\n",
                414,
                send + "X: " + "a".repeat(9_000) + "\n\n",
                431,
                send + "Content-Length: -1\n\n",
                400,
                send + "Content-Length: 99999999999\nExpect: 100-continue\n\n",
                413,
                send + "Transfer-Encoding: chunked\n\n401\n" + "x".repeat(0x401) + "\n0\n\n",
                413,
                "GET /v1/ws HTTP/1.1\nHost: localhost\nConnection: upgrade\nUpgrade: websocket\n\n",
                426);

        for (Map.Entry<String, Integer> request : requests.entrySet()) {
            assertThat(RawHttp.exchange(router, request.getKey()))
                    .as(request.getKey())
                    .matches("(?s)HTTP/1.. " + request.getValue() + " .*application/problem\\+json.*");
        }
        assertThat(web.put("/v1/tokens", "").expect(405).header("Allow")).isEqualTo("GET, HEAD, POST");
        try (RawHttp connection = new RawHttp(router)) {
            connection.write(send + "Transfer-Encoding: chunked\n\n2\nhi\nzz\n").readResponse();
        }
        try (RawHttp connection = new RawHttp(router)) {
            connection.write(send + "Content-Length: 10\n\nhalf");
        }
        assertThat(RawHttp.exchange(router, send + "Content-Length: 2\n\nok")).contains("cat~cat/1");
    }

    @Test
    void aClientThatSendsAllOfALargeBodyStillReadsTheRefusal() throws IOException {
        try (RawHttp connection = new RawHttp(router)) {
            connection
                    .write("POST /v1/peers HTTP/1.1\nHost: localhost\nContent-Length: 5000000\n\n")
                    .write(new byte[5_000_000]);

            assertThat(connection.readResponse()).startsWith("HTTP/1.1 413");
            assertThat(connection
                            .write("GET /v1/cluster/leader HTTP/1.1\nHost: localhost\n\n")
                            .readResponse())
                    .startsWith("HTTP/1.1 200");
        }
    }

    @Test
    void onlyListedOriginsAndHostsAreServed() throws IOException {
        String listed = "https://app.example.com";
        for (String origin : List.of("https://evil.example", "null", "http://app.example.com", "http://127.0.0.1:1")) {
            WebResponse refused = web.request("POST", "/v1/peers", "{\"name\":\"dan\"}", "Origin", origin);
            assertThat(refused.expect(403, "NOT_PERMITTED").header("Access-Control-Allow-Origin"))
                    .isEmpty();
            assertThatThrownBy(() -> web.webSocket("Origin", origin))
                    .hasCauseInstanceOf(WebSocketHandshakeException.class);
        }
        WebResponse preflight = web.request(
                "OPTIONS", "/v1/inbox", "", "Origin", listed, "Access-Control-Request-Headers", "authorization");
        assertThat(preflight.expect(204).header("Access-Control-Allow-Headers")).isEqualTo("authorization");
        assertThat(web.get("/v1/me", "Origin", listed).expect(401).header("Access-Control-Allow-Origin"))
                .isEqualTo(listed);
        web.webSocket("Origin", listed).close();
        web.request("POST", "/v1/peers", "{\"name\":\"dan\"}", "Origin", web.base())
                .expect(201);

        String leader = "GET /v1/cluster/leader HTTP/1.1\nHost: ";
        for (String host : List.of("evil.example", "127.0.0.1.evil.example", "localhost.evil.example:80")) {
            assertThat(RawHttp.exchange(router, leader + host + "\n\n"))
                    .startsWith("HTTP/1.1 403")
                    .contains("web.hosts");
        }
        for (String host : List.of("chat.example.com:8443", "LOCALHOST", "[::1]:7421")) {
            assertThat(RawHttp.exchange(router, leader + host + "\n\n")).startsWith("HTTP/1.1 200");
        }
    }

    @Test
    void badWebSocketMessagesEndTheSession() {
        WebClient eve = web.register("eve");
        for (String message : List.of(
                "hello",
                "{}",
                "{'helo':{}}",
                "{'ping':{'nonce':'1e999999999'}}",
                "{'ping':{'nonce':1e-999999999}}",
                "{'ping':" + "[".repeat(100),
                "{'attach':'" + eve.token() + "'}",
                "{'requests':{'requests':[" + "{},".repeat(200_000) + "{}]}}")) {
            try (WebSocketClient session = eve.attach("eve")) {
                session.expect("attached");
                session.send(message);
                assertThat(session.expectError("PROTOCOL_VIOLATION")).doesNotContain("plk_");
                assertThat(session.closeCode()).isEqualTo(1008);
            }
        }
        try (WebSocketClient session = web.webSocket()) {
            session.send("{'hello':{'protocol_version':1,'name':'eve','agent':'" + "a".repeat(20_000) + "'}}");
            assertThat(session.expectError("PROTOCOL_VIOLATION")).contains("16 KiB");
            assertThat(session.closeCode()).isEqualTo(1009);
        }
        try (WebSocketClient session = eve.attach("eve")) {
            session.expect("attached");
            session.socket().sendText(" ".repeat(3 << 20), true);
            assertThat(session.expectError("PROTOCOL_VIOLATION")).contains("too large");
            assertThat(session.closeCode()).isEqualTo(1009);
        }
    }

    @Test
    void theCloseCodeSaysWhyASessionEnded() {
        try (WebSocketClient session = web.webSocket()) {
            session.socket().sendBinary(ByteBuffer.wrap(new byte[] {'{', (byte) 0xff, '}'}), true);
            session.expectError("PROTOCOL_VIOLATION");
            assertThat(session.closeCode()).isEqualTo(1007);
        }
        try (WebSocketClient session = web.as("plk_wrong").attach("zoe")) {
            session.expectError("BAD_TOKEN");
            assertThat(session.closeCode()).isEqualTo(1008);
        }
        try (WebSocketClient session = web.register("zoe").attach("zoe")) {
            session.expect("attached");
            session.send("{'detach':{}}");
            session.expect("closed");
            assertThat(session.closeCode()).isEqualTo(1000);
        }
    }
}
