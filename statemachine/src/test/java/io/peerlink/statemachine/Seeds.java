package io.peerlink.statemachine;

import java.util.stream.LongStream;

/** Chooses the seeds of a model test. {@code -Dpeerlink.seed=N} replays one, and {@code -Dpeerlink.seeds=N} runs the first N. */
final class Seeds {
    private Seeds() {}

    /** Returns the first seeds, as many as the default suite or the long suite runs. */
    static LongStream first(long inDefaultSuite, long inLongSuite) {
        Long only = Long.getLong("peerlink.seed");
        long count = Long.getLong("peerlink.seeds", Boolean.getBoolean("peerlink.long") ? inLongSuite : inDefaultSuite);
        return only == null ? LongStream.rangeClosed(1, count) : LongStream.of(only);
    }
}
