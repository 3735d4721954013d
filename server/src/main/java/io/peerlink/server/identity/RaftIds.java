package io.peerlink.server.identity;

/**
 * The ids of routers in the Raft group. A Raft id is the router id, with a random suffix if the router may succeed another of that
 * id. Votes and acknowledgements count for the Raft id, so a successor never acts as its predecessor.
 */
public final class RaftIds {
    /** A router id cannot contain this character. */
    private static final char SEPARATOR = '~';

    private static final int SUFFIX_CHARACTERS = 8;

    private RaftIds() {}

    static String generate(String routerId, String incarnation) {
        return routerId + SEPARATOR + incarnation.substring(0, SUFFIX_CHARACTERS);
    }

    /** Returns the id under which operators and clients know the router. */
    public static String routerId(String raftId) {
        int end = raftId.indexOf(SEPARATOR);
        return end < 0 ? raftId : raftId.substring(0, end);
    }
}
