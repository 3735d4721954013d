package io.peerlink.integration.torture.check;

import io.peerlink.integration.torture.history.Event;
import io.peerlink.integration.torture.history.Kind;
import io.peerlink.integration.torture.nemesis.FaultCatalogue;
import io.peerlink.integration.torture.nemesis.Signals;

/** I36: no fault on one router stops another. A router exits only on a signal, or because the current fault was aimed at it. */
final class ContainedFaults extends Invariant {
    private String lastFault = "none";

    ContainedFaults() {
        super("I36 contained faults", Column.OTHER);
    }

    @Override
    void on(Event event, Ledger before) {
        if (event.kind() == Kind.FAULT) {
            lastFault = FaultCatalogue.names().get(event.code());
        } else if (event.kind() == Kind.ENDED && event.extra() == 0 && !Signals.explains(event.code())) {
            violated(() -> "n" + event.other() + " exited with status " + event.code()
                    + " although no fault was aimed at it; the last fault was " + lastFault);
        }
    }
}
