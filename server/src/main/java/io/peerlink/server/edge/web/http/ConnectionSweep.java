package io.peerlink.server.edge.web.http;

import io.netty.util.concurrent.EventExecutor;
import io.peerlink.server.config.ServerConfig;
import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the periodic checks of all connections of one event loop from one timer, so that the loop's wake-ups do not grow with its
 * connections. Without connections, it has no timer. Call it on that event loop.
 */
final class ConnectionSweep {
    /** A check may write a ping, so the loop serves its sockets after this many. */
    static final int CHECKS_PER_TURN = 256;

    private static final Logger LOGGER = LoggerFactory.getLogger(ConnectionSweep.class);
    /** Pings and heartbeats need this precision, however long the configured timeouts are. */
    private static final Duration PERIOD_MAX = Duration.ofMillis(2_500);

    private final EventExecutor loop;
    private final long periodNanos;
    private final Set<Runnable> checks = new HashSet<>();
    private boolean scheduled;

    ConnectionSweep(EventExecutor loop, ServerConfig.Connections limits) {
        this.loop = loop;
        this.periodNanos = Collections.min(List.of(
                        limits.handshakeTimeout().dividedBy(4), limits.idle().dividedBy(4), PERIOD_MAX))
                .toNanos();
    }

    long periodNanos() {
        return periodNanos;
    }

    void add(Runnable check) {
        checks.add(check);
        if (!scheduled) {
            scheduleNext();
        }
    }

    void remove(Runnable check) {
        checks.remove(check);
    }

    private void scheduleNext() {
        scheduled = !checks.isEmpty();
        if (scheduled) {
            // A copy, because connections open and close during a sweep.
            loop.schedule(() -> run(List.copyOf(checks).iterator()), periodNanos, TimeUnit.NANOSECONDS);
        }
    }

    private void run(Iterator<Runnable> due) {
        try {
            for (int count = 0; count < CHECKS_PER_TURN && due.hasNext(); count++) {
                Runnable check = due.next();
                if (checks.contains(check)) {
                    check.run();
                }
            }
        } catch (RuntimeException e) {
            LOGGER.warn("failed to check a web connection", e);
        } finally {
            if (due.hasNext()) {
                // Unlike an executed task, a scheduled one waits for the loop's next turn.
                loop.schedule(() -> run(due), 0, TimeUnit.NANOSECONDS);
            } else {
                scheduleNext();
            }
        }
    }
}
