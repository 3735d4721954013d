package io.peerlink.cli.bench.online;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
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
        final int from;
        final int firstRecipient;
        final int recipients;

        /** The recipients that still wait, relative to the first. */
        final BitSet waiting = new BitSet(0);

        final long dueNanos;
        final boolean measured;
        boolean acknowledged;
        boolean delivered;
        boolean duringFault;
        long delayNanos;

        Entry(int from, int firstRecipient, int recipients, long dueNanos, boolean measured) {
            this.from = from;
            this.firstRecipient = firstRecipient;
            this.recipients = recipients;
            IntStream.range(0, recipients)
                    .filter(i -> firstRecipient + i != from)
                    .forEach(waiting::set);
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
        return scheduled(from, to, 1, dueNanos, measured);
    }

    /** Adds a message to a group of consecutive users. It counts as delivered when every member but the sender has it. */
    int scheduled(int from, int firstMember, int members, long dueNanos, boolean measured) {
        entries.add(new Entry(from, firstMember, members, dueNanos, measured));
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
        int recipient = user - entry.firstRecipient;
        if (recipient < 0 || !entry.waiting.get(recipient)) {
            doubled++;
            return;
        }
        if (newestReceived.merge(new Pair(entry.from, user), message, Math::max) > message) {
            outOfOrder++;
        }
        entry.waiting.clear(recipient);
        if (!entry.waiting.isEmpty()) {
            return;
        }
        entry.delivered = true;
        entry.duringFault = faultBegan;
        entry.delayNanos = nowNanos - entry.dueNanos;
        delivered++;
        if (entry.acknowledged) {
            awaited--;
        }
    }

    boolean isDelivered(int message) {
        return entries.get(message).delivered;
    }

    /** Returns true if every send has an outcome, and every acknowledged message has arrived. */
    boolean isSettled() {
        return acknowledged + failed == entries.size() && awaited == 0;
    }

    Counts counts() {
        return new Counts(entries.size(), acknowledged, delivered, awaited, doubled, outOfOrder);
    }

    /** A message counts as displaced if its sender or a recipient is. */
    Delays delays(IntPredicate isDisplaced) {
        Delays delays =
                new Delays(new Histogram(DIGITS), new Histogram(DIGITS), new Histogram(DIGITS), new Histogram(DIGITS));
        for (Entry entry : entries) {
            if (!entry.measured || !entry.delivered) {
                continue;
            }
            long micros = TimeUnit.NANOSECONDS.toMicros(entry.delayNanos);
            if (entry.duringFault) {
                boolean displaced = isDisplaced.test(entry.from)
                        || IntStream.range(entry.firstRecipient, entry.firstRecipient + entry.recipients)
                                .anyMatch(isDisplaced);
                (displaced ? delays.displaced() : delays.surviving()).recordValue(micros);
                delays.fault().recordValue(micros);
            } else {
                delays.noFault().recordValue(micros);
            }
        }
        return delays;
    }
}
