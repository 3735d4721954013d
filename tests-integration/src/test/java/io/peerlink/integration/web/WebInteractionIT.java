package io.peerlink.integration.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.peerlink.integration.support.InProcessRouter;
import io.peerlink.integration.support.web.WebClient;
import io.peerlink.integration.support.web.WebResponse;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Pairs of features, as an HTTP client sees them. The state machine's tests have the details of each rule. */
@Tag("parallel")
@Tag("extended")
final class WebInteractionIT {
    private static final String THUMB = "%F0%9F%91%8D";
    private static final String EMOJI_STYLE = "%EF%B8%8F";

    @RegisterExtension
    static final InProcessRouter ROUTER = InProcessRouter.own("limits.inbox-bytes = 1MiB");

    private final WebClient web = ROUTER.web();

    /** Creates a group or a queue, whose other members join it. */
    private static void create(String kind, String name, String settings, WebClient owner, WebClient... members) {
        owner.post("/v1/" + kind, "{'name':'" + name + "'" + settings + "}").expect(201);
        Stream.of(members)
                .forEach(member ->
                        member.post("/v1/" + kind + "/" + name + "/join", "").expect(204));
    }

    @Test
    void aSenderGetsEachReceiptOnceBehindEntriesThatItCannotSee() {
        WebClient notifier = web.register("notifier");
        WebClient sendOnly = notifier.withNewToken("{'scopes':['send']}");
        WebClient user = web.register("user");
        sendOnly.send("user", "oops").expect(201);
        sendOnly.delete("/v1/conversations/user/messages/1").expect(200);
        user.send("notifier", "stop").expect(201);
        sendOnly.take();

        sendOnly.send("user", "next").expect(201);
        user.take();

        assertThat(sendOnly.take().column("items", "type", "id")).containsExactly("delivered notifier~user/3");
        assertThat(sendOnly.get("/v1/inbox").objects("items")).isEmpty();
        assertThat(notifier.get("/v1/inbox?notices=true").column("items", "type"))
                .contains("retracted", "received");
    }

    @Test
    void aBannedMemberReadsNoLaterText() {
        WebClient owner = web.register("ana");
        WebClient banned = web.register("abe");
        create("groups", "vault", "", owner, banned);
        owner.send("vault", "the code is 1234").expect(201);
        owner.put("/v1/groups/vault/bans/abe", "").expect(204);
        String revision = banned.get("/v1/conversations/vault/messages").text("revision");

        owner.request("PATCH", "/v1/conversations/vault/messages/1", "the code is now secret")
                .expect(200);
        owner.put("/v1/conversations/vault/messages/1/reactions/secret", "").expect(204);

        for (String route : List.of("messages", "messages?after=0", "changes?since=" + revision)) {
            WebResponse page = banned.get("/v1/conversations/vault/" + route).expect(200);
            assertThat(page.body()).doesNotContain("secret");
            assertThat(page.column("messages", "id", "withheld")).containsExactly("vault/1 true");
        }
    }

    @Test
    void editsCannotOverfillAnInbox() {
        WebClient sender = web.register("bea");
        WebClient recipient = web.register("bo");
        IntStream.range(0, 24).forEach(any -> sender.send("bo", "x").expect(201));
        String large = "x".repeat(256 * 1_024);

        IntStream.rangeClosed(1, 3)
                .forEach(n -> sender.request("PATCH", "/v1/conversations/bo/messages/" + n, large)
                        .expect(200));

        assertThat(sender.request("PATCH", "/v1/conversations/bo/messages/4", large)
                        .body())
                .contains("INBOX_BYTES_FULL");
        recipient.take();
        sender.request("PATCH", "/v1/conversations/bo/messages/4", large).expect(200);
    }

    @Test
    void anOwnerRemovesEverybodysReactions() {
        WebClient owner = web.register("cleo");
        WebClient member = web.register("cal");
        create("groups", "forum", "", owner, member);
        owner.send("forum", "welcome").expect(201);
        String reactions = "/v1/conversations/forum/messages/1/reactions/";
        member.put(reactions + "spam", "").expect(204);
        owner.put(reactions + THUMB, "").expect(204);

        member.delete(reactions + THUMB + "?all=true").expect(403, "ROLE_TOO_LOW");
        owner.withNewToken("{'scopes':['send']}")
                .delete(reactions + "spam?all=true")
                .expect(403, "NOT_PERMITTED");
        owner.put("/v1/groups/forum/bans/cal", "").expect(204);
        owner.delete(reactions + "spam?all=true").expect(204);

        assertThat(owner.get("/v1/conversations/forum/messages/1").column("reactions", "key"))
                .containsExactly("👍");
    }

    @Test
    void repeatedRequestsReportTheOutcomesOfTrimmedMessages() {
        WebClient sender = web.register("dana");
        WebClient worker = web.register("dex");
        create("groups", "brief", ",'retention':'1s'", sender, worker);
        create("queues", "quick", ",'retention':'1s'", sender, worker);
        sender.send("brief", "good", "Idempotency-Key", "good").expect(201);
        sender.send("brief", "bad", "Idempotency-Key", "bad").expect(201);
        sender.send("quick", "question").expect(201);
        String second = worker.get("/v1/inbox").column("items", "cursor").get(1);
        worker.post("/v1/inbox/reject", "{'reason':'no','cursor':'" + second + "'}")
                .expect(204);
        worker.acknowledge(second);
        String lease = worker.post("/v1/queues/quick/leases", "").text("lease");
        worker.send("dana?in_reply_to=quick/1", "answer").expect(201);
        worker.post("/v1/queues/quick/leases/" + lease + "/confirm", "{'jobs':['quick/1']}")
                .expect(204);

        await().pollInterval(Duration.ofMillis(200))
                .until(() -> sender.get("/v1/conversations/brief/messages")
                                .objects("messages")
                                .isEmpty()
                        && sender.get("/v1/conversations/quick/messages/1/status")
                                        .status()
                                == 404);

        assertThat(List.of(
                        sender.send("brief?wait=delivered", "good", "Idempotency-Key", "good")
                                .text("state"),
                        sender.send("brief?wait=delivered", "bad", "Idempotency-Key", "bad")
                                .text("state")))
                .containsExactly("DELIVERED", "FAILED");
        assertThat(sender.get("/v1/conversations/brief/messages/1/status").column("recipients", "peer", "state"))
                .containsExactly("dex DELIVERED");
        WebResponse reply =
                sender.get("/v1/conversations/quick/messages/1/reply").expect(200);
        assertThat(reply.text("state")).isEqualTo("DELIVERED");
        assertThat(reply.body()).contains("answer");
    }

    @Test
    void equivalentSpellingsAreOneReaction() {
        WebClient eve = web.register("eve");
        WebClient eli = web.register("eli");
        eve.send("eli", "hi").expect(201);
        String message = "/v1/conversations/eli~eve/messages/1";
        Stream.of(THUMB, "caf%C3%A9")
                .forEach(key -> eve.put(message + "/reactions/" + key, "").expect(204));
        Stream.of(THUMB + EMOJI_STYLE, "cafe%CC%81")
                .forEach(key -> eli.put(message + "/reactions/" + key, "").expect(204));

        assertThat(eli.get(message).column("reactions", "key", "count")).containsExactly("👍 2", "café 2");
        eve.delete(message + "/reactions/" + THUMB + EMOJI_STYLE).expect(204);
        assertThat(eve.get(message).column("reactions", "count", "mine")).containsExactly("1 false", "2 true");
        eve.put(message + "/reactions/" + THUMB + "%E2%80%8D", "").expect(204);
        assertThat(eve.get(message).column("reactions", "key", "count")).containsExactly("👍 2", "café 2");
    }

    @Test
    void equivalentSpellingsAreOneOrderKey() {
        WebClient fay = web.register("fay");
        create("queues", "orders", "", fay);

        fay.send("orders?order_key=caf%C3%A9", "first").expect(201);
        fay.send("orders?order_key=cafe%CC%81", "second").expect(201);

        assertThat(fay.post("/v1/queues/orders/leases?max=2", "").column("jobs", "text"))
                .containsExactly("first");
    }

    @Test
    void anOrderKeyCanHaveInvisibleCharacters() {
        WebClient gil = web.register("gil");
        create("queues", "scripts", "", gil);
        List<String> keys = List.of("\u0d28\u0d4d\u200d", "\u0647\u200c12", "\u200fa", "\ufeffa", "a\u00ad", " ");

        for (String key : keys) {
            String target = "scripts?order_key=" + URLEncoder.encode(key, StandardCharsets.UTF_8);
            gil.send(target, "first").expect(201);
            gil.send(target, "second").expect(201);
        }

        assertThat(gil.post("/v1/queues/scripts/leases?max=20", "").column("jobs", "order_key"))
                .isEqualTo(keys);
    }

    @Test
    void bytesThatAreNotUtf8AreReplacedInAQueryAndRefusedInAPath() {
        WebClient gus = web.register("gus");
        create("queues", "latin", "", gus);

        gus.send("latin?order_key=caf%E9", "job").expect(201);

        assertThat(gus.post("/v1/queues/latin/leases?instance=%E9", "").column("jobs", "order_key"))
                .containsExactly("caf\ufffd");
        assertThat(gus.delete("/v1/issuers/shop/users/m%FCller")
                        .expect(400, "BAD_REQUEST")
                        .body())
                .contains("UTF-8");
    }

    @Test
    void aLeakEndsTheTokensThatTheLeakedTokenCreated() {
        WebClient hal = web.register("hal");
        WebResponse leaked = hal.post("/v1/tokens", "").expect(201);
        WebClient grandchild = web.as(leaked.text("token")).withNewToken("{}").withNewToken("{}");

        hal.delete("/v1/tokens/" + leaked.text("id") + "?compromised=true").expect(204);

        grandchild.get("/v1/me").expect(401, "BAD_TOKEN");
        assertThat(hal.get("/v1/tokens").objects("tokens")).hasSize(1);
    }

    @Test
    void theScopeSelfAcceptsInvitationsButJoinsNothingElse() {
        WebClient host = web.register("iris");
        WebClient guest = web.register("ian").withNewToken("{'scopes':['self']}");
        create("groups", "party", "", host);
        guest.post("/v1/groups/party/join", "").expect(403, "NOT_PERMITTED");
        host.put("/v1/groups/party/invitations/ian", "").expect(204);

        assertThat(guest.get("/v1/invitations").expect(200).column("invitations", "group"))
                .containsExactly("party");
        guest.post("/v1/groups/party/join", "").expect(204);
    }

    @Test
    void anUnlistedPeerStaysUnlistedAfterItDeletesItsProfile() {
        WebClient jo = web.register("jo");
        jo.put("/v1/me/profile", "{'display_name':'Jo','listed':false}").expect(204);

        jo.delete("/v1/me/profile").expect(204);
        jo.put("/v1/me/profile", "{'display_name':'Jo'}").expect(204);

        assertThat(jo.get("/v1/me/profile").text("listed")).isEqualTo("false");
    }

    @Test
    void theRoutesOfAQueueActOnAGroupButDoNotDeleteIt() {
        WebClient kai = web.register("kai");
        WebClient kim = web.register("kim");
        create("groups", "plain", "", kai);

        kim.post("/v1/queues/plain/join", "").expect(204);
        assertThat(kai.get("/v1/queues/plain/members").column("members", "peer"))
                .containsExactly("kai", "kim");
        kim.post("/v1/queues/plain/leave", "").expect(204);
        kai.put("/v1/queues/plain/bans/kim", "").expect(204);
        kai.delete("/v1/queues/plain").expect(400, "NOT_A_QUEUE");

        assertThat(kai.get("/v1/groups/plain/members").column("members", "peer"))
                .containsExactly("kai");
    }

    @Test
    void aPastTimeEndsAMute() {
        WebClient lea = web.register("lea");
        create("groups", "noisy", "", lea);
        lea.send("noisy", "hello").expect(201);

        for (String past : List.of("2020-01-01T00:00:00Z", "1970-01-01T00:00:00Z")) {
            lea.put("/v1/conversations/noisy/mute", "{}").expect(204);
            assertThat(lea.get("/v1/conversations").column("conversations", "muted"))
                    .containsExactly("true");
            lea.put("/v1/conversations/noisy/mute", "{'until':'" + past + "'}").expect(204);
            assertThat(lea.get("/v1/conversations").column("conversations", "muted"))
                    .containsExactly("false");
        }
    }
}
