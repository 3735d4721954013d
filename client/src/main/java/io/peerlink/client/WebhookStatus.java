package io.peerlink.client;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * A webhook's settings, and the results of its posts since the current leader was elected.
 *
 * @param url the endpoint
 * @param notifyAfter empty if the webhook delivers the inbox
 * @param paused whether the endpoint has responded with 410, the token that set it was revoked, or the cluster is on hold
 * @param backlog the inbox entries to deliver, or the peers with a notification that is due
 * @param failures the failed posts since the last success
 * @param lastError why the last failed post failed
 * @param lastErrorAt when it failed
 * @param lastSuccessAt the time of the last 2xx response
 * @param nextAttemptAt present while the webhook waits after a failure
 * @param untilRead true if it reports unread messages, even confirmed ones
 * @param threads true if it also reports the unread replies in followed threads
 */
public record WebhookStatus(
        String url,
        Optional<Duration> notifyAfter,
        boolean paused,
        long backlog,
        int failures,
        Optional<String> lastError,
        Optional<Instant> lastErrorAt,
        Optional<Instant> lastSuccessAt,
        Optional<Instant> nextAttemptAt,
        boolean untilRead,
        boolean threads) {}
