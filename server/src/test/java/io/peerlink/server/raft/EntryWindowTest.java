package io.peerlink.server.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.server.config.ConfigLoader;
import io.peerlink.server.config.ServerConfig;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class EntryWindowTest {
    private static final long INTERVAL_NANOS = 10_000_000;
    private final ServerConfig.Raft settings =
            ConfigLoader.load(Optional.empty(), Map.of()).raft();
    private long nowMs = 1_000;
    private final EntryWindow window = new EntryWindow(settings, () -> Instant.ofEpochMilli(nowMs));

    /** Sends an entry in each interval for as long as the window allows it. */
    private int fill(boolean full, int extraEntries, long bytes) {
        while (window.waitNanos(full, extraEntries, INTERVAL_NANOS) != EntryWindow.UNTIL_FINISHED) {
            window.sent(bytes);
            nowMs += 10;
        }
        return window.entries();
    }

    @Test
    void nearbyRoutersPipelineOnlyFullEntries() {
        assertThat(fill(false, 0, 1)).isEqualTo(1);
        assertThat(fill(true, 0, 1)).isEqualTo(settings.batchesInFlight());
    }

    @Test
    void distantRoutersPipelineSmallEntries() {
        assertThat(fill(false, 16, 1)).isEqualTo(settings.batchesInFlight() + 16);
        window.finished(1);
        assertThat(window.waitNanos(false, 16, INTERVAL_NANOS)).isZero();
    }

    @Test
    void distanceDoesNotRaiseTheBytesInFlight() {
        assertThat(fill(true, 16, settings.batchBytes())).isEqualTo(settings.batchesInFlight());
    }

    @Test
    void clockThatIsSetBackDelaysNoEntry() {
        window.sent(1);
        nowMs += 4;
        assertThat(window.waitNanos(false, 16, INTERVAL_NANOS)).isEqualTo(6_000_000);
        nowMs -= 500;
        assertThat(window.waitNanos(false, 16, INTERVAL_NANOS)).isZero();
    }
}
