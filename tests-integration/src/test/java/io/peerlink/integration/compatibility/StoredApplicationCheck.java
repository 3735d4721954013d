package io.peerlink.integration.compatibility;

import static io.peerlink.testing.Timeouts.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.gson.JsonObject;
import io.peerlink.cli.local.LocalRouter;
import io.peerlink.client.admin.ClusterAdmin;
import io.peerlink.client.admin.Erasure;
import io.peerlink.integration.support.web.WebClient;
import io.peerlink.integration.support.web.WebResponse;
import io.peerlink.integration.support.web.WebhookEndpoint;
import java.time.Instant;
import java.util.List;

/**
 * Checks what {@link StoredApplicationData} wrote.
 *
 * @param kept the content of {@link StoredApiData#FILE}
 * @param restored true if the router started from the backup, which lacks the writes after the checkpoint
 */
record StoredApplicationCheck(LocalRouter router, JsonObject kept, boolean restored) {
    void run(WebhookEndpoint endpoint) {
        assertRoomsAndRetractions();
        assertErasures();
        assertSchedules();
        assertWebhooks(endpoint);
    }

    private void assertRoomsAndRetractions() {
        WebClient reader = peer("reader");
        assertThat(values(reader.get("/v1/groups/news"), "announcements", "role"))
                .isEqualTo("true reader");
        assertThat(reader.get("/v1/conversations/room/messages").objects("messages"))
                .extracting(message ->
                        message.has("retracted") ? "-" : message.get("text").getAsString())
                .containsExactly(StoredApplicationData.LARGE, "-", restored ? "retracted later" : "-", "-", "-");
        assertThat(reader.get("/v1/inbox?notices=true").column("items", "type", "id"))
                .contains("retracted room/2");
    }

    private void assertErasures() {
        ClusterAdmin admin = new ClusterAdmin(List.of(router.clientAddress()), PATIENCE);
        assertThat(admin.erasure("purged").state()).isEqualTo(Erasure.State.PURGED);
        for (String name : restored ? List.of("purged", "deleted") : List.of("purged", "deleted", "leaver")) {
            await().atMost(PATIENCE).until(() -> admin.erasure(name).state() != Erasure.State.HIDDEN);
            peer(name).get("/v1/me").expect(401);
            peer("author").post("/v1/peers", "{'name':'" + name + "'}").expect(409, "NAME_TAKEN");
        }
    }

    private void assertSchedules() {
        assertThat(values(schedule("reader", "sent"), "state", "id")).isEqualTo("SENT author~reader/1");
        assertThat(schedule("reader", "cancelled").text("state")).isEqualTo("CANCELLED");
        assertThat(schedule("closed", "failed").text("state")).isEqualTo("FAILED");
        assertPendingUntilDue("in a minute");
        assertPendingUntilDue("in a year");
        if (!restored) {
            assertPendingUntilDue("logged");
        }
    }

    /** A schedule is at most a year ahead, so one that was stored as pending may be due by now. */
    private void assertPendingUntilDue(String text) {
        WebClient author = peer("author");
        await().atMost(PATIENCE).untilAsserted(() -> {
            WebResponse schedule = schedule("reader", text);
            boolean due = Instant.parse(schedule.text("due_at")).isBefore(Instant.now());
            assertThat(schedule.text("state")).isEqualTo(due ? "SENT" : "SCHEDULED");
            assertThat(
                            due
                                    ? author.get("/v1/conversations/reader/messages")
                                            .column("messages", "text")
                                    : author.get("/v1/scheduled").column("scheduled", "text"))
                    .containsOnlyOnce(text);
        });
    }

    private void assertWebhooks(WebhookEndpoint endpoint) {
        assertThat(peer("author").get("/v1/issuers/shop/webhook").text("url")).endsWith("/users");
        peer("author").get("/v1/me/webhook").expect(restored ? 404 : 200);
        WebClient hooked = peer("hooked");
        assertThat(values(hooked.get("/v1/me/webhook"), "mode", "paused", "backlog"))
                .isEqualTo("deliver true 1");

        hooked.put("/v1/me/webhook", "{'url':'" + endpoint.url("moved", post -> 204) + "'}")
                .expect(200);

        await().atMost(PATIENCE).until(() -> !endpoint.posts("moved").isEmpty());
        WebhookEndpoint.Post post = endpoint.posts("moved").get(0);
        assertThat(post.values("text")).isEqualTo("not posted yet");
        assertThat(post.isSignedWith(kept.get("secret").getAsString()))
                .as("signed with the stored secret too")
                .isTrue();
    }

    private WebResponse schedule(String to, String text) {
        return peer("author")
                .get("/v1/conversations/" + to + "/scheduled/" + kept.get(text).getAsString())
                .expect(200);
    }

    private WebClient peer(String name) {
        return WebClient.of(router).as(kept.get(name).getAsString());
    }

    private static String values(WebResponse response, String... fields) {
        return WebResponse.values(response.expect(200).json(), fields);
    }
}
