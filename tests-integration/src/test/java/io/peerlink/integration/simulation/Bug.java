package io.peerlink.integration.simulation;

import io.peerlink.integration.simulation.Plan.Trouble;
import java.util.List;

/** Bugs that can be planted in the model, to check that the simulation detects them. */
enum Bug {
    /** The log acknowledges entries that only the leader has. */
    ACKNOWLEDGED_BEFORE_MAJORITY,
    /** A checkpoint lacks the table of outcomes. */
    CHECKPOINT_WITHOUT_OUTCOMES,
    /** A follower skips one entry. */
    FOLLOWER_SKIPS_AN_ENTRY,
    /** One router applies entries with its own clock. */
    OWN_CLOCK_IN_APPLY,
    /** The router is not notified of new inbox entries. */
    EFFECTS_FORGOTTEN,
    /** The network drops a frame without ending the stream. */
    FRAME_LOST,
    /** The network swaps two frames of a stream. */
    FRAMES_SWAPPED,
    /** A client's cursor does not survive a crash. */
    CURSOR_FORGOTTEN,
    /** A client's cursor is stored too high. */
    CURSOR_TOO_HIGH;

    /** Returns the faults that are needed to expose this bug. */
    List<Trouble> needs() {
        return switch (this) {
            case ACKNOWLEDGED_BEFORE_MAJORITY -> List.of(Trouble.LEADER_CHANGE);
            case CHECKPOINT_WITHOUT_OUTCOMES -> List.of(Trouble.CHECKPOINT, Trouble.ROUTER_RESTART);
            case CURSOR_FORGOTTEN, CURSOR_TOO_HIGH -> List.of(Trouble.CLIENT_CRASH);
            case FOLLOWER_SKIPS_AN_ENTRY, OWN_CLOCK_IN_APPLY, EFFECTS_FORGOTTEN, FRAME_LOST, FRAMES_SWAPPED ->
                List.of();
        };
    }
}
