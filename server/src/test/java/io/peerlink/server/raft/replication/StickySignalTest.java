package io.peerlink.server.raft.replication;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.apache.ratis.util.AwaitForSignal;
import org.junit.jupiter.api.Test;

final class StickySignalTest {
    @Test
    void earlySignalsEndExactlyOneWait() throws InterruptedException {
        AwaitForSignal signal = new StickySignal();
        signal.signal();
        signal.signal();

        assertThat(signal.await(1, TimeUnit.MILLISECONDS)).isTrue();
        assertThat(signal.await(1, TimeUnit.MILLISECONDS)).isFalse();
    }

    /** If this fails after a Ratis upgrade, StickySignal is no longer needed. */
    @Test
    void ratisDropsEarlySignals() throws InterruptedException {
        AwaitForSignal signal = new AwaitForSignal("appender");
        signal.signal();

        assertThat(signal.await(1, TimeUnit.MILLISECONDS)).isFalse();
    }
}
