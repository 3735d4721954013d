package io.peerlink.statemachine.apply;

import io.peerlink.log.v1.CloseSession;
import io.peerlink.statemachine.Outcome;
import io.peerlink.statemachine.state.EntryState;
import io.peerlink.statemachine.state.SessionLedger;

/** Forgets an incarnation; an unknown one is forgotten already. */
final class CloseSessionApplier {
    private final EntryState state;

    CloseSessionApplier(EntryState state) {
        this.state = state;
    }

    Outcome apply(CloseSession command) {
        SessionLedger ledger = state.sessions().find(command.getPeer(), command.getIncarnation());
        if (ledger != null && state.looksLeft() == 0) {
            // With its many outcomes; the next tick takes it for one that was not used for long.
            ledger.reopen(0, state.taskQueue());
        } else {
            state.looked(state.sessions().forget(command.getPeer(), command.getIncarnation()));
        }
        return new Outcome.SessionClosed();
    }
}
