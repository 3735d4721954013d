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

    final ReadMarks requestedMarks = new ReadMarks();
    final ReadMarks acceptedMarks = new ReadMarks();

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
}
