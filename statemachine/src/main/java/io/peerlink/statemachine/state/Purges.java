package io.peerlink.statemachine.state;

import io.peerlink.state.v1.PurgeRecord;
import io.peerlink.statemachine.Formats;
import io.peerlink.statemachine.store.KeyCodec;
import io.peerlink.statemachine.store.Rows;
import io.peerlink.statemachine.store.Transaction;
import java.time.Duration;
import java.util.Objects;

/** The single row that tracks which deletions every router has removed from its files. Stateless. */
public final class Purges {
    private static final byte[] KEY = KeyCodec.name("purge");

    /** A purge that takes less than this does not delay the next one. */
    private static final long SHORT_MS = Duration.ofMinutes(1).toMillis();

    /** Automatic purges start this many of their durations apart, so that they run 5 % of the time. */
    private static final int SPACING = 20;

    private static final long SPACING_MS_MAX = Duration.ofDays(1).toMillis();

    private Purges() {}

    public static PurgeRecord read(Rows rows) {
        return Objects.requireNonNullElse(rows.get(Tables.PURGE, KEY), PurgeRecord.getDefaultInstance());
    }

    /** Returns false while a purge runs, because a new request would restart it. An automatic purge also waits for the spacing. */
    public static boolean mayStart(EntryState state, boolean urgent) {
        PurgeRecord purge = read(state.transaction());
        return !state.entry().reached(Formats.VERSION_0_4)
                || (purge.getRequestedIndex() == purge.getCompletedIndex()
                        && (urgent || purge.getNextAtMs() <= state.clockMs()));
    }

    /** Requests a purge at the current entry, unless one was requested after {@code deletedIndex}. */
    public static void request(EntryState state, long deletedIndex) {
        PurgeRecord purge = read(state.transaction());
        if (purge.getRequestedIndex() <= deletedIndex) {
            state.transaction()
                    .put(
                            Tables.PURGE,
                            KEY,
                            purge.toBuilder()
                                    .setRequestedIndex(state.entry().position().index())
                                    .setRequestedAtMs(state.clockMs())
                                    .setPendingSinceMs(
                                            purge.getPendingSinceMs() == 0
                                                    ? state.clockMs()
                                                    : purge.getPendingSinceMs())
                                    .build());
        }
    }

    /** Records that every router has completed the purge that was requested at this index. A later request stays pending. */
    public static void complete(EntryState state, long index) {
        Transaction transaction = state.transaction();
        PurgeRecord purge = read(transaction);
        if (index > purge.getCompletedIndex() && index <= purge.getRequestedIndex()) {
            transaction.put(
                    Tables.PURGE,
                    KEY,
                    purge.toBuilder()
                            .setCompletedIndex(index)
                            .setNextAtMs(nextAtMs(state, purge.getRequestedAtMs()))
                            .setPendingSinceMs(index == purge.getRequestedIndex() ? 0 : purge.getRequestedAtMs())
                            .build());
        }
    }

    private static long nextAtMs(EntryState state, long startedAtMs) {
        long tookMs = state.clockMs() - startedAtMs;
        return tookMs < SHORT_MS || !state.entry().reached(Formats.VERSION_0_4)
                ? 0
                : startedAtMs + Math.min(tookMs, SPACING_MS_MAX / SPACING) * SPACING;
    }
}
