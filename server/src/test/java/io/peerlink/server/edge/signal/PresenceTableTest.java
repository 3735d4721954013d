package io.peerlink.server.edge.signal;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class PresenceTableTest {
    private final PresenceTable table = new PresenceTable();

    @Test
    void aPeerGoesOfflineFiveSecondsAfterItsLastConnection() {
        assertThat(table.connect("ann")).isTrue();
        assertThat(table.connect("ann")).isFalse();
        table.disconnect("ann", 1_000);
        assertThat(table.expire(60_000)).isEmpty();

        table.disconnect("ann", 60_000);
        assertThat(table.expire(64_999)).isEmpty();
        assertThat(table.connect("ann"))
                .as("a reconnect does not change presence")
                .isFalse();
        table.disconnect("ann", 70_000);

        assertThat(table.expire(75_000)).containsExactly("ann");
        assertThat(table.of("ann").getLastSeenMs()).isEqualTo(70_000);
    }
}
