package io.peerlink.integration.compatibility;

import static io.peerlink.integration.compatibility.StoredFeedData.importOf;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.peerlink.cli.local.LocalRouter;
import io.peerlink.client.FollowEvent;
import io.peerlink.integration.support.web.WebClient;
import io.peerlink.integration.support.web.WebResponse;
import java.nio.file.Path;
import java.util.List;

/**
 * Checks what {@link StoredFeedData} wrote.
 *
 * @param kept the content of {@link StoredApiData#FILE}
 * @param restored true if the router started from the backup, which lacks the writes after the checkpoint
 */
record StoredFeedCheck(LocalRouter router, JsonObject kept, boolean restored) {
    void run(Path directory) {
        assertCursor();
        assertFollower(directory);
        assertImports();
        assertStreams();
    }

    private void assertCursor() {
        WebResponse changes = backEnd()
                .get("/v1/issuers/forum/changes?after="
                        + kept.get("feed cursor").getAsString());
        if (restored) {
            changes.expect(410);
        } else {
            assertThat(changes.column("groups", "group", "last")).containsExactly("moving 3", "answers 2");
        }
    }

    private void assertFollower(Path directory) {
        List<String> events = StoredFeedData.catchUp(router, backEnd().token(), directory).stream()
                .map(StoredFeedCheck::describe)
                .toList();
        if (restored) {
            assertThat(events).contains("new: not followed").doesNotContain("new: logged");
        } else {
            assertThat(events).containsExactlyInAnyOrder("new: not followed", "new: logged", "changed: Half an");
        }
    }

    private static String describe(FollowEvent event) {
        if (event instanceof FollowEvent.Message added) {
            return "new: " + added.message().text();
        }
        return event instanceof FollowEvent.Changed changed
                ? "changed: " + changed.message().text()
                : event.toString();
    }

    private void assertImports() {
        WebClient backEnd = backEnd();
        assertThat(backEnd.get("/v1/conversations/moved/messages")
                        .column("messages", "sender", "sent_at", "text", "imported"))
                .containsExactly("veteran 2001-02-03T04:05:06.789Z complete true");
        backEnd.post("/v1/issuers/forum/groups/moved/import", importOf(1, "late"))
                .expect(409, "NOT_IMPORTABLE");
        backEnd.post("/v1/issuers/forum/groups/moving/import", importOf(restored ? 2 : 3, "resumed"))
                .expect(200);
    }

    private void assertStreams() {
        WebClient backEnd = backEnd();
        String messages = "/v1/conversations/answers/messages";
        WebResponse late =
                backEnd.request("PATCH", messages + "/2?version=4", "Ha").expect(200);

        assertThat(WebResponse.values(late.json(), "version", "ignored")).isEqualTo(restored ? "5 true" : "6 true");
        assertThat(backEnd.get(messages).column("messages", "text", "content_type"))
                .satisfiesExactly(
                        done -> assertThat(done)
                                .startsWith("A whole answer text/plain")
                                .endsWith("stream=done"),
                        open -> assertThat(open)
                                .isEqualTo((restored ? "Half" : "Half an") + " text/plain; stream=open"));
    }

    private WebClient backEnd() {
        return WebClient.of(router).as(kept.get("archivist").getAsString());
    }
}
