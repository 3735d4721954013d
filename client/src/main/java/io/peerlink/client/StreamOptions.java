package io.peerlink.client;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The settings of a {@link MessageStream}. Immutable. */
public final class StreamOptions {
    private final @Nullable Instant startedAt;
    private final @Nullable Duration timeout;

    private StreamOptions(@Nullable Instant startedAt, @Nullable Duration timeout) {
        this.startedAt = startedAt;
        this.timeout = timeout;
    }

    /** Returns the settings of an attempt that starts when its stream is opened, and that waits without a limit. */
    public static StreamOptions defaults() {
        return new StreamOptions(null, null);
    }

    /**
     * Returns a copy for an attempt that started before its first chunk was known. An attempt supersedes all attempts with the same
     * idempotency key that started earlier.
     */
    public StreamOptions withStart(Instant time) {
        return new StreamOptions(time, timeout);
    }

    /** Returns a copy that limits how long the stream retries its first chunk, and how long an edit waits for room in a full inbox. */
    public StreamOptions withTimeout(Duration limit) {
        return new StreamOptions(startedAt, limit);
    }

    Optional<Instant> startedAt() {
        return Optional.ofNullable(startedAt);
    }

    Optional<Duration> timeout() {
        return Optional.ofNullable(timeout);
    }
}
