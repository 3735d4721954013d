package io.peerlink.server.edge.notification;

import io.peerlink.statemachine.ContactView;
import java.util.concurrent.CompletableFuture;

/** One way to reach users. An instance serves one term of a leader. */
interface Medium {
    /** Returns how long a message stays unread before it is due. */
    long delayMs();

    /** Returns how many visits may be in progress. */
    int concurrency();

    /**
     * Sends what is due for a user, and logs that. It runs on the dispatcher's thread, and never twice at once for one user.
     *
     * @return the time of the next visit, or {@link ContactView#NEVER}
     */
    CompletableFuture<Long> visit(String peer, long nowMs);
}
