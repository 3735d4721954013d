package io.peerlink.server.edge.session;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Ends sessions and polls gradually, so that their clients do not all attach to the other routers at once. Link thread only. */
public final class SessionDrain {
    /** How often {@link #step} must run. */
    public static final long STEP_MS = 100;

    private static final int PER_STEP_MIN = 20;

    private final SessionRegistry sessions;
    private final LeaderGate leadership;
    private final Placement placement;
    private final long stepsMax;
    private final CompletableFuture<Void> drained = new CompletableFuture<>();
    private int perStep;

    public SessionDrain(SessionRegistry sessions, LeaderGate leadership, Placement placement, Duration period) {
        this.sessions = sessions;
        this.leadership = leadership;
        this.placement = placement;
        this.stepsMax = Math.max(1, period.toMillis() / STEP_MS);
    }

    /** Completes when a router that stops has nothing more to gain from draining. Any thread may call this. */
    public CompletableFuture<Void> drained() {
        return drained;
    }

    /** Ends the next portion if this router stops or is stale. */
    public void step(boolean stale) {
        if (leadership.isStopping()) {
            if (sendAway("the router is shutting down") < perStep || placement.isAlone()) {
                drained.complete(null);
            }
        } else if (stale) {
            sendAway("this router cannot confirm that its state is current");
        } else {
            perStep = 0;
        }
    }

    private int sendAway(String reason) {
        perStep = (int) Math.max(Math.max(perStep, PER_STEP_MIN), (sessions.clients() + stepsMax - 1) / stepsMax);
        // A hint would send the whole crowd to the leader.
        return sessions.goAway(
                perStep, reason, placement.isCrowded() ? Optional.empty() : leadership.otherLeaderAddress());
    }
}
