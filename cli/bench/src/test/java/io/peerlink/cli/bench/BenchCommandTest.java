package io.peerlink.cli.bench;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import io.peerlink.cli.PeerLinkCli;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

final class BenchCommandTest {
    @Test
    void benchmarksThatDisturbRoutersRefuseAnExistingCluster() {
        assertThat(errorsOf("bench", "failover", "--servers", "127.0.0.1:1"))
                .contains(
                        "error: USAGE failover stops routers, so it runs only on its own temporary cluster",
                        "hint: omit --servers");
        assertThat(errorsOf("bench", "send", "--servers", "127.0.0.1:1", "--round-trip", "2ms"))
                .contains("USAGE --round-trip needs the benchmark's own cluster");
    }

    @Test
    void benchOnlineNamesTheInvalidOption() {
        assertThat(errorsOf("bench", "online", "--users", "1")).contains("USAGE --users must be 2 to");
        assertThat(errorsOf("bench", "online", "--storm-users", "5"))
                .contains("USAGE --storm-users needs --fault storm");
        assertThat(errorsOf("bench", "online", "--fault", "storm", "--storm-users", "1001"))
                .contains("USAGE --storm-users must be 1 to --users");
        assertThat(errorsOf("bench", "online", "--duration", "0s")).contains("USAGE --duration must be 1s to 1h");
        assertThat(errorsOf("bench", "online", "--rate", "20000", "--duration", "1h"))
                .contains("hint: lower --rate");
        assertThat(errorsOf("bench", "online", "--users", "2", "--distribution", "/nonexistent"))
                .contains("USAGE --distribution /nonexistent must contain bin/peerlink-server");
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
