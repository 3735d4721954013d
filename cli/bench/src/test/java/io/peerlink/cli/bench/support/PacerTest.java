package io.peerlink.cli.bench.support;

import static io.peerlink.testing.Timeouts.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;

final class PacerTest {
    @Test
    void reportsMissedCalls() throws InterruptedException {
        AtomicLong calls = new AtomicLong();
        CountDownLatch behind = new CountDownLatch(1);
        // Each call takes a thousand times the interval.
        Pacer pacer = new Pacer(1_000_000, due -> {
            calls.incrementAndGet();
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(1));
            if (System.nanoTime() - due > TimeUnit.MILLISECONDS.toNanos(1_100)) {
                behind.countDown();
            }
        });
        assertThat(behind.await(PATIENCE.toSeconds(), TimeUnit.SECONDS)).isTrue();

        assertThat(pacer.stop()).isGreaterThan(1_000_000);
        assertThat(calls).hasValueLessThan(1_000_000);
    }

    @Test
    void missesNoCallsAtASustainableRate() throws InterruptedException {
        CountDownLatch calls = new CountDownLatch(20);
        Pacer pacer = new Pacer(100, due -> calls.countDown());
        assertThat(calls.await(PATIENCE.toSeconds(), TimeUnit.SECONDS)).isTrue();

        assertThat(pacer.stop()).isZero();
    }
}
