package io.peerlink.statemachine.apply.peer;

import io.peerlink.log.v1.OpenSession;
import io.peerlink.state.v1.PeerRecord;
import io.peerlink.statemachine.Outcome;
import io.peerlink.statemachine.Rejection;
import io.peerlink.statemachine.apply.shared.Callers;
import io.peerlink.statemachine.state.EntryState;
import io.peerlink.statemachine.state.OpenInbox;
import io.peerlink.statemachine.state.SessionLedger;
import io.peerlink.statemachine.state.Tables;
import io.peerlink.statemachine.store.KeyCodec;

/** Creates a new incarnation or resumes an existing one. */
public final class OpenSessionApplier {
    private final EntryState state;

    public OpenSessionApplier(EntryState state) {
        this.state = state;
    }

    public Outcome apply(OpenSession command) {
        String name = command.getPeer();
        PeerRecord peer = state.transaction().get(Tables.PEERS, KeyCodec.name(name));
        if (peer == null) {
            return new Outcome.Refused(Rejection.NOT_REGISTERED);
        }
        if (command.hasJwt()) {
            if (!Callers.isValid(state, name, command.getJwt())) {
                return new Outcome.Refused(Rejection.BAD_TOKEN);
            }
        } else if (!command.getToken().isEmpty()) {
            if (state.tokens().valid(name, command.getToken()) == null) {
                return new Outcome.Refused(Rejection.BAD_TOKEN);
            }
        } else if (peer.getPublicKey().isEmpty() || !peer.getPublicKey().equals(command.getPublicKey())) {
            // A peer that is locked, or that registered with a token or a JWT, has no key.
            return new Outcome.Refused(Rejection.WRONG_KEY);
        }
        if (peer.getSuspended()) {
            return new Outcome.Refused(Rejection.SUSPENDED);
        }
        SessionLedger ledger;
        if (command.getResumeIncarnation() == 0) {
            long incarnation = peer.getLastIncarnation() + 1;
            state.transaction()
                    .put(
                            Tables.PEERS,
                            KeyCodec.name(name),
                            peer.toBuilder().setLastIncarnation(incarnation).build());
            ledger = state.sessions().create(name, incarnation, state.clockMs());
        } else {
            ledger = state.sessions().find(name, command.getResumeIncarnation());
            if (ledger == null) {
                return new Outcome.Refused(Rejection.UNKNOWN_INCARNATION);
            }
            ledger.reopen(state);
        }
        ledger.openedWith(peer.getKeyChanges());
        OpenInbox inbox = state.inboxes().of(name);
        return new Outcome.SessionOpened(
                ledger.incarnation(),
                ledger.lastSequence(),
                inbox.confirmed(),
                inbox.head(),
                state.entry().epoch());
    }
}
