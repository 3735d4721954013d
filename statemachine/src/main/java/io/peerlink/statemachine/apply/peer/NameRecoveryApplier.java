package io.peerlink.statemachine.apply.peer;

import io.peerlink.log.v1.AssignPeer;
import io.peerlink.log.v1.FreeName;
import io.peerlink.state.v1.NameKind;
import io.peerlink.statemachine.Effect;
import io.peerlink.statemachine.Formats;
import io.peerlink.statemachine.Outcome;
import io.peerlink.statemachine.Rejection;
import io.peerlink.statemachine.apply.message.ScheduleRevocation;
import io.peerlink.statemachine.apply.queue.ScheduledJobs;
import io.peerlink.statemachine.state.EntryState;

/** Applies the operator commands that recover a name from the wrong owner. */
public final class NameRecoveryApplier {
    private static final int ROWS_MAX = 1_000;

    private final EntryState state;

    public NameRecoveryApplier(EntryState state) {
        this.state = state;
    }

    /**
     * Frees the name of a deleted group or queue. A name that held a message stays taken, because a new owner could pose as its sender or
     * read its history.
     */
    public Outcome free(FreeName command) {
        String name = command.getName();
        if (!state.entry().supports(Formats.APPLICATIONS)) {
            return new Outcome.Refused(Rejection.BAD_REQUEST);
        }
        NameKind kind = state.nameKind(name);
        if (kind == NameKind.NAME_KIND_UNSPECIFIED) {
            return new Outcome.NameFreed(true);
        }
        if (kind != NameKind.DELETED_GROUP || state.messages().of(name).lastSequence() > 0) {
            return new Outcome.Refused(Rejection.NAME_IN_USE);
        }
        boolean done =
                new ScheduledJobs(state, name).failSome() && state.groups().free(name, ROWS_MAX);
        if (done) {
            state.queues().free(name);
        }
        return new Outcome.NameFreed(done);
    }

    public Outcome assign(AssignPeer command) {
        String name = command.getPeer();
        if (!state.entry().supports(Formats.APPLICATIONS) || command.getIssuer().isEmpty()) {
            return new Outcome.Refused(Rejection.BAD_REQUEST);
        }
        if (state.peers().findActive(name) == null) {
            boolean unused =
                    state.nameKind(name) == NameKind.NAME_KIND_UNSPECIFIED || state.nameKind(name) == NameKind.PEER;
            return new Outcome.Refused(unused ? Rejection.UNKNOWN_NAME : Rejection.NOT_A_PEER);
        }
        state.invites().remove(state.peers().assign(name, command.getIssuer(), command.getSubject()));
        if (state.entry().reached(Formats.VERSION_0_5)) {
            state.peers().reachChanged();
        }
        new ScheduleRevocation(state).ofName(name);
        state.report(Effect.AccessEnded.ofPeer(name, 0, Rejection.WRONG_KEY));
        return new Outcome.AccessChanged(state.clockMs());
    }
}
