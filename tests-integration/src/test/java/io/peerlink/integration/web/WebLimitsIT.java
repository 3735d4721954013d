package io.peerlink.integration.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.peerlink.cli.local.LocalRouter;
import io.peerlink.integration.support.Scrape;
import io.peerlink.integration.support.TestCluster;
import io.peerlink.integration.support.web.EventReader;
import io.peerlink.integration.support.web.RawHttp;
import io.peerlink.integration.support.web.WebClient;
import io.peerlink.integration.support.web.WebResponse;
import io.peerlink.integration.support.web.WebSocketClient;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The web port enforces the connection, memory, session and rate limits of the gRPC port. */
@Tag("parallel")
@Tag("extended")
final class WebLimitsIT {
    @RegisterExtension
    static final TestCluster CLUSTER = TestCluster.ofOne()
            .withWeb()
            .with("connections { unattached-per-address = 20, handshake-timeout = 3s, half-request-bytes = 4 MiB,"
                    + " control-frames-per-second = 100 }")
            .with("limits { sessions-per-peer = 2, sends-per-second = 200 }");

    private static final String LEADER = "GET /v1/cluster/leader HTTP/1.1\nHost: localhost\n\n";
    private static final String LARGE = "x".repeat(200_000);

    private final LocalRouter router = CLUSTER.routers().get(0);
    private final WebClient web = WebClient.of(router);
    private final List<RawHttp> opened = new ArrayList<>();

    @AfterEach
    void closeConnections() throws IOException {
        for (RawHttp connection : opened) {
            connection.close();
        }
        await().ignoreExceptions().until(() -> RawHttp.exchange(router, LEADER).startsWith("HTTP/1.1 200"));
    }

    private RawHttp open() throws IOException {
        RawHttp connection = new RawHttp(router);
        opened.add(connection);
        return connection;
    }

    private double closed(String reason) {
        return Scrape.of(router).value("peerlink_connections_refused_total{reason=\"" + reason + "\"}");
    }

    @Test
    void onlyUnauthenticatedConnectionsCountAsUnattached() throws IOException {
        String self = "GET /v1/me HTTP/1.1\nHost: localhost\nAuthorization: Bearer "
                + web.register("ann").token() + "\n\n";
        for (int i = 0; i < 30; i++) {
            assertThat(open().write(self).readResponse()).startsWith("HTTP/1.1 200");
        }
        int served = 0;
        for (int i = 0; i < 30; i++) {
            served += open().write(LEADER).readResponse().isEmpty() ? 0 : 1;
        }

        assertThat(served).isBetween(15, 20);
        assertThat(closed("too_many_unattached")).isGreaterThanOrEqualTo(10);
    }

    @Test
    void aSlowRequestHeadIsCutOff() throws IOException {
        double before = closed("handshake_timeout");
        RawHttp silent = open();
        RawHttp slow = open();
        assertThat(slow.write(LEADER).readResponse()).isNotEmpty();

        assertThat(slow.write("GET /v1/me HTTP/1.1\nHo").readResponse()).isEmpty();
        assertThat(silent.readResponse()).isEmpty();
        assertThat(closed("handshake_timeout")).isEqualTo(before + 2);
    }

    @Test
    void unfinishedBodiesShareTheMemoryBudget() throws IOException {
        WebClient bob = web.register("bob");
        for (int i = 0; i < 5; i++) {
            open().write("POST /v1/conversations/bob/messages HTTP/1.1\nHost: localhost\nAuthorization: Bearer x\n"
                    + "Content-Length: 250000\n\n" + LARGE);
        }

        await().until(() -> closed("half_requests") >= 3);
        bob.send("bob", LARGE).expect(201);
    }

    @Test
    @Tag("long")
    void slowReadersHoldLittleAndLoseNothing() throws IOException {
        WebClient cat = web.register("cat");
        double before = closed("half_requests");
        // 20 MB: five times the budget, and more than the sockets buffer.
        int messages = 100;
        try (EventReader events = cat.events("");
                WebSocketClient session = cat.attach("cat")) {
            session.expect("attached");
            session.send("{'subscribe':{'credit':1000}}");
            for (int i = 0; i < messages; i++) {
                cat.send("cat", LARGE).expect(201);
            }
            await().until(() -> Scrape.of(router).sum("peerlink_stalled_sessions") == 1);

            for (int i = 1; i <= messages; i++) {
                assertThat(events.next("id")).isEqualTo("cat~cat/" + i);
            }
            int received = 0;
            while (received < messages) {
                received += session.expect("deliveries")
                        .getAsJsonArray("deliveries")
                        .size();
            }
            assertThat(received).isEqualTo(messages);
        }
        assertThat(closed("half_requests")).isEqualTo(before);
    }

    @Test
    @Tag("long")
    void pipelinedResponsesWaitForTheReader() throws IOException {
        double before = closed("half_requests");
        int requests = 400;
        RawHttp connection = open().write("GET /v1/openapi.json HTTP/1.1\nHost: localhost\n\n".repeat(requests));
        await().pollDelay(Duration.ofMillis(500)).until(() -> closed("half_requests") == before);

        for (int i = 0; i < requests; i++) {
            assertThat(connection.readResponse()).startsWith("HTTP/1.1 200");
        }
    }

    @Test
    void waitingPollsCountAsSessionsUntilTheirClientLeaves() throws IOException {
        WebClient dan = web.register("dan");
        String poll = "GET /v1/inbox?wait=50s HTTP/1.1\nHost: localhost\nAuthorization: Bearer " + dan.token() + "\n\n";
        RawHttp first = open().write(poll);
        open().write(poll);

        WebResponse refused = await().pollDelay(Duration.ofMillis(500))
                .until(() -> dan.get("/v1/inbox?wait=10ms"), response -> response.status() != 200);
        assertThat(refused.expect(429, "TOO_MANY_SESSIONS").header("Retry-After"))
                .isEqualTo("1");
        first.close();
        await().until(() -> dan.get("/v1/inbox?wait=10ms").status() == 200);
    }

    @Test
    void sessionsWithoutANameInHelloCountForTheirPeer() {
        WebClient fay = web.register("fay");
        try (WebSocketClient first = fay.attach("");
                WebSocketClient second = fay.attach("")) {
            first.expect("attached");
            second.expect("attached");

            try (WebSocketClient third = fay.attach("")) {
                third.expectError("TOO_MANY_SESSIONS");
            }
        }
    }

    @Test
    void requestsAreRateLimited() {
        WebClient eve = web.register("eve");

        // Each of these requests counts as 20 sends against the rate limit.
        WebResponse refused = IntStream.range(0, 500)
                .mapToObj(i -> eve.delete("/v1/blocked/eve"))
                .filter(response -> response.status() == 429)
                .findFirst()
                .orElseThrow();

        assertThat(refused.text("code")).isEqualTo("RATE_LIMITED");
    }

    @Test
    void aPingFloodClosesTheWebSocket() throws IOException {
        RawHttp connection = open().write("""
                GET /v1/ws HTTP/1.1
                Host: localhost
                Connection: Upgrade
                Upgrade: websocket
                Sec-WebSocket-Version: 13
                Sec-WebSocket-Key: MDEyMzQ1Njc4OWFiY2RlZg==

                """);
        assertThat(connection.readResponse()).startsWith("HTTP/1.1 101");

        connection.write("\u0089\u0080mask".repeat(1_000));

        await().until(() -> closed("control_frames") == 1);
    }
}
