package io.peerlink.integration.security;

import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.cli.local.LocalRouter;
import io.peerlink.client.admin.OperatorToken;
import io.peerlink.client.identity.Identity;
import io.peerlink.integration.support.TestCluster;
import io.peerlink.integration.support.TestIssuer;
import io.peerlink.integration.support.web.WebClient;
import io.peerlink.integration.support.web.WebResponse;
import io.peerlink.integration.support.web.WebSocketClient;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests an issuer's rules, suspension and managed groups over HTTP and WebSocket, with the clients on different routers. */
@Tag("parallel")
@Tag("extended")
final class GovernanceIT {
    private static final Identity OPERATOR = Identity.generate("olive");
    private static final TestIssuer SHOP = new TestIssuer("shop");
    private static final TestIssuer BLOG = new TestIssuer("blog");
    private static final TestIssuer SLOW = new TestIssuer("slow");

    @RegisterExtension
    static final TestCluster CLUSTER = TestCluster.ofThree()
            .withWeb()
            .operatedBy(OPERATOR)
            .with(SHOP.config())
            .with(BLOG.config("derive-names = always, isolated = true"))
            .with(SLOW.config("sends-per-minute = 3, profiles = back-end, reactions = emoji"));

    private final List<LocalRouter> followers = CLUSTER.routers().stream()
            .filter(router -> !router.equals(CLUSTER.leader()))
            .toList();
    private final WebClient here = WebClient.of(followers.get(0));
    private final WebClient there = WebClient.of(followers.get(1));
    private final WebClient operator = here.as(OperatorToken.create(OPERATOR, "peerlink-local", Duration.ofHours(1))
            .secret());

    private WebClient backEnd(String name, String issuer) {
        WebClient backEnd = here.register(name);
        operator.put("/v1/peers/" + name + "/grant", "{'issuer':'" + issuer + "'}")
                .expect(204);
        return backEnd;
    }

    @Test
    void aSuspensionThroughOneRouterEndsTheSessionOnAnother() {
        WebClient api = backEnd("suspender", "shop");
        WebClient ann = there.as(SHOP.valid("ann"));
        WebClient token = ann.withNewToken("{}");
        api.put("/v1/issuers/shop/users/ann", "{'display_name':'Ann'}").expect(200);
        var poll = token.getLater("/v1/inbox?wait=50s");
        try (WebSocketClient session = ann.attach("ann")) {
            session.expect("attached");

            assertThat(api.put("/v1/issuers/shop/users/ann", "{'suspended':true}")
                            .text("suspended"))
                    .isEqualTo("true");

            session.expectError("SUSPENDED");
        }
        poll.join().expect(403, "SUSPENDED");
        assertThat(api.put("/v1/issuers/shop/users/ann", "{}").text("suspended"))
                .isEqualTo("true");
        api.send("ann", "waits").expect(201);
        for (LocalRouter router : CLUSTER.routers()) {
            for (WebClient credential : List.of(ann.at(router), token.at(router))) {
                credential.get("/v1/me").expect(403, "SUSPENDED");
                credential.send("suspender", "let me in").expect(403, "SUSPENDED");
                try (WebSocketClient session = credential.attach("ann")) {
                    session.expectError("SUSPENDED");
                }
            }
        }

        assertThat(operator.get("/v1/cluster/peers?prefix=ann").column("peers", "suspended"))
                .containsExactly("true");
        operator.delete("/v1/peers/ann/suspension").expect(200);
        assertThat(token.get("/v1/inbox").column("items", "text")).containsExactly("waits");
        assertThat(ann.get("/v1/me/profile").text("display_name")).isEqualTo("Ann");
        operator.put("/v1/peers/suspender/suspension", "").expect(400, "BAD_REQUEST");
        operator.put("/v1/issuers/shop/users/newcomer", "{'suspended':true}").expect(200);
        there.as(SHOP.valid("newcomer")).get("/v1/me").expect(403, "SUSPENDED");
    }

    @Test
    void theRulesHoldOnEveryRouterAndForTheUsersOwnTokens() {
        WebClient jwt = here.as(SLOW.valid("sam"));
        WebClient token = jwt.withNewToken("{}").at(followers.get(1));
        token.put("/v1/me/profile", "{'display_name':'Shop Support'}").expect(403, "NOT_PERMITTED");
        jwt.send("sam", "one").expect(201);
        token.put("/v1/conversations/sam/messages/1/reactions/555-0100", "").expect(400, "BAD_REQUEST");
        token.put("/v1/conversations/sam/messages/1/reactions/%F0%9F%91%8D", "").expect(204);
        token.at(CLUSTER.leader()).send("sam", "three").expect(201);

        WebResponse refused = token.send("sam", "four").expect(429, "RATE_LIMITED");

        long waitMs = Long.parseLong(refused.text("retry_after_ms"));
        assertThat(waitMs).isBetween(1L, 20_000L);
        assertThat(refused.header("Retry-After")).isEqualTo(String.valueOf((waitMs + 999) / 1_000));
        jwt.take();
    }

    @Test
    void twoIssuersCanHaveTheSameSubjectAndAnEarlierUserKeepsItsName() {
        here.register("veteran");
        operator.put("/v1/peers/veteran/issuer", "{'issuer':'blog'}").expect(204);
        WebClient api = backEnd("blog-api", "blog");

        assertThat(there.as(SHOP.valid("42")).get("/v1/me").text("name")).isEqualTo("42");
        String derived = there.as(BLOG.valid("42")).get("/v1/me").text("name");
        assertThat(derived)
                .startsWith("blog.")
                .isEqualTo(api.put("/v1/issuers/blog/users/42", "{}").text("name"));
        assertThat(there.as(BLOG.valid("veteran")).get("/v1/me").text("name")).isEqualTo("veteran");
        assertThat(there.as(SLOW.valid("42"))
                        .get("/v1/me")
                        .expect(401, "BAD_TOKEN")
                        .text("hint"))
                .contains("derive-names = always")
                .doesNotContain("assign");
        there.as(BLOG.valid(derived)).get("/v1/me").expect(401, "BAD_TOKEN");

        api.delete("/v1/issuers/blog/users/veteran").expect(202);
        there.as(BLOG.valid("veteran")).get("/v1/me").expect(401, "BAD_TOKEN");
    }

    @Test
    void aSessionSeesNoPresenceAcrossTheBoundary() {
        WebClient insider = here.as(BLOG.valid("insider"));
        String name = insider.get("/v1/me").text("name");
        try (WebSocketClient online = insider.attach(name);
                WebSocketClient watcher = here.register("watcher").attach("watcher")) {
            online.expect("attached");
            watcher.expect("attached");
            watcher.send("{'watch':{'presence_of':['" + name + "']}}");

            assertThat(watcher.expect("signal").toString()).contains(name).doesNotContain("ONLINE");
        }
    }

    @Test
    void theBackEndAndAnOperatorRunAManagedGroup() {
        WebClient api = backEnd("moderator", "shop");
        api.put("/v1/issuers/shop/users/u%7C1", "{}").expect(200);
        WebClient buyer = there.as(SHOP.scoped("u|1", "interact receive"));
        WebClient seller = there.as(SHOP.scoped("seller", "send receive"));
        seller.get("/v1/me").expect(200);

        WebResponse created = api.put(
                        "/v1/issuers/shop/groups/order-1", "{'members':['u|1','seller','u|2'],'title':'Order 1'}")
                .expect(200);
        assertThat(WebResponse.values(created.json(), "created", "added", "members", "role", "managed_by"))
                .isEqualTo("true 2 2 owner shop");
        assertThat(created.column("skipped", "name", "code")).containsExactly("u|2 UNKNOWN_NAME");
        assertThat(buyer.get("/v1/groups/order-1").text("managed_by")).isEqualTo("shop");

        buyer.send("order-1", "unchecked").expect(403, "NOT_PERMITTED");
        here.as(SHOP.scoped("u|1", "send")).send("order-1", "checked").expect(201);
        seller.send("order-1", "spam").expect(201);
        buyer.post("/v1/conversations/order-1/typing", "").expect(204);
        assertThat(buyer.get("/v1/conversations/order-1/messages/1/status").column("recipients", "peer", "state"))
                .containsExactly("seller SENT");
        api.put("/v1/groups/order-1/members/seller", "{'role':'admin'}").expect(204);
        assertThat(seller.delete("/v1/conversations/order-1/messages/1")
                        .expect(403)
                        .text("detail"))
                .endsWith("the scope manage");
        assertThat(api.get("/v1/conversations/order-1/messages").column("messages", "text"))
                .containsExactly("checked", "spam");
        buyer.delete("/v1/conversations/order-1/messages/1").expect(200);
        assertThat(api.get("/v1/inbox").objects("items")).isEmpty();

        operator.put("/v1/issuers/shop/groups/order-2", "{}").expect(200);
        WebResponse page = api.get("/v1/issuers/shop/groups?limit=1");
        assertThat(page.column("groups", "group")).containsExactly("order-1");
        assertThat(operator.get("/v1/cluster/groups?after=" + page.text("cursor"))
                        .column("groups", "group"))
                .containsExactly("order-2");
        api.get("/v1/issuers/blog/groups").expect(403, "NOT_PERMITTED");
        operator.delete("/v1/cluster/groups/order-1/messages/2").expect(200);
        operator.put("/v1/cluster/groups/order-1/bans/seller", "").expect(204);
        assertThat(operator.request("PATCH", "/v1/cluster/groups/order-1", "{\"title\":\"Closed\"}")
                        .text("title"))
                .isEqualTo("Closed");
        assertThat(operator.get("/v1/cluster/groups/order-1/members").objects("members"))
                .hasSize(1);
        operator.delete("/v1/cluster/groups/order-2").expect(204);
        operator.get("/v1/cluster/groups/order-2/members").expect(404, "UNKNOWN_NAME");

        operator.delete("/v1/peers/moderator/grant").expect(204);
        api.at(followers.get(1)).get("/v1/conversations/order-1/messages").expect(404, "UNKNOWN_CONVERSATION");
    }
}
