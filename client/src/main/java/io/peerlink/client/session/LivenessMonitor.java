package io.peerlink.client.session;

import java.util.concurrent.TimeUnit;

/**
 * Detects an unresponsive leader by timeout, since a frozen leader keeps its connections open.
 *
 * <p>Silence is measured from the last frame or, if later, from when a request or a Ping became outstanding. An idle
 * session pings only after a full timeout, or after the longer interval that a crowded router sets. A leader
 * that responds to Pings but completes no requests may have lost its majority; the session then probes for another
 * leader and keeps the stream.
 *
 * <p>On a slow link, a large message delays every frame behind it. The stream is therefore kept while bytes arrive on its connection.
 * During an upload, those bytes are the router's heartbeats.
 *
 * <p>Session thread only. Times are {@link System#nanoTime} values.
 */
final class LivenessMonitor {
    /** The action that the session must take. */
    enum Verdict {
        /** No action. */
        HEALTHY,
        /** Send a Ping. */
        PING,
        /** Search for another leader while keeping this stream. */
        PROBE,
        /** Close this stream. */
        DISCONNECT
    }

    /** Longer than a full flow control window takes at 64 kbit/s. Other calls' bytes must not hide a stuck stream for ever. */
    private static final long TRANSFER_NANOS_MAX = TimeUnit.MINUTES.toNanos(5);

    private static final long LATE_PONG_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private static final long KEEP_ALIVE_NANOS_MIN = TimeUnit.SECONDS.toNanos(10);
    /** Routers close a connection that sends nothing for 40 s, and their own pings can queue behind a download. */
    private static final long KEEP_ALIVE_NANOS_MAX = TimeUnit.SECONDS.toNanos(30);

    private final long timeoutNanos;
    private final long silenceLimitNanos;
    private long idlePingNanos;
    private boolean slow;
    private boolean pinged;
    private long pingNanos;
    private boolean pending;
    private long pendingSinceNanos;
    private long progressNanos;
    private long checkedNanos;

    /** {@code silenceLimitNanos} is the silence after which the stream is closed, and at least the timeout. */
    LivenessMonitor(long timeoutNanos, long silenceLimitNanos, long nowNanos) {
        this.silenceLimitNanos = silenceLimitNanos;
        this.timeoutNanos = timeoutNanos;
        this.checkedNanos = nowNanos;
        this.progressNanos = nowNanos;
    }

    /**
     * Returns the interval between checks. It stays well below a quarter of the timeout, because a longer gap is
     * treated as a pause of this process.
     */
    static long tickNanos(long timeoutNanos, boolean busy) {
        long part = timeoutNanos / (busy ? 16 : 8);
        return Math.clamp(part, 5_000_000, busy ? 100_000_000 : 250_000_000);
    }

    /** Sets the router's ping interval for idle sessions. */
    void setIdlePingNanos(long nanos) {
        idlePingNanos = nanos;
    }

    /** Returns how long the session may send nothing, even while frames arrive. */
    long keepAliveNanos() {
        return Math.clamp(idlePingNanos, KEEP_ALIVE_NANOS_MIN, KEEP_ALIVE_NANOS_MAX);
    }

    /** Records that outcomes arrived. */
    void progressed(long now) {
        progressNanos = now;
    }

    /** Records that a Ping was sent. */
    void pinged(long now) {
        pinged = true;
        pingNanos = now;
    }

    /** Returns true if the last check found a Ping delayed by a transfer that is making progress. */
    boolean isSlow() {
        return slow;
    }

    /**
     * Decides what the session must do now.
     *
     * @param lastFrameNanos when the last frame arrived
     * @param lastByteNanos when the last byte arrived on the connection
     * @param outcomesPending whether any request awaits an outcome
     */
    Verdict check(long now, long lastFrameNanos, long lastByteNanos, boolean outcomesPending) {
        long sinceCheck = now - checkedNanos;
        checkedNanos = now;
        if (sinceCheck > timeoutNanos / 4) {
            // This process was paused, so frames from the router may still be unread.
            pending = false;
            pinged = false;
        }
        if (outcomesPending && !pending) {
            pendingSinceNanos = now;
            progressNanos = now;
        }
        pending = outcomesPending;
        if (pinged && lastFrameNanos - pingNanos > 0) {
            pinged = false;
        }
        long silent = now - lastFrameNanos;
        if (pending) {
            silent = Math.min(silent, now - pendingSinceNanos);
        } else if (pinged) {
            silent = Math.min(silent, now - pingNanos);
        }
        boolean transferring = now - lastByteNanos <= silenceLimitNanos && silent < TRANSFER_NANOS_MAX;
        slow = pinged && transferring && lastByteNanos - pingNanos > 0 && now - pingNanos > LATE_PONG_NANOS;
        if (pending || pinged) {
            if (silent > silenceLimitNanos && !transferring) {
                return Verdict.DISCONNECT;
            }
            if (silent > timeoutNanos / 2) {
                return pinged ? Verdict.PROBE : Verdict.PING;
            }
            if (pending && now - progressNanos > timeoutNanos) {
                return Verdict.PROBE;
            }
        }
        boolean pingDue = silent > (pending ? timeoutNanos / 4 : Math.max(timeoutNanos, idlePingNanos));
        return pingDue && !pinged ? Verdict.PING : Verdict.HEALTHY;
    }
}
