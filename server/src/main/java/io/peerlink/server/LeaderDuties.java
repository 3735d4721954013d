package io.peerlink.server;

import io.peerlink.server.edge.session.LeaderGate;
import io.peerlink.server.raft.RaftObserver;
import io.peerlink.statemachine.Effect;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts and stops the leader-only components in the order of the leadership changes. It uses a dedicated thread, because Ratis calls the
 * listener while holding its locks.
 */
public final class LeaderDuties implements RaftObserver, AutoCloseable {
    private static final Logger LOGGER = LoggerFactory.getLogger(LeaderDuties.class);

    /**
     * The components that react to leadership changes.
     *
     * @param applied receives the effects of each entry on the apply thread, while this router serves as leader
     * @param compared receives state comparisons on the apply thread, on leaders and followers
     * @param whileLeading called with true when this router starts serving as leader, and with false when it stops
     * @param servingTerm returns the term in which this router is the leader and may serve, if any
     */
    public record Duties(
            LeaderGate leadership,
            Consumer<List<Effect>> applied,
            Consumer<Effect.StateCompared> compared,
            List<Consumer<Boolean>> whileLeading,

            Supplier<OptionalLong> servingTerm) {
        public Duties {
            whileLeading = List.copyOf(whileLeading);
        }
    }

    private final ExecutorService control;
    private volatile @Nullable Duties duties;

    /** Creates an instance with a dedicated thread. */
    public LeaderDuties() {
        this(Executors.newSingleThreadExecutor(task -> new Thread(task, "leader-duties")));
    }

    /** Creates an instance that takes ownership of {@code control}, which must run tasks in order. */
    public LeaderDuties(ExecutorService control) {
        this.control = control;
    }

    /** Sets the components to control. Call it once, before the Raft node starts. */
    public void assume(Duties assembled) {
        duties = assembled;
    }

    @Override
    public void onApplied(List<Effect> effects) {
        Duties current = duties;
        if (current == null) {
            return;
        }

        for (Effect effect : effects) {
            if (effect instanceof Effect.StateCompared compared) {
                current.compared().accept(compared);
            }
        }

        if (current.leadership().isLeading()) {
            current.applied().accept(effects);
        }
    }

    @Override
    public void onLeaderReady() {
        signal(this::reconcile);
    }

    @Override
    public void onLeaderKnown() {
        signal(current -> current.leadership().check());
    }

    @Override
    public void onNotLeader() {
        signal(this::stop);
    }

    /**
     * Reconciles the running components with the Raft role. Call it periodically: Ratis reports gained and lost leadership on different
     * threads, so the notifications may arrive out of order.
     */
    public void check() {
        signal(this::reconcile);
        signal(current -> current.leadership().check());
    }

    private void reconcile(Duties current) {
        OptionalLong term = current.servingTerm().get();
        if (term.isPresent() && term.getAsLong() != current.leadership().term()) {
            LOGGER.info("became leader in term {}", term.getAsLong());
            current.leadership().gained(term.getAsLong());
            current.whileLeading().forEach(duty -> duty.accept(true));
        } else if (term.isEmpty() && current.leadership().isLeading()) {
            stop(current);
        }
    }

    private void stop(Duties current) {
        LOGGER.info("no longer the leader");
        current.leadership().lost();
        current.whileLeading().forEach(duty -> duty.accept(false));
    }

    private void signal(Consumer<Duties> change) {
        Duties current = duties;
        if (current == null) {
            return;
        }
        try {
            control.execute(() -> change.accept(current));
        } catch (RejectedExecutionException e) {
            LOGGER.debug("closed");
        }
    }

    @Override
    public void close() {
        control.shutdownNow();
    }
}
