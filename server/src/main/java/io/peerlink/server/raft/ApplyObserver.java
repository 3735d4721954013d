package io.peerlink.server.raft;

import io.peerlink.statemachine.ApplyResult;
import io.peerlink.statemachine.Outcome;
import java.util.List;

/** Observes this router's replica, whatever its role. The apply thread calls it, so it must not block. */
public interface ApplyObserver {
    /** Called when an entry's outcomes are final, which is usually before the tables show it. */
    default void onDecided(List<Outcome> outcomes) {}

    /** Called when the tables show an entry, before the next entry is applied and before any read barrier includes it. */
    default void onApplied(ApplyResult result) {}

    /** Called before a received checkpoint replaces the state. The entries that it covers are never reported. */
    default void onInstalling() {}

    /** Called when the state has been opened, at the start or from a received checkpoint. */
    default void onStateOpened() {}
}
