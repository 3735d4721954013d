package io.peerlink.statemachine;

import java.util.List;

/**
 * The result of applying one log entry.
 *
 * @param outcomes one per command, in order
 * @param effects first the inbox effects, in peer order and at most one of each kind per peer; then the effects of queues, replies and hash
 *     comparisons. The tables already reflect them
 */
public record ApplyResult(List<Outcome> outcomes, List<Effect> effects) {
    public ApplyResult {
        outcomes = List.copyOf(outcomes);
        effects = List.copyOf(effects);
    }
}
