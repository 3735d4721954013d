package io.peerlink.integration.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.gson.JsonObject;
import io.peerlink.integration.support.RouterProcesses;
import io.peerlink.integration.support.TestCluster;
import io.peerlink.integration.support.TestIssuer;
import io.peerlink.integration.support.web.EventReader;
import io.peerlink.integration.support.web.WebClient;
import io.peerlink.integration.support.web.WebResponse;
import io.peerlink.integration.support.web.WebSocketClient;
import io.peerlink.integration.support.web.WebhookEndpoint;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Channels, threads, mentions and rooms for two, through a follower. */
@Tag("parallel")
@Tag("extended")
final class WebRoomsIT {
    private static final TestIssuer SHOP = new TestIssuer("shop");

    @AutoClose
    private static final WebhookEndpoint ENDPOINT = new WebhookEndpoint();

    @RegisterExtension
    static final TestCluster CLUSTER = TestCluster.ofThree()
            .withWeb()
            .with("development = true")
            .with("webhooks.allow = [\"" + ENDPOINT.origin() + "\"]")
            .with(SHOP.config("scopes = [send, receive, self], join-public-groups = true"));

    private final WebClient web = WebClient.of(CLUSTER.follower());

    private WebClient backEnd(String name) {
        WebClient backEnd = web.register(name);
        web.put("/v1/peers/" + name + "/grant", "{'issuer':'shop'}").expect(204);
        return backEnd;
    }

    private WebClient user(String name) {
        WebClient user = web.as(SHOP.valid(name));
        user.get("/v1/me").expect(200);
        return user;
    }

    @Test
    void threadsAndMentionsArePagedAndCounted() {
        WebClient ann = web.register("ann");
        WebClient ben = web.register("ben");
        ann.post("/v1/groups", "{'name':'team'}").expect(201);
        ben.post("/v1/groups/team/join", "").expect(204);
        ann.send("team?mentions=Ben,nobody,ben", "root").expect(201);
        ben.send("team?thread=1", "first").expect(201);
        ben.send("team?thread=2", "second").expect(201);
        String path = "/v1/conversations/team/messages";

        assertThat(ann.get(path + "?thread=none").column("messages", "text", "replies", "last_reply"))
                .containsExactly("root 2 3");
        WebResponse page = ann.get(path + "?thread=1&limit=1");
        assertThat(page.column("messages", "text", "thread")).containsExactly("second 1");
        assertThat(ann.get(path + "?thread=1&before=" + page.text("next")).column("messages", "text"))
                .containsExactly("first");
        assertThat(ann.get(path + "?mentions=me&after=2").column("messages", "text"))
                .containsExactly("second");
        assertThat(ann.get("/v1/conversations").column("conversations", "unread_mentions"))
                .containsExactly("2");
        assertThat(ben.take().objects("items").get(0).get("mentions")).hasToString("[\"ben\"]");

        ann.get(path + "?thread=1&mentions=me").expect(400, "BAD_REQUEST");
        ann.get(path + "?thread=0").expect(400, "BAD_REQUEST");
        ann.send("team?thread=9", "lost").expect(404, "UNKNOWN_MESSAGE");
        ann.send("team?mentions=@ben", "lost").expect(400, "BAD_MENTIONS");
        ann.send("team?mentions=" + String.join(",", Collections.nCopies(51, "ben")), "lost")
                .expect(400, "BAD_MENTIONS");
    }

    @Test
    void channelRefusesWhatNeedsRecipients() {
        WebClient cat = web.register("cat");
        cat.post("/v1/groups", "{'name':'news','channel':true,'history':'joined'}")
                .expect(400, "BAD_REQUEST");
        cat.post("/v1/groups", "{'name':'news','channel':true}").expect(201);

        cat.send("news?wait=delivered", "lost").expect(409, "NO_RECIPIENTS");
        cat.post("/v1/conversations/news/requests", "lost").expect(409, "NO_RECIPIENTS");
        assertThat(cat.send("news?wait=sent", "kept").expect(201).text("id")).isEqualTo("news/1");
        cat.get("/v1/conversations/news/messages/1/reply").expect(409, "NO_RECIPIENTS");
        cat.get("/v1/signals?channels=" + String.join(",", Collections.nCopies(101, "news")))
                .expect(400, "BAD_REQUEST");
    }

    @Test
    void waitDoesNotCountAsContentForAnIdempotencyKey() {
        WebClient dan = web.register("dan");
        dan.send("dan?wait=delivered&timeout=1ms", "once", "Idempotency-Key", "key")
                .expect(201);

        assertThat(dan.send("dan", "once", "Idempotency-Key", "key").expect(201).text("id"))
                .isEqualTo("dan~dan/1");
    }

    @Test
    @RouterProcesses(1)
    void watchesAndPushesOfAChannelSurviveALeaderKill() throws IOException {
        WebClient api = backEnd("lobby-api");
        api.put("/v1/issuers/shop/groups/lobby", "{'channel':true}").expect(200);
        api.put("/v1/issuers/shop/webhook", "{'after':'1s','url':'" + ENDPOINT.url("push", post -> 204) + "'}")
                .expect(200);
        WebClient eve = user("eve");
        eve.post("/v1/groups/lobby/join", "").expect(403, "NOT_PERMITTED");
        api.request("PATCH", "/v1/groups/lobby", "{\"private\":false}").expect(200);
        eve.post("/v1/groups/lobby/join", "").expect(204);
        eve.put("/v1/conversations/lobby/mute", "{'except':'mentions'}").expect(204);

        try (EventReader events = eve.signals("?channels=lobby");
                WebSocketClient session = eve.attach("eve")) {
            assertThat(events.next("type")).isEqualTo("watching");
            session.expect("attached");
            session.send("{'watch':{'channels':['lobby']}}");
            assertThat(session.expect("signal").keySet()).containsExactly("watching");

            api.send("lobby", "one").expect(201);
            api.send("lobby?thread=1&mentions=eve", "two").expect(201);
            CLUSTER.kill(CLUSTER.leader());
            api.send("lobby", "three", "Idempotency-Key", "three").expect(201);

            for (String expected : List.of("posted lobby/1", "posted lobby/2 1", "posted lobby/3")) {
                assertThat(events.next("type", "id", "thread")).isEqualTo(expected);
            }
            JsonObject first = session.expect("signal")
                    .getAsJsonObject("posted")
                    .getAsJsonArray("messages")
                    .get(0)
                    .getAsJsonObject();
            assertThat(WebResponse.values(first, "conversation", "first_sequence"))
                    .isEqualTo("lobby 1");
            await().untilAsserted(() -> assertThat(ENDPOINT.posts("push"))
                    .isNotEmpty()
                    .allSatisfy(post -> assertThat(post.values("to", "id", "count", "mentioned"))
                            .isEqualTo("eve lobby/2 1 true")));
            assertThat(eve.get("/v1/conversations")
                            .column("conversations", "channel", "unread", "unread_mentions", "muted_except"))
                    .containsExactly("true 3 1 mentions");

            api.delete("/v1/groups/lobby/members/eve").expect(204);
            api.send("lobby", "four").expect(201);
            assertThat(events.next("type", "conversation")).isEqualTo("watch_ended lobby");
        }
    }

    @Test
    void blockAppliesInARoomForTwo() throws IOException {
        WebClient api = backEnd("order-api");
        WebClient buyer = user("buyer");
        WebClient seller = user("seller");
        String room = "/v1/issuers/shop/groups/order";
        api.put(room, "{'pair':true,'members':['buyer','seller','third']}").expect(400, "BAD_REQUEST");
        assertThat(api.put(room, "{'pair':true,'members':['buyer','seller']}")
                        .expect(200)
                        .text("pair"))
                .isEqualTo("true");
        api.put(room, "{'channel':true}").expect(409, "GROUP_EXISTS");
        seller.put("/v1/me/profile", "{'display_name':'Bikes'}").expect(204);
        buyer.put("/v1/blocked/seller", "").expect(204);

        seller.send("order", "abuse").expect(403, "NOT_A_MEMBER");
        assertThat(buyer.get("/v1/conversations").column("conversations", "paired_with", "display_name"))
                .containsExactly("seller Bikes");
        try (EventReader signals = buyer.signals("")) {
            assertThat(signals.next("type")).isEqualTo("watching");
            seller.post("/v1/conversations/order/typing", "").expect(204);
            api.post("/v1/conversations/order/typing", "").expect(204);
            assertThat(signals.next("type", "peer")).isEqualTo("typing order-api");
        }
    }
}
