package io.peerlink.integration.torture.check;

import io.peerlink.integration.torture.history.Event;
import io.peerlink.integration.torture.history.Kind;
import org.jspecify.annotations.Nullable;

/** I15: after the traffic ends, all routers have byte-identical state, and none has halted on detecting a divergence. */
final class ReplicasConverge extends Invariant {
    /** The exit status of a router that detects a divergence; see docs/operating.md. */
    private static final int EXIT_DIVERGED = 73;

    private @Nullable Event first;

    ReplicasConverge() {
        super("I15 replicas converge", Column.DIVERGED);
    }

    @Override
    boolean needsFinishedRun() {
        return true;
    }

    @Override
    void on(Event event, Ledger before) {
        if (event.kind() == Kind.ENDED && event.code() == EXIT_DIVERGED) {
            violated(() -> "n" + event.other() + " stopped: its state was not that of any majority");
        }
        if (event.kind() != Kind.DIGEST) {
            return;
        }
        Event reference = first;
        if (reference == null) {
            first = event;
        } else if (reference.hash() != event.hash()) {
            violated(() -> "n" + reference.other() + " at entry " + reference.number() + " and n" + event.other()
                    + " at entry " + event.number() + " hold different states");
        }
    }
}
