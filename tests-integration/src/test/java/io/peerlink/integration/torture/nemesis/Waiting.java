package io.peerlink.integration.torture.nemesis;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** Waits for conditions. */
public final class Waiting {
    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

    private Waiting() {}

    /** Thrown when a condition is not met in time. */
    public static final class WaitTimeoutException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        public WaitTimeoutException(String what, Duration limit) {
            super("not within " + limit.toSeconds() + " s: " + what);
        }
    }

    /** Returns true if the condition is met in time. */
    public static boolean isMetWithin(Duration limit, BooleanSupplier condition) {
        long deadline = System.nanoTime() + limit.toNanos();
        boolean holds = condition.getAsBoolean();
        while (!holds && System.nanoTime() < deadline) {
            LockSupport.parkNanos(POLL_NANOS);
            holds = condition.getAsBoolean();
        }
        return holds;
    }

    /** Waits until the condition is true, and throws if it times out. */
    public static void until(String what, Duration limit, BooleanSupplier condition) {
        if (!isMetWithin(limit, condition)) {
            throw new WaitTimeoutException(what, limit);
        }
    }

    /** Sleeps. Use it only where the elapsed time is itself the goal, such as a fault's duration. */
    static void pass(Duration time) {
        isMetWithin(time, () -> false);
    }
}
