package io.peerlink.integration.web;

import static io.peerlink.testing.Timeouts.PATIENCE;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16;
import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.client.PeerLinkClient;
import io.peerlink.client.Worker;
import io.peerlink.client.identity.ApiToken;
import io.peerlink.integration.support.CommandResult;
import io.peerlink.integration.support.InProcessRouter;
import io.peerlink.integration.support.ShellProcess;
import io.peerlink.integration.support.web.WebClient;
import io.peerlink.integration.support.web.WebResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Requests as real HTTP clients send them: other charsets, HEAD, and mistakes that need a hint. */
@Tag("parallel")
final class WebInputIT {
    private static final String TEXT = "Grüße";
    private static final String LATIN_1 = "text/plain; charset=ISO-8859-1";

    @RegisterExtension
    static final InProcessRouter ROUTER = InProcessRouter.own();

    private final WebClient web = ROUTER.web();

    @Test
    void everyReaderHonoursTheDeclaredCharset(@TempDir Path home) throws Exception {
        WebClient ann = web.register("ann");
        ann.post("/v1/queues", "{'name':'latin-jobs'}").expect(201);
        send(ann, "ann", TEXT.getBytes(ISO_8859_1), LATIN_1).expect(201);
        send(ann, "ann", TEXT.getBytes(UTF_16), "text/plain; charset=utf-16").expect(201);
        send(ann, "latin-jobs", TEXT.getBytes(ISO_8859_1), LATIN_1).expect(201);

        WebResponse inbox = ann.get("/v1/inbox");
        assertThat(inbox.column("items", "text")).containsExactly(TEXT, TEXT);
        assertThat(inbox.column("items", "body_base64")).startsWith("R3L832U=");

        ProcessBuilder history = ShellProcess.prepare(ROUTER.servers(), home, "-o", "json", "history", "ann");
        history.environment().put("PEERLINK_TOKEN", ann.token());
        assertThat(CommandResult.run(history, home, new byte[0]).assertStatus(0).output())
                .contains(TEXT, "R3L832U=");

        CompletableFuture<String> message = new CompletableFuture<>();
        CompletableFuture<String> job = new CompletableFuture<>();
        try (PeerLinkClient client = PeerLinkClient.builder()
                .servers(ROUTER.servers())
                .token(ApiToken.of(ann.token()))
                .build()
                .connect()) {
            client.subscribe(received -> message.complete(received.text()));
            Worker worker = client.queue("latin-jobs").work(leased -> job.complete(leased.text()));
            assertThat(message).succeedsWithin(PATIENCE).isEqualTo(TEXT);
            assertThat(job).succeedsWithin(PATIENCE).isEqualTo(TEXT);
            worker.close();
        }
    }

    @Test
    void aWrongOrUnknownCharsetIsRefused() {
        WebClient bea = web.register("bea");
        byte[] latin1 = TEXT.getBytes(ISO_8859_1);

        send(bea, "bea", latin1, "text/plain; charset=klingon").expect(400, "BAD_CONTENT_TYPE");
        send(bea, "bea", latin1, "text/plain; charset=utf-8").expect(400, "BAD_CONTENT_TYPE");
        send(bea, "bea", latin1, "image/png; charset=utf-8").expect(201);
    }

    @Test
    void aJsonBodyCanDeclareItsCharset() {
        WebClient cem = web.register("cem");
        byte[] profile = ("{\"display_name\":\"" + TEXT + "\"}").getBytes(ISO_8859_1);

        cem.request("PUT", "/v1/me/profile", profile, "Content-Type", "application/json; charset=klingon")
                .expect(400, "BAD_CONTENT_TYPE");
        cem.request("PUT", "/v1/me/profile", profile, "Content-Type", "application/json; charset=latin1");

        assertThat(cem.get("/v1/me/profile").text("display_name")).isEqualTo(TEXT);
    }

    @Test
    void headGetsTheHeadersOfGet() {
        WebClient dan = web.register("dan");
        for (String path : List.of("/v1/info", "/v1/me", "/v1/inbox", "/v1/openapi.json", "/v1/queues/none")) {
            WebResponse head = dan.request("HEAD", path, "");
            WebResponse get = dan.get(path);

            head.expect(get.status());
            assertThat(head.header("Content-Type")).isEqualTo(get.header("Content-Type"));
            assertThat(head.header("Content-Length")).isEqualTo(get.header("Content-Length"));
        }
        for (String stream : List.of("/v1/events", "/v1/signals")) {
            assertThat(dan.request("HEAD", stream, "").expect(200).header("Content-Type"))
                    .startsWith("text/event-stream");
            web.request("HEAD", stream, "").expect(401);
        }
        dan.request("HEAD", "/v1/inbox/ack", "").expect(405);
    }

    @Test
    void aRefusalSaysWhatToChange() {
        WebClient eva = web.register("eva");

        WebResponse form = web.post("/v1/peers", "name=fay").expect(400);
        assertThat(form.text("detail")).contains("form data");
        assertThat(form.text("hint")).contains("JSON object");
        assertThat(eva.get("/v1/me", "Cookie", "c=" + "x".repeat(9_000))
                        .expect(431)
                        .text("hint"))
                .contains("cookies");
        assertThat(eva.send("eva", "x", "Content-Type", "text/plain; a=" + "b".repeat(200))
                        .expect(400)
                        .text("hint"))
                .contains("header");
    }

    private static WebResponse send(WebClient sender, String to, byte[] body, String contentType) {
        return sender.request("POST", "/v1/conversations/" + to + "/messages", body, "Content-Type", contentType);
    }
}
