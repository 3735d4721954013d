package io.peerlink.server.edge.web.routes;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** The end of a wait. A call that is repeated after a failover waits only for the remaining time. */
record Deadline(long nanos) {
    static Deadline after(Duration time) {
        return new Deadline(System.nanoTime() + time.toNanos());
    }

    int remainingMs() {
        return (int) Math.max(0, TimeUnit.NANOSECONDS.toMillis(nanos - System.nanoTime()));
    }

    boolean hasPassed() {
        return remainingMs() == 0;
    }
}
