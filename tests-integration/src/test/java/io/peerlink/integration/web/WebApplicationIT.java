package io.peerlink.integration.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.peerlink.cli.local.LocalRouter;
import io.peerlink.client.BackEnd;
import io.peerlink.client.ErrorCode;
import io.peerlink.client.GroupInfo;
import io.peerlink.client.GroupRole;
import io.peerlink.client.GroupSettings;
import io.peerlink.client.PeerLinkClient;
import io.peerlink.client.identity.ApiToken;
import io.peerlink.integration.support.RouterProcesses;
import io.peerlink.integration.support.Scrape;
import io.peerlink.integration.support.TestCluster;
import io.peerlink.integration.support.TestIssuer;
import io.peerlink.integration.support.web.WebClient;
import io.peerlink.integration.support.web.WebResponse;
import io.peerlink.integration.support.web.WebhookEndpoint;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Back ends, rooms and webhooks, through a follower. */
@Tag("parallel")
@Tag("extended")
final class WebApplicationIT {
    private static final TestIssuer SHOP = new TestIssuer("shop");
    private static final TestIssuer BANK = new TestIssuer("bank");
    private static final TestIssuer MAIL = new TestIssuer("mail");
    private static final WebhookEndpoint ENDPOINT = new WebhookEndpoint();
    private static final String TRACE = "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01";

    @RegisterExtension
    static final TestCluster CLUSTER = TestCluster.ofThree()
            .withWeb()
            .with("development = true")
            .with(SHOP.config())
            .with(BANK.config())
            .with(MAIL.config("name-claim = email"))
            .with("webhooks { timeout = 2s, allow = [\"" + ENDPOINT.origin() + "\"] }");

    private final WebClient web = WebClient.of(CLUSTER.follower());

    @AfterAll
    static void closeEndpoint() {
        ENDPOINT.close();
    }

    private static ConditionFactory eventually() {
        return await().pollInterval(Duration.ofMillis(50));
    }

    private WebClient backEnd(String name, String issuer) {
        WebClient backEnd = web.register(name);
        web.put("/v1/peers/" + name + "/grant", "{'issuer':'" + issuer + "'}").expect(204);
        return backEnd;
    }

    private static String setWebhook(WebClient owner, String name, WebhookEndpoint.Responder responder) {
        return owner.put("/v1/me/webhook", "{'url':'" + ENDPOINT.url(name, responder) + "'}")
                .expect(200)
                .text("secret");
    }

    private static String state(WebClient sender, String recipient, int sequence) {
        return sender.get("/v1/conversations/" + recipient + "/messages/" + sequence + "/status")
                .expect(200)
                .column("recipients", "state")
                .get(0);
    }

    @Test
    void aBackEndManagesOnlyItsOwnUsersAndCannotReadTheirMessages() {
        WebClient shop = backEnd("shop-api", "shop");
        WebClient teller = web.as(BANK.valid("teller"));
        teller.get("/v1/me").expect(200);
        String ann = shop.put("/v1/issuers/shop/users/auth0%7Ca%2Fb", "{'display_name':'Ann'}")
                .expect(200)
                .text("name");
        teller.send(ann, "your balance").expect(201);

        WebClient user = web.as(SHOP.valid("auth0|a/b"));
        assertThat(user.get("/v1/inbox").column("items", "text")).containsExactly("your balance");
        assertThat(shop.put("/v1/issuers/shop/users/auth0%7Ca%2Fb", "").text("created"))
                .isEqualTo("false");
        assertThat(user.get("/v1/me/profile").text("display_name")).isEqualTo("Ann");
        String hook = "{'url':'" + ENDPOINT.origin() + "'";
        shop.put("/v1/issuers/bank/users/new", "").expect(403, "NOT_PERMITTED");
        shop.delete("/v1/issuers/bank/users/teller").expect(403, "NOT_PERMITTED");
        shop.put("/v1/issuers/bank/webhook", hook + "}").expect(403, "NOT_PERMITTED");
        shop.get("/v1/issuers/bank/webhook").expect(403, "NOT_PERMITTED");
        shop.put("/v1/issuers/shop/users/teller", "{'display_name':'Mine'}").expect(409, "NAME_TAKEN");
        shop.delete("/v1/issuers/shop/users/teller").expect(404, "UNKNOWN_NAME");
        user.delete("/v1/issuers/shop/users/" + ann).expect(403, "NOT_PERMITTED");
        shop.put("/v1/issuers/shop/webhook", hook + ",'mode':'deliver'}").expect(400, "BAD_WEBHOOK");
        shop.get("/v1/conversations/" + ann + "~teller/messages").expect(404, "UNKNOWN_CONVERSATION");
        shop.get("/v1/conversations/" + ann + "~teller/messages/1/status").expect(404, "UNKNOWN_MESSAGE");

        shop.delete("/v1/issuers/shop/users/auth0%7Ca%2Fb").expect(202);
        user.get("/v1/me").expect(401);
        web.delete("/v1/peers/shop-api/grant").expect(204);
        shop.put("/v1/issuers/shop/users/late", "").expect(403, "NOT_PERMITTED");
    }

    @Test
    void aUserCannotClaimTheDerivedNameOfOneThatHasNotLoggedIn() {
        String name = backEnd("mail-api", "mail")
                .put("/v1/issuers/mail/users/vic@example.com", "")
                .expect(200)
                .text("name");

        web.as(MAIL.with("other-subject", "email", name)).get("/v1/inbox").expect(401, "BAD_TOKEN");

        assertThat(web.as(MAIL.with("subject", "email", "vic@example.com"))
                        .get("/v1/me")
                        .text("name"))
                .isEqualTo(name);
    }

    @Test
    void anAnnouncementGroupIsFilledInOneCallAndHidesItsReaders() {
        WebClient shop = backEnd("news-api", "shop");
        web.as(BANK.valid("banker")).get("/v1/me").expect(200);
        shop.put("/v1/issuers/shop/users/rita", "").expect(200);
        shop.put("/v1/issuers/shop/users/rob", "").expect(200);
        shop.post("/v1/groups", "{'name':'news','announcements':true,'history':'shared'}")
                .expect(201);
        shop.send("news", "earlier").expect(201);
        String unknown = IntStream.range(0, 997)
                .mapToObj(i -> "'" + "x".repeat(60) + i + "'")
                .collect(Collectors.joining(", "));

        WebResponse added = shop.post("/v1/groups/news/members", "{'names':['rita','rob','banker'," + unknown + "]}")
                .expect(200);

        assertThat(added.text("added")).isEqualTo("2");
        assertThat(added.column("skipped", "name", "code")).hasSize(998).contains("banker UNKNOWN_NAME");
        shop.post("/v1/groups/news/members", "{'names':['a','b','c','d'," + unknown + "]}")
                .expect(400, "BAD_REQUEST");
        WebClient rita = web.as(SHOP.valid("rita"));
        assertThat(rita.get("/v1/groups/news/members").column("members", "peer", "role"))
                .containsExactly("rita reader");
        assertThat(rita.get("/v1/conversations/news/messages").column("messages", "text"))
                .containsExactly("earlier");
        assertThat(rita.get("/v1/groups?public=true").column("groups", "group", "members", "history"))
                .contains("news 3 shared");
        rita.request("PATCH", "/v1/groups/news", "{\"announcements\":false}").expect(403, "ROLE_TOO_LOW");
        rita.post("/v1/groups/news/members", "{'names':['rob']}").expect(403, "NOT_PERMITTED");
        shop.request("PATCH", "/v1/groups/news", "{\"history\":\"joined\",\"private\":true}")
                .expect(200);
        assertThat(rita.get("/v1/groups/news").text("visible_after")).isEqualTo("1");
        web.as(BANK.valid("banker")).get("/v1/groups/news").expect(403, "NOT_A_MEMBER");
    }

    @Test
    @RouterProcesses(1)
    void postsArriveInOrderDespiteAFlakyEndpointAndAFailover() {
        WebClient sender = web.register("sender");
        WebClient service = web.register("service");
        Set<String> accepted = ConcurrentHashMap.newKeySet();
        Set<String> seen = ConcurrentHashMap.newKeySet();
        Set<String> deliveredEarly = ConcurrentHashMap.newKeySet();
        CountDownLatch leaderKilled = new CountDownLatch(1);
        String secret = setWebhook(service, "flaky", post -> {
            int sequence = Integer.parseInt(post.values("id").replaceFirst(".*/", ""));
            if (!accepted.contains(post.values("id"))
                    && !state(sender, "service", sequence).equals("SENT")) {
                deliveredEarly.add(post.values("id"));
            }
            boolean first = seen.add(post.values("id"));
            if (first && sequence == 2) {
                return 500;
            }
            if (first && sequence == 4) {
                Thread.sleep(2_500);
                return 500;
            }
            if (first && sequence == 7) {
                leaderKilled.await();
            }
            accepted.add(post.values("id"));
            return 200;
        });
        ENDPOINT.stop();
        List<String> texts = IntStream.rangeClosed(1, 10)
                .mapToObj(i -> "gr\u00fc\u00df <" + i + "> \ud83d\ude00")
                .toList();
        texts.forEach(text -> sender.send("service", text).expect(201));
        eventually().until(() -> service.get("/v1/me/webhook").body().contains("the connection failed"));
        assertThat(state(sender, "service", 1)).isEqualTo("SENT");
        Scrape metrics = Scrape.of(CLUSTER.leader());
        assertThat(metrics.value("peerlink_webhook_backlog{owner=\"service\"}")).isEqualTo(10);
        assertThat(
                        metrics.value(
                                "peerlink_webhook_last_error_timestamp_seconds{error=\"the connection failed\",owner=\"service\"}"))
                .isPositive();

        ENDPOINT.restart();
        eventually().until(() -> seen.size() == 7);
        LocalRouter leader = CLUSTER.leader();
        CLUSTER.kill(leader);
        leaderKilled.countDown();
        eventually().until(() -> state(sender, "service", 10).equals("DELIVERED"));
        CLUSTER.start(leader);

        List<WebhookEndpoint.Post> posts = ENDPOINT.posts("flaky");
        assertThat(posts).hasSizeGreaterThanOrEqualTo(13).allMatch(post -> post.isSignedWith(secret));
        assertThat(posts.stream().map(post -> post.values("text")).toList())
                .isSortedAccordingTo(Comparator.comparingInt(texts::indexOf))
                .containsAll(texts);
        assertThat(posts.stream().map(post -> post.header("webhook-id")).distinct())
                .hasSize(10);
        assertThat(posts.stream()
                        .map(post -> post.header("webhook-id") + post.body())
                        .distinct())
                .hasSize(10);
        assertThat(deliveredEarly).isEmpty();
    }

    @Test
    void anEndpointRejectsPausesAndChangesItsSecret() {
        WebClient sender = web.register("shipper");
        WebClient service = web.register("warehouse");
        service.put("/v1/me/webhook", "{'url':'http://127.0.0.1:1/'}").expect(403, "WEBHOOK_NOT_ALLOWED");
        service.get("/v1/me/webhook").expect(404, "UNKNOWN_WEBHOOK");
        String first = setWebhook(service, "picky", post -> post.values("text").equals("bad") ? 422 : 410);
        sender.send("warehouse", "bad").expect(201);
        sender.send("warehouse", "good").expect(201);
        eventually().until(() -> service.get("/v1/me/webhook").text("paused").equals("true"));
        assertThat(List.of(state(sender, "warehouse", 1), state(sender, "warehouse", 2)))
                .containsExactly("FAILED", "SENT");
        assertThat(web.get("/v1/cluster/webhooks").column("webhooks", "owner", "paused", "mode"))
                .contains("warehouse true deliver");
        assertThat(service.post("/v1/me/webhook/test", "").text("error")).isEqualTo("HTTP 410");

        String second = service.post("/v1/me/webhook/rotate", "").expect(200).text("secret");
        ENDPOINT.url("picky", post -> 204);
        assertThat(service.post("/v1/me/webhook/test", "").text("ok")).isEqualTo("true");

        eventually().until(() -> state(sender, "warehouse", 2).equals("DELIVERED"));
        List<WebhookEndpoint.Post> posts = ENDPOINT.posts("picky");
        assertThat(posts)
                .map(post -> post.values("type", "text"))
                .containsExactly("received bad", "received good", "test", "test", "received good");
        assertThat(posts)
                .map(post -> post.isSignedWith(first) + " " + post.isSignedWith(second))
                .startsWith("true false")
                .endsWith("true true");

        service.send("shipper", "one").expect(201);
        service.send("shipper", "two").expect(201);
        sender.take();
        eventually()
                .untilAsserted(() -> assertThat(posts)
                        .map(post -> post.values("type", "id", "to"))
                        .endsWith(
                                "delivered shipper~warehouse/3 warehouse", "delivered shipper~warehouse/4 warehouse"));
        service.delete("/v1/me/webhook").expect(204);
        service.get("/v1/me/webhook").expect(404, "UNKNOWN_WEBHOOK");
    }

    @Test
    void aRefusedPostDoesNotBlockTheInboxAndIsCounted() {
        WebClient sender = web.register("uploader");
        WebClient strict = web.register("strict");
        setWebhook(web.register("small"), "small", post -> post.values("text").equals("large") ? 413 : 204);
        setWebhook(web.register("wrong"), "wrong", post -> 422);
        setWebhook(strict, "strict", post -> post.values("type").equals("received") ? 204 : 400);
        sender.send("small", "large").expect(201);
        sender.send("small", "short").expect(201);
        for (int i = 0; i < 3; i++) {
            strict.send("uploader", "question").expect(201);
            sender.send("wrong", "order").expect(201);
        }
        sender.take();
        sender.send("strict", "answer").expect(201);

        eventually()
                .untilAsserted(() -> assertThat(List.of(
                                state(sender, "small", 2), state(sender, "strict", 4), state(sender, "wrong", 3)))
                        .containsExactly("DELIVERED", "DELIVERED", "FAILED"));

        assertThat(sender.get("/v1/conversations/small/messages/1/status")
                        .column("recipients", "state", "attempts", "reason"))
                .containsExactly("FAILED 3 the webhook responded with HTTP 413");
        Scrape metrics = Scrape.of(CLUSTER.leader());
        assertThat(List.of("small", "strict", "wrong"))
                .map(owner -> metrics.value("peerlink_webhook_rejections{owner=\"" + owner + "\"}"))
                .containsExactly(0.0, 3.0, 3.0);
    }

    @Test
    void aBackEndLearnsOnlyWhichOfItsUsersMissedMessages() {
        WebClient shop = backEnd("push-api", "shop");
        String url = ENDPOINT.url("push", post -> post.values("to").equals("poison") ? 500 : 204);
        String secret = shop.put("/v1/issuers/shop/webhook", "{'url':'" + url + "','after':'2s'}")
                .expect(200)
                .text("secret");
        WebClient foreign = web.as(BANK.valid("foreign"));
        foreign.get("/v1/me").expect(200);
        for (String user : List.of("poison", "away")) {
            shop.put("/v1/issuers/shop/users/" + user, "").expect(200);
        }

        List.of("poison", "foreign", "away")
                .forEach(to -> shop.send(to, "confidential").expect(201));

        eventually()
                .untilAsserted(() -> assertThat(ENDPOINT.posts("push"))
                        .map(post -> post.values("type", "to", "id", "count", "sender"))
                        .contains("unconfirmed away away~push-api/1 1 push-api"));
        assertThat(ENDPOINT.posts("push"))
                .allMatch(post -> post.isSignedWith(secret))
                .noneMatch(post ->
                        post.body().contains("confidential") || post.body().contains("foreign"));
        assertThat(state(shop, "away", 1)).isEqualTo("SENT");

        ENDPOINT.url("push", post -> 503);
        LocalRouter leader = CLUSTER.leader();
        shop.send("away", "again").expect(201);
        CLUSTER.restartGracefully(leader);
        ENDPOINT.url("push", post -> 204);
        eventually()
                .untilAsserted(() -> assertThat(ENDPOINT.posts("push"))
                        .map(post -> post.values("first_id"))
                        .contains("away~push-api/2"));
        shop.delete("/v1/issuers/shop/webhook").expect(204);
    }

    @Test
    void aUrlWithAPasswordSendsAndTraceContextReachesTheWebhook() {
        WebClient alerts = web.register("alerts");
        setWebhook(web.register("oncall"), "traced", post -> 204);
        String basic = "Basic "
                + Base64.getEncoder().encodeToString(("any:" + alerts.token()).getBytes(StandardCharsets.UTF_8));

        web.send("oncall", "disk full", "Authorization", basic, "traceparent", TRACE, "Idempotency-Key", "alert")
                .expect(201);
        WebResponse retry = alerts.send(
                "oncall", "disk full", "traceparent", TRACE.replace("b7ad", "aaaa"), "Idempotency-Key", "alert");
        alerts.send("oncall", "untraced", "traceparent", "nonsense").expect(201);

        assertThat(retry.expect(201).text("id")).isEqualTo("alerts~oncall/1");
        assertThat(web.send("oncall", "no", "Authorization", "Basic !")
                        .expect(401)
                        .header("WWW-Authenticate"))
                .isEqualTo("Bearer");
        eventually().until(() -> ENDPOINT.posts("traced").size() >= 2);
        assertThat(ENDPOINT.posts("traced").get(0).header("traceparent")).isEqualTo(TRACE);
        assertThat(ENDPOINT.posts("traced").get(0).body()).contains("\"headers\":{\"traceparent\":\"" + TRACE);
        assertThat(ENDPOINT.posts("traced").get(1).body()).doesNotContain("traceparent");
    }

    @Test
    void theJavaSdkActsAsABackEnd() {
        try (PeerLinkClient client = PeerLinkClient.builder()
                .servers(CLUSTER.servers())
                .token(ApiToken.of(backEnd("java-api", "bank").token()))
                .build()
                .connect()) {
            BackEnd bank = client.backEnd("bank");
            String name = bank.putUser("Jo@example.com", "Jo", "", List.of()).join();
            client.groupSettings()
                    .create("branch", GroupSettings.none().withAnnouncements(true))
                    .join();

            assertThat(bank.addMembers("branch", List.of(name, "nobody"), Optional.of(GroupRole.MEMBER))
                            .join())
                    .isEqualTo(Map.of("nobody", ErrorCode.UNKNOWN_NAME));
            assertThat(client.groupSettings()
                            .update("branch", GroupSettings.none().withSharedHistory(true))
                            .join())
                    .isEqualTo(new GroupInfo(
                            "branch",
                            false,
                            true,
                            true,
                            2,
                            Optional.of(GroupRole.OWNER),
                            0,
                            "",
                            Optional.empty(),
                            false,
                            false,
                            ""));
            String secret = bank.webhook()
                    .notifyAt(ENDPOINT.url("java", post -> 204), Duration.ofMinutes(1))
                    .join();
            assertThat(bank.webhook().test().join()).isEmpty();
            assertThat(ENDPOINT.posts("java")).singleElement().matches(post -> post.isSignedWith(secret));
            assertThat(bank.webhook().status().join().lastSuccessAt()).isPresent();
            bank.webhook().remove().join();
            bank.eraseUser("Jo@example.com").join();
            assertThat(web.get("/v1/cluster/erasures/" + name).status()).isEqualTo(200);
        }
    }

    @Test
    void anIssuersWebhookCanWaitUntilAMessageIsRead() {
        WebClient bank = backEnd("bank-api", "bank");
        WebClient laptop = web.as(BANK.valid("saver"));
        laptop.get("/v1/me").expect(200);
        String hook = "{'until':'read','url':'" + ENDPOINT.url("unread", post -> 204) + "','after':";
        bank.put("/v1/issuers/bank/webhook", hook + "'13h'}").expect(400, "BAD_WEBHOOK");
        bank.put("/v1/issuers/bank/webhook", hook + "'1s'}").expect(200);
        bank.send("saver", "your statement").expect(201);
        laptop.take();
        eventually()
                .untilAsserted(() -> assertThat(ENDPOINT.posts("unread"))
                        .map(post -> post.values("to", "count"))
                        .containsExactly("saver 1"));
        bank.delete("/v1/issuers/bank/webhook").expect(204);
    }
}
