package io.peerlink.integration.cli;

import static io.peerlink.testing.Timeouts.PATIENCE;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.peerlink.client.HistoryMessage;
import io.peerlink.client.OutgoingMessage;
import io.peerlink.client.PeerLinkClient;
import io.peerlink.client.admin.ClusterAdmin;
import io.peerlink.client.identity.Identity;
import io.peerlink.integration.support.CommandResult;
import io.peerlink.integration.support.InProcessRouter;
import io.peerlink.integration.support.ShellProcess;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The command line reads scripts, invite files and message bodies in the encodings that editors and shells write. */
@Tag("parallel")
@Tag("extended")
final class TextInputIT {
    private static final int OK = 0;
    private static final int USAGE = 2;
    private static final byte[] NO_INPUT = {};
    private static final AtomicInteger PEERS = new AtomicInteger();

    @RegisterExtension
    static final InProcessRouter ROUTER = InProcessRouter.own("access.registration = invite");

    private final String name = "peer" + PEERS.incrementAndGet();

    @TempDir
    private Path scratch;

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE"})
    @Tag("long")
    void anInviteFileAndAScriptWithAByteOrderMarkWork(Charset charset) throws Exception {
        Files.writeString(scratch.resolve("invite"), "\uFEFF" + invite() + "\r\n", charset);
        peerlink(NO_INPUT, "register", "--invite-file", "invite").assertStatus(OK);

        peerlink(("\uFEFFSEND_MSG " + name + " Grüße\r\n").getBytes(charset), "shell")
                .assertStatus(OK);

        assertThat(history()).extracting(HistoryMessage::text).containsExactly("Grüße");
    }

    @Test
    void aScriptWithAByteOrderMarkNeedsNoFinalLineEnd() throws Exception {
        connect().close();

        peerlink(("\uFEFFSEND_MSG " + name + " one\rSEND_MSG\u00A0" + name + "\u00A0two").getBytes(UTF_16LE), "shell")
                .assertStatus(OK);

        assertThat(history()).extracting(HistoryMessage::text).containsExactly("one", "two");
    }

    @Test
    void aLatin1LineOfAScriptIsRefusedAndTheOthersRun() throws Exception {
        connect().close();
        String script = "# Köln\nSEND_MSG " + name + " Grüße\nSEND_MSG " + name + " plain\n";

        CommandResult shell = peerlink(script.getBytes(ISO_8859_1), "shell").assertStatus(USAGE);

        assertThat(shell.output().lines().filter(line -> line.startsWith("error:")))
                .singleElement()
                .asString()
                .contains("not valid UTF-8", "(line 2)");
        assertThat(history()).extracting(HistoryMessage::text).containsExactly("plain");
    }

    @Test
    void sendRefusesLatin1FromAFileAPipeAndAnArgument() throws Exception {
        connect().close();
        byte[] latin1 = "Hello\nGrüße\n".getBytes(ISO_8859_1);
        Files.write(scratch.resolve("letter.txt"), latin1);
        ProcessBuilder argument = ShellProcess.prepare(ROUTER.servers(), scratch, "--id", name, "send", name);
        List<String> command = new ArrayList<>(List.of("bash", "-c", "exec \"$@\" $'Gr\\xfc\\xdfe'", "bash"));
        command.addAll(argument.command());

        assertThat(peerlink(NO_INPUT, "send", name, "-f", "letter.txt")
                        .assertStatus(USAGE)
                        .errors())
                .contains("letter.txt: line 2 is not valid UTF-8", "--content-type");
        assertThat(peerlink(latin1, "send", name, "-").assertStatus(USAGE).errors())
                .contains("standard input: line 2 is not valid UTF-8");
        assertThat(CommandResult.run(argument.command(command), scratch, NO_INPUT)
                        .assertStatus(USAGE)
                        .errors())
                .contains("not valid UTF-8");
        assertThat(history()).isEmpty();
    }

    @Test
    void sendLabelsEachBodyTruthfully() throws Exception {
        connect().close();
        byte[] binary = {(byte) 0x89, 'P', 'N', 'G', '\r', '\n', 0x1a, '\n', 0, 0};
        byte[] latin1 = "Grüße".getBytes(ISO_8859_1);
        Files.write(scratch.resolve("image.png"), binary);
        Files.writeString(scratch.resolve("windows.txt"), "\uFEFFGrüße\r\n", UTF_16LE);

        peerlink(NO_INPUT, "send", name, "-f", "image.png").assertStatus(OK);
        peerlink(NO_INPUT, "send", name, "-f", "windows.txt").assertStatus(OK);
        peerlink(latin1, "send", name, "-", "--content-type", "text/plain; charset=iso-8859-1")
                .assertStatus(OK);

        assertThat(history())
                .extracting(HistoryMessage::contentType, HistoryMessage::body)
                .containsExactly(
                        tuple("application/octet-stream", binary),
                        tuple(OutgoingMessage.TEXT, "Grüße\r\n".getBytes(UTF_8)),
                        tuple("text/plain; charset=iso-8859-1", latin1));
    }

    private CommandResult peerlink(byte[] input, String... arguments) throws IOException, InterruptedException {
        ProcessBuilder command = ShellProcess.prepare(ROUTER.servers(), scratch, arguments);
        command.environment().put("PEERLINK_ID", name);
        return CommandResult.run(command, scratch, input);
    }

    private static String invite() {
        return new ClusterAdmin(ROUTER.servers(), PATIENCE)
                .createInvite(Optional.empty(), Duration.ofHours(1))
                .code();
    }

    private PeerLinkClient connect() {
        return PeerLinkClient.builder()
                .servers(ROUTER.servers())
                .identity(Identity.loadOrCreate(scratch.resolve("peerlink"), name))
                .inviteCode(invite())
                .connectTimeout(PATIENCE)
                .build()
                .connect();
    }

    private List<HistoryMessage> history() {
        try (PeerLinkClient client = connect()) {
            // Send a marker message, so that the conversation exists even if the test sent nothing.
            long marker = client.send(OutgoingMessage.text(name, "marker")).id().sequence();
            return client.history(name + "~" + name, marker, 10).join().messages();
        }
    }
}
