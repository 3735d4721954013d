package io.peerlink.integration.torture.check;

import io.peerlink.integration.torture.history.Event;
import io.peerlink.integration.torture.history.Kind;
import io.peerlink.integration.torture.history.ReadinessEvents;
import io.peerlink.integration.torture.history.ReadinessEvents.Answer;
import java.util.HashMap;
import java.util.Map;

/**
 * I35: a router that keeps passing {@code /readyz} completes a read barrier. The limits count checks, which are at least a second apart, so
 * a stall of the harness or of the machine cannot exceed them.
 */
final class TruthfulReadiness extends Invariant {
    /** With the run's election timeout, a router that reaches no majority must be unready after 6 s. */
    static final int LEADER_PASSES_MAX = 15;

    /** A follower that works off a backlog may stay ready for 28 s. */
    static final int PASSES_MAX = 35;

    private final Map<Integer, Passes> byRouter = new HashMap<>();

    /** The passes in a row since a router's last barrier. */
    private static final class Passes {
        private int all;
        private int asLeader;
    }

    TruthfulReadiness() {
        super("I35 truthful readiness", Column.OTHER);
    }

    @Override
    void on(Event event, Ledger before) {
        if (event.kind() == Kind.READINESS && ReadinessEvents.answer(event).isReady()) {
            Passes passes = byRouter.computeIfAbsent(event.other(), any -> new Passes());
            passes.all++;
            passes.asLeader = ReadinessEvents.answer(event) == Answer.READY_LEADER ? passes.asLeader + 1 : 0;
            if (passes.all > PASSES_MAX || passes.asLeader > LEADER_PASSES_MAX) {
                violated(() -> "router " + event.other() + " passed /readyz " + passes.all + " times in a row, "
                        + passes.asLeader + " of them as the leader, and completed no read barrier");
                byRouter.remove(event.other());
            }
        } else if (event.kind() == Kind.READINESS || event.kind() == Kind.BARRIER_PASSED) {
            byRouter.remove(event.other());
        }
    }
}
