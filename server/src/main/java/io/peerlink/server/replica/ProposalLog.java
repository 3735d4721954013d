package io.peerlink.server.replica;

import io.peerlink.log.v1.Command;
import io.peerlink.log.v1.Proposal;
import io.peerlink.server.raft.CommandLog.AppendResult;
import io.peerlink.server.raft.Commands;
import io.peerlink.statemachine.Outcome;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;

/**
 * Gets this router's batches into the log exactly once and in order, across leader changes.
 *
 * <p>Each batch becomes a {@link Proposal} that names its predecessor. This class keeps and resends it until the local replica applies it,
 * and takes the outcomes from there. The batcher's window bounds the kept proposals. Thread-safe.
 */
final class ProposalLog {
    private final String self;
    private final Consumer<Proposal> toLeader;
    private final LongSupplier nanoTime;
    private final ArrayDeque<Kept> kept = new ArrayDeque<>();
    private long lastId;
    /** The id of this router's last applied proposal, which may be from an earlier process. */
    private long appliedId;

    private long progressNanos;

    private record Kept(
            long id,
            List<Command> commands,
            long sinceNanos,
            CompletableFuture<AppendResult> result,
            CompletableFuture<Void> written) {}

    /** @param toLeader may lose the proposal, and must not block */
    ProposalLog(String self, RandomGenerator random, Consumer<Proposal> toLeader, LongSupplier nanoTime) {
        this.self = self;
        this.toLeader = toLeader;
        this.nanoTime = nanoTime;
        // A start below 2^63 never wraps around to 0.
        this.lastId = random.nextLong() >>> 1;
    }

    synchronized CompletableFuture<AppendResult> propose(List<Command> commands) {
        Kept proposal = new Kept(
                ++lastId, commands, nanoTime.getAsLong(), new CompletableFuture<>(), new CompletableFuture<>());
        if (kept.isEmpty()) {
            progressNanos = proposal.sinceNanos();
        }
        long previous = kept.isEmpty() ? appliedId : kept.getLast().id();
        kept.add(proposal);
        send(previous, proposal);
        return proposal.result();
    }

    /**
     * Sends all kept proposals again. If an abandoned proposal was applied in the meantime, the first one gets it as its new predecessor.
     * Its earlier copies can then never apply, because the last applied id never repeats.
     */
    synchronized void resend() {
        long previous = appliedId;
        for (Kept proposal : kept) {
            send(previous, proposal);
            previous = proposal.id();
        }
    }

    private void send(long previous, Kept proposal) {
        toLeader.accept(Proposal.newBuilder()
                .setRouter(self)
                .setPrevious(previous)
                .setId(proposal.id())
                .addAllCommands(proposal.commands())
                .build());
    }

    /** Returns the age of the oldest kept proposal, or 0. */
    synchronized long waitingNanos() {
        return kept.isEmpty() ? 0 : nanoTime.getAsLong() - kept.getFirst().sinceNanos();
    }

    /** Returns for how long proposals have waited without any of them being applied. */
    synchronized long stalledNanos() {
        return kept.isEmpty() ? 0 : nanoTime.getAsLong() - progressNanos;
    }

    /** Reports the outcomes of the oldest proposal before the tables show them, if its commands allow that. */
    void decided(Outcome.Proposed decided) {
        Kept first;
        synchronized (this) {
            first = kept.peek();
        }
        if (first != null && first.id() == decided.proposal().getId() && Commands.mayReportEarly(first.commands())) {
            first.result().complete(new AppendResult.Applied(decided.outcomes(), first.written()));
        }
    }

    /** Completes a proposal of this router that the tables show. */
    void applied(Outcome.Proposed applied) {
        Kept first;
        synchronized (this) {
            appliedId = applied.proposal().getId();
            if (kept.isEmpty() || kept.getFirst().id() != appliedId) {
                return;
            }
            first = kept.remove();
            progressNanos = nanoTime.getAsLong();
        }
        first.result().complete(new AppendResult.Applied(applied.outcomes(), first.written()));
        first.written().complete(null);
    }

    /** Stops resending the kept proposals and reports their outcomes as unknown. */
    void abandon(String reason) {
        fail(takeAll(), reason);
    }

    /** Continues from a newly opened state. It may include kept proposals, whose outcomes this router never saw. */
    void restart(long lastApplied) {
        List<Kept> abandoned;
        synchronized (this) {
            abandoned = takeAll();
            appliedId = lastApplied;
        }
        fail(abandoned, "the router installed a checkpoint");
    }

    private synchronized List<Kept> takeAll() {
        List<Kept> all = List.copyOf(kept);
        kept.clear();
        return all;
    }

    private static void fail(List<Kept> abandoned, String reason) {
        for (Kept proposal : abandoned) {
            proposal.result().complete(new AppendResult.Unknown(reason, Optional.empty()));
            proposal.written().complete(null);
        }
    }
}
