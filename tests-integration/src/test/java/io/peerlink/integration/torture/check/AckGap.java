package io.peerlink.integration.torture.check;

import io.peerlink.integration.torture.history.Event;
import io.peerlink.integration.torture.history.Kind;
import io.peerlink.integration.torture.history.Op;
import io.peerlink.integration.torture.nemesis.FaultCatalogue;
import java.util.ArrayList;
import java.util.List;

/** Measures the longest time in which sends were outstanding and none was acknowledged. This is a metric, not an invariant. */
final class AckGap {
    private final LongIndex<long[]> outstanding = new LongIndex<>();
    private long total;
    private long since;
    private long longest;
    private long acknowledged;
    /** The latest fault with those that overlapped it, and all others since the last acknowledgement. */
    private final List<String> recentFaults = new ArrayList<>();

    private boolean recovered;
    private int activeFaults;
    private List<String> causes = List.of();

    void on(Event event) {
        if (event.kind() == Kind.CLIENT_GONE) {
            long[] own = outstanding.computeIfAbsent(event.client(), () -> new long[1]);
            total -= own[0];
            own[0] = 0;
        }
        if (event.kind() == Kind.FAULT) {
            if (activeFaults++ == 0 && recovered) {
                recentFaults.clear();
            }
            recentFaults.add(FaultCatalogue.names().get(event.code()));
        } else if (event.kind() == Kind.HEAL) {
            activeFaults--;
            recovered = false;
        }
        if (event.op() != Op.SEND) {
            return;
        }
        long[] own = outstanding.computeIfAbsent(event.client(), () -> new long[1]);
        switch (event.kind()) {
            case INVOKE -> {
                since = total == 0 ? event.nanos() : since;
                own[0]++;
                total++;
            }
            case OK -> {
                acknowledged++;
                recovered = true;
                if (event.nanos() - since > longest) {
                    longest = event.nanos() - since;
                    causes = List.copyOf(recentFaults);
                }
                since = event.nanos();
                own[0]--;
                total--;
            }
            case FAIL, UNKNOWN -> {
                own[0]--;
                total--;
            }
            default -> {}
        }
    }

    long acknowledged() {
        return acknowledged;
    }

    /** Describes the longest gap, with the faults that led to it. */
    String longest() {
        return longest / 1_000_000 + " ms" + (causes.isEmpty() ? "" : " after " + String.join(", ", causes));
    }
}
