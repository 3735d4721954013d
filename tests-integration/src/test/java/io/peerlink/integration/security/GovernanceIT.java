package io.peerlink.integration.security;

import static io.peerlink.testing.Timeouts.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import io.peerlink.cli.local.LocalRouter;
import io.peerlink.client.BackEnd;
import io.peerlink.client.ConnectionState;
import io.peerlink.client.ErrorCode;
import io.peerlink.client.GroupInfo;
import io.peerlink.client.GroupMember;
import io.peerlink.client.GroupRole;
import io.peerlink.client.GroupSettings;
import io.peerlink.client.MessageId;
import io.peerlink.client.OutgoingMessage;
import io.peerlink.client.Page;
import io.peerlink.client.PeerLinkClient;
import io.peerlink.client.PeerLinkException;
import io.peerlink.client.PutGroupResult;
import io.peerlink.client.admin.ClusterAdmin;
import io.peerlink.client.admin.Governance;
import io.peerlink.client.admin.OperatorToken;
import io.peerlink.client.identity.Identity;
import io.peerlink.client.identity.JwtNames;
import io.peerlink.integration.support.CommandResult;
import io.peerlink.integration.support.ShellProcess;
import io.peerlink.integration.support.TestCluster;
import io.peerlink.integration.support.TestIssuer;
import io.peerlink.integration.support.web.WebClient;
import io.peerlink.integration.support.web.WebResponse;
import io.peerlink.integration.support.web.WebSocketClient;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Tests an issuer's rules, suspension and managed groups over HTTP, WebSocket, the Java SDK and the command line, with the clients on different routers. */
@Tag("parallel")
@Tag("extended")
final class GovernanceIT {
    private static final Identity OPERATOR = Identity.generate("olive");
    private static final TestIssuer SHOP = new TestIssuer("shop");
    private static final TestIssuer BLOG = new TestIssuer("blog");
    private static final TestIssuer SLOW = new TestIssuer("slow");
    private static final TestIssuer CLUB = new TestIssuer("club");

    @RegisterExtension
    static final TestCluster CLUSTER = TestCluster.ofThree()
            .withWeb()
            .operatedBy(OPERATOR)
            .with(SHOP.config())
            .with(BLOG.config("derive-names = always, isolated = true"))
            .with(CLUB.config("derive-names = always, sends-per-minute = 1"))
            .with(SLOW.config("sends-per-minute = 3, profiles = back-end, reactions = emoji"));

    private final List<LocalRouter> followers = CLUSTER.routers().stream()
            .filter(router -> !router.equals(CLUSTER.leader()))
            .toList();
    private final WebClient here = WebClient.of(followers.get(0));
    private final WebClient there = WebClient.of(followers.get(1));
    private final WebClient operator = here.as(OperatorToken.create(OPERATOR, "peerlink-local", Duration.ofHours(1))
            .secret());

    @TempDir
    private Path directory;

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

    @Test
    void aSuspensionIsFinalForAJavaClientAndANewClientGetsWhatWaited() {
        String name = JwtNames.derived("club", "7");
        try (PeerLinkClient api = javaBackEnd("java-suspender", "club");
                PeerLinkClient user = javaUser(CLUB, name, "7").connect()) {
            assertThat(api.backEnd("club").suspendUser("7").join()).isEqualTo(name);

            await().until(() -> user.state() == ConnectionState.REFUSED);
            assertThat(failure(() -> user.send(OutgoingMessage.text(name, "refused")))
                            .code())
                    .isEqualTo(ErrorCode.SUSPENDED);
            try (PeerLinkClient again = javaUser(CLUB, name, "7")) {
                assertThat(failure(again::connect).code()).isEqualTo(ErrorCode.SUSPENDED);
            }
            assertThat(admin().inspection().peers(name, "", 1).items().get(0).suspended())
                    .isTrue();
            api.send(OutgoingMessage.text(name, "waited"));
            api.backEnd("club").restoreUser("7").join();
        }
        try (PeerLinkClient user = javaUser(CLUB, name, "7").connect()) {
            CompletableFuture<String> received = new CompletableFuture<>();
            user.subscribe(message -> received.complete(message.text()));
            assertThat(received).succeedsWithin(PATIENCE).isEqualTo("waited");

            MessageId sent = user.send(OutgoingMessage.text(name, "first")).id();
            for (PeerLinkException refusal : List.of(
                    failure(() -> user.send(OutgoingMessage.text(name, "second"))),
                    failure(() -> user.chat().react(sent, "ok").join()))) {
                assertThat(refusal.code()).isEqualTo(ErrorCode.RATE_LIMITED);
                assertThat(refusal.retryAfter().orElseThrow()).isBetween(Duration.ofMillis(1), Duration.ofMinutes(1));
            }
        }
    }

    @Test
    void aBackEndAndAnOperatorRunAManagedGroupInJava() {
        Governance any = admin().governance();
        try (PeerLinkClient api = javaBackEnd("java-moderator", "blog")) {
            BackEnd blog = api.backEnd("blog");
            String reader = any.putUser("blog", "reader");

            PutGroupResult put = blog.putGroup(
                            "article-1",
                            List.of("reader", "absent", "absent"),
                            GroupSettings.none().withTitle("One"))
                    .join();
            assertThat(put)
                    .isEqualTo(new PutGroupResult(
                            new GroupInfo(
                                    "article-1",
                                    true,
                                    false,
                                    false,
                                    1,
                                    Optional.of(GroupRole.OWNER),
                                    0,
                                    "One",
                                    Optional.of("blog"),
                                    false,
                                    false,
                                    ""),
                            true,
                            1,
                            Map.of("absent", ErrorCode.UNKNOWN_NAME)));
            any.putGroup("blog", "article-2", List.of(), GroupSettings.none());
            Page<GroupInfo> first = blog.groups("", 1).join();
            assertThat(any.groups("blog", first.cursor(), 1).items())
                    .map(GroupInfo::name)
                    .containsExactly("article-2");

            MessageId sent =
                    api.send(OutgoingMessage.text("article-1", "wrong")).id();
            assertThat(any.retract(sent).recipients()).hasSize(1);
            any.setRole("article-1", reader, GroupRole.READER);
            assertThat(any.members("article-1")).map(GroupMember::role).containsExactly(GroupRole.READER);
            any.ban("article-1", reader);
            assertThat(blog.putGroup("article-1", List.of(reader)).join().skipped())
                    .containsEntry(reader, ErrorCode.BANNED);
            any.unban("article-1", reader);
            assertThat(blog.putGroup("article-1", List.of(reader)).join().added())
                    .isOne();
            any.remove("article-1", reader);
            assertThat(any.updateGroup("article-1", GroupSettings.none().withAnnouncements(true)))
                    .extracting(GroupInfo::members, GroupInfo::title, GroupInfo::announcements)
                    .containsExactly(0, "One", true);
            assertThat(any.eraseUser("blog", "reader")).isEqualTo(reader);
            any.deleteGroup("article-1");
            any.deleteGroupWithHistory("article-1");
            api.send(OutgoingMessage.text("article-2", "private"));
            api.manage("article-2").deleteWithHistory().join();
            assertThat(List.of("article-1", "article-2"))
                    .allSatisfy(
                            group -> assertThat(api.history(group, 0, 10).join().messages())
                                    .isEmpty());
            assertThat(blog.groups("", 1).join().items()).isEmpty();
        }
    }

    @Test
    void theCommandLineServesABackEndAnOperatorAndAUserWithADerivedName() throws Exception {
        Map<String, String> api =
                Map.of("PEERLINK_TOKEN", backEnd("cli-api", "club").token());
        Map<String, String> admin = Map.of("PEERLINK_OPERATOR_TOKEN", operator.token());
        Map<String, String> user = Map.of("PEERLINK_TOKEN", CLUB.valid("8"));
        String name = JwtNames.derived("club", "8");

        assertThat(cli(0, admin, "admin suspend 8 --issuer club")).contains("Suspended " + name);
        assertThat(cli(7, user, "group ls")).contains("SUSPENDED");
        assertThat(cli(0, admin, "peers " + name + " -o json")).contains("\"suspended\":true");
        assertThat(cli(0, admin, "admin unsuspend " + name)).contains("Unsuspended " + name);

        assertThat(cli(3, api, "group create case-1 --issuer club --member 8 --member 9"))
                .contains("created true", "added 1", "not added: 9 (UNKNOWN_NAME)");
        assertThat(cli(0, user, "group info case-1")).contains("managed_by club");
        cli(0, user, "send case-1 first");
        assertThat(cli(5, user, "send case-1 second")).contains("RATE_LIMITED", "retry in");
        String token =
                cli(0, user, "token create --scope interact,receive,self").strip();
        assertThat(cli(0, Map.of("PEERLINK_TOKEN", token), "export"))
                .contains("\"text\":\"first\"")
                .doesNotContain("schedules");

        assertThat(cli(0, api, "group ls --issuer club")).startsWith("case-1 true joined false 1 owner club");
        assertThat(cli(0, api, "group members case-1")).startsWith(name);
        cli(0, api, "retract case-1/1");
        cli(0, api, "group remove case-1 " + name);
        assertThat(cli(0, admin, "group create case-1 --issuer club --member 8"))
                .contains("created false", "added 1");
        assertThat(cli(0, admin, "admin groups --issuer club")).startsWith("case-1 ");
        assertThat(cli(0, admin, "group members case-1")).startsWith(name);
        cli(0, admin, "retract case-1/1");
        assertThat(cli(0, admin, "group ban case-1 " + name)).contains("Banned " + name);
        assertThat(cli(0, admin, "group delete case-1")).contains("Deleted case-1");
        assertThat(cli(0, api, "history case-1")).contains("case-1/1");
        cli(0, api, "group delete case-1 --history");
        assertThat(cli(0, api, "history case-1")).doesNotContain("case-1/1");

        cli(0, admin, "group create deal-1 --issuer club --pair --member 8");
        assertThat(cli(0, user, "group info deal-1")).contains("channel false", "pair true");
    }

    /** Returns the output and the errors of a command that must exit with the status. */
    private String cli(int status, Map<String, String> credential, String words)
            throws IOException, InterruptedException {
        ProcessBuilder command = ShellProcess.prepare(CLUSTER.servers(), directory, words.split(" ", -1));
        command.environment().putAll(credential);
        CommandResult result =
                CommandResult.run(command, directory, new byte[0]).assertStatus(status);
        return result.output() + result.errors();
    }

    private static ClusterAdmin admin() {
        return new ClusterAdmin(CLUSTER.servers(), PATIENCE, CLUSTER.trust(), Optional.of(OPERATOR));
    }

    private static PeerLinkClient javaBackEnd(String name, String issuer) {
        PeerLinkClient client = PeerLinkClient.builder()
                .servers(CLUSTER.servers())
                .identity(Identity.generate(name))
                .build()
                .connect();
        admin().grantBackEnd(name, Optional.of(issuer));
        return client;
    }

    private static PeerLinkClient javaUser(TestIssuer issuer, String name, String subject) {
        return PeerLinkClient.builder()
                .servers(CLUSTER.servers())
                .jwt(name, () -> issuer.valid(subject))
                .build();
    }

    private static PeerLinkException failure(ThrowingCallable call) {
        Throwable thrown = catchThrowable(call);
        Throwable cause = thrown instanceof CompletionException ? thrown.getCause() : thrown;
        assertThat(cause).isInstanceOf(PeerLinkException.class);
        return (PeerLinkException) Objects.requireNonNull(cause);
    }
}
