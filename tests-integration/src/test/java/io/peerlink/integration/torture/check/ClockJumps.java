package io.peerlink.integration.torture.check;

import io.peerlink.integration.torture.history.Event;
import io.peerlink.integration.torture.history.Kind;
import io.peerlink.integration.torture.nemesis.FaultCatalogue;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/** The intervals in which all routers' clocks jumped ahead. No router can detect that, so the durations that were running end early. */
final class ClockJumps {
    private static final int FAULT = FaultCatalogue.names().indexOf("clocks-corrected");

    /** The time of each injection, by the time at which the cluster clock was seen to have followed. */
    private final NavigableMap<Long, Long> startByEnd = new TreeMap<>();

    private long start;

    void on(Event event) {
        if (event.kind() == Kind.FAULT && event.code() == FAULT) {
            start = event.nanos();
            startByEnd.put(Sent.NEVER, start);
        } else if (event.kind() == Kind.VERIFIED && event.code() == FAULT) {
            startByEnd.remove(Sent.NEVER);
            startByEnd.put(event.nanos(), start);
        }
    }

    /** Returns the earliest time at which a duration may end. */
    long earliestEnd(long begun, long duration) {
        Map.Entry<Long, Long> next = startByEnd.ceilingEntry(begun);
        return next == null ? begun + duration : Math.min(begun + duration, next.getValue());
    }
}
