package io.peerlink.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class IdleGcTriggerTest {
    private final AtomicLong commands = new AtomicLong();
    private final AtomicBoolean worthwhile = new AtomicBoolean(true);
    private final AtomicLong collections = new AtomicLong();
    private final IdleGcTrigger collection =
            new IdleGcTrigger(commands::get, worthwhile::get, collections::incrementAndGet);

    @Test
    void collectsOnTickWhenIdle() {
        periods(10, 100);
        periods(2, 0);
        assertThat(collections).hasValue(0);

        periods(1, 1);
        assertThat(collections).hasValue(1);
    }

    @Test
    void doesNotCollectWithoutTicks() {
        periods(1, 100);
        periods(100, 0);

        assertThat(collections).hasValue(0);
    }

    @Test
    void briefLullDoesNotCountAsIdle() {
        for (int i = 0; i < 10; i++) {
            periods(1, 100);
            periods(1, 0);
            periods(1, 1);
        }
        assertThat(collections).hasValue(0);
    }

    @Test
    void doesNotCollectIfHeapHasBarelyGrown() {
        worthwhile.set(false);
        periods(10, 0);
        periods(1, 1);

        assertThat(collections).hasValue(0);
    }

    private void periods(int periods, int commandsEach) {
        for (int i = 0; i < periods; i++) {
            commands.addAndGet(commandsEach);
            collection.run();
        }
    }
}
