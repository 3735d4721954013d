package io.peerlink.integration.compatibility;

import static io.peerlink.integration.compatibility.StoredGovernanceData.ISSUER;
import static io.peerlink.testing.Timeouts.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.peerlink.cli.local.LocalRouter;
import io.peerlink.client.admin.ClusterAdmin;
import io.peerlink.integration.support.Distribution;
import io.peerlink.integration.support.Tools;
import io.peerlink.integration.support.web.WebClient;
import io.peerlink.integration.support.web.WebResponse;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Checks what {@link StoredGovernanceData} wrote.
 *
 * @param kept the content of {@link StoredApiData#FILE}
 * @param restored true if the router started from the backup, which lacks the writes after the checkpoint
 */
record StoredGovernanceCheck(LocalRouter router, JsonObject kept, boolean restored) {
    void run(Path directory) throws IOException {
        assertUsers();
        assertManagedGroups();
        assertTimeline(directory);
        assertLineage();
        assertSide();
    }

    private void assertLineage() {
        peer("child").get("/v1/me").expect(200);

        peer("service")
                .delete("/v1/tokens/" + kept.get("id of the parent").getAsString() + "?compromised=true")
                .expect(204);

        peer("child").get("/v1/me").expect(401);
    }

    private void assertSide() {
        new ClusterAdmin(List.of(router.clientAddress()), PATIENCE).grantBackEnd("support", Optional.empty());

        peer("service").post("/v1/groups/lobby/join", "").expect(404, "UNKNOWN_NAME");
        user("42").post("/v1/groups/lobby/join", "").expect(204);
        assertThat(user("42").get("/v1/conversations/lobby/messages").column("messages", "text"))
                .containsExactly("for customers only");
    }

    private void assertUsers() {
        assertThat(user("42").get("/v1/me").text("name"))
                .startsWith("desk.")
                .isEqualTo(kept.get("name of 42").getAsString());
        assertThat(user("42").get("/v1/peers").column("peers", "display_name")).containsExactly("Zoë");
        user("43").get("/v1/me").expect(restored ? 200 : 403);
        user("44").get("/v1/me").expect(403, "SUSPENDED");

        peer("support").put("/v1/issuers/desk/users/44", "{'suspended':false}").expect(200);

        assertThat(user("44").get("/v1/inbox").column("items", "text"))
                .containsExactly("first", "second", "third", "from the desk");
        // Only release 0.5.0 could create this user.
        if (kept.has("name of 45 with a carriage return")) {
            assertThat(WebResponse.values(
                            peer("support")
                                    .put("/v1/issuers/desk/users/45%0D", "{}")
                                    .expect(200)
                                    .json(),
                            "name",
                            "created"))
                    .isEqualTo(kept.get("name of 45 with a carriage return").getAsString() + " false");
        }
    }

    private void assertManagedGroups() {
        WebClient backEnd = peer("support");
        assertThat(backEnd.get("/v1/issuers/desk/groups").column("groups", "group", "title", "members"))
                .isEqualTo(restored ? List.of("ticket Refund 3") : List.of("logged  1", "ticket Refund 3"));
        assertThat(backEnd.get("/v1/conversations/ticket/messages").column("messages", "text"))
                .containsExactly("first", "second", "third", "from the desk");
        assertThat(backEnd.get("/v1/conversations/solved/messages").column("messages", "text"))
                .containsExactly("in a deleted group");
    }

    private void assertTimeline(Path directory) throws IOException {
        Tools.require("node");
        WebClient user = user("42");
        String changed = "first, edited | second (ok) | (retracted) | from the desk (NOT_PERMITTED)";

        List<String> items = SavedTimelines.run(
                "pending-changes.js",
                Distribution.checkout(),
                user.base(),
                user.token(),
                "open",
                directory.resolve(StoredGovernanceData.TIMELINE));

        assertThat(items).as("before and after the routers apply the changes").containsExactly(changed, changed);
        assertThat(user.get("/v1/conversations/ticket/messages").column("messages", "text", "retracted"))
                .containsExactly("first, edited", "second", " true", "from the desk");
    }

    private WebClient user(String subject) {
        return WebClient.of(router).as(ISSUER.valid(subject));
    }

    private WebClient peer(String name) {
        return WebClient.of(router).as(kept.get(name).getAsString());
    }
}
