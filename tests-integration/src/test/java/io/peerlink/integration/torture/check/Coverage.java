package io.peerlink.integration.torture.check;

import io.peerlink.integration.torture.history.Event;
import io.peerlink.integration.torture.history.Kind;
import io.peerlink.integration.torture.history.Names;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** Counts the operations that the invariants cover. An invariant proves nothing if its operation never succeeded. */
final class Coverage {
    /** The operations, each with its minimum count. A run of 20 s far exceeds these. */
    private enum Operation {
        DIRECT_SEND("accepted messages to peers", 50),
        GROUP_SEND("accepted messages to groups", 50),
        JOIN("accepted joins", 10),
        LEAVE("accepted leaves", 1),
        READ("accepted read marks", 20),
        PRESENTED("messages shown", 100);

        private final String what;
        private final int wanted;

        Operation(String what, int wanted) {
            this.what = what;
            this.wanted = wanted;
        }
    }

    private static final int TRIMMED_MIN = 50;

    private final Map<Operation, Long> counts = new EnumMap<>(Operation.class);

    void on(Event event) {
        if (event.kind() == Kind.PRESENT) {
            happened(Operation.PRESENTED);
        } else if (event.kind() == Kind.OK) {
            switch (event.op()) {
                case SEND ->
                    happened(Names.isGroup(event.conversation()) ? Operation.GROUP_SEND : Operation.DIRECT_SEND);
                case JOIN -> happened(Operation.JOIN);
                case LEAVE -> happened(Operation.LEAVE);
                case READ -> happened(Operation.READ);
                default -> {}
            }
        }
    }

    private void happened(Operation deed) {
        counts.merge(deed, 1L, Long::sum);
    }

    /** Lists the operations that were too rare to prove anything. */
    List<String> missing(Ledger ledger) {
        List<String> missing = new ArrayList<>(rareOperations());
        if (ledger.trims()) {
            Traffic.require(missing, trimmed(ledger), "direct messages trimmed", TRIMMED_MIN);
        }
        return missing;
    }

    private static long trimmed(Ledger ledger) {
        return ledger.sends().stream()
                .filter(sent -> sent.isAccepted() && !sent.stored && !Names.isGroup(sent.conversation))
                .count();
    }

    private List<String> rareOperations() {
        return Arrays.stream(Operation.values())
                .filter(deed -> count(deed) < deed.wanted)
                .map(deed -> count(deed) + " " + deed.what + " (of at least " + deed.wanted + ")")
                .toList();
    }

    private long count(Operation deed) {
        return counts.getOrDefault(deed, 0L);
    }
}
