package io.peerlink.integration.torture.check;

import java.util.Arrays;

/** The messages of one conversation that one receiver got. */
final class Lane {
    private static final int PLACE_MAX = 1 << 27;

    final int receiver;
    final int conversation;
    /** The sequence of the last message received. */
    long last;

    private long[] presentedAt = new long[64];
    private long[] inboxSequences = new long[64];
    private int highest;

    /** The times of the requested read marks, and the highest sequence requested up to each time. */
    private long[] markedAt = new long[4];

    private long[] markedUpTo = new long[4];
    private int marks;
    /** The highest sequence of an accepted read mark. */
    long readAccepted;

    Lane(int receiver, int conversation) {
        this.receiver = receiver;
        this.conversation = conversation;
    }

    void present(long place, long nanos, long inboxSequence) {
        if (place < 1 || place > PLACE_MAX) {
            return;
        }
        if (place >= presentedAt.length) {
            int size = Math.max((int) place + 1, 2 * presentedAt.length);
            presentedAt = Arrays.copyOf(presentedAt, size);
            inboxSequences = Arrays.copyOf(inboxSequences, size);
        }
        if (presentedAt[(int) place] == 0) {
            presentedAt[(int) place] = nanos;
            inboxSequences[(int) place] = inboxSequence;
        }
        highest = Math.max(highest, (int) place);
        last = place;
    }

    /** Returns when the message was first received, or 0 if it never was. */
    long presentedAt(long place) {
        return place < 1 || place >= presentedAt.length ? 0 : presentedAt[(int) place];
    }

    long inboxSequence(long place) {
        return place < 1 || place >= inboxSequences.length ? 0 : inboxSequences[(int) place];
    }

    int highest() {
        return highest;
    }

    void markAsked(long place, long nanos) {
        if (marks == markedAt.length) {
            markedAt = Arrays.copyOf(markedAt, 2 * marks);
            markedUpTo = Arrays.copyOf(markedUpTo, 2 * marks);
        }
        markedAt[marks] = nanos;
        markedUpTo[marks] = Math.max(place, marks == 0 ? 0 : markedUpTo[marks - 1]);
        marks++;
    }

    /** Returns the highest read mark that the receiver had requested before this time. */
    long markedBefore(long nanos) {
        int found = Arrays.binarySearch(markedAt, 0, marks, nanos);
        int count = found < 0 ? -found - 1 : found;
        return count == 0 ? 0 : markedUpTo[count - 1];
    }
}
