package io.peerlink.integration.sdk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.peerlink.client.ErrorCode;
import io.peerlink.client.MessageStream;
import io.peerlink.client.OutgoingMessage;
import io.peerlink.client.PeerLinkClient;
import io.peerlink.client.PeerLinkException;
import io.peerlink.integration.support.CommandResult;
import io.peerlink.integration.support.InProcessRouter;
import io.peerlink.integration.support.SdkFixture;
import io.peerlink.integration.support.ShellProcess;
import io.peerlink.integration.support.TestIssuer;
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
    static final InProcessRouter ROUTER =
            InProcessRouter.own(SHOP.config("sends-per-minute = 30"), "limits.body-bytes = 2000");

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
