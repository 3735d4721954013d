package io.peerlink.cli.shell;

import static io.peerlink.testing.Timeouts.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.peerlink.cli.output.OutputFormat;
import io.peerlink.cli.output.Printer;
import io.peerlink.cli.output.Theme;
import io.peerlink.client.ConnectionEvent;
import io.peerlink.client.ConnectionListener;
import io.peerlink.client.ErrorCode;
import io.peerlink.client.GroupChange;
import io.peerlink.client.MessageId;
import io.peerlink.client.OutgoingMessage;
import io.peerlink.client.PeerLinkClient;
import io.peerlink.client.PeerLinkException;
import io.peerlink.client.ReadMark;
import io.peerlink.client.Receipt;
import io.peerlink.client.ReceiptListener;
import io.peerlink.client.SendReceipt;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help.Ansi;

/** Tests the shell in plain mode against a scripted client. */
final class PipedShellTest {
    private final List<String> lines = new CopyOnWriteArrayList<>();
    private final ScriptedPeer peer = new ScriptedPeer();

    @Test
    void originalCommandsPrintTheirLinesInAnyCase() throws IOException {
        int exit = run("", "REGISTER Alice", "send_msg bob hello", "Create_Group g", "JOIN_GROUP g", "leave_group g");

        assertThat(lines)
                .containsSubsequence("Registered alice", "Group g created", "Joined g", "Left g")
                // The scripted peer completes a send on a separate thread.
                .containsSubsequence("Registered alice", "Sent", "Delivered to bob")
                .hasSize(6);
        assertThat(exit).isZero();
        assertThat(peer.sent).containsExactly("bob: hello");
        assertThat(peer.closed).isTrue();
    }

    @Test
    void knownNameAttachesAtOnce() throws IOException {
        peer.hasKey = true;

        run("alice", "SEND_MSG bob hello");

        assertThat(lines).containsExactly("Sent", "Delivered to bob");
    }

    @Test
    void unknownNameWaitsForRegister() throws IOException {
        peer.hasKey = true;
        peer.refusal = new PeerLinkException(ErrorCode.NOT_REGISTERED, "nobody", "", false);

        int exit = run("alice", "SEND_MSG bob hello");

        assertThat(lines).containsExactly("error: NOT_REGISTERED not registered here yet (line 1)");
        assertThat(exit).isEqualTo(3);
    }

    @Test
    void suggestsRegisterOnlyForAnUnregisteredName() throws IOException {
        peer.hasKey = true;
        ShellSession shell = session();
        for (ErrorCode code : List.of(ErrorCode.NOT_REGISTERED, ErrorCode.WRONG_KEY)) {
            peer.refusal = new PeerLinkException(code, "so it is", "do that", false);
            shell.attachIfRegistered("alice");
            lines.add(shell.nextStep("alice"));
        }
        int exit = run("alice", "SEND_MSG bob hello");

        assertThat(lines)
                .containsExactly(
                        "Not registered here yet: type REGISTER",
                        "error: WRONG_KEY so it is",
                        "do that",
                        "error: WRONG_KEY so it is",
                        "error: WRONG_KEY so it is (line 1)");
        assertThat(exit).isEqualTo(7);
    }

    @Test
    void aShellThatStartsDuringAnOutageAttachesByItself() {
        peer.hasKey = true;
        peer.refusal = new PeerLinkException(ErrorCode.UNAVAILABLE, "no leader", "", true);
        try (ShellSession shell = session()) {
            shell.attachIfRegistered("alice");

            peer.refusal = null;

            await().until(() -> shell.attached().isPresent());
            assertThat(shell.exitCode().number()).isZero();
        }
    }

    @Test
    void aScriptThatNeverReachesTheClusterFails() throws IOException {
        peer.hasKey = true;
        peer.refusal = new PeerLinkException(ErrorCode.UNAVAILABLE, "no leader", "", true);

        assertThat(run("alice", "")).isEqualTo(5);
        assertThat(lines).containsExactly("error: UNAVAILABLE no leader");
    }

    @Test
    void continuesAfterErrorsAndExitsWithTheFirstCode() throws IOException {
        int exit = run(
                "alice", "REGISTER", "NONSENSE", "SEND_MSG", "SEND_MSG ghost boo", "SEND_MSG bob hello", "QUIT", "X");

        assertThat(lines)
                .containsExactly(
                        "Registered alice",
                        "error: USAGE unknown command NONSENSE (line 2)",
                        "error: USAGE usage: SEND_MSG TO TEXT (line 3)",
                        "error: UNKNOWN_NAME no such peer (line 4)",
                        "Sent",
                        "Delivered to bob");
        assertThat(exit).isEqualTo(2);
    }

    @Test
    void usageAndHelpAreReadableOnAColourTerminal() throws IOException {
        System.setProperty("picocli.ansi", "true");
        try {
            run("", "SEND_MSG", "HELP");
        } finally {
            System.clearProperty("picocli.ansi");
        }

        assertThat(lines)
                .startsWith("error: USAGE usage: SEND_MSG TO TEXT (line 1)")
                .hasSizeGreaterThan(20);
        assertThat(lines.subList(1, lines.size()))
                .allMatch(line -> line.matches("|[A-Z][a-z ]+:| {2}[A-Z].{26} {2}[A-Z].*") && line.length() <= 80);
    }

    @Test
    void helpListsEveryCommandOnceUnderItsSubject() throws IOException {
        run("", "HELP");

        List<String> words =
                lines.stream().map(line -> line.strip().split(" ", 2)[0]).toList();
        assertThat(words).containsSubsequence("Messages:", "SEND_MSG", "Groups:", "JOIN_GROUP", "Encryption:", "KEYS");
        assertThat(words)
                .filteredOn(word -> word.matches("[A-Z_]+"))
                .containsExactlyInAnyOrderElementsOf(Arrays.stream(ShellCommands.class.getDeclaredMethods())
                        .filter(method -> method.isAnnotationPresent(Command.class))
                        .map(method -> method.getAnnotation(Command.class).name())
                        .toList());
    }

    @Test
    void mistypedCommandGetsASuggestion() throws IOException {
        int exit = run("", "sned bob hi", "HISTROY bob", "join-grop g", "create g", "BAM", "x", "y".repeat(10_000));

        assertThat(lines)
                .containsExactly(
                        "error: USAGE unknown command sned; did you mean SEND? (line 1)",
                        "error: USAGE unknown command HISTROY; did you mean HISTORY? (line 2)",
                        "error: USAGE unknown command join-grop; did you mean JOIN_GROUP? (line 3)",
                        "error: USAGE unknown command create; did you mean CREATE_CHANNEL or CREATE_GROUP"
                                + " or CREATE_PRIVATE_GROUP or CREATE_QUEUE? (line 4)",
                        "error: USAGE unknown command BAM; did you mean BAN? (line 5)",
                        "error: USAGE unknown command x (line 6)",
                        "error: USAGE unknown command " + "y".repeat(10_000) + " (line 7)");
        assertThat(exit).isEqualTo(2);
    }

    @Test
    void secondIdentityInOneShellIsRefused() throws IOException {
        int exit = run("", "REGISTER alice", "REGISTER bob");

        assertThat(lines)
                .containsExactly(
                        "Registered alice", "error: CONFLICT this shell is already attached as alice (line 2)");
        assertThat(exit).isEqualTo(4);
    }

    @Test
    void leadingAtSignIsNotExpandedAsAFile(@TempDir Path directory) throws IOException {
        Path notes = Files.writeString(directory.resolve("notes"), "secret words");

        run("alice", "REGISTER", "SEND_MSG bob @" + notes);

        assertThat(peer.sent).containsExactly("bob: @" + notes);
    }

    @Test
    void encryptionCanBeToggled() throws IOException {
        run("alice", "REGISTER", "SEND_MSG bob 1", "encrypt ON", "SEND_MSG bob 2", "Encrypt off", "SEND_MSG bob 3");

        assertThat(peer.sent).containsExactly("bob: 1", "sealed bob: 2", "bob: 3");
        assertThat(lines).contains("Encryption is on", "Encryption is off");
    }

    @Test
    void namesAreCaseInsensitive() throws IOException {
        run("alice", "REGISTER", "READ TEAM", "READ Bob", "READ Team/5");

        assertThat(peer.marked).containsExactly("team", "alice~bob", "team/5");
    }

    @Test
    void shellReportsAnEndedSessionAndExits() throws Exception {
        peer.hasKey = true;
        ShellSession session = session();
        PeerLinkException refusal = new PeerLinkException(ErrorCode.NOT_REGISTERED, "nobody", "", false);
        // The pipe stays open and empty, so only the refusal can end the shell.
        try (PipedInputStream silence = new PipedInputStream(new PipedOutputStream())) {
            Printer printer = printer();
            CompletableFuture<Integer> exit =
                    CompletableFuture.supplyAsync(() -> ShellCommand.piped(session, silence, printer, "alice"));
            peer.attached.get(PATIENCE.toSeconds(), TimeUnit.SECONDS).onEvent(new ConnectionEvent.Refused(refusal));

            assertThat(exit.get(PATIENCE.toSeconds(), TimeUnit.SECONDS)).isEqualTo(3);
        }
        assertThat(lines).containsExactly("error: NOT_REGISTERED nobody");
    }

    @Test
    void aScriptWaitsOutTemporaryRefusalsAndKeepsItsOrder() throws IOException {
        peer.hasKey = true;
        peer.sendRefusals.add(refusal(ErrorCode.RATE_LIMITED, Duration.ofMillis(1)));
        peer.sendRefusals.add(refusal(ErrorCode.INBOX_FULL, Duration.ZERO));

        int exit = run("alice", "SEND_MSG bob one", "SEND_MSG bob two");

        assertThat(peer.sent).containsExactly("bob: one", "bob: two");
        assertThat(exit).isZero();
    }

    @Test
    void aScriptWaitsOnlyOnceForARefusalThatDoesNotEnd() {
        peer.hasKey = true;
        // One millisecond of patience allows at most one retry.
        ShellSession shell = new ShellSession(peer, Duration.ofMillis(1), printer(), event -> {});
        peer.sendRefusals.addAll(Collections.nCopies(100, refusal(ErrorCode.INBOX_FULL, Duration.ZERO)));
        byte[] script = "SEND_MSG bob hello\n".repeat(3).getBytes(StandardCharsets.UTF_8);

        int exit = ShellCommand.piped(shell, new ByteArrayInputStream(script), printer(), "alice");

        assertThat(lines).hasSize(3).allMatch(line -> line.startsWith("error: INBOX_FULL"));
        assertThat(peer.sendRefusals).hasSizeGreaterThanOrEqualTo(96);
        assertThat(exit).isEqualTo(5);
    }

    @Test
    void theEndOfTheSessionEndsTheWaitOfAScript() throws Exception {
        peer.hasKey = true;
        peer.sendRefusals.add(refusal(ErrorCode.RATE_LIMITED, Duration.ofHours(1)));
        byte[] script = "SEND_MSG bob hello\n".getBytes(StandardCharsets.UTF_8);
        CompletableFuture<Integer> exit = CompletableFuture.supplyAsync(
                () -> ShellCommand.piped(session(), new ByteArrayInputStream(script), printer(), "alice"));
        await().until(peer.sendRefusals::isEmpty);

        peer.attached
                .join()
                .onEvent(new ConnectionEvent.Refused(new PeerLinkException(ErrorCode.SUSPENDED, "for now", "", false)));

        assertThat(exit.get(PATIENCE.toSeconds(), TimeUnit.SECONDS)).isEqualTo(7);
    }

    private static PeerLinkException refusal(ErrorCode code, Duration retryAfter) {
        return new PeerLinkException(code, "not now", "", true, retryAfter, null);
    }

    @Test
    void requestTimeoutCoversALeaderChange() {
        assertThat(PeerSource.requestTimeout(Duration.ofSeconds(2))).isEqualTo(Duration.ofSeconds(30));
        assertThat(PeerSource.requestTimeout(Duration.ofSeconds(90))).isEqualTo(Duration.ofSeconds(90));
    }

    private Printer printer() {
        return new Printer(OutputFormat.PLAIN, true, new Theme(Ansi.OFF), lines::add);
    }

    private ShellSession session() {
        return new ShellSession(peer, Duration.ofSeconds(5), printer(), event -> {});
    }

    private int run(String ownName, String... commands) throws IOException {
        InputStream input = new ByteArrayInputStream(String.join("\n", commands).getBytes(StandardCharsets.UTF_8));
        return ShellCommand.piped(session(), input, printer(), ownName);
    }

    /** Sends succeed unless the recipient is a ghost; every send is delivered at once. */
    private static final class ScriptedPeer implements PeerSource {
        private final List<String> sent = new CopyOnWriteArrayList<>();
        private final List<String> marked = new CopyOnWriteArrayList<>();
        private final CompletableFuture<ConnectionListener> attached = new CompletableFuture<>();
        private final Queue<PeerLinkException> sendRefusals = new ConcurrentLinkedQueue<>();
        private boolean hasKey;
        private boolean closed;
        private volatile @Nullable PeerLinkException refusal;
        private ReceiptListener receipts = receipt -> {};
        private String name = "";

        @Override
        public boolean hasKey(String who) {
            return hasKey;
        }

        @Override
        public PeerLinkClient attach(String who, boolean register, ConnectionListener connections) {
            if (refusal != null) {
                throw refusal;
            }
            attached.complete(connections);
            name = who.toLowerCase(java.util.Locale.ROOT);
            return (PeerLinkClient) Proxy.newProxyInstance(
                    PeerLinkClient.class.getClassLoader(),
                    new Class<?>[] {PeerLinkClient.class},
                    (proxy, method, arguments) ->
                            answer(method.getName(), arguments == null ? new Object[0] : arguments));
        }

        private @Nullable Object answer(String method, Object[] arguments) {
            return switch (method) {
                case "name" -> name;
                case "onReceipt" -> {
                    receipts = (ReceiptListener) arguments[0];
                    yield null;
                }
                case "subscribe", "onNotice" -> null;
                case "drain" -> true;
                case "close" -> {
                    closed = true;
                    yield null;
                }
                case "sendAsync" -> send((OutgoingMessage) arguments[0]);
                case "conversation" ->
                    CompletableFuture.completedFuture(arguments[0].equals("team") ? "team" : "alice~" + arguments[0]);
                case "markRead" -> {
                    marked.add(arguments[0].toString());
                    yield CompletableFuture.completedFuture(new ReadMark("team", Instant.EPOCH));
                }
                case "createGroup", "joinGroup", "leaveGroup" ->
                    CompletableFuture.completedFuture(new GroupChange((String) arguments[0], Instant.EPOCH));
                default -> throw new AssertionError("not scripted: " + method);
            };
        }

        private CompletableFuture<SendReceipt> send(OutgoingMessage message) {
            if (message.to().equals("ghost")) {
                return CompletableFuture.failedFuture(
                        new PeerLinkException(ErrorCode.UNKNOWN_NAME, "no such peer", "", false));
            }
            PeerLinkException refused = sendRefusals.poll();
            if (refused != null) {
                return CompletableFuture.failedFuture(refused);
            }
            sent.add((message.isSealed() ? "sealed " : "") + message.to() + ": "
                    + new String(message.body(), java.nio.charset.StandardCharsets.UTF_8));
            MessageId id = new MessageId("alice~bob", sent.size());
            CompletableFuture<SendReceipt> outcome = new CompletableFuture<>();
            // The receipt overtakes the outcome, as it may between two threads: the shell must put them in order.
            Receipt receipt = new Receipt(
                    Receipt.Kind.DELIVERED,
                    "bob",
                    "alice~bob",
                    id.sequence(),
                    id.sequence(),
                    Instant.EPOCH,
                    Optional.empty(),
                    false);
            CompletableFuture.runAsync(() -> receipts.onReceipt(receipt))
                    .thenRun(() -> outcome.complete(new SendReceipt(id, Instant.EPOCH, 1)));
            return outcome;
        }
    }
}
