package io.peerlink.cli.connect;

import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.client.ErrorCode;
import io.peerlink.client.PeerLinkException;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

@Isolated("replaces System.err")
final class ClusterWaitTest {
    @Test
    void quickConnectionPrintsNothing() {
        assertThat(notesWhenAvailableAfter(Duration.ofSeconds(1))).isEmpty();
    }

    @Test
    void slowStartDoesNotBlameTheCluster() {
        assertThat(notesWhenAvailableAfter(Duration.ofSeconds(5)))
                .containsExactly("note: waiting for the cluster", "note: connected to the cluster");
    }

    @Test
    void longWaitReportsItsReasonOnce() {
        assertThat(notesWhenAvailableAfter(Duration.ofMinutes(1)))
                .containsExactly(
                        "note: waiting for the cluster",
                        "note: still waiting for the cluster: no leader",
                        "note: connected to the cluster");
    }

    private static List<String> notesWhenAvailableAfter(Duration outage) {
        AtomicLong nanos = new AtomicLong();
        ByteArrayOutputStream errors = new ByteArrayOutputStream();
        PrintStream console = System.err;
        System.setErr(new PrintStream(errors, true, StandardCharsets.UTF_8));
        try {
            ClusterWait.untilAvailable(
                    limit -> {
                        if (nanos.addAndGet(limit.toNanos()) < outage.toNanos()) {
                            throw new PeerLinkException(ErrorCode.UNAVAILABLE, "no leader", "Try again later.", true);
                        }
                        return "attached";
                    },
                    new CompletableFuture<>(),
                    nanos::get);
        } finally {
            System.setErr(console);
        }
        return errors.toString(StandardCharsets.UTF_8).lines().toList();
    }
}
