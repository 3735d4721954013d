package io.peerlink.server.edge.limits;

import io.peerlink.statemachine.Outcome.RequestResult;
import io.peerlink.statemachine.Outcome.RequestRun;
import io.peerlink.statemachine.Rejection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * The send and delivery rate limits of one peer, shared by all of its sessions.
 *
 * <p>The router throttles a peer that exceeds a rate by pausing reads from its streams. This slows a well-behaved
 * client down at no cost to the router. If the debt exceeds one second (large frames, large groups), new messages are
 * rejected until it falls below that. Thread-safe.
 */
public final class PeerQuota {
    /** Debt beyond which sends are refused, and the longest time for which a stream is not read on its account. */
    static final long DEBT_NANOS_MAX = TimeUnit.SECONDS.toNanos(1);

    /**
     * In messages: consecutive ones of a session are applied together, at more than a million a second, while joining, leaving and
     * marking read change rows one by one.
     */
    private static final int OTHER_REQUEST_COST = 20;

    static final PeerQuota UNLIMITED = new PeerQuota(Optional.empty(), Optional.empty(), Optional.empty());

    private final Optional<RateBudget> sends;
    private final Optional<RateBudget> deliveries;
    private final Optional<RateBudget> otherFrames;

    /**
     * @param otherFrames frames without requests. Apart, so that who may not send for a while can still receive and confirm.
     */
    PeerQuota(Optional<RateBudget> sends, Optional<RateBudget> deliveries, Optional<RateBudget> otherFrames) {
        this.sends = sends;
        this.deliveries = deliveries;
        this.otherFrames = otherFrames;
    }

    /** Notes what the peer asked for. */
    public void chargeRequests(long messages, long otherRequests) {
        take(sends, messages + otherRequests * OTHER_REQUEST_COST);
    }

    /** Notes what came of it: of an accepted message one delivery for each recipient. */
    public void chargeDeliveries(List<RequestRun> runs) {
        long recipients = 0;
        for (RequestRun run : runs) {
            if (run.result() instanceof RequestResult.Sent sent) {
                recipients += (long) sent.recipients() * run.count();
            }
        }
        take(deliveries, recipients);
    }

    /** Notes a ping, credit, a confirmation and the like; for how long its stream is to be read from no more, 0: not at all. */
    public long otherFrame() {
        take(otherFrames, 1);
        return Math.min(owedNanos(otherFrames), DEBT_NANOS_MAX);
    }

    private static void take(Optional<RateBudget> budget, long amount) {
        budget.ifPresent(limited -> limited.take(amount));
    }

    /** For how long the peer is to be read from no more, at most {@link #DEBT_NANOS_MAX}; 0: not at all. */
    public long pauseNanos() {
        return Math.min(Math.max(owedNanos(sends), owedNanos(deliveries)), DEBT_NANOS_MAX);
    }

    /** Why new messages are refused, if so much is owed. */
    public Optional<Rejection> refusal() {
        if (owedNanos(sends) > DEBT_NANOS_MAX) {
            return Optional.of(Rejection.RATE_LIMITED);
        }
        return owedNanos(deliveries) > DEBT_NANOS_MAX ? Optional.of(Rejection.FANOUT_LIMITED) : Optional.empty();
    }

    private static long owedNanos(Optional<RateBudget> budget) {
        return budget.isPresent() ? budget.get().owedNanos() : 0;
    }
}
