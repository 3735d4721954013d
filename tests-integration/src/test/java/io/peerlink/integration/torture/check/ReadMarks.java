package io.peerlink.integration.torture.check;

import java.util.Arrays;

/** The highest read mark of one receiver in one conversation, over time. */
final class ReadMarks {
    private long[] times = new long[4];
    private long[] highest = new long[4];
    private int count;

    /** Records a mark. Times must not decrease. */
    void add(long sequence, long nanos) {
        if (count == times.length) {
            times = Arrays.copyOf(times, 2 * count);
            highest = Arrays.copyOf(highest, 2 * count);
        }
        times[count] = nanos;
        highest[count] = Math.max(sequence, count == 0 ? 0 : highest[count - 1]);
        count++;
    }

    /** Returns the highest sequence that was marked before this time, or 0. */
    long before(long nanos) {
        int found = Arrays.binarySearch(times, 0, count, nanos);
        int earlier = found < 0 ? -found - 1 : found;
        return earlier == 0 ? 0 : highest[earlier - 1];
    }
}
