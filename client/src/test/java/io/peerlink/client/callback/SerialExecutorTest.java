package io.peerlink.client.callback;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class SerialExecutorTest {
    private static final long TIMEOUT_SECONDS = 30;

    private final AtomicInteger calls = new AtomicInteger();
    private final List<Integer> ran = new CopyOnWriteArrayList<>();
    private final CompletableFuture<Void> last = new CompletableFuture<>();

    /** Simulates a pool that cannot create a thread. The retry must not depend on another task being submitted. */
    @Test
    void retriesAfterItsExecutorFailed() throws Exception {
        Executor failsFirst = task -> {
            if (calls.getAndIncrement() == 0) {
                throw new OutOfMemoryError("unable to create native thread");
            }
            task.run();
        };

        runThree(new SerialExecutor(failsFirst));
    }

    /** Simulates {@link java.util.concurrent.ThreadPoolExecutor}, which can queue a task and then fail to create a thread. */
    @Test
    void staysSerialIfItsExecutorRunsATaskDespiteThrowing() throws Exception {
        CompletableFuture<Runnable> kept = new CompletableFuture<>();
        Executor keeps = task -> {
            if (kept.complete(task)) {
                throw new OutOfMemoryError("unable to create native thread");
            }
            new Thread(task, "lane").start();
        };
        CountDownLatch begun = new CountDownLatch(1);
        CompletableFuture<Void> mayEnd = new CompletableFuture<>();
        SerialExecutor lane = new SerialExecutor(keeps);
        lane.execute(() -> {
            begun.countDown();
            mayEnd.join();
            ran.add(1);
        });
        lane.execute(() -> ran.add(2));
        lane.execute(() -> last.complete(null));
        assertThat(begun.await(TIMEOUT_SECONDS, TimeUnit.SECONDS)).isTrue();

        kept.join().run();
        assertThat(ran).as("while the first one runs").isEmpty();
        mayEnd.complete(null);

        last.get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        assertThat(ran).containsExactly(1, 2);
    }

    private void runThree(SerialExecutor lane) throws Exception {
        lane.execute(() -> ran.add(1));
        lane.execute(() -> ran.add(2));
        lane.execute(() -> last.complete(null));

        last.get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        assertThat(ran).containsExactly(1, 2);
    }
}
