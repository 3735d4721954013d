package io.peerlink.server.edge.webhook;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Decides when one webhook gives a post up, so that it does not block the inbox, and counts those posts. Only {@link #count} is
 * thread-safe.
 */
final class Rejections {
    private static final int REJECTED = 422;
    private static final int TOO_LARGE = 413;
    private static final int ATTEMPTS = 3;

    /** The backoff spreads these over about four minutes. */
    private static final int AMBIGUOUS_ATTEMPTS = 9;

    /** Client errors that say nothing about the post's content. */
    private static final Set<Integer> UNRELATED = Set.of(401, 407, 408, 410, 421, 425, 429);

    /** An endpoint that cannot handle a post responds with these, but so does one that is being deployed or has lost its database. */
    private static final Set<Integer> AMBIGUOUS = Set.of(403, 404, 405, 500, 501);

    /** The kinds of posts. An endpoint may handle some and refuse the others. */
    enum Kind {
        MESSAGE,
        RECEIPT,
        NOTICE,
        NOTIFICATION
    }

    /** The posts of one kind that were given up since the last accepted one, and the status of the newest. */
    private record Streak(long posts, int status) {}

    private final Map<Kind, Streak> streaks = new ConcurrentHashMap<>();

    /**
     * Records the result of a post, and returns true if the post needs no further attempt.
     *
     * @param times how often the post has had this status
     * @param blocksMessage whether a message waits behind the post
     */
    boolean settles(Kind kind, PostResult result, int times, boolean blocksMessage) {
        int status = result.status();
        boolean incidental = kind == Kind.RECEIPT || kind == Kind.NOTICE;
        if (result.succeeded() || (incidental && status == REJECTED)) {
            streaks.remove(kind);
            return true;
        }
        Streak streak = streaks.getOrDefault(kind, new Streak(0, 0));
        // Retrying each of a thousand receipts would block the inbox for an hour.
        boolean known = incidental && streak.status() == status;
        boolean givesUp;
        if (status == REJECTED) {
            givesUp = true;
        } else if (kind == Kind.MESSAGE) {
            givesUp = status == TOO_LARGE && times >= ATTEMPTS;
        } else if (AMBIGUOUS.contains(status)) {
            givesUp = incidental && (known || times >= AMBIGUOUS_ATTEMPTS) && blocksMessage;
        } else {
            givesUp = status / 100 == 4 && !UNRELATED.contains(status) && (known || times >= ATTEMPTS);
        }
        if (givesUp) {
            streaks.put(kind, new Streak(streak.posts() + 1, status));
        }
        return givesUp;
    }

    /** Returns the posts that were given up since the endpoint last accepted one of their kind. */
    long count() {
        return streaks.values().stream().mapToLong(Streak::posts).sum();
    }

    void reset() {
        streaks.clear();
    }
}
