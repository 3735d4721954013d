package io.peerlink.integration.torture.check;

import io.peerlink.integration.torture.check.Suspensions.State;
import io.peerlink.integration.torture.history.Event;
import io.peerlink.integration.torture.history.GoverningEvents;
import io.peerlink.integration.torture.history.GoverningEvents.Answer;
import io.peerlink.integration.torture.history.Kind;

/** I37: no router accepts a request of a suspended user, and none refuses an active user as suspended. */
final class ExactSuspensions extends Invariant {
    ExactSuspensions() {
        super("I37 exact suspensions", Column.OTHER);
    }

    @Override
    void on(Event event, Ledger before) {
        if (event.kind() != Kind.USER_ANSWERED) {
            return;
        }
        State state = before.suspensions().during(event);
        Answer answer = GoverningEvents.answer(event);
        if ((state == State.SUSPENDED && answer == Answer.ACCEPTED)
                || (state == State.ACTIVE && answer == Answer.SUSPENDED)) {
            violated(() -> "router " + event.place() + " answered request " + event.number() + " with " + answer
                    + ", but user " + event.other() + " was " + state);
        }
    }
}
