package io.peerlink.cli.local;

import io.peerlink.cli.error.CliException;
import io.peerlink.cli.error.ExitCode;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/** Waits for a condition by polling it every {@value #POLL_MS} ms on the calling thread. */
public final class Polling {
    private static final long POLL_MS = 10;

    private Polling() {}

    /** Returns true if the condition became true within the limit. */
    public static boolean atMost(Duration limit, BooleanSupplier condition) throws InterruptedException {
        return atMost(limit, Duration.ofMillis(POLL_MS), condition);
    }

    /** Polls at another interval, for a condition whose cost would disturb a measurement. */
    public static boolean atMost(Duration limit, Duration interval, BooleanSupplier condition)
            throws InterruptedException {
        long deadline = System.nanoTime() + limit.toNanos();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() > deadline) {
                return false;
            }
            Thread.sleep(interval.toMillis());
        }
        return true;
    }

    /**
     * Waits until the condition is true.
     *
     * @throws CliException if the limit passes; the message includes {@code what}
     */
    public static void until(String what, Duration limit, BooleanSupplier condition) throws InterruptedException {
        if (!atMost(limit, condition)) {
            throw new CliException(
                    ExitCode.FAILED, "STUCK", "timed out after " + limit.toSeconds() + " s waiting for " + what, "");
        }
    }
}
