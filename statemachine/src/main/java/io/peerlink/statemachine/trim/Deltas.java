package io.peerlink.statemachine.trim;

import java.util.ArrayList;
import java.util.List;

/** Encodes ascending sequences as differences, which take one or two bytes each in the log. */
final class Deltas {
    private Deltas() {}

    static List<Long> of(List<Long> ascending) {
        List<Long> differences = new ArrayList<>(ascending.size());
        long previous = 0;
        for (long sequence : ascending) {
            differences.add(sequence - previous);
            previous = sequence;
        }
        return differences;
    }
}
