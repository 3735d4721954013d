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
    /** The debt above which sends are refused. It is also the longest pause of a throttled stream. */
    static final long DEBT_NANOS_MAX = TimeUnit.SECONDS.toNanos(1);

    /**
     * The cost of other requests, in messages. A session's consecutive messages are applied together, at over a million per second, whereas
     * joins, leaves and read marks update rows one at a time.
     */
    private static final int OTHER_REQUEST_COST = 20;

    static final PeerQuota UNLIMITED = new PeerQuota(Optional.empty(), Optional.empty(), Optional.empty());

    private final Optional<RateBudget> sends;
    private final Optional<RateBudget> deliveries;
    private final Optional<RateBudget> otherFrames;

    /**
     * @param otherFrames the budget for frames without requests. It is separate, so that a throttled sender can still receive and confirm.
     */
    PeerQuota(Optional<RateBudget> sends, Optional<RateBudget> deliveries, Optional<RateBudget> otherFrames) {
        this.sends = sends;
        this.deliveries = deliveries;
        this.otherFrames = otherFrames;
    }

    /** Charges requests to the send budget. */
    public void chargeRequests(long messages, long otherRequests) {
        take(sends, messages + otherRequests * OTHER_REQUEST_COST);
    }

    /** Charges one delivery per recipient of each accepted or scheduled message. */
    public void chargeDeliveries(List<RequestRun> runs) {
        long recipients = 0;
        for (RequestRun run : runs) {
            switch (run.result()) {
                case RequestResult.Sent sent -> recipients += (long) sent.recipients() * run.count();
                case RequestResult.Scheduled scheduled -> recipients += scheduled.recipients();
                default -> {}
            }
        }
        chargeDeliveries(recipients);
    }

    public void chargeDeliveries(long recipients) {
        take(deliveries, recipients);
    }

    /** Charges a frame without requests, such as a ping, credit or confirmation. Returns the nanoseconds to pause reading, or 0. */
    public long otherFrame() {
        take(otherFrames, 1);
        return Math.min(owedNanos(otherFrames), DEBT_NANOS_MAX);
    }

    private static void take(Optional<RateBudget> budget, long amount) {
        budget.ifPresent(limited -> limited.take(amount));
    }

    /** Returns how long to pause reading from the peer, from 0 to {@link #DEBT_NANOS_MAX}. */
    public long pauseNanos() {
        return Math.min(Math.max(owedNanos(sends), owedNanos(deliveries)), DEBT_NANOS_MAX);
    }

    /** Returns the rejection for new messages if the debt exceeds the limit. */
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
