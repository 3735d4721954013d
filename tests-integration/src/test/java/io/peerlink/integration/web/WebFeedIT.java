package io.peerlink.integration.web;

import static io.peerlink.testing.Timeouts.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.cli.local.LocalRouter;
import io.peerlink.integration.support.TestCluster;
import io.peerlink.integration.support.TestIssuer;
import io.peerlink.integration.support.web.WebClient;
import io.peerlink.integration.support.web.WebResponse;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests the feed, imports and the issuer's limits on changes over HTTP, at a router that does not lead. */
@Tag("parallel")
@Tag("extended")
final class WebFeedIT {
    private static final TestIssuer SHOP = new TestIssuer("shop");
    private static final TestIssuer BLOG = new TestIssuer("blog");
    private static final String FEED = "/v1/issuers/shop/changes";
    private static final AtomicInteger NAMES = new AtomicInteger();

    @RegisterExtension
    static final TestCluster CLUSTER = TestCluster.ofThree()
            .withWeb()
            .with("development = true")
            .with(SHOP.config("isolated = true, retract-window = 0, reactions = [\"❤️\"]"))
            .with(BLOG.config("isolated = true"));

    private final WebClient operator = WebClient.of(CLUSTER.follower());
    private final WebClient api = backEnd("shop");
    private final String room = "room-" + NAMES.incrementAndGet();
    private final String messages = "/v1/conversations/" + room + "/messages";
    private final WebClient ann = api.as(SHOP.valid("ann"));

    private WebClient backEnd(String issuer) {
        String name = "api-" + NAMES.incrementAndGet();
        WebClient client = operator.register(name);
        operator.put("/v1/peers/" + name + "/grant", "{'issuer':'" + issuer + "'}")
                .expect(204);
        return client;
    }

    @BeforeEach
    void createRoom() {
        api.put("/v1/issuers/shop/users/ann", "{}").expect(200);
        api.put("/v1/issuers/shop/groups/" + room, "{'history':'shared'}").expect(200);
    }

    private void addAnn() {
        api.put("/v1/issuers/shop/groups/" + room, "{'members':['ann']}").expect(200);
    }

    private WebResponse importMessages(long after, String... objects) {
        return api.post(
                "/v1/issuers/shop/groups/" + room + "/import",
                "{'after':" + after + ",'messages':[" + String.join(",", objects) + "]}");
    }

    private static String message(String sender, String rest) {
        return "{'sender':'" + sender + "','sent_at':'2020-01-01T01:00:00+01:00'," + rest + "}";
    }

    @Test
    void aWaitingReaderWakesAndItsCursorWorksOnEveryRouter() {
        addAnn();
        WebClient reader = api.withNewToken("{'scopes':['receive']}");
        String cursor = reader.get(FEED + "?after=now").expect(200).text("cursor");
        assertThat(reader.get(FEED + "?wait=100ms&after=" + cursor).expect(200).objects("groups"))
                .isEmpty();
        CompletableFuture<WebResponse> waiting = reader.getLater(FEED + "?wait=50s&after=" + cursor);

        ann.at(CLUSTER.leader()).send(room, "secret").expect(201);

        WebResponse page =
                waiting.orTimeout(PATIENCE.toSeconds(), TimeUnit.SECONDS).join().expect(200);
        assertThat(page.column("groups", "group", "last", "trimmed_up_to", "deleted"))
                .containsExactly(room + " 1 0 false");
        assertThat(page.body()).doesNotContain("secret");
        for (LocalRouter router : CLUSTER.routers()) {
            assertThat(reader.at(router).get(FEED + "?after=" + cursor).body()).isEqualTo(page.body());
        }
        assertThat(reader.get("/v1/issuers/shop/groups").expect(200).column("groups", "group"))
                .contains(room);
        reader.get(FEED + "?after=" + cursor.substring(0, cursor.length() - 2)).expect(400);
    }

    @Test
    void twoIsolatedIssuersSeeNothingOfEachOthersFeeds() {
        WebClient cms = backEnd("blog");
        String blog = "/v1/issuers/blog/changes";
        cms.put("/v1/issuers/blog/groups/posts", "{}").expect(200);
        String cursor = cms.get(blog + "?after=now").text("cursor");

        addAnn();
        ann.send(room, "hello").expect(201);

        assertThat(cms.get(blog + "?after=" + cursor).objects("groups")).isEmpty();
        assertThat(cms.get(blog + "?after=now").text("cursor")).isEqualTo(cursor);
        assertThat(cms.get(blog).column("groups", "group")).containsExactly("posts");
        assertThat(cms.get(blog + "?group=" + room).body())
                .isEqualTo(cms.get(blog + "?group=unused").body().replace("unused", room));
        cms.get(blog + "?after=" + api.get(FEED + "?after=now").text("cursor")).expect(400, "BAD_ID");
        for (WebClient unauthorized : List.of(cms, ann)) {
            unauthorized.get(FEED).expect(403, "NOT_PERMITTED");
            unauthorized.get("/v1/issuers/shop/users/ann").expect(403, "NOT_PERMITTED");
            unauthorized
                    .post("/v1/issuers/shop/groups/" + room + "/import", "{'after':1,'messages':[]}")
                    .expect(403, "NOT_PERMITTED");
        }
    }

    @Test
    void anImportResumesFromTheNumberInItsConflictAndEndsWithTheFirstMember() {
        String first = message("ann", "'text':'Zoë','headers':{'source':'mail'}");
        importMessages(0, first).expect(200);

        assertThat(importMessages(0, first).expect(409, "IMPORT_MISMATCH").text("last"))
                .isEqualTo("1");
        importMessages(1, message("ann", "'body_base64':'/w==','in_reply_to':'" + room + "/1'"))
                .expect(200);
        addAnn();
        importMessages(2, first).expect(409, "NOT_IMPORTABLE");

        assertThat(ann.get(messages)
                        .column("messages", "sender", "sent_at", "imported", "text", "body_base64", "in_reply_to"))
                .containsExactly(
                        "ann 2020-01-01T00:00:00Z true Zoë", "ann 2020-01-01T00:00:00Z true /w== " + room + "/1");
        assertThat(ann.request("PATCH", messages + "/1", "other").text("detail"))
                .contains("imported");
    }

    @Test
    void aBadMessageIsNamedByItsPositionAndNothingIsStored() {
        String good = message("ann", "'text':'fine'");

        for (String bad : List.of(
                message("nobody", "'text':'x'"),
                message("ann", "'txet':'x'"),
                message("ann", "'text':'x'").replace("+01:00", ""),
                message("ann", "'text':'x'").replace("2020", "2999"),
                message("ann", "'text':'" + "x".repeat(300_000) + "'"))) {
            WebResponse refusal = importMessages(0, good, bad);
            assertThat(refusal.status()).isBetween(400, 413);
            assertThat(refusal.text("detail")).contains("messages[1]");
        }
        importMessages(0, Collections.nCopies(1_001, good).toArray(String[]::new))
                .expect(400);
        assertThat(importMessages(0, Collections.nCopies(1_000, good).toArray(String[]::new))
                        .expect(200)
                        .text("last"))
                .isEqualTo("1000");
    }

    @Test
    void theIssuersLimitsAndAnEditsVersionApply() {
        addAnn();
        ann.send(room, "first").expect(201);

        ann.request("PATCH", messages + "/1?version=2", "newer").expect(200);
        assertThat(ann.request("PATCH", messages + "/1?version=1", "older")
                        .expect(200)
                        .text("ignored"))
                .isEqualTo("true");
        ann.delete(messages + "/1").expect(403, "NOT_PERMITTED");
        ann.put(messages + "/1/reactions/%F0%9F%91%8D", "").expect(400);
        ann.put(messages + "/1/reactions/%E2%9D%A4", "").expect(204);

        assertThat(api.get(messages).column("messages", "text", "version")).containsExactly("newer 2");
        assertThat(api.get(messages).body()).contains("❤️");
    }
}
