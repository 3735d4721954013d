package io.peerlink.integration.torture.check;

import io.peerlink.integration.torture.history.Event;
import io.peerlink.integration.torture.history.Kind;
import io.peerlink.integration.torture.history.OutboxEvents;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** I27: every accepted erasure reaches DELETED, or PURGED in a run with purges. None of the peer's bodies is readable afterwards. */
final class CompleteErasures extends Invariant {
    private final List<Event> accepted = new ArrayList<>();
    private final Map<Long, Event> results = new TreeMap<>();

    CompleteErasures() {
        super("I27 complete erasures", Column.OTHER);
    }

    @Override
    boolean needsFinishedRun() {
        return true;
    }

    @Override
    void on(Event event, Ledger before) {
        if (event.kind() == Kind.ERASURE_ACCEPTED) {
            accepted.add(event);
        } else if (event.kind() == Kind.ERASURE_RESULT) {
            results.put(event.number(), event);
        }
    }

    @Override
    void atEnd(Ledger ledger) {
        for (Event erasure : accepted) {
            Event result = results.get(erasure.number());
            if (result == null || OutboxEvents.erasure(result).compareTo(OutboxEvents.erasure(erasure)) < 0) {
                violated(() -> "erasure " + erasure.number() + " never reached " + OutboxEvents.erasure(erasure));
            } else if (result.extra() > 0) {
                violated(() -> "erasure " + erasure.number() + " left " + result.extra() + " bodies readable");
            }
        }
    }
}
