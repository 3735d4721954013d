package io.peerlink.cli.bench.load;

import io.peerlink.cli.bench.support.Pacer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/** Generates messages on one thread, at a fixed rate or as fast as a window of outstanding messages allows. */
final class WindowedLoad {
    private static final Duration DRAIN_MAX = Duration.ofSeconds(30);

    /** At this rate the pacer is always behind, so only the window limits the load. */
    private static final int UNPACED = 1_000_000_000;

    /** @param rate messages per second; 0 means as fast as the window allows */
    record Plan(int inFlight, int rate, int size, Duration warmUp, Duration time) {}

    private final Plan plan;
    private final Semaphore window;
    private final AtomicLong completed = new AtomicLong();
    private long missed;

    WindowedLoad(Plan plan) {
        this.plan = plan;
        this.window = new Semaphore(plan.inFlight());
    }

    /**
     * Runs the warm-up and the measurement, and then waits up to 30 seconds for the outstanding messages.
     *
     * @param send sends one message and receives its scheduled time. It must lead to one call of {@link #complete}.
     * @return whether every message completed
     */
    boolean run(LongConsumer send, List<LoadMeter> meters, Consumer<String> progress) throws InterruptedException {
        boolean paced = plan.rate() > 0;
        try (Pacer pacer = new Pacer(paced ? plan.rate() : UNPACED, due -> {
            if (acquire()) {
                send.accept(paced ? due : System.nanoTime());
            }
        })) {
            watch(plan.warmUp(), progress);
            meters.forEach(LoadMeter::open);
            watch(plan.time(), progress);
            meters.forEach(LoadMeter::close);
            long behind = pacer.stop();
            missed = paced ? behind : 0;
        }
        return window.tryAcquire(plan.inFlight(), DRAIN_MAX.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** Frees a message's slot in the window. Thread-safe. */
    void complete() {
        completed.incrementAndGet();
        window.release();
    }

    /** Returns the number of messages by which a finished run fell short of its rate. */
    long missed() {
        return missed;
    }

    private boolean acquire() {
        try {
            window.acquire();
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private void watch(Duration time, Consumer<String> progress) throws InterruptedException {
        long end = System.nanoTime() + time.toNanos();
        for (long left = time.toNanos(); left > 0; left = end - System.nanoTime()) {
            long before = completed.get();
            TimeUnit.NANOSECONDS.sleep(Math.min(left, TimeUnit.SECONDS.toNanos(1)));
            progress.accept((completed.get() - before) + " in the last second");
        }
    }
}
