package io.peerlink.integration.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.peerlink.integration.support.InProcessRouter;
import io.peerlink.integration.support.web.EventReader;
import io.peerlink.integration.support.web.WebClient;
import io.peerlink.integration.support.web.WebResponse;
import io.peerlink.integration.support.web.WebhookEndpoint;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Reads a message with every optional field through each route that returns one, so that the schemas are checked against all of them. */
@Tag("parallel")
@Tag("extended")
final class WebMessageFieldsIT {
    private static final WebhookEndpoint ENDPOINT = new WebhookEndpoint();
    /** A timeline uses the time as the version. */
    private static final String VERSION = "1800000000000";

    private static final String[] HEADERS = {"PeerLink-Header-Kind", "note", "Content-Type", "text/plain; stream=open"};

    @RegisterExtension
    static final InProcessRouter ROUTER = InProcessRouter.own("webhooks.allow = [\"" + ENDPOINT.origin() + "\"]");

    @AfterAll
    static void closeEndpoint() {
        ENDPOINT.close();
    }

    @Test
    void aStreamedReply() throws IOException {
        WebClient ann = ROUTER.web().register("ann");
        WebClient ben = ROUTER.web().register("ben");
        String question = ben.send("ann", "why?").text("id");
        try (EventReader signals = ann.signals("")) {
            assertThat(signals.next("type")).isEqualTo("watching");
            ann.send("ben?in_reply_to=" + question, "be", HEADERS).expect(201);
            assertThat(signals.next("type", "in_reply_to")).isEqualTo("sent " + question);
        }
        String revision = ben.get("/v1/conversations/ann/messages").text("revision");
        ann.request("PATCH", "/v1/conversations/ben/messages/2?version=" + VERSION, "because")
                .expect(200);
        ann.put("/v1/conversations/ben/messages/2/reactions/ok", "").expect(204);

        assertThat(ben.get("/v1/inbox").column("items", "version")).containsExactly(VERSION);
        try (EventReader events = ben.events("")) {
            assertThat(events.next("version")).isEqualTo(VERSION);
        }
        assertThat(ann.get("/v1/conversations/ben/messages?states=true").column("messages", "version"))
                .containsExactly("", VERSION);
        for (String route : List.of("", "/ann/messages/2", "/ann/messages/1/reply", "/ann/changes?since=" + revision)) {
            assertThat(ben.get("/v1/conversations" + route).expect(200).body()).contains("\"version\":" + VERSION);
        }
        ben.put("/v1/me/webhook", "{'url':'" + ENDPOINT.url("ben", post -> 204) + "'}")
                .expect(200);
        await().untilAsserted(() -> assertThat(ENDPOINT.posts("ben"))
                .extracting(post -> post.values("version"))
                .contains(VERSION));
    }

    @Test
    void aJobInEachState() {
        WebClient cyd = ROUTER.web().register("cyd");
        cyd.post("/v1/queues", "{'name':'work'}").expect(201);
        String[] headers = {"PeerLink-Header-Kind", "note", "Content-Type", "text/markdown"};
        String to = "work?order_key=k&in_reply_to=work/9";
        cyd.send(to + "&delay=1h", "later", headers);
        cyd.send(to, "first", headers).expect(201);
        cyd.send(to, "second", headers).expect(201);

        assertThat(cyd.get("/v1/conversations/work/scheduled").body()).contains("\"order_key\":\"k\"");
        WebResponse lease = cyd.post("/v1/queues/work/leases", "").expect(200);
        assertThat(lease.column("jobs", "order_key")).containsExactly("k");
        assertThat(cyd.get("/v1/queues/work/jobs?state=blocked").column("jobs", "blocked_by"))
                .containsExactly("work/1");

        cyd.post("/v1/queues/work/leases/" + lease.text("lease") + "/reject", "{'jobs':['work/1']}");
        assertThat(cyd.get("/v1/queues/work/dead").column("dead_letters", "order_key"))
                .containsExactly("k");

        cyd.post("/v1/queues/work/leases", "").expect(200);
        cyd.delete("/v1/conversations/work/messages/2").expect(200);
        assertThat(cyd.get("/v1/queues/work/jobs?state=leased").column("jobs", "retracted"))
                .containsExactly("true");
    }
}
