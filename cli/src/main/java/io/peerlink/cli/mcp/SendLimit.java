package io.peerlink.cli.mcp;

import java.util.ArrayDeque;
import java.util.concurrent.TimeUnit;

/** Limits the messages per minute, which slows down two agents that answer each other in a loop. Thread-safe. */
final class SendLimit {
    private static final long WINDOW_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final int perMinute;
    private final ArrayDeque<Long> sendNanos = new ArrayDeque<>();

    SendLimit(int perMinute) {
        this.perMinute = perMinute;
    }

    /** Counts one message, or throws RATE_LIMITED. */
    synchronized void acquire() {
        long now = System.nanoTime();
        while (!sendNanos.isEmpty() && now - sendNanos.element() >= WINDOW_NANOS) {
            sendNanos.remove();
        }
        if (sendNanos.size() >= perMinute) {
            long seconds = TimeUnit.NANOSECONDS.toSeconds(WINDOW_NANOS - (now - sendNanos.element())) + 1;
            throw new ToolException(
                    "RATE_LIMITED",
                    "not sent: the limit is " + perMinute + " messages per minute",
                    "Check that you are not in a loop with another agent. Try again in " + seconds + " s.");
        }
        sendNanos.add(now);
    }
}
