package io.peerlink.cli.local;

import io.peerlink.client.MessageId;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Records acknowledged and received messages in order, to count losses, duplicates and reordering after a run. Thread-safe. */
public final class Ledger {
    private final List<Integer> acknowledged = new ArrayList<>();
    private final List<Long> acknowledgedAtNanos = new ArrayList<>();
    private final List<MessageId> ids = new ArrayList<>();
    private final List<Integer> presented = new ArrayList<>();

    public synchronized void acknowledged(int number, MessageId id) {
        acknowledged.add(number);
        ids.add(id);
        acknowledgedAtNanos.add(System.nanoTime());
    }

    public synchronized void presented(int number) {
        presented.add(number);
    }

    public synchronized int acknowledgedCount() {
        return acknowledged.size();
    }

    public synchronized int presentedCount() {
        return presented.size();
    }

    /** Returns the ids of the acknowledged messages, in order of acknowledgement. */
    public synchronized List<MessageId> ids() {
        return List.copyOf(ids);
    }

    /** Counts the acknowledged messages that were never received. */
    public synchronized long lost() {
        Set<Integer> seen = new HashSet<>(presented);
        return acknowledged.stream().filter(number -> !seen.contains(number)).count();
    }

    /** Counts the duplicate deliveries. */
    public synchronized long doubled() {
        return presented.size() - presented.stream().distinct().count();
    }

    /** Counts the messages that arrived after one with a higher number. */
    public synchronized long outOfOrder() {
        int highest = -1;
        long count = 0;
        for (int number : presented) {
            if (number < highest) {
                count++;
            }
            highest = Math.max(highest, number);
        }
        return count;
    }

    /** The longest time between two acknowledgements, in milliseconds. */
    public long longestGapMs() {
        return longestGapMs(0);
    }

    /**
     * Returns the longest time between two acknowledgements, in milliseconds.
     *
     * @param first the index of the first acknowledgement to consider, in order of arrival
     */
    public synchronized long longestGapMs(int first) {
        long longest = 0;
        for (int i = first + 1; i < acknowledgedAtNanos.size(); i++) {
            longest = Math.max(longest, acknowledgedAtNanos.get(i) - acknowledgedAtNanos.get(i - 1));
        }
        return longest / 1_000_000;
    }
}
