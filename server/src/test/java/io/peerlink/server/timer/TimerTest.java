package io.peerlink.server.timer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class TimerTest {
    private final ScheduledThreadPoolExecutor thread = new ScheduledThreadPoolExecutor(1);
    private final AtomicInteger steps = new AtomicInteger();

    @AfterEach
    void stop() {
        thread.shutdownNow();
    }

    @Test
    void pollRunsFromAnEventUntilItsStepHasNothingToWatch() throws Exception {
        OnDemandPoll poll = new OnDemandPoll(thread, 1, () -> steps.incrementAndGet() < 3);
        assertAsleep();

        poll.wake();

        await().until(() -> steps.get() == 3);
        assertAsleep();
    }

    @Test
    void eventDuringTheLastStepCausesAnother() throws Exception {
        AtomicReference<Runnable> event = new AtomicReference<>(() -> {});
        OnDemandPoll poll = new OnDemandPoll(thread, 1, () -> {
            event.getAndSet(() -> {}).run();
            steps.incrementAndGet();
            return false;
        });
        event.set(poll::wake);

        poll.wake();

        await().until(() -> steps.get() == 2);
        assertAsleep();
    }

    @Test
    void failedStepRunsAgain() {
        new OnDemandPoll(thread, 1, this::failOnce).wake();

        await().until(() -> steps.get() == 2);
    }

    @Test
    void failedPeriodicTaskRunsAgain() {
        Periodic.startNow(thread, 1, this::failOnce);

        await().until(() -> steps.get() > 2);
    }

    private boolean failOnce() {
        if (steps.incrementAndGet() == 1) {
            throw new IllegalStateException("planned failure");
        }
        return false;
    }

    private void assertAsleep() throws Exception {
        assertThat(thread.submit(() -> thread.getQueue().size()).get()).isZero();
    }
}
