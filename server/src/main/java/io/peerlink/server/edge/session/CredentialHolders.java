package io.peerlink.server.edge.session;

import io.peerlink.server.edge.auth.Principal;
import io.peerlink.statemachine.Effect;
import io.peerlink.statemachine.Rejection;
import java.util.Comparator;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Indexes streams and waiting calls by their credential, and ends them when it is revoked or expires. Thread-safe, and never blocks. */
final class CredentialHolders {
    private static final Logger LOGGER = LoggerFactory.getLogger(CredentialHolders.class);

    private final AtomicLong ids = new AtomicLong();
    private final Map<String, Set<Holder>> byPeer = new ConcurrentHashMap<>();
    private final Set<Holder> byExpiry =
            new ConcurrentSkipListSet<>(Comparator.<Holder>comparingLong(holder -> holder.principal.expiresAtMs())
                    .thenComparingLong(holder -> holder.id));

    /** One stream or call. Its owner must release it when it ends. */
    final class Holder {
        private final long id = ids.incrementAndGet();
        private final Principal principal;
        private final Consumer<Rejection> onEnd;
        private volatile long incarnation;

        private Holder(Principal principal, Consumer<Rejection> onEnd) {
            this.principal = principal;
            this.onEnd = onEnd;
            this.incarnation = principal.incarnation();
        }

        void attached(long sessionIncarnation) {
            incarnation = sessionIncarnation;
        }

        /** Idempotent. */
        void release() {
            byPeer.computeIfPresent(
                    principal.peer(), (peer, holders) -> holders.remove(this) && holders.isEmpty() ? null : holders);
            byExpiry.remove(this);
        }

        private void end(Rejection reason) {
            release();
            try {
                onEnd.accept(reason);
            } catch (RuntimeException e) {
                // The apply thread calls this, and a failing transport must not halt it.
                LOGGER.warn("failed to end a session of {}", principal.peer(), e);
            }
        }
    }

    Holder add(Principal principal, Consumer<Rejection> onEnd) {
        Holder holder = new Holder(principal, onEnd);
        byPeer.compute(principal.peer(), (peer, holders) -> {
            Set<Holder> all = holders == null ? ConcurrentHashMap.newKeySet(1) : holders;
            all.add(holder);
            return all;
        });
        if (principal.expiresAtMs() != 0) {
            byExpiry.add(holder);
        }
        return holder;
    }

    void end(Effect.AccessEnded ended) {
        // The order of identity hashes would differ between runs of a simulation.
        byPeer.getOrDefault(ended.peer(), Set.of()).stream()
                .filter(holder -> holder.principal.tokenHash().startsWith(ended.tokenId()))
                .filter(holder -> ended.sparedIncarnation() == 0 || holder.incarnation != ended.sparedIncarnation())
                .sorted(Comparator.comparingLong(holder -> holder.id))
                .forEach(holder -> holder.end(ended.reason()));
    }

    void endExpired(long nowMs) {
        for (Holder holder : byExpiry) {
            if (!holder.principal.hasExpired(nowMs)) {
                return;
            }
            holder.end(Rejection.BAD_TOKEN);
        }
    }
}
