package io.peerlink.server.edge.notification;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.google.protobuf.ByteString;
import java.time.Duration;

/** The users who are using one of their devices, as their apps report it. Thread-safe. */
final class Activity {
    /** An app reports every 30 s. */
    private static final Duration VALIDITY = Duration.ofSeconds(45);

    private static final int USERS_MAX = 100_000;

    private record Report(ByteString device, long untilMs) {}

    private final Cache<String, Report> byUser = Caffeine.newBuilder()
            .expireAfterWrite(VALIDITY)
            .maximumSize(USERS_MAX)
            .executor(Runnable::run)
            .build();

    void started(String peer, ByteString device, long nowMs) {
        byUser.put(peer, new Report(device, nowMs + VALIDITY.toMillis()));
    }

    /** Returns true if this device had made the user's last report. */
    boolean ended(String peer, ByteString device) {
        Report last = byUser.getIfPresent(peer);
        return last != null && last.device().equals(device) && byUser.asMap().remove(peer, last);
    }

    /** Returns the time until which the user counts as active; it may have passed. */
    long untilMs(String peer) {
        Report last = byUser.getIfPresent(peer);
        return last == null ? 0 : last.untilMs();
    }
}
