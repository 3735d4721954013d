package io.peerlink.server.edge.query;

import io.peerlink.statemachine.MemoryBudget;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Limits each peer's concurrent queries and the memory that their responses hold.
 *
 * <p>A query counts while it is queued and until the client has read the response. A peer may hold fewer response bytes
 * than remain free, the same rule as in {@code FairQueue}. One peer that reads no responses therefore gets half of the
 * budget, and n such peers get one share each and leave one share for all others. Thread-safe.
 */
final class QueryLimiter {
    /** The default limit of concurrent calls on one connection. */
    static final int PER_PEER_MAX = 100;

    static final long ANSWER_BYTES_MAX = MemoryBudget.fit(64L << 20);

    private final Map<String, Peer> byPeer = new HashMap<>();
    private long bytes;

    /** One peer's usage. */
    private static final class Peer {
        private int queries;
        private long bytes;
    }

    /** The permit of one query. It is held until the query has finished and the client has released it. */
    final class Query {
        private final String name;
        private long answerBytes;
        private boolean finished;
        private boolean clientGone;

        private Query(String name) {
            this.name = name;
        }

        /** Returns true if the client is still waiting. */
        boolean isWanted() {
            synchronized (QueryLimiter.this) {
                return !clientGone;
            }
        }

        /** Returns true if the peer is below its share of the budget. The response itself may exceed that share. */
        boolean hasRoom() {
            synchronized (QueryLimiter.this) {
                Peer peer = byPeer.get(name);
                return peer == null || peer.bytes < ANSWER_BYTES_MAX - bytes;
            }
        }

        /** Records that the query finished with a response of this size. Call it once. */
        void answered(long size) {
            synchronized (QueryLimiter.this) {
                finished = true;
                if (clientGone) {
                    // Free the slot only now. Otherwise a client could exceed the limit by cancelling its queries.
                    free();
                } else {
                    answerBytes = size;
                    of(name).bytes += size;
                    bytes += size;
                }
            }
        }

        /** Records that the client has read the response or cancelled. Idempotent. */
        void release() {
            synchronized (QueryLimiter.this) {
                if (clientGone) {
                    return;
                }
                clientGone = true;
                bytes -= answerBytes;
                of(name).bytes -= answerBytes;
                if (finished) {
                    free();
                }
            }
        }

        private void free() {
            Peer peer = of(name);
            peer.queries--;
            if (peer.queries == 0) {
                byPeer.remove(name);
            }
        }
    }

    private Peer of(String peer) {
        return byPeer.computeIfAbsent(peer, name -> new Peer());
    }

    /** Acquires a permit. Returns empty if the peer has reached its limit. */
    synchronized Optional<Query> begin(String peer) {
        Peer of = of(peer);
        if (of.queries >= PER_PEER_MAX) {
            return Optional.empty();
        }
        of.queries++;
        return Optional.of(new Query(peer));
    }
}
