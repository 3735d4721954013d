package io.peerlink.client.callback;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

final class CallbackThreadsTest {
    private static final long TIMEOUT_SECONDS = 30;

    private final CallbackThreads threads = new CallbackThreads();

    @Test
    void tasksMayWaitForOneAnother() throws InterruptedException {
        int count = 50;
        CountDownLatch allStarted = new CountDownLatch(count);
        CountDownLatch done = new CountDownLatch(count);
        for (int i = 0; i < count; i++) {
            threads.execute(() -> {
                allStarted.countDown();
                awaitQuietly(allStarted);
                done.countDown();
            });
        }
        assertThat(done.await(TIMEOUT_SECONDS, TimeUnit.SECONDS)).isTrue();
    }

    @Test
    void eachTaskRunsOnceWithConcurrentSubmitters() throws InterruptedException {
        int submitters = 4;
        int each = 50_000;
        AtomicInteger runs = new AtomicInteger();
        CountDownLatch done = new CountDownLatch(submitters * each);
        for (int i = 0; i < submitters; i++) {
            new Thread(() -> {
                        for (int task = 0; task < each; task++) {
                            threads.execute(() -> {
                                runs.incrementAndGet();
                                done.countDown();
                            });
                        }
                    })
                    .start();
        }
        assertThat(done.await(TIMEOUT_SECONDS, TimeUnit.SECONDS)).isTrue();
        assertThat(runs).hasValue(submitters * each);
    }

    @Test
    void throwingTaskDoesNotAffectOtherTasks() throws InterruptedException {
        Set<Thread> failed = ConcurrentHashMap.newKeySet();
        CountDownLatch done = new CountDownLatch(100);
        for (int i = 0; i < 100; i++) {
            threads.execute(() -> {
                Thread.currentThread().setUncaughtExceptionHandler((thread, e) -> failed.add(thread));
                throw new IllegalStateException("on purpose");
            });
            threads.execute(done::countDown);
        }
        assertThat(done.await(TIMEOUT_SECONDS, TimeUnit.SECONDS)).isTrue();
        assertThat(failed).isNotEmpty();
    }

    @Test
    void retriesThreadCreationWithoutAnotherSubmission() throws InterruptedException {
        AtomicInteger refused = new AtomicInteger();
        CountDownLatch done = new CountDownLatch(1);
        CallbackThreads few = new CallbackThreads(task -> {
            if (refused.getAndIncrement() < 2) {
                throw new OutOfMemoryError("unable to create native thread");
            }
            task.run();
        });

        few.execute(done::countDown);

        assertThat(done.await(TIMEOUT_SECONDS, TimeUnit.SECONDS)).isTrue();
    }

    private static void awaitQuietly(CountDownLatch latch) {
        try {
            assertThat(latch.await(TIMEOUT_SECONDS, TimeUnit.SECONDS)).isTrue();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
