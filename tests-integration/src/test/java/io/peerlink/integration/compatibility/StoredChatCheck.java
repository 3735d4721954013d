package io.peerlink.integration.compatibility;

import static io.peerlink.testing.Timeouts.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.gson.JsonObject;
import io.peerlink.cli.local.LocalRouter;
import io.peerlink.integration.support.Distribution;
import io.peerlink.integration.support.Tools;
import io.peerlink.integration.support.web.WebClient;
import io.peerlink.integration.support.web.WebResponse;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/**
 * Checks what {@link StoredChatData} wrote.
 *
 * @param kept the content of {@link StoredApiData#FILE}
 * @param restored true if the router started from the backup, which lacks the writes after the checkpoint
 */
record StoredChatCheck(LocalRouter router, JsonObject kept, boolean restored) {
    private static final String THUMB = Character.toString(0x1F44D);
    private static final String HEART = Character.toString(0x2764);
    private static final String SELECTOR = Character.toString(0xFE0F);
    private static final String MESSAGES = "/v1/conversations/lounge/messages";

    void run(Path directory) throws IOException {
        assertEdits();
        assertReactions();
        assertMutes();
        assertRetention();
        assertOrderKeys();
        assertTimeline(directory);
    }

    private void assertEdits() {
        WebResponse history = peer("ben").get(MESSAGES);
        assertThat(history.column("messages", "text")).containsExactly("{\"final\":true}", "second", third());
        assertThat(history.column("messages", "content_type")).startsWith("application/json");
        assertThat(history.objects("messages"))
                .extracting(message -> message.has("edited_at"))
                .containsExactly(true, false, !restored);
    }

    private void assertReactions() {
        assertThat(reacted(1, THUMB)).containsExactly("ann", "ben");
        assertThat(reacted(2, THUMB)).containsExactly("cat");
        assertThat(reacted(2, HEART)).containsExactly("ann");
        assertThat(reacted(3, THUMB)).isEqualTo(restored ? List.of() : List.of("ben", "cat"));
        assertThat(peer("ann").get(MESSAGES + "/1").column("reactions", "key", "count"))
                .as("the spelling that was stored first")
                .containsExactly(THUMB + " 2");
        assertThat(peer("ann").get(MESSAGES + "/2").column("reactions", "key", "count"))
                .as("one member's two spellings count once")
                .containsExactlyInAnyOrder(THUMB + SELECTOR + " 1", HEART + SELECTOR + " 1");
    }

    /** Returns the members that see a reaction with either spelling of the emoji as their own. */
    private List<String> reacted(int message, String emoji) {
        return Stream.of("ann", "ben", "cat")
                .filter(name -> {
                    WebResponse seen = peer(name).get(MESSAGES + "/" + message).expect(200);
                    return seen.json().has("reactions")
                            && seen.column("reactions", "key", "mine").stream()
                                    .anyMatch(each -> each.replace(SELECTOR, "").equals(emoji + " true"));
                })
                .toList();
    }

    private void assertMutes() {
        assertThat(Stream.of("ann", "ben", "cat")
                        .map(name -> lounge(name).get("muted").getAsBoolean()))
                .containsExactly(false, true, !restored);
        if (!restored) {
            assertThat(Instant.parse(lounge("cat").get("muted_until").getAsString()))
                    .isEqualTo(StoredChatData.MUTED_UNTIL);
        }
    }

    private JsonObject lounge(String name) {
        return peer(name).get("/v1/conversations").objects("conversations").stream()
                .filter(conversation -> conversation.get("name").getAsString().equals("lounge"))
                .findFirst()
                .orElseThrow();
    }

    private void assertRetention() {
        WebClient cat = peer("cat");
        assertThat(WebResponse.values(cat.get("/v1/groups/lounge").json(), "title", "retention_ms"))
                .isEqualTo("The Lounge " + Duration.ofDays(36_000).toMillis());
        String brief = "/v1/conversations/brief/messages";
        assertThat(cat.get(brief).column("messages", "text")).containsExactly("kept until it is delivered");

        cat.acknowledge(cat.get("/v1/inbox").text("cursor"));

        await("the group's retention ends")
                .atMost(PATIENCE)
                .until(() -> cat.get(brief).objects("messages").isEmpty());
    }

    /** A new job with the stored spelling must wait behind the stored jobs of its key. */
    private void assertOrderKeys() {
        WebClient ann = peer("ann");
        String queue = "/v1/queues/orders";
        ann.request("POST", "/v1/conversations/orders/messages?order_key=" + StoredChatData.DECOMPOSED_KEY, "new")
                .expect(201);
        assertThat(ann.get(queue + "/dead").column("dead_letters", "text", "order_key"))
                .containsExactly("first cafe" + Character.toString(0x301));
        assertThat(ann.post(queue + "/leases?max=9", "").column("jobs", "text", "order_key"))
                .containsExactly("independent other");

        ann.post(queue + "/dead/retry", "").expect(200);

        for (String text : restored ? List.of("first", "second", "new") : List.of("first", "second", "logged", "new")) {
            WebResponse lease = ann.post(queue + "/leases?max=9&wait=30s", "");
            assertThat(lease.column("jobs", "text")).containsExactly(text);
            String jobs = "{'jobs':['" + lease.column("jobs", "id").get(0) + "']}";
            ann.post(queue + "/leases/" + lease.text("lease") + "/confirm", jobs)
                    .expect(204);
        }
    }

    private void assertTimeline(Path directory) throws IOException {
        Tools.require("node");
        WebClient ann = peer("ann");
        String saved = "{\"final\":true} (edited) | second | third | unsent (BAD_TTL)";
        assertThat(SavedTimelines.run(
                        "saved-timeline.js",
                        Distribution.checkout(),
                        ann.base(),
                        ann.token(),
                        "open",
                        directory.resolve(StoredChatData.TIMELINE)))
                .as("the items before and after the first read")
                .containsExactly(saved, restored ? saved : saved.replace("third", third() + " (edited)"));
    }

    private String third() {
        return restored ? "third" : "third, edited";
    }

    private WebClient peer(String name) {
        return WebClient.of(router).as(kept.get(name).getAsString());
    }
}
