package io.peerlink.server.edge.query;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Queries that are not over: they wait, or their answer has not left, which is up to the client. So many of one peer, and of the
 * answers so many bytes: a peer may have less of them than is free, as with what waits for the log ({@code FairQueue}). One that
 * takes no answers gets half, n get a share each and leave one for the others. Any thread.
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
        private boolean worked;
        private boolean left;

        private Query(String name) {
            this.name = name;
        }

        /** Whether the client still waits for it. */
        boolean isWanted() {
            synchronized (QueryLimiter.this) {
                return !left;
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
                worked = true;
                if (left) {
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
        void over() {
            synchronized (QueryLimiter.this) {
                if (left) {
                    return;
                }
                left = true;
                bytes -= answerBytes;
                of(name).bytes -= answerBytes;
                if (worked) {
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
