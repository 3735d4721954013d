package io.peerlink.server.edge.query;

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
    /** As many as one connection may have by default. */
    static final int PER_PEER_MAX = 100;

    static final long ANSWER_BYTES_MAX = 64L << 20;

    private final Map<String, Peer> byPeer = new HashMap<>();
    private long bytes;

    /** What one peer has. */
    private static final class Peer {
        private int queries;
        private long bytes;
    }

    /** One query, until nobody works on it and its client has left it. */
    final class Query {
        private final String name;
        private long answerBytes;
        private boolean finished;
        private boolean clientGone;

        private Query(String name) {
            this.name = name;
        }

        /** Whether the client still waits for it. */
        boolean isWanted() {
            synchronized (QueryLimiter.this) {
                return !clientGone;
            }
        }

        /** Whether there is room for an answer. It may go beyond. */
        boolean hasRoom() {
            synchronized (QueryLimiter.this) {
                Peer peer = byPeer.get(name);
                return peer == null || peer.bytes < ANSWER_BYTES_MAX - bytes;
            }
        }

        /** The work for it has ended, and an answer of this size is about to be sent. To be called once. */
        void answered(long size) {
            synchronized (QueryLimiter.this) {
                finished = true;
                if (clientGone) {
                    // Whoever asks and goes would otherwise have as many worked on as he likes.
                    free();
                } else {
                    answerBytes = size;
                    of(name).bytes += size;
                    bytes += size;
                }
            }
        }

        /** The client has its answer, or wants none. Idempotent. */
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

    /** A query of this peer; empty if it has as many as it may. */
    synchronized Optional<Query> begin(String peer) {
        Peer of = of(peer);
        if (of.queries >= PER_PEER_MAX) {
            return Optional.empty();
        }
        of.queries++;
        return Optional.of(new Query(peer));
    }
}
