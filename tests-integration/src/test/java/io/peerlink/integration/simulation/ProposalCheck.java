package io.peerlink.integration.simulation;

import io.peerlink.log.v1.Batch;
import io.peerlink.server.raft.CommandLog;
import io.peerlink.server.raft.CommandLog.AppendResult;
import io.peerlink.server.raft.NetworkDelay;
import io.peerlink.statemachine.Outcome;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** Checks in one router's process that proposals apply at most once and in order, and that each batch gets its own outcomes. */
final class ProposalCheck {
    static final String NAME = "I29 proposals";

    /** Ids that are closer than this come from one process. */
    private static final long SAME_PROCESS = 1_000_000;

    private final String self;
    private final Trace trace;
    private final Map<String, Long> lastIds = new HashMap<>();
    private final Set<Long> applied = new HashSet<>();
    private final List<Outcome.Proposed> ownInEntry = new ArrayList<>();
    private long appended;
    private long completed;

    ProposalCheck(String self, Trace trace) {
        this.self = self;
        this.trace = trace;
    }

    void onDecided(List<Outcome> outcomes) {
        ownInEntry.clear();
        for (Outcome outcome : outcomes) {
            if (outcome instanceof Outcome.Proposed proposed) {
                String router = proposed.proposal().getRouter();
                long id = proposed.proposal().getId();
                Long last = lastIds.put(router, id);
                require(applied.add(id), "a proposal of " + router + " was applied twice");
                require(
                        last == null || id > last || last - id > SAME_PROCESS,
                        "a proposal of " + router + " was applied after a later one");
                if (router.equals(self)) {
                    ownInEntry.add(proposed);
                }
            }
        }
    }

    CommandLog watch(CommandLog log) {
        CommandLog checked = checkOutcomes(log);
        return new CommandLog() {
            @Override
            public CompletableFuture<AppendResult> append(Batch batch) {
                return checked.append(batch);
            }

            @Override
            public NetworkDelay networkDelay() {
                return log.networkDelay();
            }
        };
    }

    private CommandLog checkOutcomes(CommandLog log) {
        return batch -> {
            long number = ++appended;
            return log.append(batch).whenComplete((result, failure) -> {
                require(number == ++completed, "a batch of " + self + " was completed before an earlier one");
                if (result instanceof CommandLog.AppendResult.Applied done) {
                    Outcome.Proposed own = ownInEntry.isEmpty() ? null : ownInEntry.remove(0);
                    require(
                            own != null
                                    && own.proposal().getCommandsList().equals(batch.getCommandsList())
                                    && own.outcomes().equals(done.outcomes()),
                            "a batch of " + self + " got the outcomes of another");
                }
            });
        };
    }

    private void require(boolean holds, String violation) {
        if (!holds) {
            trace.complain(NAME + ": " + violation);
        }
    }
}
