package io.peerlink.cli.bench.online;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.IntPredicate;
import org.HdrHistogram.Histogram;

/** Records the fate of every message. Times are {@link System#nanoTime} values. Not thread-safe. */
final class MessageLedger {
    private static final int DIGITS = 3;

    /**
     * The counts of a whole run.
     *
     * @param lost acknowledged, but not received
     * @param doubled received again, or by another user than the recipient
     * @param outOfOrder received after a later message from the same sender
     */
    record Counts(int sent, int acknowledged, int delivered, int lost, int doubled, int outOfOrder) {
        /** The sends that were refused or have no known outcome. */
        int errors() {
            return sent - acknowledged;
        }

        boolean good() {
            return errors() == 0 && lost == 0 && doubled == 0 && outOfOrder == 0;
        }
    }

    /** The times from the scheduled send to the delivery, in microseconds. The last two are the parts of {@code fault}. */
    record Delays(Histogram noFault, Histogram fault, Histogram surviving, Histogram displaced) {}

    private record Pair(int from, int to) {}

    private static final class Entry {
        final Pair pair;
        final long dueNanos;
        final boolean measured;
        boolean acknowledged;
        boolean delivered;
        boolean duringFault;
        long delayNanos;

        Entry(Pair pair, long dueNanos, boolean measured) {
            this.pair = pair;
            this.dueNanos = dueNanos;
            this.measured = measured;
        }
    }

    private final List<Entry> entries = new ArrayList<>();
    private final Map<Pair, Integer> newestReceived = new HashMap<>();
    private boolean faultBegan;
    private int acknowledged;
    private int failed;
    private int delivered;
    private int awaited;
    private int doubled;
    private int outOfOrder;

    /** Returns the number of the new message. One that is not measured counts, but has no delay. */
    int scheduled(int from, int to, long dueNanos, boolean measured) {
        entries.add(new Entry(new Pair(from, to), dueNanos, measured));
        return entries.size() - 1;
    }

    /** Attributes all later deliveries to the fault, including those of messages that are in flight. */
    void beginFault() {
        faultBegan = true;
    }

    void acknowledged(int message) {
        Entry entry = entries.get(message);
        entry.acknowledged = true;
        acknowledged++;
        if (!entry.delivered) {
            awaited++;
        }
    }

    void failed() {
        failed++;
    }

    void received(int user, int message, long nowNanos) {
        Entry entry = entries.get(message);
        if (entry.delivered || entry.pair.to() != user) {
            doubled++;
            return;
        }
        entry.delivered = true;
        entry.duringFault = faultBegan;
        entry.delayNanos = nowNanos - entry.dueNanos;
        delivered++;
        if (entry.acknowledged) {
            awaited--;
        }
        if (newestReceived.merge(entry.pair, message, Math::max) > message) {
            outOfOrder++;
        }
    }

    /** Returns true if every send has an outcome, and every acknowledged message has arrived. */
    boolean isSettled() {
        return acknowledged + failed == entries.size() && awaited == 0;
    }

    Counts counts() {
        return new Counts(entries.size(), acknowledged, delivered, awaited, doubled, outOfOrder);
    }

    /** A message counts as displaced if its sender or its recipient is. */
    Delays delays(IntPredicate isDisplaced) {
        Delays delays =
                new Delays(new Histogram(DIGITS), new Histogram(DIGITS), new Histogram(DIGITS), new Histogram(DIGITS));
        for (Entry entry : entries) {
            if (!entry.measured || !entry.delivered) {
                continue;
            }
            long micros = TimeUnit.NANOSECONDS.toMicros(entry.delayNanos);
            if (entry.duringFault) {
                boolean displaced = isDisplaced.test(entry.pair.from()) || isDisplaced.test(entry.pair.to());
                (displaced ? delays.displaced() : delays.surviving()).recordValue(micros);
                delays.fault().recordValue(micros);
            } else {
                delays.noFault().recordValue(micros);
            }
        }
        return delays;
    }
}
