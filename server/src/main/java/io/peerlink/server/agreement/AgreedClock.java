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
 * What time a leader dates entries with: its own clock's while most others agree with it, else theirs. A wrong clock would
 * otherwise expire what waits, and as the cluster's time never goes back, nothing after that until it was right again.
 *
 * <p>How it works: all others are asked for their time every {@value #PERIOD_MS} ms and whenever the own clock leaps, and the
 * median counts, as with the falsetickers of NTP (RFC 5905, 11.2). Half of the time that an answer took is added to it (Cristian,
 * 1989). A leap is followed once others confirm it, as after all machines slept; until then time goes on by the monotonic clock.
 *
 * <p>Any thread may ask for the time. {@link #look} belongs to a timer.
 */
public final class AgreedClock implements InstantSource {
    /** What clocks may differ by. An answer is a second off at most: half of what it may take. */
    static final long TOLERANCE_MS = 5_000;

    static final long PERIOD_MS = 30_000;
    /** The same until somebody answered. */
    static final long RETRY_MS = 1_000;
    /** So long a new leader waits for an answer, or a leap for being confirmed, while the others are asked at each look. */
    static final long PATIENCE_MS = 5_000;

    private static final Logger LOGGER = LoggerFactory.getLogger(AgreedClock.class);

    private final InstantSource own;
    private final LongSupplier monotonicMs;
    private final Supplier<List<CompletableFuture<Long>>> others;

    /** From the monotonic clock to the time that counts. */
    private volatile long offsetMs;

    private volatile boolean compared;
    private volatile long aheadMs;
    /** Whether the time that counts is the own clock's. */
    private boolean followsOwn = true;

    /** Until others have decided, at the start and after a leap. */
    private boolean inDoubt = true;
    /** When somebody began to wait for the time; 0: nobody yet. */
    private long awaitedSinceMs;
    /** Whether the last word in the log was that the own clock is wrong. */
    private boolean warned;
    /** From the monotonic clock to the own one, at the last look. */
    private long seenMs;

    private Round latest;

    /** One question to all others, and what they answered: from the monotonic clock to theirs. */
    private static final class Round {
        private final long askedMs;
        private final List<CompletableFuture<Long>> questions;
        private final List<Long> offsets = new ArrayList<>();

        private Round(long askedMs, List<CompletableFuture<Long>> questions) {
            this.askedMs = askedMs;
            this.questions = questions;
        }

        private boolean isOver() {
            return questions.stream().allMatch(CompletableFuture::isDone);
        }
    }

    /**
     * Goes by the own clock until others were asked.
     *
     * @param others asks every other router for its clock, in ms since 1970; fails within seconds for those that do not tell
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
     * Whether entries may be dated: another clock was heard of, there is none, or nobody has answered since this was asked first.
     * To be asked by a leader only: before there is one, those who could answer may not be there.
     */
    public synchronized boolean isFit() {
        long now = monotonicMs.getAsLong();
        if (awaitedSinceMs == 0) {
            awaitedSinceMs = now;
        }
        return compared || now - awaitedSinceMs > PATIENCE_MS;
    }

    /** How far the own clock was ahead of most others' when they were asked last; negative: behind. */
    public long aheadMs() {
        return aheadMs;
    }

    /** Follows the own clock, and asks the others if it is time to. To be called a few times per second. */
    public synchronized void look() {
        long now = monotonicMs.getAsLong();
        long ownMs = ownOffsetMs(now);
        if (compared && Math.abs(ownMs - seenMs) > TOLERANCE_MS) {
            followsOwn = false;
            inDoubt = true;
            awaitedSinceMs = now;
        }
        seenMs = ownMs;
        if (followsOwn) {
            offsetMs = ownMs;
        }
        if (latest.isOver() && now - latest.askedMs >= pauseMs(now)) {
            ask(now);
        }
    }

    private long pauseMs(long now) {
        if (!inDoubt) {
            return PERIOD_MS;
        }
        boolean awaited = awaitedSinceMs != 0 && now - awaitedSinceMs <= PATIENCE_MS;
        return awaited ? 0 : RETRY_MS;
    }

    private long ownOffsetMs(long now) {
        return own.millis() - now;
    }

    private void ask(long now) {
        Round round = new Round(now, others.get());
        latest = round;
        if (round.questions.isEmpty()) {
            decide(List.of(), now);
        }
        round.questions.forEach(question -> question.thenAccept(toldMs -> hear(round, toldMs)));
    }

    private synchronized void hear(Round round, long toldMs) {
        long now = monotonicMs.getAsLong();
        round.offsets.add(toldMs - (round.askedMs + now) / 2);
        decide(round.offsets, now);
    }

    private void decide(List<Long> told, long now) {
        long ownMs = ownOffsetMs(now);
        List<Long> voices = new ArrayList<>(told);
        voices.add(ownMs);
        if (compared && voices.size() % 2 == 0) {
            voices.add(offsetMs);
        }
        Collections.sort(voices);
        // Of two the earlier one: rather too late than too early does a message expire.
        long median = voices.get((voices.size() - 1) / 2);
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
        // A third one may decide a tie any moment.
        boolean isTie = !agrees && told.size() % 2 != 0;
        inDoubt = inDoubt && isTie;
        compared = true;
    }
}
