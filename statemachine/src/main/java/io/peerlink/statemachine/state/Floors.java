package io.peerlink.statemachine.state;

import io.peerlink.state.v1.ConversationRecord;
import io.peerlink.state.v1.FloorRecord;
import io.peerlink.state.v1.SweepRecord;
import io.peerlink.statemachine.store.KeyCodec;
import io.peerlink.statemachine.store.Rows;
import java.util.Objects;

/**
 * Reads how far history has been trimmed. A conversation's floor is the lowest sequence that may still be stored. It has its own table, so
 * that a {@code Trim} can replace it without reading the conversation's row.
 */
public final class Floors {
    private Floors() {}

    /** @param trimmedByTicks the {@code first_sequence} of the conversation's row, which applies until the first {@code Trim} */
    public static long of(Rows rows, String conversation, long trimmedByTicks) {
        FloorRecord floor = rows.get(Tables.FLOORS, KeyCodec.name(conversation));
        return floor == null ? Math.max(1, trimmedByTicks) : floor.getFirstSequence();
    }

    /** Returns the progress of a conversation that has no row in FLOORS yet. */
    public static FloorRecord initial(ConversationRecord conversation) {
        long floor = Math.max(1, conversation.getFirstSequence());
        return FloorRecord.newBuilder()
                .setFirstSequence(floor)
                .setForgottenBelow(conversation.getForgottenBelow() == 0 ? floor : conversation.getForgottenBelow())
                .setCheckedBelow(floor)
                .build();
    }

    public static SweepRecord sweep(Rows rows) {
        return Objects.requireNonNullElse(rows.get(Tables.SWEEP, sweepKey()), SweepRecord.getDefaultInstance());
    }

    /** Returns the only key of {@link Tables#SWEEP}. */
    public static byte[] sweepKey() {
        return KeyCodec.name("sweep");
    }
}
