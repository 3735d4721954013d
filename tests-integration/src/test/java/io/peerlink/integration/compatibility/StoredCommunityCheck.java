package io.peerlink.integration.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.peerlink.cli.local.LocalRouter;
import io.peerlink.integration.support.web.WebClient;
import io.peerlink.integration.support.web.WebResponse;
import java.time.Instant;
import java.util.List;

/**
 * Checks what {@link StoredCommunityData} wrote.
 *
 * @param kept the content of {@link StoredApiData#FILE}
 * @param restored true if the router started from the backup, which lacks the writes after the checkpoint
 */
record StoredCommunityCheck(LocalRouter router, JsonObject kept, boolean restored) {
    private static final String SQUARE = "/v1/conversations/square/messages";

    void run() {
        assertSignIns();
        assertLinks();
        assertFollowedThreads();
        assertPicture();
        assertImport();
    }

    private void assertSignIns() {
        assertThat(member("ben").get("/v1/sign-ins").column("sign_ins", "label"))
                .containsExactlyInAnyOrderElementsOf(restored ? List.of("laptop") : List.of("laptop", "phone"));
        member("ben-phone").get("/v1/me").expect(restored ? 401 : 200);
        member("signed-out").get("/v1/me").expect(401);
    }

    private void assertLinks() {
        assertThat(preview("used-link").text("code")).isEqualTo("BAD_SIGN_IN");
        assertThat(preview("late-link").text("code")).isEqualTo("BAD_SIGN_IN");
        // A restore voids all links, and none lasts longer than a year.
        if (restored
                || Instant.now().isAfter(Instant.parse(kept.get("links-expire").getAsString()))) {
            assertThat(preview("unused-link").text("code")).isEqualTo("BAD_SIGN_IN");
            assertThat(preview("invitation").text("code")).isEqualTo("BAD_SIGN_IN");
        } else {
            assertThat(preview("unused-link").text("display_name")).isEqualTo("Gus Guest");
            assertThat(preview("invitation").text("needs_display_name")).isEqualTo("true");
        }
    }

    private void assertFollowedThreads() {
        assertThat(member("ben").get("/v1/threads").column("threads", "thread", "unread"))
                .containsExactly(restored ? "3 1" : "3 2", "1 0");
        assertThat(member("ben").get("/v1/conversations/square/threads/5").text("following"))
                .isEqualTo("false");
    }

    private void assertPicture() {
        JsonObject picture =
                member("cat").get(SQUARE + "?after=7").objects("messages").getFirst();
        assertThat(picture.get("content_type").getAsString()).isEqualTo("image/webp");
        assertThat(WebResponse.values(picture.getAsJsonObject("headers"), "filename", "width", "height"))
                .isEqualTo("beds.webp 300 200");
        assertThat(member("cat").get(SQUARE + "/8/body").expect(200).body())
                .startsWith("RIFF")
                .contains("WEBP");
    }

    /** An address still selects the account that the import gave it. */
    private void assertImport() {
        WebClient ben = member("ben");
        String name = ben.get("/v1/me").text("name");
        assertThat(WebClient.of(router)
                        .as(kept.get("clerk").getAsString())
                        .put("/v1/issuers/town/users/ben@example.com", "{}")
                        .text("name"))
                .isEqualTo(name);
        assertThat(ben.get(SQUARE + "?thread=none").column("messages", "sender", "text"))
                .startsWith(name + " Who has the *keys*?", name + " Picnic?");
        assertThat(ben.get(SQUARE + "?thread=1").column("messages", "text")).containsExactly("I do");
        assertThat(ben.get("/v1/groups/square").text("topic")).isEqualTo("Town talk");
        assertThat(ben.get("/v1/conversations/garden/messages").column("messages", "text"))
                .containsExactly("The plan");
    }

    private WebResponse preview(String link) {
        return WebClient.of(router)
                .post("/v1/sign-ins/preview", "{'link':'" + kept.get(link).getAsString() + "'}");
    }

    private WebClient member(String signIn) {
        return WebClient.of(router).as(kept.get("town-" + signIn).getAsString());
    }
}
