package io.peerlink.cli.command.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import io.peerlink.cli.PeerLinkCli;
import io.peerlink.cli.error.ExitCode;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.junit.jupiter.api.Test;

final class ClusterStatusCommandTest {
    /** Simulates {@code cluster status --watch | grep -m1 LEADER}, which waits for a leader. */
    @Test
    void watchEndsWhenTheOutputIsClosed() {
        PrintStream console = System.out;
        System.setOut(new PrintStream(
                new OutputStream() {
                    @Override
                    public void write(int one) throws IOException {
                        throw new IOException("Broken pipe");
                    }
                },
                true,
                StandardCharsets.UTF_8));
        try {
            int result = assertTimeoutPreemptively(
                    Duration.ofSeconds(30),
                    () -> PeerLinkCli.execute("cluster", "status", "--watch", "--servers", "127.0.0.1:1"));
            assertThat(result).isEqualTo(ExitCode.UNAVAILABLE.number());
        } finally {
            System.setOut(console);
        }
    }
}
