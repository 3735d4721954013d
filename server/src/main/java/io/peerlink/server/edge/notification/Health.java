package io.peerlink.server.edge.notification;

import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Whether a push service or the mail relay works. Only failures for two users in a row pause it, because one user can choose an endpoint or
 * an address that always fails. Thread-safe.
 */
final class Health {
    private static final Logger LOGGER = LoggerFactory.getLogger(Health.class);

    private final String name;
    private final Backoff pause = new Backoff(Duration.ofMinutes(1));
    /** The user of the first failure since the last success. */
    private @Nullable String failedFor;

    /** The cause, if the last attempt failed. */
    private @Nullable String error;

    /** @param name for the log */
    Health(String name) {
        this.name = name;
    }

    /** Returns 0 if an attempt may start, and otherwise when to ask again. After a pause, it admits one attempt and starts the next pause. */
    synchronized long admit(long nowMs) {
        long untilMs = pause.untilMs();
        if (untilMs > nowMs) {
            return untilMs;
        }
        if (untilMs != 0) {
            pause.failed(nowMs, Duration.ZERO);
        }
        return 0;
    }

    /** Records a failure after which the attempt is repeated. */
    synchronized void failed(String peer, String cause, long nowMs, Duration retryAfter) {
        refused(cause);
        if (failedFor == null) {
            failedFor = peer;
        } else if (!failedFor.equals(peer)) {
            pause.failed(nowMs, retryAfter);
        }
    }

    /** Records a failure that is not retried. */
    synchronized void refused(String cause) {
        if (error == null) {
            LOGGER.warn("{} fails: {}", name, cause);
        }
        error = cause;
    }

    synchronized void succeeded() {
        if (error != null) {
            LOGGER.info("{} works again", name);
        }
        error = null;
        failedFor = null;
        pause.succeeded();
    }

    /** Describes the last attempt if it failed. */
    synchronized Optional<String> failure() {
        return Optional.ofNullable(error).map(cause -> name + " fails: " + cause);
    }
}
