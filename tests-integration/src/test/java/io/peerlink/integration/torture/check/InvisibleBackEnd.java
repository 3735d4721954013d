package io.peerlink.integration.torture.check;

import io.peerlink.integration.torture.history.Event;
import io.peerlink.integration.torture.history.GoverningEvents;
import io.peerlink.integration.torture.history.Kind;

/** I39: the back end receives no message of its managed group, and no status, receipt or member list names it. */
final class InvisibleBackEnd extends Invariant {
    InvisibleBackEnd() {
        super("I39 invisible back end", Column.OTHER);
    }

    @Override
    void on(Event event, Ledger before) {
        if (event.kind() == Kind.MANAGED_RECEIVED && event.other() == GoverningEvents.BACK_END) {
            violated(() -> "the back end received the managed group's message " + event.place());
        } else if (event.kind() == Kind.MANAGED_LISTED && event.other() == GoverningEvents.BACK_END) {
            violated(() -> "a status, receipt or member list named the back end");
        }
    }
}
