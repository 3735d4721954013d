package io.peerlink.statemachine.trim;

import io.peerlink.log.v1.FinalState;
import io.peerlink.state.v1.FinalStateRecord;
import io.peerlink.statemachine.state.Entitlements;
import io.peerlink.statemachine.state.FinalStates;
import io.peerlink.statemachine.state.Interval;
import io.peerlink.statemachine.state.StoredRun;
import java.util.ArrayList;
import java.util.List;

/** A message run without its bodies, and the time at which it became final for the recipients checked so far. */
final class CheckedRun {
    /** The final time of a run that still has a pending message. */
    static final long PENDING = Long.MAX_VALUE;

    private final Interval sequences;
    private final List<StoredRun.Span> spans;
    private final List<StoredRun.Label> labels;
    private final List<Long> jobRows = new ArrayList<>();
    private final List<FinalState.Builder> keyed = new ArrayList<>();
    private long finalAtMs;

    /** @param clockMs decides whether the idempotency keys of the run have expired */
    CheckedRun(long first, StoredRun run, long clockMs) {
        this(first, run);
        if (run.sentAtMs() + FinalStates.RETENTION_MS > clockMs) {
            run.keyedOffsets()
                    .forEach(offset -> keyed.add(FinalState.newBuilder()
                            .setSequence(first + offset)
                            .setRecord(FinalStateRecord.newBuilder()
                                    .setSender(run.sender(offset))
                                    .setSentAtMs(run.sentAtMs())
                                    .setExpiresAtMs(run.expiresAtMs(offset)))));
        }
    }

    CheckedRun(long first, StoredRun run) {
        this.sequences = new Interval(first, first + run.length() - 1);
        this.spans = run.spans();
        this.labels = run.indexRows();
        this.finalAtMs = run.sentAtMs();
    }

    Interval sequences() {
        return sequences;
    }

    long finalAtMs() {
        return finalAtMs;
    }

    boolean isPending() {
        return finalAtMs == PENDING;
    }

    /** Records that a part of the run was not final before this time. */
    void notFinalBefore(long timeMs) {
        finalAtMs = Math.max(finalAtMs, timeMs);
    }

    /** Returns the first sequences of the run's rows in JOBS, which must be deleted with it. */
    List<Long> jobRows() {
        return jobRows;
    }

    /** Returns the run's rows in LABELS, which must be deleted with it. */
    List<StoredRun.Label> labels() {
        return labels;
    }

    /** Returns the messages whose idempotency keys outlast the run, still without their recipients. */
    List<FinalState.Builder> keyed() {
        return keyed;
    }

    /** Returns the last sequence in the range that was addressed to the peer, or 0 if there is none. */
    long lastAddressedTo(String conversation, String peer, Interval range) {
        for (int i = spans.size() - 1; i >= 0; i--) {
            StoredRun.Span span = spans.get(i);
            long first = sequences.first() + span.offset();
            Interval part = range.clip(first, first + span.count() - 1);
            if (!part.isEmpty() && Entitlements.receivesFrom(conversation, span.sender(), peer)) {
                return part.last();
            }
        }
        return 0;
    }
}
