package io.peerlink.integration.torture.nemesis;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Waits for conditions. */
public final class Waiting {
    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

    private static final long POLL_NANOS_MAX = TimeUnit.SECONDS.toNanos(1);

    /** A query of the routers opens connections and checks signatures, so constant polling would slow down what it waits for. */
    private static final int PAUSE_FACTOR = 4;

    private Waiting() {}

    /** Thrown when a condition is not met in time. */
    public static final class WaitTimeoutException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        public WaitTimeoutException(String what, Duration limit) {
            super("not within " + limit.toSeconds() + " s: " + what);
        }
    }

    /** Returns true if the condition is met in time. The longer a check takes, the longer the pause before the next. */
    public static boolean isMetWithin(Duration limit, BooleanSupplier condition) {
        long deadline = System.nanoTime() + limit.toNanos();
        while (true) {
            long start = System.nanoTime();
            if (condition.getAsBoolean()) {
                return true;
            }
            long now = System.nanoTime();
            if (now >= deadline) {
                return false;
            }
            LockSupport.parkNanos(Math.max(POLL_NANOS, Math.min(POLL_NANOS_MAX, PAUSE_FACTOR * (now - start))));
        }
    }

    /** Waits until the condition is true, and throws if it times out. */
    public static void until(String what, Duration limit, BooleanSupplier condition) {
        if (!isMetWithin(limit, condition)) {
            throw new WaitTimeoutException(what, limit);
        }
    }

    /** Waits until there is a value, and throws if it times out. */
    public static <T> T value(String what, Duration limit, Supplier<Optional<T>> source) {
        List<T> found = new ArrayList<>();
        until(what, limit, () -> source.get().map(found::add).isPresent());
        return found.get(0);
    }

    /** Sleeps. Use it only where the elapsed time is itself the goal, such as a fault's duration. */
    static void pass(Duration time) {
        isMetWithin(time, () -> false);
    }
}
