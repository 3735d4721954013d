package io.peerlink.cli;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

final class PeerLinkCliTest {
    @Test
    void debugAfterTheCommandPrintsAStackTrace() {
        assertThat(errorsOf("send", "--id", "no-key-of-this-name", "bob", "hi"))
                .contains("error: NOT_REGISTERED")
                .doesNotContain("\tat io.peerlink.cli");
        assertThat(errorsOf("send", "--debug", "--id", "no-key-of-this-name", "bob", "hi"))
                .contains("error: NOT_REGISTERED", "\tat io.peerlink.cli");
    }

    @Test
    void outOfRangePortIsAUsageError() {
        for (String[] command : new String[][] {{"cluster", "status"}, {"cluster", "members"}, {"top", "--once"}}) {
            String[] line = Arrays.copyOf(command, command.length + 2);
            line[command.length] = "--servers";
            line[command.length + 1] = "127.0.0.1:99999";
            assertThat(errorsOf(line))
                    .as("%s", (Object) command)
                    .isEqualTo("error: USAGE '127.0.0.1:99999' is not host:port with a port from 1 to 65535\n");
        }
    }

    /** 0.0.0.0 is not a loopback address, but a connection to it stays on this machine. */
    @Test
    void remotePlainTextRequiresInsecure() {
        String[] command = {"cluster", "members", "--servers", "127.0.0.1:1,0.0.0.0:1", "--timeout", "200ms"};
        assertThat(errorsOf(command))
                .contains("error: USAGE refusing to connect to 0.0.0.0:1 without TLS", "hint: add --ca FILE");
        String[] insecure = Arrays.copyOf(command, command.length + 1);
        insecure[command.length] = "--insecure";
        assertThat(errorsOf(insecure)).contains("error: UNAVAILABLE");
    }

    @Test
    void usageErrorsAreReadable() {
        assertThat(errorsOf("pending", "--id", "x", "--timeout", "-5s"))
                .startsWith("error: USAGE Invalid value for option '--timeout': '-5s' is not a duration;")
                .doesNotContain("Exception");
        assertThat(errorsOf("send", "--id", "x", "bob", "-f", "/")).isEqualTo("error: USAGE / is a directory\n");
        assertThat(errorsOf("cluster", "status", "--ca", "/nonexistent"))
                .contains("error: USAGE file not found: /nonexistent", "hint: set --ca (or PEERLINK_CA) to");
        assertThat(errorsOf("admin", "invites", "--operator", "no-operator-of-this-name"))
                .contains("error: BAD_IDENTITY no key for operator no-operator-of-this-name")
                .contains("hint: create one with peerlink operator init no-operator-of-this-name");
        assertThat(errorsOf("operator", "show", "no-operator-of-this-name"))
                .contains("hint: create one with peerlink operator init");
        assertThat(errorsOf("register", "new-keys-are-made-after-this", "--invite-file", "/nonexistent"))
                .contains("error: USAGE cannot read the invite code from /nonexistent");
    }

    @Test
    void jsonOutputAlsoAppliesToErrors() {
        assertThat(errorsOf("send", "-o", "json", "--id", "no-key-of-this-name", "bob", "hi"))
                .startsWith("{\"type\":\"error\",\"code\":\"NOT_REGISTERED\",\"message\":\"no key for ")
                .endsWith("\"}\n");
        assertThat(errorsOf("send", "--ttl", "soon", "bob", "hi", "-o", "json"))
                .as("the output format follows the invalid option")
                .startsWith("{\"type\":\"error\",\"code\":\"USAGE\"");
        assertThat(errorsOf("send", "-o", "json", "--no-such-option"))
                .startsWith("{\"type\":\"error\",\"code\":\"USAGE\",")
                .endsWith("\"hint\":\"peerlink send --help\"}\n");
    }

    @Test
    void helpGroupsTheCommandsByTask() {
        assertThat(outputOf("--help"))
                .containsSubsequence("Send and receive:", "  send ", "Operate a cluster:", "  doctor ", "Exit codes")
                .doesNotContain("Commands:");
        assertThat(outputOf("queue", "--help")).contains("Commands:", "  pause ");
    }

    @Test
    void usageHintsNameTheRightHelp() {
        assertThat(errorsOf("stauts", "bob")).contains("error: USAGE unknown command stauts", "did you mean status");
        assertThat(errorsOf("xyzzy")).contains("error: USAGE unknown command xyzzy", "hint: ");
        assertThat(errorsOf("group", "invite")).contains("hint: peerlink group invite --help");
        assertThat(PeerLinkCli.execute("group", "invite", "--help")).isZero();
        assertThat(errorsOf("send", "--no-such-option", "bob", "x")).contains("hint: peerlink send --help");
        assertThat(errorsOf("--no-such-option")).contains("Unknown option", "hint: peerlink help");
    }

    @Test
    void everyCommandHasADescription() {
        assertThat(PeerLinkCli.execute("send", "--help")).isZero();
        assertThat(PeerLinkCli.execute("cluster", "add", "-h")).isZero();
        assertThat(PeerLinkCli.execute("--version")).isZero();
    }

    @Test
    void subcommandHelpOmitsInheritedText() {
        for (String[] command : new String[][] {{"help", "history"}, {"help", "group"}, {"admin", "lock", "--help"}}) {
            assertThat(outputOf(command))
                    .as("%s", (Object) command)
                    .contains("exit codes: peerlink help")
                    .doesNotContain("bin/cluster start", "--servers", "outcome unknown");
        }
        assertThat(outputOf("help", "history")).contains("--before");
        assertThat(outputOf("help")).contains("bin/cluster start", "--servers", "outcome unknown");
    }

    @Test
    void helpReflowsParagraphsButNotExamples() {
        assertThat(HelpTexts.paragraphs("One", "two.%n", "  three", "  four", "Five", "six"))
                .containsExactly("One two.%n", "  three", "  four", "Five six");
    }

    private static String outputOf(String... arguments) {
        PrintStream console = System.out;
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        System.setOut(new PrintStream(output, true, StandardCharsets.UTF_8));
        try {
            assertThat(PeerLinkCli.execute(arguments)).isZero();
        } finally {
            System.setOut(console);
        }
        return output.toString(StandardCharsets.UTF_8);
    }

    private static String errorsOf(String... arguments) {
        Logger root = (Logger) LoggerFactory.getLogger(org.slf4j.Logger.ROOT_LOGGER_NAME);
        Level level = root.getLevel();
        PrintStream console = System.err;
        ByteArrayOutputStream errors = new ByteArrayOutputStream();
        System.setErr(new PrintStream(errors, true, StandardCharsets.UTF_8));
        try {
            PeerLinkCli.execute(arguments);
        } finally {
            System.setErr(console);
            root.setLevel(level);
        }
        return errors.toString(StandardCharsets.UTF_8);
    }
}
