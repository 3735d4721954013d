package io.peerlink.integration.signin;

import static io.peerlink.integration.signin.SignIns.link;
import static io.peerlink.integration.signin.SignIns.links;
import static io.peerlink.integration.signin.SignIns.preview;
import static io.peerlink.integration.signin.SignIns.redeem;
import static io.peerlink.integration.signin.SignIns.signedIn;
import static io.peerlink.integration.signin.SignIns.user;
import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.integration.support.InProcessRouter;
import io.peerlink.integration.support.TestIssuer;
import io.peerlink.integration.support.web.WebClient;
import io.peerlink.integration.support.web.WebResponse;
import io.peerlink.integration.support.web.WebSocketClient;
import java.time.Duration;
import java.time.Instant;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Signing in with links, over HTTP. */
@Tag("parallel")
final class SignInLinkIT {
    private static final TestIssuer SHOP = new TestIssuer("shop");

    @RegisterExtension
    static final InProcessRouter ROUTER = InProcessRouter.own(
            "access.issuers += { name = club, sign-in {} }",
            "access.issuers += { name = choir, profiles = back-end, sign-in {} }",
            SHOP.config("sign-in {}"));

    private final WebClient web = ROUTER.web();

    @Test
    void aLinkNamesItsUserAndThenSignsItInOnce() {
        String name = user(web, "club", "Cat@Example.com", "Cat");
        String link = link(web, "club", "cat@EXAMPLE.com");

        // A mail scanner fetches the page, and might even send the fragment.
        web.get("/v1/sign-ins?link=" + link).expect(401);
        assertThat(WebResponse.values(
                        preview(web, link).expect(200).json(), "name", "display_name", "needs_display_name"))
                .isEqualTo(name + " Cat false");
        WebResponse signIn = web.post("/v1/sign-ins", "{'link':'" + link + "','label':'Laptop','display_name':'Other'}")
                .expect(201);

        WebClient cat = web.as(signIn.text("token"));
        assertThat(cat.get("/v1/me").text("name")).isEqualTo(name);
        assertThat(cat.get("/v1/me").json().get("scopes")).hasToString("[\"send\",\"receive\",\"self\"]");
        assertThat(cat.get("/v1/me/profile").text("display_name")).isEqualTo("Cat");
        assertThat(Duration.between(Instant.parse(signIn.text("created_at")), Instant.parse(signIn.text("expires_at"))))
                .hasDays(365);
        assertThat(cat.get("/v1/sign-ins").column("sign_ins", "method", "label", "current"))
                .containsExactly("link Laptop true");
        redeem(web, link).expect(401, "BAD_SIGN_IN");
        preview(web, link).expect(401, "BAD_SIGN_IN");
    }

    @Test
    void aLinkForNewUsersCreatesUsersWithTheirChosenNames() {
        String link = links(web, "{'issuer':'club','new_users':2}").get(0);
        String request = "{\"link\":\"" + link + "\",\"display_name\":\" Dee \"}";
        String key = UUID.randomUUID().toString();

        assertThat(preview(web, link).text("needs_display_name")).isEqualTo("true");
        redeem(web, link).expect(400, "BAD_PROFILE");
        web.request("POST", "/v1/sign-ins", request, "Idempotency-Key", "1").expect(400, "BAD_REQUEST");
        WebResponse first = web.request("POST", "/v1/sign-ins", request, "Idempotency-Key", key)
                .expect(201);
        WebResponse second = web.request("POST", "/v1/sign-ins", request).expect(201);

        assertThat(web.request("POST", "/v1/sign-ins", request, "Idempotency-Key", key)
                        .body())
                .isEqualTo(first.body());
        web.request("POST", "/v1/sign-ins", request).expect(401, "BAD_SIGN_IN");
        assertThat(web.as(first.text("token")).get("/v1/peers?prefix=dee").column("peers", "peer", "display_name"))
                .containsExactlyInAnyOrder(first.text("name") + " Dee", second.text("name") + " Dee");
    }

    @Test
    void aUserDoesNotChooseItsNameIfOnlyTheBackEndChangesProfiles() {
        String link = links(web, "{'issuer':'choir','new_users':1}").get(0);

        assertThat(preview(web, link).text("needs_display_name")).isEqualTo("false");
        WebResponse signIn = web.post("/v1/sign-ins", "{'link':'" + link + "','display_name':'Admin'}")
                .expect(201);

        assertThat(web.as(signIn.text("token")).get("/v1/peers?prefix=admin").objects("peers"))
                .isEmpty();
    }

    @Test
    void noJwtClaimsAUserThatALinkCreated() {
        String link = links(web, "{'issuer':'shop','new_users':1}").get(0);
        String name = web.post("/v1/sign-ins", "{'link':'" + link + "','display_name':'Eve'}")
                .expect(201)
                .text("name");

        web.as(SHOP.valid(name)).get("/v1/me").expect(401, "BAD_TOKEN");
    }

    @Test
    void aUserLinksAnotherDeviceAndEndsItsSignIns() {
        user(web, "club", "fay@example.com", "Fay");
        WebResponse first = redeem(web, link(web, "club", "fay@example.com")).expect(201);
        WebClient laptop = web.as(first.text("token"));

        WebResponse second = redeem(
                        web, laptop.post("/v1/me/sign-in-links", "").expect(201).text("secret"))
                .expect(201);
        WebClient phone = web.as(second.text("token"));
        assertThat(second.text("expires_at")).isEqualTo(first.text("expires_at"));
        assertThat(phone.get("/v1/sign-ins").column("sign_ins", "method", "current"))
                .containsExactly("link false", "device true");

        try (WebSocketClient session = laptop.attach(first.text("name"))) {
            session.expect("attached");
            phone.delete("/v1/sign-ins/" + first.text("id")).expect(204);
            assertThat(session.expect("error").toString()).contains("BAD_TOKEN");
        }
        laptop.get("/v1/me").expect(401, "BAD_TOKEN");
        phone.delete("/v1/sign-ins/" + first.text("id")).expect(404, "UNKNOWN_SIGN_IN");
        phone.delete("/v1/sign-ins/").expect(400);
        phone.delete("/v1/me/sign-in").expect(204);
        phone.get("/v1/me").expect(401, "BAD_TOKEN");
    }

    @Test
    void anOperatorListsAndEndsLinksAndSignIns() {
        String name = user(web, "club", "gil@example.com", "Gil");
        WebClient gil = signedIn(web, link(web, "club", name));
        String revoked = link(web, "club", name);
        WebResponse listed = web.get("/v1/sign-in-links?peer=" + name).expect(200);
        String pending = link(web, "club", name);

        assertThat(listed.column("links", "display_name", "uses_left", "secret"))
                .containsExactly("Gil 1");
        web.delete("/v1/sign-in-links/" + listed.column("links", "id").get(0)).expect(204);
        web.delete("/v1/sign-in-links/" + listed.column("links", "id").get(0)).expect(404, "UNKNOWN_SIGN_IN");
        redeem(web, revoked).expect(401, "BAD_SIGN_IN");
        assertThat(web.get("/v1/peers/" + name + "/sign-ins").column("sign_ins", "current"))
                .containsExactly("false");

        web.delete("/v1/peers/" + name + "/sign-ins").expect(204);
        gil.get("/v1/me").expect(401, "BAD_TOKEN");
        redeem(web, pending).expect(401, "BAD_SIGN_IN");
    }

    @Test
    void aSuspensionALockAndAnErasureStopLinksAndSignIns() {
        String name = user(web, "club", "hal@example.com", "Hal");
        WebClient hal = signedIn(web, link(web, "club", name));
        String link = link(web, "club", name);

        web.put("/v1/peers/" + name + "/suspension", "").expect(200);
        hal.get("/v1/me").expect(403, "SUSPENDED");
        redeem(web, link).expect(403, "SUSPENDED");
        web.post("/v1/sign-in-links", "{'issuer':'club','subjects':['hal@example.com']}")
                .expect(403, "SUSPENDED");
        assertThat(web.post("/v1/sign-in-links", "{'issuer':'club','all':true}").column("links", "name"))
                .doesNotContain(name);
        web.delete("/v1/peers/" + name + "/suspension");
        preview(web, link).expect(200);

        web.post("/v1/peers/" + name + "/lock", "{}").expect(201);
        hal.get("/v1/me").expect(401, "BAD_TOKEN");
        web.put("/v1/peers/" + name + "/issuer", "{'issuer':'club'}").expect(204);
        redeem(web, link).expect(401, "BAD_SIGN_IN");

        WebClient returned = signedIn(web, link(web, "club", name));
        String last = link(web, "club", name);
        web.put("/v1/cluster/erasures/" + name, "{}").expect(202);
        assertThat(returned.get("/v1/me").expect(401, "BAD_TOKEN").text("erased"))
                .isEqualTo("true");
        assertThat(hal.get("/v1/me").expect(401, "BAD_TOKEN").json().has("erased"))
                .as("a sign-in that had ended before")
                .isFalse();
        redeem(web, last).expect(401, "BAD_SIGN_IN");
    }

    @Test
    void neitherABackEndNorAJwtCreatesALink() {
        WebClient backEnd = web.register("club-api");
        web.put("/v1/peers/club-api/grant", "{'issuer':'club'}").expect(204);

        backEnd.post("/v1/sign-in-links", "{'issuer':'club','all':true}").expect(401, "OPERATOR_NEEDED");
        backEnd.post("/v1/me/sign-in-links", "").expect(403, "NOT_PERMITTED");
        web.as(SHOP.valid("ida")).post("/v1/me/sign-in-links", "").expect(403, "NOT_PERMITTED");
        web.post("/v1/sign-in-links", "{'issuer':'club','subjects':['ida']}").expect(404, "UNKNOWN_NAME");
    }

    @Test
    void aRequestThatNamesNobodyCreatesNoLink() {
        web.post("/v1/sign-in-links", "{'issuer':'club','subjects':[]}").expect(400, "BAD_REQUEST");
        web.post("/v1/sign-in-links", "{'issuer':'club','subjects':['']}").expect(400, "BAD_NAME");
        web.post("/v1/sign-in-links", "{'issuer':'club','new_users':1001}").expect(400, "BAD_REQUEST");
        assertThat(web.post("/v1/sign-in-links", "{'issuer':'clb','all':true}")
                        .expect(400)
                        .text("hint"))
                .contains("club, choir, shop");
    }
}
