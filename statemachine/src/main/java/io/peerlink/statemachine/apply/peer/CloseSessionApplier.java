package io.peerlink.statemachine.apply.peer;

import io.peerlink.log.v1.CloseSession;
import io.peerlink.statemachine.Outcome;
import io.peerlink.statemachine.state.EntryState;
import io.peerlink.statemachine.state.SessionLedger;

/** Deletes an incarnation. Closing an unknown incarnation succeeds. */
public final class CloseSessionApplier {
    private final EntryState state;

    public CloseSessionApplier(EntryState state) {
        this.state = state;
    }

    public Outcome apply(CloseSession command) {
        SessionLedger ledger = state.sessions().find(command.getPeer(), command.getIncarnation());
        if (ledger != null && state.scanBudgetLeft() == 0) {
            // The scan budget is exhausted and the session may have many outcome rows. Mark it as idle so that the next
            // tick deletes it.
            ledger.expire(state.taskQueue());
        } else {
            state.chargeScan(state.sessions().forget(command.getPeer(), command.getIncarnation()));
        }
        return new Outcome.SessionClosed();
    }
}
