package io.peerlink.client.session;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class EndpointBackoffTest {
    private final AtomicLong now = new AtomicLong();
    private final EndpointBackoff pauses = new EndpointBackoff(now::get, () -> 0.5);

    private long pauseMs(String address) {
        pauses.add(address);
        long ms = 0;
        while (!pauses.isOver(address)) {
            now.addAndGet(TimeUnit.MILLISECONDS.toNanos(10));
            ms += 10;
        }
        return ms;
    }

    @Test
    void delayDoublesUpToTheMaximum() {
        assertThat(List.of(
                        pauseMs("a:1"), pauseMs("a:1"), pauseMs("a:1"), pauseMs("a:1"), pauseMs("a:1"), pauseMs("a:1")))
                .containsExactly(250L, 500L, 1_000L, 2_000L, 4_000L, 4_000L);
        assertThat(pauseMs("b:1")).as("each address has its own delay").isEqualTo(250);
        pauses.clear();
        assertThat(pauseMs("a:1")).isEqualTo(250);
    }
}
