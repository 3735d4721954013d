package io.peerlink.integration.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.peerlink.integration.support.Scrape;
import io.peerlink.integration.support.TestCluster;
import io.peerlink.integration.support.web.EventReader;
import io.peerlink.integration.support.web.OpenApi;
import io.peerlink.integration.support.web.RawHttp;
import io.peerlink.integration.support.web.WebClient;
import io.peerlink.integration.support.web.WebResponse;
import io.peerlink.integration.support.web.WebSocketClient;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests the HTTP API for peers and operators. {@link WebClient} checks each response against the OpenAPI description. */
@Tag("parallel")
final class HttpApiIT {
    @RegisterExtension
    static final TestCluster CLUSTER = TestCluster.ofOne().withWeb();

    private final WebClient web = WebClient.of(CLUSTER.routers().get(0));

    @Test
    void aMessageGoesFromSentToRead() {
        WebClient alice = web.register("alice");
        WebClient bob = web.register("bob");
        String status = "/v1/conversations/bob/messages/1/status";

        WebResponse sent =
                alice.send("Bob", "gr\u00fc\u00df dich", "Content-Type", "application/x-www-form-urlencoded");

        assertThat(sent.expect(201).body()).isEqualTo("{\"id\":\"alice~bob/1\",\"to\":\"bob\",\"recipients\":1}\n");
        WebResponse page = bob.get("/v1/inbox");
        assertThat(page.column("items", "type", "sender", "content_type", "text"))
                .containsExactly("received alice text/plain; charset=utf-8 gr\u00fc\u00df dich");
        assertThat(bob.get("/v1/inbox").body()).as("reading confirms nothing").isEqualTo(page.body());
        assertThat(alice.get(status).column("recipients", "peer", "state")).containsExactly("bob SENT");
        assertThat(alice.get("/v1/pending?peer=bob").column("messages", "id")).containsExactly("alice~bob/1");
        bob.post("/v1/conversations/alice/read", "{'up_to':1}").expect(204);
        bob.post("/v1/conversations/alice/read", "{'up_to':2}").expect(409, "NOT_DELIVERED");

        bob.acknowledge(page.text("cursor"));
        assertThat(alice.get(status).column("recipients", "state")).containsExactly("DELIVERED");
        assertThat(bob.get("/v1/inbox").objects("items")).isEmpty();

        bob.post("/v1/conversations/alice/read", "").expect(204);
        assertThat(alice.take().column("items", "type", "id", "peer"))
                .containsExactly("delivered alice~bob/1 bob", "read alice~bob/1 bob");
    }

    @Test
    void bodiesHeadersAndRepliesArriveUnchanged() throws IOException {
        WebClient carol = web.register("carol");
        WebClient dave = web.register("dave");
        byte[] binary = {0, (byte) 0xff, 10};

        carol.request("POST", "/v1/conversations/dave/messages", binary, "Content-Type", "image/png")
                .expect(201);
        dave.send(
                        "carol~dave?in_reply_to=carol~dave/1",
                        "<b>",
                        "Content-Type",
                        "text/html",
                        "PeerLink-Header-Trace",
                        "7")
                .expect(201);
        // curl sends header values in UTF-8, and Python in Latin-1.
        RawHttp.exchange(
                CLUSTER.leader(),
                "POST /v1/conversations/dave/messages HTTP/1.1\nHost: localhost\n"
                        + "Authorization: Bearer " + carol.token()
                        + "\nPeerLink-Header-B: \u00fc\nPeerLink-Header-A: \u00c3\u00bc\n\n");

        WebResponse history = carol.get("/v1/conversations/dave/messages");
        assertThat(history.column("messages", "content_type", "text", "body_base64", "in_reply_to"))
                .containsExactly("image/png AP8K", "text/html <b> carol~dave/1", "text/plain; charset=utf-8 ");
        assertThat(history.objects("messages").stream().map(message -> String.valueOf(message.get("headers"))))
                .containsExactly("null", "{\"trace\":\"7\"}", "{\"a\":\"\u00fc\",\"b\":\"\u00fc\"}");
        assertThat(history.header("X-Content-Type-Options")).isEqualTo("nosniff");
        WebResponse older = dave.get("/v1/conversations/carol~dave/messages?before=3&limit=1");
        assertThat(older.column("messages", "id")).containsExactly("carol~dave/2");
        assertThat(older.text("more")).isEqualTo("true");
    }

    @Test
    void anIdempotencyKeyRepeatsTheFirstResponse() {
        WebClient erin = web.register("erin");
        WebResponse first = erin.send("erin", "once", "Idempotency-Key", "k").expect(201);

        assertThat(erin.send("erin", "once", "Idempotency-Key", "k").body()).isEqualTo(first.body());
        erin.send("erin", "other", "Idempotency-Key", "k").expect(422, "IDEMPOTENCY_CONFLICT");
        assertThat(erin.get("/v1/inbox").column("items", "text")).containsExactly("once");
    }

    @Test
    void aReceiptNamesOnlyTheSendersOwnMessages() {
        WebClient frank = web.register("frank");
        WebClient grace = web.register("grace");
        frank.send("grace", "1");
        grace.send("frank?receipts=none", "2");
        frank.send("grace", "3");
        frank.send("grace", "4");

        grace.take();

        assertThat(frank.take().column("items", "type", "id", "first_id"))
                .containsExactly(
                        "received frank~grace/2",
                        "delivered frank~grace/1",
                        "delivered frank~grace/3",
                        "delivered frank~grace/4");
        assertThat(grace.get("/v1/inbox").objects("items")).isEmpty();
    }

    @Test
    void aCursorConfirmsOnlyWhatItsReaderSaw() {
        WebClient heidi = web.register("heidi");
        WebClient ivan = web.register("ivan");
        ivan.send("heidi", "unseen");
        heidi.send("ivan", "hello");
        String ivansCursor = ivan.take().text("cursor");

        WebResponse receipts = heidi.withNewToken("{'scopes':['send']}").take();

        assertThat(receipts.column("items", "type")).containsExactly("delivered");
        heidi.get("/v1/inbox?after=" + receipts.text("cursor")).expect(400, "BAD_ID");
        heidi.post("/v1/inbox/ack", "{'cursor':'" + ivansCursor + "'}").expect(400, "BAD_ID");
        String otherEpoch = heidi.get("/v1/inbox").text("cursor").replaceFirst("-\\w+-", "-1-");
        heidi.post("/v1/inbox/ack", "{'cursor':'" + otherEpoch + "'}").expect(410, "CLUSTER_CHANGED");
        assertThat(ivan.get("/v1/conversations/heidi/messages/1/status").column("recipients", "state"))
                .containsExactly("SENT");
    }

    @Test
    void aLongPollReturnsWithTheNextItemOrEmpty() {
        WebClient judy = web.register("judy");
        judy.send("judy", "old");
        String cursor = judy.get("/v1/inbox").text("cursor");
        WebResponse empty = judy.get("/v1/inbox?wait=200ms&after=" + cursor);
        assertThat(empty.objects("items")).isEmpty();
        assertThat(empty.text("cursor")).isEqualTo(cursor);

        CompletableFuture<WebResponse> poll = judy.getLater("/v1/inbox?wait=50s&after=" + cursor);
        judy.get("/v1/inbox?wait=200ms&after=" + cursor);
        assertThat(poll).isNotDone();
        judy.send("judy", "new");

        assertThat(poll).succeedsWithin(Duration.ofSeconds(30));
        assertThat(poll.join().column("items", "text")).containsExactly("new");
    }

    @Test
    void aSendCanWaitForItsDelivery() {
        WebClient kate = web.register("kate");
        WebClient leo = web.register("leo");
        assertThat(kate.send("leo?wait=delivered&timeout=100ms", "a")
                        .expect(201)
                        .text("state"))
                .isEqualTo("SENT");
        leo.take();

        CompletableFuture<WebResponse> taken =
                CompletableFuture.supplyAsync(leo::take, task -> new Thread(task).start());
        assertThat(kate.send("leo?wait=delivered", "b").text("state")).isEqualTo("DELIVERED");
        assertThat(taken.join().column("items", "text")).containsExactly("b");
        assertThat(kate.send("leo?wait=read&ttl=1s", "c").text("state")).isEqualTo("EXPIRED");
    }

    @Test
    void anEventStreamResumesAndConfirmsNothing() throws IOException {
        WebClient mia = web.register("mia");
        mia.send("mia", "one\n\ndata: forged");
        String position;
        try (EventReader events = mia.events("")) {
            assertThat(events.next("text")).isEqualTo("one\n\ndata: forged");
            position = events.lastId();
            mia.send("mia", "two");
            assertThat(events.next("text")).isEqualTo("two");
        }
        String ticket = mia.withNewToken("{'scopes':['receive'],'ttl':'10m'}").token();

        try (EventReader events = web.events("?ticket=" + ticket, "Last-Event-ID", position)) {
            assertThat(events.next("text")).isEqualTo("two");
        }
        assertThat(mia.get("/v1/pending").text("waiting")).isEqualTo("2");
        web.get("/v1/events?ticket=" + mia.token()).expect(403, "NOT_PERMITTED");
    }

    @Test
    void aWebSocketCarriesTheSessionProtocol() {
        WebClient nina = web.register("nina");
        nina.send("nina", "a");
        nina.send("nina", "b");
        try (WebSocketClient session = nina.attach("nina")) {
            session.expect("attached");
            session.send("{'subscribe':{'credit':1}}");
            assertThat(session.expect("deliveries").toString()).contains("YQ==").doesNotContain("Yg==");

            // A message may arrive in fragments. Without credit, only the outcome follows.
            session.socket()
                    .sendText("{\"requests\":{\"first_sequence\":1,", false)
                    .join();
            session.send("'requests':[{'send':{'to':'nina','bodies':['Yw==']}}]}}");
            assertThat(session.expect("outcomes").toString()).contains("\"first_message_sequence\":\"3\"");

            session.send("{'credit':{'deliveries':1}}");
            assertThat(session.expect("deliveries").toString()).contains("Yg==");
            session.send("{'cursor_ack':{'inbox_sequence':2}}");
            await().until(() -> nina.get("/v1/pending").text("waiting").equals("1"));
            session.send("{'detach':{}}");
            session.expect("closed");
        }
    }

    @Test
    void groupsAreManagedOverHttp() {
        WebClient olga = web.register("olga");
        WebClient paul = web.register("paul");
        assertThat(olga.post("/v1/groups", "{'name':'Team','private':true}").text("group"))
                .isEqualTo("team");
        paul.post("/v1/groups/team/join", "").expect(403, "NOT_INVITED");
        olga.put("/v1/groups/team/invitations/paul", "").expect(204);
        assertThat(paul.get("/v1/invitations").column("invitations", "group", "invited_by"))
                .containsExactly("team olga");
        paul.post("/v1/groups/team/join", "").expect(204);
        assertThat(paul.get("/v1/groups").column("groups", "group")).containsExactly("team");

        olga.put("/v1/groups/team/members/paul", "{'role':'reader'}").expect(204);
        assertThat(olga.get("/v1/groups/team/members?after=olga").column("members", "peer", "role"))
                .containsExactly("paul reader");
        paul.send("team", "no").expect(403, "READ_ONLY");
        assertThat(olga.send("team", "yes").text("to")).isEqualTo("team");
        assertThat(paul.take().column("items", "id", "group")).containsExactly("team/1 team");

        olga.delete("/v1/groups/team/members/paul").expect(204);
        olga.put("/v1/groups/team/bans/paul", "").expect(204);
        olga.put("/v1/groups/team/invitations/paul", "").expect(403, "BANNED");
        olga.delete("/v1/groups/team/bans/paul").expect(204);
        olga.put("/v1/groups/team/invitations/paul", "").expect(204);
        paul.post("/v1/groups/team/leave", "").expect(204);
        olga.delete("/v1/groups/team").expect(204);
        olga.send("team", "gone").expect(404, "UNKNOWN_NAME");
    }

    @Test
    void accountsAreManagedOverHttp() {
        WebClient quinn = web.register("quinn");
        WebClient rita = web.register("rita");
        web.post("/v1/peers", "{'name':'quinn'}").expect(409, "NAME_TAKEN");
        WebResponse created = quinn.post("/v1/tokens", "{'scopes':['send'],'ttl':'1h','label':'ci'}");
        assertThat(web.as(created.text("token")).get("/v1/me").body()).contains("\"quinn\"", "[\"send\"]");
        assertThat(quinn.get("/v1/tokens").column("tokens", "label")).containsExactly("registration", "ci");
        quinn.delete("/v1/tokens/" + created.text("id")).expect(204);

        quinn.put("/v1/me/keys", "{'encryption_key':'a2V5','signature':'c2ln'}").expect(204);
        assertThat(rita.get("/v1/peers/quinn/keys").text("encryption_key")).isEqualTo("a2V5");
        quinn.put("/v1/blocked/rita", "").expect(204);
        assertThat(quinn.get("/v1/blocked").column("blocked", "peer")).containsExactly("rita");
        rita.send("quinn", "hi").expect(404, "UNKNOWN_NAME");
        quinn.delete("/v1/blocked/rita").expect(204);
        rita.send("quinn", "hi").expect(201);
    }

    @Test
    void operatorsAdministerOverHttp() throws IOException {
        assertThat(web.get("/v1/cluster/leader").text("leader")).isEqualTo("n1");
        assertThat(web.get("/v1/cluster").column("members", "router")).containsExactly("n1");
        String hash = web.post("/v1/invites", "{'name':'sam'}").text("hash");
        assertThat(web.get("/v1/invites").column("invites", "hash", "for")).containsExactly(hash + " sam");
        web.delete("/v1/invites/" + hash).expect(204);
        assertThat(web.post("/v1/cluster/checkpoint", "").text("router")).isEqualTo("n1");
        web.post("/v1/cluster/members", "{'router':'n2','client':'x','raft':'y'}")
                .expect(400, "BAD_ROUTER");
        web.delete("/v1/cluster/members/n9").expect(404, "UNKNOWN_ROUTER");
        web.post("/v1/cluster/transfer", "{'router':'n9'}").expect(404, "UNKNOWN_ROUTER");

        WebClient tom = web.register("tom");
        String code = web.post("/v1/peers/tom/lock", "").text("code");
        tom.get("/v1/me").expect(401, "BAD_TOKEN");
        web.post("/v1/peers", "{'name':'tom','invite':'" + code + "'}").expect(201);
        assertThat(Files.readString(CLUSTER.leader().data().resolve("audit.log")))
                .contains("LockPeer", "peer=tom");
        web.get("/v1/cluster", "X-Forwarded-For", "192.0.2.1").expect(401, "OPERATOR_NEEDED");
    }

    @Test
    void theDescriptionIsServedAndRequestsAreCounted() {
        assertThat(web.get("/v1/openapi.json").json()).isEqualTo(OpenApi.DOCUMENT);
        web.get("/v1/secret-path").expect(404);

        Scrape scrape = Scrape.of(CLUSTER.leader());
        assertThat(scrape.value("peerlink_web_requests_seconds_count{route=\"GET /v1/openapi.json\",status=\"200\"}"))
                .isEqualTo(1);
        assertThat(scrape.series().keySet()).noneMatch(series -> series.contains("secret-path"));
        await().until(() -> Scrape.of(CLUSTER.leader()).sum("peerlink_web_streams") == 0);
    }
}
