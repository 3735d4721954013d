package io.peerlink.integration.web;

import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.integration.support.InProcessRouter;
import io.peerlink.integration.support.TestIssuer;
import io.peerlink.integration.support.web.WebClient;
import io.peerlink.integration.support.web.WebResponse;
import io.peerlink.integration.support.web.WebhookEndpoint;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a back end's request changes what it names, and nothing else. The router needs no credential from an operator. */
@Tag("parallel")
@Tag("extended")
final class WebBackEndIT {
    private static final TestIssuer SHOP = new TestIssuer("shop");
    private static final WebhookEndpoint ENDPOINT = new WebhookEndpoint();
    private static final AtomicInteger NAMES = new AtomicInteger();
    private static final String USERS = "/v1/issuers/shop/users/";

    @RegisterExtension
    static final InProcessRouter ROUTER =
            InProcessRouter.own(SHOP.config(), "webhooks.allow = [\"" + ENDPOINT.origin() + "\"]");

    private final WebClient operator = ROUTER.web();
    private final String name = "api-" + NAMES.incrementAndGet();
    private final WebClient api = operator.register(name);

    @BeforeEach
    void grant() {
        operator.put("/v1/peers/" + name + "/grant", "{'issuer':'shop'}").expect(204);
    }

    @AfterAll
    static void closeEndpoint() {
        ENDPOINT.close();
    }

    private static String user(String subject) {
        return USERS + URLEncoder.encode(subject, StandardCharsets.UTF_8).replace("+", "%20");
    }

    @ParameterizedTest
    @ValueSource(strings = {"bob\r", "\ufeffann", " cyd", "dan ", "eve\u00a0", "fay\tgold", "gus\u0085"})
    void aDamagedSubjectIsRefusedUnlessThatUserExists(String subject) {
        for (WebClient caller : List.of(api, operator)) {
            assertThat(caller.put(user(subject), "{'suspended':true}")
                            .expect(400, "BAD_NAME")
                            .text("detail"))
                    .containsPattern("U\\+[0-9A-F]{4}");
        }
        operator.register("not-" + name).put(user(subject), "{}").expect(403, "NOT_PERMITTED");
        operator.put(
                        "/v1/peers/not-" + name + "/issuer",
                        "{'issuer':'shop','subject':'"
                                + subject.replace("\r", "\\r").replace("\t", "\\t") + "'}")
                .expect(400, "BAD_NAME");

        WebClient user = api.as(SHOP.valid(subject));
        user.get("/v1/me").expect(200);
        api.put(user(subject), "{'suspended':true}").expect(200);

        user.get("/v1/me").expect(403, "SUSPENDED");
    }

    @Test
    void aSubjectMayHaveSpacesAndJoinersInside() {
        assertThat(api.put(user("Ann Lee\u200d"), "{}").expect(200).text("created"))
                .isEqualTo("true");
    }

    @Test
    void puttingAUserChangesOnlyTheNamedFields() {
        WebClient user = api.as(SHOP.valid("zoe"));
        api.put(user("zoe"), "{'display_name':'Zoë Quill','description':'Buyer','tags':['gold']}")
                .expect(200);

        api.put(user("zoe"), "{'listed':false}").expect(200);
        assertThat(profile(user)).isEqualTo("Zoë Quill Buyer false [\"gold\"]");

        operator.put(user("zoe"), "{'description':'Seller'}").expect(200);
        assertThat(profile(user)).isEqualTo("Zoë Quill Seller false [\"gold\"]");

        api.put(user("zoe"), "{'listed':true,'tags':[]}").expect(200);
        assertThat(profile(user)).isEqualTo("Zoë Quill Seller true []");
        assertThat(api.get("/v1/peers?prefix=quill").column("peers", "peer")).containsExactly("zoe");

        api.put(user("zoe"), "{'display_name':''}").expect(200);
        assertThat(profile(user)).isEqualTo(" Seller true []");
        assertThat(api.get("/v1/peers?prefix=quill").objects("peers")).isEmpty();
    }

    @Test
    void aPeerThatNamesOnlyItsListingKeepsItsProfile() {
        api.put("/v1/me/profile", "{'display_name':'Support','description':'Ask us','tags':['staff']}")
                .expect(204);

        api.put("/v1/me/profile", "{'listed':false}").expect(204);

        assertThat(profile(api)).isEqualTo("Support Ask us false [\"staff\"]");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "{'display_name':'Ida','description':null} | `Ida  true [\"gold\"]`",
                "{'description':null} | `Ida Lund  true [\"gold\"]`",
                "{'display_name':null} | ` Buyer true [\"gold\"]`",
                "{'tags':null,'listed':false} | Ida Lund Buyer false []",
                "{'display_name':null,'description':null,'tags':null} | `  true []`",
                "{'listed':null,'suspended':null} | Ida Lund Buyer true [\"gold\"]",
                "{'display_name':null,'description':null,'tags':null,'listed':null,'suspended':false}"
                        + " | Ida Lund Buyer true [\"gold\"]"
            })
    void nullClearsAFieldOfAUser(String change, String expected) {
        String subject = "ida-" + name;
        api.put(user(subject), "{'display_name':'Ida Lund','description':'Buyer','tags':['gold']}")
                .expect(200);

        api.put(user(subject), change).expect(200);

        assertThat(profile(api.as(SHOP.valid(subject)))).isEqualTo(expected);
    }

    @Test
    void nullNeitherListsNorRestoresAUser() {
        api.put(user("una"), "{'suspended':true}").expect(200);

        operator.put(user("una"), "{'description':null,'suspended':null}").expect(200);

        assertThat(api.get(user("una")).text("suspended")).isEqualTo("true");
        api.put(user("una"), "{'suspended':false}").expect(200);
        assertThat(profile(api.as(SHOP.valid("una")))).isEqualTo("  false []");
    }

    @Test
    void nullBesideTheListingReplacesAPeersProfile() {
        api.put("/v1/me/profile", "{'description':'Call 555-0100'}").expect(204);

        api.put("/v1/me/profile", "{'listed':true,'description':null}").expect(204);

        assertThat(profile(api)).isEqualTo("  true []");
    }

    private static String profile(WebClient peer) {
        WebResponse own = peer.get("/v1/me/profile").expect(200);
        return WebResponse.values(own.json(), "display_name", "description", "listed") + " "
                + own.json().get("tags");
    }

    @Test
    void theTokensOfACheckedUserStoreNoReason() {
        WebClient checked = api.as(SHOP.scoped("checked", "interact receive manage"));
        WebClient child = checked.withNewToken("{'scopes':['receive','manage']}");
        WebClient grandchild = child.withNewToken("{'scopes':['receive']}");
        WebClient worker = api.as(SHOP.valid("checked")).withNewToken("{'scopes':['receive']}");

        assertThat(List.of(checked, child, grandchild, worker))
                .map(this::reasonThatTheSenderReads)
                .containsExactly("", "", "", "call 555-0100");
        assertThat(grandchild.get("/v1/me").json().get("scopes")).hasToString("[\"receive\"]");
    }

    private String reasonThatTheSenderReads(WebClient recipient) {
        String number = api.send("checked", "offer").text("id").replaceFirst(".*/", "");
        List<String> cursors = recipient.get("/v1/inbox").column("items", "cursor");
        recipient
                .post(
                        "/v1/inbox/reject",
                        "{'cursor':'" + cursors.get(cursors.size() - 1) + "','reason':'call 555-0100'}")
                .expect(204);
        return api.get("/v1/conversations/checked/messages/" + number + "/status")
                .column("recipients", "reason")
                .get(0);
    }

    @ParameterizedTest
    @ValueSource(strings = {"/v1/groups/", "/v1/cluster/groups/"})
    void theHistoryOfADeletedGroupCanBeDeleted(String groups) {
        WebClient caller = groups.contains("cluster") ? operator : api;
        String group = "room-of-" + name;
        api.put("/v1/issuers/shop/groups/" + group, "{}").expect(200);
        api.send(group, "private").expect(201);
        caller.delete(groups + group).expect(204);
        String history = "/v1/conversations/" + group + "/messages";
        assertThat(api.get(history).column("messages", "text")).containsExactly("private");

        caller.delete(groups + group + "?history=true").expect(204);

        assertThat(api.get(history).objects("messages")).isEmpty();
    }

    @Test
    void repeatedRotationsKeepTheSecretThatTheEndpointHas() {
        String installed = api.put("/v1/me/webhook", "{'url':'" + ENDPOINT.url(name, post -> 204) + "'}")
                .text("secret");
        api.post("/v1/me/webhook/rotate", "").expect(200);
        String keyed = rotate(api, "deploy-17");

        assertThat(rotate(api, "deploy-17")).isEqualTo(keyed);
        assertThat(rotate(api.withNewToken("{}"), "deploy-17"))
                .as("another token cannot read it")
                .isNotEqualTo(keyed);

        api.post("/v1/me/webhook/test", "").expect(200);
        assertThat(List.of(installed, keyed)).allMatch(ENDPOINT.posts(name).get(0)::isSignedWith);
    }

    private static String rotate(WebClient owner, String key) {
        return owner.request("POST", "/v1/me/webhook/rotate", "", "Idempotency-Key", key)
                .expect(200)
                .text("secret");
    }

    @Test
    void settingAWebhookAgainWithTheSameKeyIsARepeatOnlyForTheSameSettings() {
        List<String> secrets = List.of("first", "first", "second").stream()
                .map(path -> api.request(
                                "PUT",
                                "/v1/me/webhook",
                                "{\"url\":\"" + ENDPOINT.origin() + "/" + path + "\"}",
                                "Idempotency-Key",
                                "setup")
                        .expect(200)
                        .text("secret"))
                .toList();

        assertThat(secrets.get(1)).isEqualTo(secrets.get(0)).isNotEqualTo(secrets.get(2));
        assertThat(api.get("/v1/me/webhook").text("url")).endsWith("/second");
    }
}
