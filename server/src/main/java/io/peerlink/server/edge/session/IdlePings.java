package io.peerlink.server.edge.session;

import java.time.Duration;
import java.util.random.RandomGenerator;

/** Chooses how long an idle client should wait until its next ping. */
final class IdlePings {
    /** Below this number, pings cost little, and clients keep their own short intervals. */
    private static final int SESSIONS_MIN = 1_000;
    /** This makes about 100 pings per second in total, until the interval reaches its maximum. */
    private static final long MS_PER_SESSION = 10;
    /** Clients that attached together, as after a failover, would otherwise keep pinging together. */
    private static final double JITTER = 0.2;

    private IdlePings() {}

    /** Returns at most {@code max}, or 0 to leave the interval to the client. */
    static int intervalMs(int sessions, Duration max, RandomGenerator random) {
        if (sessions < SESSIONS_MIN) {
            return 0;
        }
        return (int) (Math.min(sessions * MS_PER_SESSION, max.toMillis()) * (1 - JITTER * random.nextDouble()));
    }
}
