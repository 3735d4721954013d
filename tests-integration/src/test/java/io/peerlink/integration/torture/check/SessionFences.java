package io.peerlink.integration.torture.check;

import io.peerlink.integration.torture.history.Event;
import io.peerlink.integration.torture.history.Kind;
import io.peerlink.integration.torture.history.Names;

/**
 * I13: an incarnation belongs to one session, even after that session ends. A session never returns to an older incarnation. {@link
 * SenderOrder} and {@link ExactlyOncePresentation} check the messages of older incarnations. A peer may have several sessions at once, and
 * a new one does not fence the others.
 */
final class SessionFences extends Invariant {
    private final LongIndex<Event> owners = new LongIndex<>();
    private final LongIndex<long[]> newest = new LongIndex<>();

    SessionFences() {
        super("I13 session fences", Column.OTHER);
    }

    @Override
    void on(Event event, Ledger before) {
        if (event.kind() != Kind.ATTACHED) {
            return;
        }
        long incarnation = event.hash();
        Event first = owners.computeIfAbsent(Ledger.pair(event.peer(), (int) incarnation), () -> event);
        if (first.life() != event.life()) {
            violated(() -> Names.peer(event.peer()) + "'s incarnation " + incarnation + " was given to life "
                    + first.life() + " and to life " + event.life());
        }
        long[] highest = newest.computeIfAbsent(Ledger.pair(event.peer(), event.life()), () -> new long[1]);
        if (incarnation < highest[0]) {
            violated(() -> Names.peer(event.peer()) + " came back to incarnation " + incarnation + ": " + event);
        }
        highest[0] = Math.max(highest[0], incarnation);
    }
}
