package io.peerlink.statemachine;

import java.util.List;
import java.util.Optional;

/**
 * Conversation ids: a group's name, or two peers' names in ascending order joined by {@code ~} (which no name contains).
 */
public final class Conversations {
    private static final char JOINER = '~';

    private Conversations() {}

    /** Returns the id of the direct conversation between two peers, which may be the same peer. */
    public static String direct(String peer, String other) {
        return peer.compareTo(other) <= 0 ? peer + JOINER + other : other + JOINER + peer;
    }

    /** Returns true if the id names a direct conversation. */
    public static boolean isDirect(String conversation) {
        return conversation.indexOf(JOINER) >= 0;
    }

    /** Returns both peers of a direct conversation in ascending order. A conversation with oneself yields the same name twice. */
    public static List<String> sides(String conversation) {
        int joiner = conversation.indexOf(JOINER);
        if (joiner < 0) {
            throw new IllegalArgumentException("not a pair's conversation: " + conversation);
        }
        return List.of(conversation.substring(0, joiner), conversation.substring(joiner + 1));
    }

    /** Returns the other peer of a direct conversation, or empty if {@code peer} is not a participant or the id names a group. */
    public static Optional<String> otherSide(String conversation, String peer) {
        int joiner = conversation.indexOf(JOINER);
        if (joiner < 0) {
            return Optional.empty();
        }
        String first = conversation.substring(0, joiner);
        String second = conversation.substring(joiner + 1);
        if (first.equals(peer)) {
            return Optional.of(second);
        }
        return second.equals(peer) ? Optional.of(first) : Optional.empty();
    }
}
