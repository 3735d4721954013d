package io.peerlink.integration.web;

import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.integration.support.RouterProcesses;
import io.peerlink.integration.support.TestCluster;
import io.peerlink.integration.support.TestIssuer;
import io.peerlink.integration.support.web.EventReader;
import io.peerlink.integration.support.web.WebClient;
import io.peerlink.integration.support.web.WebResponse;
import io.peerlink.integration.support.web.WebSocketClient;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The conversation list, the directory and signals, through a follower. */
@Tag("parallel")
@Tag("extended")
final class WebChatIT {
    private static final TestIssuer SHOP = new TestIssuer("shop");

    @RegisterExtension
    static final TestCluster CLUSTER = TestCluster.ofThree()
            .withWeb()
            .with("development = true")
            .with("retention { jobs = 1h, max = 30d }")
            .with(SHOP.config("scopes = [send, receive, self], direct-messages = back-end"));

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
    @RouterProcesses(1)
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

    @Test
    void anEditKeepsTheContentTypeUnlessItGivesOne() {
        WebClient typist = web.register("typist");
        WebClient sender = typist.withNewToken("{'scopes':['send']}");
        String path = "/v1/conversations/typist/messages/";
        Stream.of("application/json", "text/csv; charset=windows-1252", "image/png", "application/json")
                .forEach(
                        type -> typist.send("typist", "1", "Content-Type", type).expect(201));

        sender.request("PATCH", path + 1, "2").expect(200);
        sender.request("PATCH", path + 2, "é", "Content-Type", "application/x-www-form-urlencoded")
                .expect(200);
        sender.request("PATCH", path + 2, new byte[] {-127}).expect(400, "BAD_CONTENT_TYPE");
        sender.request("PATCH", path + 3, new byte[] {-1}).expect(200);
        sender.request("PATCH", path + 4, "two", "Content-Type", "text/plain").expect(200);
        sender.request("PATCH", path + 5, "none").expect(404, "UNKNOWN_MESSAGE");

        assertThat(typist.get("/v1/conversations/typist/messages").column("messages", "content_type"))
                .containsExactly("application/json", "text/csv; charset=utf-8", "image/png", "text/plain");
        assertThat(typist.get(path + 2).text("text")).isEqualTo("é");
        for (int n : new int[] {1, 3}) {
            sender.request("PATCH", path + n, "(removed)", "Content-Type", "application/x-www-form-urlencoded")
                    .expect(200);
            assertThat(typist.get(path + n).text("content_type")).isEqualTo("text/plain; charset=utf-8");
        }
    }

    @Test
    void anEditKeepsTheHeaders() {
        WebClient clerk = web.register("clerk");
        clerk.send("clerk", "draft", "PeerLink-Header-Topic", "old").expect(201);
        String message = "/v1/conversations/clerk/messages/1";

        clerk.request("PATCH", message, "final", "PeerLink-Header-Topic", "new").expect(200);

        assertThat(clerk.get(message).json().get("headers")).hasToString("{\"topic\":\"old\"}");
    }

    @Test
    void aClosedDeviceCatchesUpWithMessagesChangesAndItsInbox() {
        WebClient hal = web.register("hal");
        WebClient hana = web.register("hana");
        String chat = "/v1/conversations/hal~hana";
        String revision = hal.get(chat + "/messages").text("revision");
        String cursor = hal.get("/v1/inbox").text("cursor");
        hana.send("hal", "helo").expect(201);
        hal.send("hana", "hi").expect(201);
        hal.take();
        hana.request("PATCH", chat + "/messages/1", "hello").expect(200);
        Stream.of("%F0%9F%91%8D", "+1", "a%2Fb")
                .forEach(key ->
                        hal.put(chat + "/messages/1/reactions/" + key, "").expect(204));

        assertThat(hal.get("/v1/inbox?after=" + cursor).column("items", "text")).containsExactly("hello");
        assertThat(hal.get(chat + "/messages?after=0&states=true")
                        .objects("messages")
                        .get(1)
                        .get("states"))
                .hasToString("{\"SENT\":1}");
        WebResponse changes = hal.get(chat + "/changes?since=" + revision).expect(200);
        WebResponse message = hal.get(chat + "/messages/1").expect(200);
        assertThat(changes.objects("messages")).containsExactly(message.json());
        assertThat(message.column("reactions", "key", "count", "mine"))
                .containsExactly("👍 1 true", "+1 1 true", "a/b 1 true");
        assertThat(hal.get("/v1/conversations").column("conversations", "revision", "unread"))
                .containsExactly(changes.text("revision") + " 1");
        hal.get(chat + "/changes?since=1-1-1").expect(410, "REVISION_EXPIRED");
        hal.get(chat + "/changes?since=7").expect(400, "BAD_ID");
        hal.get(chat + "/messages/3").expect(404, "UNKNOWN_MESSAGE");
        web.register("hugo").get(chat + "/changes?since=" + revision).expect(404, "UNKNOWN_CONVERSATION");
        Stream.of("a%20b", "%00", "%FF", "x".repeat(65))
                .forEach(key ->
                        hal.put(chat + "/messages/1/reactions/" + key, "").expect(400, "BAD_REQUEST"));
        hal.request("PATCH", chat + "/messages/2", "x", "Content-Type", "application/peerlink-e2ee")
                .expect(409, "NOT_EDITABLE");
    }

    @Test
    void anEndUserManagesOnlyItselfAndWritesOnlyToItsBackEnd() {
        WebClient shop = web.register("shop-api");
        web.put("/v1/peers/shop-api/grant", "{'issuer':'shop'}").expect(204);
        shop.put("/v1/issuers/shop/users/ida", "{'display_name':'Ida','listed':false}")
                .expect(200);
        WebClient ida = web.as(SHOP.valid("ida"));
        WebClient ivo = web.as(SHOP.valid("ivo"));
        ida.put("/v1/me/profile", "{'display_name':'Ida B.'}").expect(204);
        assertThat(ivo.get("/v1/peers").body()).doesNotContain("ida");
        assertThat(ida.get("/v1/me/profile").text("listed")).isEqualTo("false");
        ivo.send("ida", "hi").expect(403, "NOT_PERMITTED");
        ivo.request("POST", "/v1/conversations/ida/messages?delay=1s", "hi").expect(403, "NOT_PERMITTED");
        ida.send("shop-api", "help").expect(201);
        shop.post("/v1/groups", "{'name':'help','title':'Help desk'}").expect(201);
        shop.post("/v1/groups/help/members", "{'names':['ida','ivo']}").expect(200);
        assertThat(shop.get("/v1/conversations").column("conversations", "display_name"))
                .containsExactlyInAnyOrder("Ida B.", "Help desk");
        assertThat(ivo.get("/v1/groups/help/members").body()).contains("Ida B.");
        ida.put("/v1/blocked/ivo", "").expect(204);
        assertThat(ivo.get("/v1/groups/help/members").body()).doesNotContain("Ida B.");
        ivo.put("/v1/conversations/help/mute", "{'until':'2100-01-01T00:00:00Z'}")
                .expect(204);
        assertThat(ivo.get("/v1/conversations").column("conversations", "muted", "muted_until"))
                .containsExactly("true 2100-01-01T00:00:00Z");
        ida.post("/v1/groups/help/leave", "").expect(204);
        ida.post("/v1/groups", "{'name':'own'}").expect(403, "NOT_PERMITTED");
        ida.post("/v1/tokens", "").expect(403, "NOT_PERMITTED");
        shop.withNewToken("{'scopes':['self']}")
                .put("/v1/me/presence/hidden", "")
                .expect(204);
        shop.withNewToken("{'scopes':['send','receive']}")
                .put("/v1/conversations/help/mute", "")
                .expect(403, "NOT_PERMITTED");
    }

    @Test
    void changesAreSignalledOnRequestAndHideTheReadersOfAnnouncements() throws IOException {
        WebClient jan = WebClient.of(CLUSTER.leader()).register("jan");
        WebClient joy = web.register("joy");
        WebClient jim = web.register("jim");
        jan.post("/v1/groups", "{'name':'journal','announcements':true}").expect(201);
        try (EventReader released = joy.signals("");
                EventReader signals = joy.signals("?changes=true")) {
            assertThat(List.of(released.next("type"), signals.next("type"))).containsOnly("watching");
            joy.post("/v1/groups/journal/join", "").expect(204);
            assertThat(signals.next("type", "conversation")).isEqualTo("group_changed journal");
            jim.post("/v1/groups/journal/join", "").expect(204);
            jan.send("journal", "news").expect(201);
            jim.put("/v1/conversations/journal/messages/1/reactions/x", "").expect(204);
            assertThat(signals.next("type", "conversation")).isEqualTo("changed journal");
            assertThat(joy.get("/v1/conversations/journal/messages/1").body())
                    .contains("reactions")
                    .doesNotContain("jim");
            joy.put("/v1/conversations/journal/mute", "").expect(204);
            assertThat(signals.next("type", "conversation")).isEqualTo("mute_changed journal");
            joy.send("jan", "thanks").expect(201);
            assertThat(released.next("type")).isEqualTo("sent");
        }
    }

    @Test
    void groupsAndQueuesShowTheRetentionInForce() {
        WebClient kim = web.register("kim");
        assertThat(kim.post("/v1/groups", "{'name':'kept','retention':'31d'}")
                        .expect(400, "BAD_RETENTION")
                        .body())
                .contains("retention.max (30d)");
        kim.post("/v1/groups", "{'name':'kept','retention':'30d'}").expect(201);
        kim.post("/v1/queues", "{'name':'kiln','retention':'1min'}").expect(201);
        assertThat(kim.get("/v1/groups/kept").text("retention_ms")).isEqualTo("2592000000");
        assertThat(kim.get("/v1/queues/kiln").text("retention_ms")).isEqualTo("60000");
        assertThat(kim.request("PATCH", "/v1/queues/kiln", "{\"retention\":\"default\"}")
                        .text("retention_ms"))
                .isEqualTo("3600000");
        kim.request("PATCH", "/v1/groups/kept", "{\"retention\":\"0s\"}").expect(400, "BAD_RETENTION");
        kim.send("kiln", "job").expect(201);
        kim.request("PATCH", "/v1/conversations/kiln/messages/1", "other").expect(409, "NOT_EDITABLE");
    }
}
