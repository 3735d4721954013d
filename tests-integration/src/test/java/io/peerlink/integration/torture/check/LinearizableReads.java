package io.peerlink.integration.torture.check;

import io.peerlink.integration.torture.history.Event;
import java.util.HashMap;
import java.util.Map;

/** I17: a query sees every message that any router had acknowledged, or shown to another query, before it began. */
final class LinearizableReads extends Invariant {
    /** The sequence that each reader's current query must reach. */
    private final Map<Long, Long> required = new HashMap<>();

    private long known;

    LinearizableReads() {
        super("I17 linearizable reads", Column.OTHER);
    }

    @Override
    void on(Event event, Ledger before) {
        switch (event.kind()) {
            case PROBE_SENT -> known = Math.max(known, event.place());
            case PROBE_QUERIED -> required.put(event.number(), known);
            case PROBE_ANSWERED -> {
                long expected = required.getOrDefault(event.number(), 0L);
                if (event.place() < expected) {
                    violated(() -> "router " + event.other() + " showed a history up to message " + event.place()
                            + ", but message " + expected + " was known before the query began");
                }
                known = Math.max(known, event.place());
            }
            default -> {}
        }
    }
}
