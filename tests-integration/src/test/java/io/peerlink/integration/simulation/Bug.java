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
    CURSOR_TOO_HIGH,
    /** The state machine applies a proposal whatever its predecessor. */
    PREVIOUS_IGNORED,
    /** A leader reports its commit index without asking a majority. */
    BARRIER_WITHOUT_PROOF,
    /** An attach on another router ends a stream with a final error. */
    LATE_ATTACH_IS_FATAL,
    /** Followers ignore revocations. */
    ONLY_THE_LEADER_REVOKES,
    /** A router sends no frames to sessions whose commands wait. */
    NO_HOLDING,
    /** A router that is cut off keeps its sessions. */
    NEVER_STALE;

    /** Returns the invariant that must report this bug; empty for any. */
    String violates() {
        return switch (this) {
            case PREVIOUS_IGNORED -> ProposalCheck.NAME;
            case BARRIER_WITHOUT_PROOF -> RoamingCaller.LINEARIZABLE;
            case ONLY_THE_LEADER_REVOKES -> RoamingCaller.REVOCATIONS;
            default -> "";
        };
    }

    /** Returns the faults that are needed to expose this bug. */
    List<Trouble> needs() {
        return switch (this) {
            case ACKNOWLEDGED_BEFORE_MAJORITY -> List.of(Trouble.LEADER_CHANGE);
            case CHECKPOINT_WITHOUT_OUTCOMES -> List.of(Trouble.CHECKPOINT, Trouble.ROUTER_RESTART);
            case BARRIER_WITHOUT_PROOF -> List.of(Trouble.PARTITION);
            case PREVIOUS_IGNORED, ONLY_THE_LEADER_REVOKES, LATE_ATTACH_IS_FATAL, NO_HOLDING, NEVER_STALE -> List.of();
            case CURSOR_FORGOTTEN, CURSOR_TOO_HIGH -> List.of(Trouble.CLIENT_CRASH);
            case FOLLOWER_SKIPS_AN_ENTRY, OWN_CLOCK_IN_APPLY, EFFECTS_FORGOTTEN, FRAME_LOST, FRAMES_SWAPPED ->
                List.of();
        };
    }
}
