package io.peerlink.client.session;

import io.peerlink.client.ErrorCode;
import io.peerlink.client.PeerLinkException;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Notes the attaches of one search that routers refuse because of a limit, so that the client can name the cause. Thread-safe. */
final class LimitRefusals {
    /** The search finds a router with room sooner than this. */
    private static final long REPORT_NANOS = TimeUnit.SECONDS.toNanos(2);
    /** A search retries more often than this. */
    private static final long RECENT_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final LongSupplier nanoTime;
    private @Nullable PeerLinkException latest;
    private long firstNanos;
    private long latestNanos;
    private boolean reported;

    LimitRefusals(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    synchronized void clear() {
        latest = null;
        reported = false;
    }

    /** Returns true once per search, when the routers have kept refusing for lack of room. A rate limit passes by itself. */
    synchronized boolean record(PeerLinkException error) {
        boolean noRoom = error.code() == ErrorCode.OVERLOADED || error.code() == ErrorCode.TOO_MANY_SESSIONS;
        if (!noRoom && error.code() != ErrorCode.RATE_LIMITED) {
            return false;
        }
        latestNanos = nanoTime.getAsLong();
        firstNanos = latest == null ? latestNanos : firstNanos;
        latest = error;
        boolean due = noRoom && !reported && latestNanos - firstNanos >= REPORT_NANOS;
        reported |= due;
        return due;
    }

    synchronized Optional<PeerLinkException> recent() {
        return Optional.ofNullable(latest).filter(_ -> nanoTime.getAsLong() - latestNanos < RECENT_NANOS);
    }
}
