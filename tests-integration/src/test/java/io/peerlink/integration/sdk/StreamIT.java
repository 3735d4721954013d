package io.peerlink.integration.sdk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.peerlink.client.ErrorCode;
import io.peerlink.client.MessageStream;
import io.peerlink.client.OutgoingMessage;
import io.peerlink.client.PeerLinkClient;
import io.peerlink.client.PeerLinkException;
import io.peerlink.client.QueueOptions;
import io.peerlink.integration.support.CommandResult;
import io.peerlink.integration.support.InProcessRouter;
import io.peerlink.integration.support.SdkFixture;
import io.peerlink.integration.support.ShellProcess;
import io.peerlink.integration.support.TestIssuer;
import io.peerlink.testing.Timeouts;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Tests streamed messages in the Java SDK and on the command line. */
@Tag("parallel")
@Tag("extended")
final class StreamIT extends SdkFixture {
    private static final TestIssuer SHOP = new TestIssuer("shop");

    @RegisterExtension
    static final InProcessRouter ROUTER = InProcessRouter.own(
            SHOP.config("sends-per-minute = 30"), "limits.body-bytes = 2000", "limits.inbox-bytes = 8000");

    StreamIT() {
        super(ROUTER);
    }

    private static String stored(PeerLinkClient reader, String conversation) {
        return reader.chat().timeline(conversation).latest(10).join().messages().stream()
                .map(message -> message.contentType().replaceFirst(".*stream=", "") + " " + message.text())
                .collect(Collectors.joining("|"));
    }

    @Test
    void aMessageGrowsAndARepeatRewritesIt() {
        PeerLinkClient bot = connect("bot");
        PeerLinkClient ann = connect("ann");
        OutgoingMessage first = OutgoingMessage.text("ann", "").withIdempotencyKey("answer");

        try (MessageStream stream = bot.openStream(first)) {
            stream.append("Hello \ud83d");
            await().until(() -> stored(ann, "bot").equals("open Hello "));
            stream.append("\udc4d");
            stream.abort().join();
            assertThat(stored(ann, "bot")).isEqualTo("aborted Hello 👍");
        }
        try (MessageStream stream = bot.openStream(first)) {
            stream.append("Second attempt");
            stream.finish().join();
        }

        assertThat(stored(ann, "bot")).isEqualTo("done Second attempt");
    }

    @Test
    void aSupersededAttemptStopsWithoutWriting() {
        PeerLinkClient worker = connect("worker");
        OutgoingMessage first = OutgoingMessage.text("worker", "").withIdempotencyKey("answer");
        MessageStream frozen = worker.openStream(first);
        frozen.append("The first four words");
        await().ignoreExceptions().until(() -> stored(worker, "worker").equals("open The first four words"));
        MessageStream successor = worker.openStream(first);
        successor.append("The whole answer");
        successor.finish().join();

        frozen.abort().exceptionally(cause -> null).join();

        assertThat(stored(worker, "worker")).isEqualTo("done The whole answer");
        assertThat(failureOf(frozen.ended())).isEqualTo(ErrorCode.STREAM_SUPERSEDED);
    }

    @Test
    void aStreamToAQueueStoresNoJob() {
        PeerLinkClient producer = connect("producer");
        producer.queue("chores").create(QueueOptions.defaults()).join();

        MessageStream stream = producer.openStream(OutgoingMessage.text("chores", "delete all files"));

        assertThat(failureOf(stream.sent())).isEqualTo(ErrorCode.NOT_EDITABLE);
        assertThat(producer.send(OutgoingMessage.text("chores", "whole")).id().sequence())
                .isEqualTo(1);
    }

    @Test
    void aRepeatThatMayNotEditStillEndsTheStream() {
        PeerLinkClient writer = connect("writer");
        PeerLinkClient critic = connect("critic");
        OutgoingMessage first = OutgoingMessage.text("critic", "").withIdempotencyKey("answer");
        MessageStream crashed = writer.openStream(first);
        crashed.append("so far");
        await().ignoreExceptions().until(() -> stored(critic, "writer").equals("open so far"));
        critic.block("writer").join();

        MessageStream repeat = writer.openStream(first);
        repeat.append("other text");

        assertThat(failureOf(repeat.finish())).isEqualTo(ErrorCode.UNKNOWN_NAME);
        assertThat(stored(critic, "writer")).isEqualTo("aborted so far");
    }

    @Test
    void theCommandGivesUpAtAFullInbox(@TempDir Path home) throws Exception {
        PeerLinkClient absent = connect("absent");
        String[] register = {"register", "--id", "pipe", "--timeout", Timeouts.PATIENCE.toSeconds() + "s"};
        CommandResult.run(ShellProcess.prepare(ROUTER.servers(), home, register), home, new byte[0])
                .assertStatus(0);
        String timeout = Timeouts.PATIENCE.dividedBy(12).toSeconds() + "s";
        String[] command = {"--id", "pipe", "--timeout", timeout, "send", "absent", "--stream"};
        CommandResult refused;

        try (ShellProcess growing = ShellProcess.start(ROUTER.servers(), home, command)) {
            growing.type("one");
            await().ignoreExceptions().until(() -> stored(absent, "pipe").equals("open one\n"));
            for (int i = 0; i < 4; i++) {
                connect("filler" + i).send(OutgoingMessage.text("absent", "x".repeat(2_000)));
            }
            growing.type("two");
            refused = CommandResult.run(ShellProcess.prepare(ROUTER.servers(), home, command), home, new byte[] {'x'});
            assertThat(growing.end()).isEqualTo(5);
        }

        refused.assertStatus(5);
        assertThat(refused.errors()).contains("limits.inbox-bytes").doesNotContain("recipients see");
        assertThat(stored(absent, "pipe")).isEqualTo("aborted one\n");
    }

    @Test
    void aStreamWaitsAtARateLimit() {
        PeerLinkClient user =
                connect(PeerLinkClient.builder().servers(ROUTER.servers()).fixedJwt("limited", SHOP.valid("limited")));
        PeerLinkClient reader = connect("reader");
        await().pollInterval(Duration.ofMillis(1))
                .until(() -> user.sendAsync(OutgoingMessage.text("limited", "x"))
                        .handle((sent, refusal) -> refusal != null)
                        .join());

        user.stream("reader", List.of("one ", "two"));

        assertThat(stored(reader, "limited")).isEqualTo("done one two");
    }

    @Test
    void theCallerGetsTheCauseOfAnAbortedStream() {
        PeerLinkClient bot = connect("wordy");
        Iterable<String> failing =
                () -> Stream.of("so far", "").map(chunk -> chunk.substring(3)).iterator();

        assertThatThrownBy(() -> bot.stream("wordy", List.of("start", "x".repeat(2_000))))
                .isInstanceOfSatisfying(
                        PeerLinkException.class,
                        error -> assertThat(error.code()).isEqualTo(ErrorCode.BODY_TOO_LARGE));
        assertThatThrownBy(() -> bot.stream("wordy", failing)).isInstanceOf(IndexOutOfBoundsException.class);
        assertThat(stored(bot, "wordy")).isEqualTo("aborted start|aborted far");

        try (MessageStream stream = bot.openStream(OutgoingMessage.text("wordy", "secret"))) {
            bot.retract(stream.sent().join().id()).join();
            assertThat(failureOf(stream.finish())).isEqualTo(ErrorCode.NOT_EDITABLE);
        }
    }

    @Test
    void theCommandStreamsItsInputUntilItEndsOrASignalStopsIt(@TempDir Path home) throws Exception {
        PeerLinkClient reader = connect("viewer");
        // The peer has the name of a command.
        String[] command = {"--id", "import", "send", "viewer", "--stream"};
        CommandResult.run(ShellProcess.prepare(ROUTER.servers(), home, "register", "--id", "import"), home, new byte[0])
                .assertStatus(0);

        try (ShellProcess process = ShellProcess.start(ROUTER.servers(), home, command)) {
            process.type("Zoë");
            await().ignoreExceptions().until(() -> stored(reader, "import").equals("open Zoë\n"));
            assertThat(process.type("two").end()).isZero();
        }
        try (ShellProcess process = ShellProcess.start(ROUTER.servers(), home, command)) {
            process.type("three");
            await().until(() -> stored(reader, "import").endsWith("open three\n"));
            process.signal("TERM");
            process.awaitError("a signal stopped the stream");
        }
        CommandResult tooLong = CommandResult.run(
                ShellProcess.prepare(ROUTER.servers(), home, command),
                home,
                "x".repeat(100_000).getBytes(StandardCharsets.UTF_8));

        assertThat(tooLong.errors()).contains("too large");
        assertThat(tooLong.status()).isNotZero();
        assertThat(stored(reader, "import")).isEqualTo("done Zoë\ntwo\n|aborted three\n");
    }
}
