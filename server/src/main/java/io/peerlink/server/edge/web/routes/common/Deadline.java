package io.peerlink.server.edge.web.routes.common;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** The end of a wait. A call that is repeated after a failover waits only for the remaining time. */
public record Deadline(long nanos) {
    public static Deadline after(Duration time) {
        return new Deadline(System.nanoTime() + time.toNanos());
    }

    public int remainingMs() {
        return (int) Math.max(0, TimeUnit.NANOSECONDS.toMillis(nanos - System.nanoTime()));
    }

    public boolean hasPassed() {
        return remainingMs() == 0;
    }
}
