package io.peerlink.statemachine.state;

/**
 * A range of consecutive sequences.
 *
 * @param first the lowest sequence
 * @param last the highest sequence; {@link #OPEN} for a current membership
 */
public record Interval(long first, long last) {
    public static final long OPEN = Long.MAX_VALUE;

    public boolean contains(long sequence) {
        return first <= sequence && sequence <= last;
    }

    public boolean isEmpty() {
        return first > last;
    }

    public Interval clip(long lowest, long highest) {
        return new Interval(Math.max(first, lowest), Math.min(last, highest));
    }
}
