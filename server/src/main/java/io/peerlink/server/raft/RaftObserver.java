package io.peerlink.server.raft;

import io.peerlink.statemachine.Effect;
import java.util.List;

/**
 * Receives events from the Raft node. Ratis calls it on its own threads, sometimes while holding locks. Implementations must only signal
 * other threads, and never block, submit commands or write to streams.
 */
public interface RaftObserver {
    /** Called on the apply thread of leaders and followers after an entry was applied. On a leader, the tables already contain it. */
    void onApplied(List<Effect> effects);

    /** Called on the apply thread when this router is the leader and has applied all entries of earlier terms, so that it may serve. */
    void onLeaderReady();

    /** Called when a leader becomes known, which may be this router. */
    void onLeaderKnown();

    /** Called when this router loses leadership. */
    void onNotLeader();
}
