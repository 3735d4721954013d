package io.peerlink.server.raft;

import io.peerlink.log.v1.Batch;
import io.peerlink.log.v1.Command;
import io.peerlink.statemachine.Outcome;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** The write interface of the replicated log. Entries keep the order of the appends. */
public interface CommandLog {
    /**
     * Proposes one entry. Returns once the entry is in this router's log or was refused. Blocks while Ratis' write queue is full.
     *
     * @return a future that never fails. It completes on the apply thread or a Ratis thread, so callbacks must hand off any work.
     */
    CompletableFuture<AppendResult> append(Batch batch);

    /** The result of an append. */
    sealed interface AppendResult {
        /**
         * Completes when this router has finished with the entry. For an applied entry, that happens on the apply thread once the tables
         * are updated, which may be shortly after the outcomes are reported.
         */
        CompletableFuture<Void> done();

        /**
         * The entry is durable on a majority of routers.
         *
         * @param outcomes one per command, in order
         */
        record Applied(List<Outcome> outcomes, CompletableFuture<Void> done) implements AppendResult {}

        /**
         * The outcome is unknown: another leader may or may not apply the entry. A retry is safe only for commands that the state machine
         * deduplicates.
         *
         * @param leaderAddress the leader's client address, if known
         */
        record Unknown(String reason, Optional<String> leaderAddress) implements AppendResult {
            @Override
            public CompletableFuture<Void> done() {
                return CompletableFuture.completedFuture(null);
            }
        }
    }

    /** Returns true if every member can apply the command. Any thread may call it. */
    default boolean accepts(Command command) {
        return true;
    }

    /** Returns the time that an append spends on the network. Any thread may call it, and it takes no lock. */
    default NetworkDelay networkDelay() {
        return NetworkDelay.NONE;
    }
}
