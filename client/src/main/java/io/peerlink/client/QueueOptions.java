package io.peerlink.client;

import java.time.Duration;

/**
 * The settings of a work queue. {@link WorkQueue#create} fails with BAD_QUEUE_SETTINGS if one is out of range.
 *
 * @param maxAttempts after this many failed attempts, a job becomes a dead letter: 1 to 1,000
 * @param lease how long a job stays with a worker that has stopped responding: 1 second to 12 hours
 * @param backoff the delay after the first failed attempt: 1 ms to 1 hour. It doubles up to 5 minutes or its first value,
 *     whichever is longer.
 * @param isPrivate true if only invited peers can join
 * @param blockOnDead true if a dead letter holds its order key until it is retried or purged
 */
public record QueueOptions(int maxAttempts, Duration lease, Duration backoff, boolean isPrivate, boolean blockOnDead) {
    /** Creates the settings of a queue whose dead letters release their order keys. */
    public QueueOptions(int maxAttempts, Duration lease, Duration backoff, boolean isPrivate) {
        this(maxAttempts, lease, backoff, isPrivate, false);
    }

    /** Returns a public queue with 5 attempts, a lease of 30 seconds and a backoff of 1 second. */
    public static QueueOptions defaults() {
        return new QueueOptions(5, Duration.ofSeconds(30), Duration.ofSeconds(1), false);
    }

    /** Returns a copy with another attempt limit. */
    public QueueOptions withMaxAttempts(int attempts) {
        return new QueueOptions(attempts, lease, backoff, isPrivate, blockOnDead);
    }

    /** Returns a copy with another lease time. */
    public QueueOptions withLease(Duration time) {
        return new QueueOptions(maxAttempts, time, backoff, isPrivate, blockOnDead);
    }

    /** Returns a copy with another delay after the first failed attempt. */
    public QueueOptions withBackoff(Duration first) {
        return new QueueOptions(maxAttempts, lease, first, isPrivate, blockOnDead);
    }

    /** Returns a copy for a private or a public queue. Invite peers with {@link PeerLinkClient#manage}. */
    public QueueOptions withPrivate(boolean invitedOnly) {
        return new QueueOptions(maxAttempts, lease, backoff, invitedOnly, blockOnDead);
    }

    /** Returns a copy in which a dead letter holds or releases its order key. */
    public QueueOptions withBlockOnDead(boolean block) {
        return new QueueOptions(maxAttempts, lease, backoff, isPrivate, block);
    }
}
