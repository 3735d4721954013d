package io.peerlink.server.agreement;

import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The routers' estimate of real time. It follows the local clock while that agrees with the majority of routers, and the
 * majority's time otherwise. A clock that runs ahead would expire pending messages early, and would leave the {@link ClusterClock} ahead.
 *
 * <p>This class polls the other routers every {@value #PERIOD_MS} ms and whenever the local clock jumps. It uses the median, as NTP does to
 * discard falsetickers (RFC 5905, 11.2). Each reading is corrected by half of its round-trip time (Cristian, 1989). A jump is accepted once
 * other routers confirm it, for example after all machines were suspended. Until then, time advances with the monotonic clock.
 *
 * <p>Any thread may read the time. A timer calls {@link #poll}.
 */
public final class AgreedClock implements InstantSource {
    /** The allowed clock skew. A reading is off by at most one second, which is half of the call timeout. */
    static final long TOLERANCE_MS = 5_000;

    static final long PERIOD_MS = 30_000;
    /** The polling interval while the time is unconfirmed. */
    static final long RETRY_MS = 1_000;
    /** How long a new leader waits for a reading, or a jump for confirmation. During this time every poll queries the other routers. */
    static final long CONFIRMATION_TIMEOUT_MS = 5_000;

    private static final Logger LOGGER = LoggerFactory.getLogger(AgreedClock.class);

    private final InstantSource own;
    private final LongSupplier monotonicMs;
    private final Supplier<List<CompletableFuture<Long>>> others;

    /** The agreed time minus the monotonic clock. */
    private volatile long offsetMs;

    private volatile boolean compared;
    private volatile long aheadMs;
    /** True if the agreed time is the local clock's time. */
    private boolean followsOwn = true;

    /** True after startup or a clock jump, until the other routers' readings settle the time. */
    private boolean unconfirmed = true;
    /** When the wait for a confirmed time began, or 0 if it has not begun. */
    private long awaitedSinceMs;
    /** True if the last log message reported that the local clock is wrong. */
    private boolean warned;
    /** The local clock minus the monotonic clock, at the last poll. */
    private long seenMs;

    private Round latest;

    /** One round of requests to the other routers. Each offset is a remote clock minus the local monotonic clock. */
    private static final class Round {
        private final long startedMs;
        private final List<CompletableFuture<Long>> requests;
        private final List<Long> offsets = new ArrayList<>();

        private Round(long startedMs, List<CompletableFuture<Long>> requests) {
            this.startedMs = startedMs;
            this.requests = requests;
        }

        private boolean isComplete() {
            return requests.stream().allMatch(CompletableFuture::isDone);
        }
    }

    /**
     * Creates a clock that follows the local clock until the other routers respond.
     *
     * @param others requests the clock of every other router, in epoch ms; a future fails within seconds if its router does not report one
     */
    public AgreedClock(InstantSource own, LongSupplier monotonicMs, Supplier<List<CompletableFuture<Long>>> others) {
        this.own = own;
        this.monotonicMs = monotonicMs;
        this.others = others;
        long now = monotonicMs.getAsLong();
        this.seenMs = own.millis() - now;
        this.offsetMs = seenMs;
        this.latest = new Round(now - RETRY_MS, List.of());
    }

    @Override
    public Instant instant() {
        return Instant.ofEpochMilli(monotonicMs.getAsLong() + offsetMs);
    }

    /**
     * Returns true if entries may be timestamped: another router reported its clock, there is no other router, or none responded within
     * {@value #CONFIRMATION_TIMEOUT_MS} ms of the first call. Call it only once a leader exists, because the other routers may not be running
     * before an election.
     */
    public synchronized boolean isTrusted() {
        long now = monotonicMs.getAsLong();
        if (awaitedSinceMs == 0) {
            awaitedSinceMs = now;
        }
        return compared || now - awaitedSinceMs > CONFIRMATION_TIMEOUT_MS;
    }

    /** Returns how far the local clock was ahead of the median in the last round. A negative value means that it was behind. */
    public long aheadMs() {
        return aheadMs;
    }

    /** Samples the local clock, and queries the other routers if a round is due. Call it several times per second. */
    public synchronized void poll() {
        long now = monotonicMs.getAsLong();
        long ownMs = ownOffsetMs(now);
        if (compared && Math.abs(ownMs - seenMs) > TOLERANCE_MS) {
            followsOwn = false;
            unconfirmed = true;
            awaitedSinceMs = now;
        }
        seenMs = ownMs;
        if (followsOwn) {
            offsetMs = ownMs;
        }
        if (latest.isComplete() && now - latest.startedMs >= pauseMs(now)) {
            startRound(now);
        }
    }

    private long pauseMs(long now) {
        if (!unconfirmed) {
            return PERIOD_MS;
        }
        boolean awaited = awaitedSinceMs != 0 && now - awaitedSinceMs <= CONFIRMATION_TIMEOUT_MS;
        return awaited ? 0 : RETRY_MS;
    }

    private long ownOffsetMs(long now) {
        return own.millis() - now;
    }

    private void startRound(long now) {
        Round round = new Round(now, others.get());
        latest = round;
        if (round.requests.isEmpty()) {
            decide(List.of(), now);
        }
        round.requests.forEach(request -> request.thenAccept(remoteMs -> onReading(round, remoteMs)));
    }

    private synchronized void onReading(Round round, long remoteMs) {
        long now = monotonicMs.getAsLong();
        round.offsets.add(remoteMs - (round.startedMs + now) / 2);
        decide(round.offsets, now);
    }

    private void decide(List<Long> remoteOffsets, long now) {
        long ownMs = ownOffsetMs(now);
        List<Long> samples = new ArrayList<>(remoteOffsets);
        samples.add(ownMs);
        if (compared && samples.size() % 2 == 0) {
            samples.add(offsetMs);
        }
        Collections.sort(samples);
        // With an even count, use the earlier value: expiring a message late is safer than expiring it early.
        long median = samples.get((samples.size() - 1) / 2);
        aheadMs = ownMs - median;
        boolean agrees = Math.abs(aheadMs) <= TOLERANCE_MS;
        if (!agrees && !warned) {
            LOGGER.warn(
                    "this router's clock is {} s ahead of the majority (negative: behind); entries use the majority's"
                            + " time. Synchronize the clocks",
                    aheadMs / 1_000);
        } else if (agrees && warned) {
            LOGGER.info("this router's clock agrees with the majority");
        }
        warned = !agrees;
        offsetMs = agrees ? ownMs : median;
        followsOwn = agrees;
        // Another reading may break a tie at any moment.
        boolean isTie = !agrees && remoteOffsets.size() % 2 != 0;
        unconfirmed = unconfirmed && isTie;
        compared = true;
    }
}
