package io.peerlink.server.edge.session;

import io.peerlink.protocol.v1.ErrorCode;
import io.peerlink.server.edge.protocol.RouterException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/** Ends sessions and polls gradually, so that their clients do not all attach to the other routers at once. Link thread only. */
public final class SessionDrain {
    /** How often {@link #step} must run. */
    public static final long STEP_MS = 100;

    private static final int PER_STEP_MIN = 20;

    /** A moved session shows in the listener's status within about 2 s: it must attach, and a status comes every second. */
    private static final int UNREPORTED_STEPS = 20;

    private final SessionRegistry sessions;
    private final LeaderGate leadership;
    private final Placement placement;
    private final long stepsMax;
    private final CompletableFuture<Void> drained = new CompletableFuture<>();
    /** An operator's request that the next step takes up; 0 if there is none. */
    private final AtomicInteger requested = new AtomicInteger();

    /** The sessions that each of the last steps moved to the listeners. */
    private final int[] moved = new int[UNREPORTED_STEPS];

    private int step;
    private int perStep;
    private int toShed;
    private int shedPerStep;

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

    /**
     * Starts to end this many sessions, in place of an unfinished earlier request. Any thread may call this.
     *
     * @return the number that will end, which is lower if the router has fewer, or the others have less room
     */
    public int shed(int count) {
        if (count < 1) {
            throw new RouterException(ErrorCode.BAD_REQUEST, "sessions must be at least 1, not " + count, "");
        }
        if (placement.isAlone()) {
            throw new RouterException(
                    ErrorCode.CHANGE_REFUSED,
                    "no other router accepts sessions",
                    "check the routers with: peerlink cluster status");
        }
        long room = placement.roomElsewhere();
        if (room == 0) {
            throw new RouterException(
                    ErrorCode.CHANGE_REFUSED,
                    "no other router has room for the sessions (limits.sessions, disk-free-min, prefer-listeners)",
                    "add a router, or raise limits.sessions; check the routers with: peerlink cluster status");
        }
        int accepted = (int) Math.min(room, Math.min(count, sessions.size()));
        requested.set(accepted);
        return accepted;
    }

    /** Ends the next portion if this router stops, is stale, sheds sessions or leaves them to the listeners. */
    public void step(boolean stale) {
        step = (step + 1) % moved.length;
        moved[step] = 0;
        if (leadership.isStopping()) {
            if (sendAway("the router is shutting down") < perStep || placement.isAlone()) {
                drained.complete(null);
            }
        } else if (stale) {
            requested.set(0);
            toShed = 0;
            sendAway("this router cannot confirm that its state is current");
        } else if (placement.redirects() && sessions.size() > 0) {
            moveToListener();
        } else {
            perStep = 0;
            shedPortion();
        }
    }

    private void moveToListener() {
        perStep = Math.max(perStep, portionOf(sessions.size()));
        long fitting = Math.min(
                perStep, placement.listenerShare() - IntStream.of(moved).sum());
        if (fitting > 0) {
            moved[step] = sessions.move((int) fitting, "a listener has room for the session", placement.nextListener());
        }
    }

    private int sendAway(String reason) {
        perStep = Math.max(perStep, portionOf(sessions.clients()));
        // A hint would send the whole crowd to the leader.
        return sessions.goAway(
                perStep, reason, placement.isCrowded() ? Optional.empty() : leadership.otherLeaderAddress());
    }

    private void shedPortion() {
        int request = requested.getAndSet(0);
        if (request > 0) {
            toShed = request;
            shedPerStep = portionOf(request);
        }
        toShed = placement.roomElsewhere() == 0 ? 0 : Math.min(toShed, sessions.size());
        if (toShed > 0) {
            int portion = Math.min(toShed, shedPerStep);
            sessions.move(portion, "an operator is rebalancing the sessions", Optional.empty());
            toShed -= portion;
        }
    }

    private int portionOf(int total) {
        return (int) Math.max(PER_STEP_MIN, (total + stepsMax - 1) / stepsMax);
    }
}
