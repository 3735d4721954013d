package io.peerlink.integration.web;

import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.integration.support.TestCluster;
import io.peerlink.integration.support.web.EventReader;
import io.peerlink.integration.support.web.WebClient;
import io.peerlink.integration.support.web.WebResponse;
import io.peerlink.integration.support.web.WebSocketClient;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The conversation list, the directory and signals, through a follower. */
@Tag("parallel")
final class WebChatIT {
    @RegisterExtension
    static final TestCluster CLUSTER = TestCluster.ofThree().withWeb();

    private final WebClient web = WebClient.of(CLUSTER.follower());

    @Test
    void conversationsArePagedWithUnreadCounts() {
        WebClient alice = web.register("alice");
        web.register("bob").send("alice", "one").expect(201);
        WebClient carol = web.register("carol");
        carol.send("alice", "two").expect(201);
        carol.send("alice", "three").expect(201);

        WebResponse first = alice.get("/v1/conversations?limit=1");

        assertThat(first.column("conversations", "name", "unread")).containsExactly("carol 2");
        assertThat(first.body()).contains("three");
        alice.take();
        alice.post("/v1/conversations/bob/read", "").expect(204);
        assertThat(alice.get("/v1/conversations?after=" + first.text("cursor"))
                        .column("conversations", "name", "unread", "read_up_to"))
                .containsExactly("bob 0 1");
    }

    @Test
    void theHistoryWithAPeerIsEmptyBeforeTheFirstMessage() {
        WebClient nina = web.register("nina");
        WebClient omar = web.register("omar");

        assertThat(nina.get("/v1/conversations/omar/messages").expect(200).objects("messages"))
                .isEmpty();
        nina.get("/v1/conversations/nobody/messages").expect(404, "UNKNOWN_CONVERSATION");
        omar.put("/v1/blocked/nina", "").expect(204);
        nina.get("/v1/conversations/omar/messages").expect(404, "UNKNOWN_CONVERSATION");
    }

    @Test
    void theDirectoryListsOnlyPublishedProfiles() {
        WebClient dora = web.register("dora");
        WebClient dave = web.register("dave");

        dora.put("/v1/me/profile", "{'display_name':'Dora Éluard','tags':['ops']}")
                .expect(204);

        assertThat(dave.get("/v1/peers?prefix=elu&tag=ops").column("peers", "peer"))
                .containsExactly("dora");
        assertThat(dave.get("/v1/peers/dora/profile").text("display_name")).isEqualTo("Dora Éluard");
        assertThat(dave.get("/v1/me/profile").text("listed")).isEqualTo("false");
        dora.put("/v1/me/profile", "{'display_name':'" + "x".repeat(65) + "'}").expect(400, "BAD_PROFILE");
        dora.delete("/v1/me/profile").expect(204);
        dave.get("/v1/peers/dora/profile").expect(404, "UNKNOWN_NAME");
        assertThat(dave.get("/v1/peers?prefix=d").objects("peers")).isEmpty();
    }

    @Test
    void aWebSocketCarriesSignalsAndPresenceCanBeHidden() {
        WebClient erin = web.register("erin");
        WebClient emil = web.register("emil");
        emil.send("erin", "hi").expect(201);
        try (WebSocketClient session = erin.attach("erin")) {
            session.expect("attached");
            session.send("{'watch':{'typing':true}}");
            assertThat(session.expect("signal").keySet()).containsExactly("watching");

            emil.post("/v1/conversations/erin/typing", "").expect(204);

            assertThat(WebResponse.values(session.expect("signal").getAsJsonObject("typing"), "peer"))
                    .isEqualTo("emil");
            assertThat(emil.get("/v1/presence?peers=erin,nobody").column("peers", "state"))
                    .containsExactly("ONLINE", "UNKNOWN");
            erin.put("/v1/me/presence/hidden", "").expect(204);
            assertThat(emil.get("/v1/presence?peers=erin").column("peers", "state"))
                    .containsExactly("UNKNOWN");
            erin.delete("/v1/me/presence/hidden").expect(204);
            assertThat(erin.get("/v1/me/profile").text("presence_hidden")).isEqualTo("false");
        }
        emil.get("/v1/presence?peers=a,,b").expect(400, "BAD_REQUEST");
        emil.get("/v1/signals?presence=a~b").expect(400, "BAD_REQUEST");
        web.get("/v1/signals?ticket=" + emil.token()).expect(403, "NOT_PERMITTED");
    }

    @Test
    void theSignalStreamSurvivesALeaderKillAndEndsWithItsToken() throws IOException {
        WebClient fay = web.register("fay");
        WebClient fred = web.register("fred");
        WebResponse ticket = fay.post("/v1/tokens", "{'scopes':['receive'],'ttl':'10m'}");
        try (EventReader signals = web.signals("?ticket=" + ticket.text("token"))) {
            assertThat(signals.next("type")).isEqualTo("watching");
            fay.send("fred", "one").expect(201);
            assertThat(signals.next("type", "id", "text")).isEqualTo("sent fay~fred/1 one");

            CLUSTER.kill(CLUSTER.leader());

            fred.post("/v1/conversations/fay/typing", "{'stopped':true}").expect(204);
            assertThat(signals.next("type", "peer", "stopped")).isEqualTo("typing fred true");
            fred.send("fay", "two").expect(201);
            fay.take();
            fay.post("/v1/conversations/fred/read", "{'up_to':2}").expect(204);
            assertThat(signals.next("type", "conversation", "up_to")).isEqualTo("read fay~fred 2");
            fay.delete("/v1/tokens/" + ticket.text("id")).expect(204);
            assertThat(signals.next("type", "code")).isEqualTo("error BAD_TOKEN");
            signals.expectEnd();
        }
    }

    @Test
    void closingTheSignalStreamEndsItsSession() throws IOException {
        WebClient gail = web.register("gail");
        try (EventReader watcher = web.register("gus").signals("?presence=gail")) {
            assertThat(List.of(watcher.next("type", "state"), watcher.next("type", "state")))
                    .containsExactlyInAnyOrder("watching", "presence UNKNOWN");

            gail.signals("").close();

            assertThat(watcher.next("peer", "state")).isEqualTo("gail ONLINE");
            assertThat(watcher.next("peer", "state")).isEqualTo("gail OFFLINE");
        }
    }
}
