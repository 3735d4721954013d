package io.peerlink.server.agreement;

import com.google.protobuf.ByteString;
import io.peerlink.log.v1.Command;
import io.peerlink.log.v1.CompareState;
import io.peerlink.server.raft.RouterStatus;
import io.peerlink.server.raft.RouterStatus.Member;
import io.peerlink.server.submit.CommandBatcher;
import io.peerlink.server.submit.OutcomeCallback;
import io.peerlink.statemachine.Effect.StateCompared;
import io.peerlink.statemachine.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Detects a replica whose state has diverged.
 *
 * <p>Every few seconds the leader appends its running hash at some entry to the log. Each router compares that with its own hash at the
 * same entry. A router that finds a mismatch fetches the other routers' hashes. The leader always fetches them, because it may be the one
 * that diverged. A router halts with an error if no majority of voters can share its state, so a diverged leader does not stop healthy followers.
 *
 * <p>Everything except {@link #onCompared} and {@link #setLeading} runs on a dedicated thread.
 */
public final class ReplicaAgreement implements AutoCloseable {
    private static final Logger LOGGER = LoggerFactory.getLogger(ReplicaAgreement.class);
    private static final long PERIOD_MS = 5_000;
    private static final long RESPONSE_TIMEOUT_MS = 3_000;
    /**
     * The delay before a vote. Followers apply entries in batches, so they compute the hash later than the leader. They retain the hashes
     * of compared entries.
     */
    private static final long VOTE_DELAY_MS = 1_000;

    private final Sources sources;
    private final CommandBatcher batcher;
    private final OtherRouters others;
    private final BiConsumer<String, Exception> onDiverged;
    private final AtomicBoolean leading = new AtomicBoolean();
    private final AtomicBoolean inFlight = new AtomicBoolean();
    /** True if this router was outvoted in the last comparison. Confined to the agreement thread. */
    private boolean suspected;

    private final ScheduledExecutorService thread =
            Executors.newSingleThreadScheduledExecutor(task -> new Thread(task, "agreement"));

    /**
     * Access to the local router's state.
     *
     * @param hash returns the running hash after an entry, if it is still retained
     */
    public record Sources(String routerId, Supplier<RouterStatus> status, LongFunction<Optional<ByteString>> hash) {}

    /**
     * Starts the periodic task. Comparisons begin once the cluster has a leader.
     *
     * @param onDiverged called with the reason if this router's state matches no majority; must terminate the process
     */
    public ReplicaAgreement(
            Sources sources, CommandBatcher batcher, OtherRouters others, BiConsumer<String, Exception> onDiverged) {
        this.sources = sources;
        this.batcher = batcher;
        this.others = others;
        this.onDiverged = onDiverged;
        thread.scheduleWithFixedDelay(this::propose, PERIOD_MS, PERIOD_MS, TimeUnit.MILLISECONDS);
    }

    /** Enables or disables proposals, which only the leader makes. Any thread may call this. */
    public void setLeading(boolean leads) {
        leading.set(leads);
    }

    private void propose() {
        try {
            if (leading.get() && inFlight.compareAndSet(false, true)) {
                long index = sources.status.get().appliedIndex();
                Optional<ByteString> hash = sources.hash.apply(index);
                if (hash.isPresent()) {
                    batcher.submit(CommandBatcher.ROUTER, comparison(index, hash.get()), new ComparisonListener());
                } else {
                    // Ratis' internal entries have no hash. The next period retries.
                    inFlight.set(false);
                }
            }
        } catch (RuntimeException e) {
            inFlight.set(false);
            LOGGER.debug("skipping the state comparison", e);
        }
    }

    private static Command comparison(long index, ByteString hash) {
        return Command.newBuilder()
                .setCompareState(CompareState.newBuilder().setIndex(index).setChain(hash))
                .build();
    }

    private final class ComparisonListener implements OutcomeCallback {
        @Override
        public void onOutcome(Outcome outcome) {
            inFlight.set(false);
        }

        @Override
        public void onUnknown(String reason, Optional<String> leaderAddress) {
            inFlight.set(false);
        }
    }

    /** Handles the leader's hash on the apply thread. If a vote is needed, schedules it on the agreement thread. */
    public void onCompared(StateCompared compared) {
        boolean differs = compared.own().isPresent() && !compared.own().get().equals(compared.leader());
        if (differs || leading.get()) {
            try {
                thread.schedule(() -> vote(compared), VOTE_DELAY_MS, TimeUnit.MILLISECONDS);
            } catch (RejectedExecutionException e) {
                LOGGER.debug("closed");
            }
        }
    }

    private void vote(StateCompared compared) {
        ByteString own = compared.own().orElse(null);
        if (own == null) {
            return;
        }
        List<Member> members = sources.status.get().voters();
        List<CompletableFuture<Optional<ByteString>>> requests = members.stream()
                .filter(member -> !member.id().equals(sources.routerId))
                .map(member -> others.stateHash(member, compared.index())
                        .completeOnTimeout(Optional.empty(), RESPONSE_TIMEOUT_MS, TimeUnit.MILLISECONDS)
                        .exceptionally(unreachable -> Optional.empty()))
                .toList();
        List<ByteString> answers = new ArrayList<>();
        requests.forEach(request -> request.join().ifPresent(answers::add));
        Verdict verdict = Verdict.of(own, answers, members.size(), requests.size() < members.size());
        switch (verdict) {
            case AGREED -> LOGGER.debug("entry {}: {} routers agree", compared.index(), 1 + answers.size());
            case OTHER_DIVERGED ->
                LOGGER.error("entry {}: another router's state differs from the majority's", compared.index());
            case UNDECIDED -> LOGGER.error("entry {}: states differ and no majority is known", compared.index());
            case SELF_DIVERGED -> suspect(compared, answers);
        }
        suspected = verdict == Verdict.SELF_DIVERGED;
    }

    /** Halts on the second consecutive mismatch. A membership change can cause a single one, but real divergence persists. */
    private void suspect(StateCompared compared, List<ByteString> answers) {
        if (!suspected) {
            LOGGER.error(
                    "entry {}: this router's state does not match any majority; comparing again", compared.index());
            return;
        }
        onDiverged.accept(
                "after entry " + compared.index() + " this router's state does not match any majority",
                new IllegalStateException("local hash " + compared.own() + ", others " + answers));
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
