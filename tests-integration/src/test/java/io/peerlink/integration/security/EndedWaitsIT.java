package io.peerlink.integration.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.gson.JsonObject;
import io.peerlink.cli.local.LocalRouter;
import io.peerlink.client.OutgoingMessage;
import io.peerlink.client.PeerLinkClient;
import io.peerlink.client.PeerLinkException;
import io.peerlink.client.admin.OperatorToken;
import io.peerlink.client.identity.ApiToken;
import io.peerlink.client.identity.Identity;
import io.peerlink.integration.support.TestCluster;
import io.peerlink.integration.support.TestIssuer;
import io.peerlink.integration.support.web.EventReader;
import io.peerlink.integration.support.web.WebClient;
import io.peerlink.integration.support.web.WebResponse;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The end of a peer's access ends each of its waiting calls, on every router. */
@Tag("parallel")
@Tag("extended")
final class EndedWaitsIT {
    private static final Identity OPERATOR = Identity.generate("olive");
    private static final TestIssuer SHOP = new TestIssuer("shop");

    /** Shorter than the waits, so that a call which merely times out fails the test. */
    private static final Duration SOON = Duration.ofSeconds(30);

    @RegisterExtension
    static final TestCluster CLUSTER =
            TestCluster.ofThree().withWeb().operatedBy(OPERATOR).with(SHOP.config());

    enum End {
        SUSPENSION,
        REVOCATION,
        LOCK,
        ERASURE
    }

    private final WebClient web = WebClient.of(CLUSTER.leader());
    private final WebClient operator = web.as(OperatorToken.create(OPERATOR, "peerlink-local", Duration.ofHours(1))
            .secret());

    @ParameterizedTest
    @EnumSource
    void everyWaitingCallEnds(End end) throws IOException {
        String name = end.name().toLowerCase(Locale.ROOT);
        WebClient login = end == End.SUSPENSION ? web.as(SHOP.valid(name, Duration.ofHours(1))) : web.register(name);
        WebResponse token = login.post("/v1/tokens", "{}").expect(201);
        WebClient user = web.as(token.text("token"));
        WebClient silent = web.register(name + "-silent");
        user.post("/v1/queues", "{'name':'" + name + "-jobs'}").expect(201);
        user.send(name + "-silent", "first").expect(201);
        List<Waits> waits = new ArrayList<>();
        try {
            CLUSTER.routers().forEach(router -> waits.add(new Waits(user.at(router), router, name)));
            await().until(() -> silent.get("/v1/inbox").objects("items").size() == 1 + 3 * waits.size());

            WebResponse ended = switch (end) {
                case SUSPENSION -> operator.put("/v1/peers/" + name + "/suspension", "");
                case REVOCATION -> login.delete("/v1/tokens/" + token.text("id"));
                case LOCK -> operator.post("/v1/peers/" + name + "/lock", "{}");
                case ERASURE -> login.delete("/v1/me?confirm=" + name);
            };

            assertThat(ended.status()).as(ended.body()).isLessThan(300);
            for (Waits each : waits) {
                each.assertEnded(end);
            }
        } finally {
            for (Waits each : waits) {
                each.close();
            }
        }
    }

    /** One waiting call of each kind. Three of them send a message. */
    private static final class Waits {
        private final CompletableFuture<WebResponse> request;
        private final CompletableFuture<WebResponse> status;
        private final List<CompletableFuture<WebResponse>> polls;
        private final List<EventReader> streams;
        private final PeerLinkClient client;
        private final List<CompletableFuture<?>> calls;

        Waits(WebClient user, LocalRouter router, String name) {
            String conversation = "/v1/conversations/" + name + "-silent";
            polls = List.of(
                    user.getLater("/v1/inbox?wait=50s"),
                    user.getLater(conversation + "/messages/1/reply?wait=50s"),
                    later(() -> user.post("/v1/queues/" + name + "-jobs/leases?wait=50s", "")));
            streams = List.of(user.events(""), user.signals(""));
            client = PeerLinkClient.builder()
                    .servers(List.of(router.clientAddress()))
                    .token(ApiToken.of(user.token()))
                    .build()
                    .connect();
            calls = List.of(
                    client.queue(name + "-jobs").work(job -> {}).stopped(),
                    client.requestAsync(OutgoingMessage.text(name + "-silent", "grpc"), Duration.ofSeconds(50)));
            // Its outcome follows that of the request, which is then no longer in doubt.
            client.createGroup(name + "-" + router.id()).join();
            request = later(() -> user.request("POST", conversation + "/requests?timeout=50s", "request"));
            status = later(() -> user.request("POST", conversation + "/messages?wait=read&timeout=50s", "status"));
        }

        private static CompletableFuture<WebResponse> later(Supplier<WebResponse> call) {
            return CompletableFuture.supplyAsync(call, task -> new Thread(task).start());
        }

        void assertEnded(End end) throws IOException {
            boolean suspended = end == End.SUSPENSION;
            // After a lock or an erasure, a call gets BAD_TOKEN if it was between two polls.
            List<String> codes = switch (end) {
                case SUSPENSION -> List.of("SUSPENDED");
                case REVOCATION -> List.of("BAD_TOKEN");
                case LOCK, ERASURE -> List.of("WRONG_KEY", "BAD_TOKEN");
            };
            for (CompletableFuture<WebResponse> poll : polls) {
                assertThat(response(poll).expect(suspended ? 403 : 401).text("code"))
                        .isIn(codes);
            }
            for (EventReader stream : streams) {
                assertThat(errorOf(stream)).isIn(codes);
            }
            for (CompletableFuture<?> call : calls) {
                assertThat(call)
                        .failsWithin(SOON)
                        .withThrowableOfType(ExecutionException.class)
                        .havingCause()
                        .isInstanceOfSatisfying(
                                PeerLinkException.class,
                                error -> assertThat(error.code().name()).isIn(codes));
            }
            // Clients repeat a request after a 401, so a call that has sent its message must not end with one.
            assertThat(List.of(
                            suspended
                                    ? response(request).expect(403, "SUSPENDED")
                                    : response(request).expect(504, "OUTCOME_UNKNOWN"),
                            response(status).expect(201)))
                    .allSatisfy(response -> assertThat(response.text("id")).contains("-silent/"));
        }

        private static WebResponse response(CompletableFuture<WebResponse> call) {
            assertThat(call).succeedsWithin(SOON);
            return call.join();
        }

        private static String errorOf(EventReader stream) throws IOException {
            JsonObject event;
            do {
                event = stream.next();
            } while (!event.get("type").getAsString().equals("error"));
            return event.get("code").getAsString();
        }

        void close() throws IOException {
            client.close();
            for (EventReader stream : streams) {
                stream.close();
            }
        }
    }
}
