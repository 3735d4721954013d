package io.peerlink.statemachine.apply;

import io.peerlink.state.v1.ChangedMessageRecord;
import io.peerlink.state.v1.GroupRecord;
import io.peerlink.state.v1.NameKind;
import io.peerlink.statemachine.apply.shared.RowBudget;
import io.peerlink.statemachine.state.DueTask;
import io.peerlink.statemachine.state.EntryState;
import io.peerlink.statemachine.state.Reactions;
import io.peerlink.statemachine.state.Tables;
import io.peerlink.statemachine.store.KeyCodec;
import io.peerlink.statemachine.store.Row;
import java.util.Arrays;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/**
 * Migrates what was stored before log format 16. It deletes the titles of deleted groups, indexes the public groups, and merges
 * equivalent reaction keys. The command that raises the format runs the first step, and ticks run the rest.
 */
final class TextMigration {
    private static final int ROWS_PER_STEP = 300;
    private static final int PEERS_PER_STEP = 50;

    // The phases, in order. Tasks store these numbers.
    private static final int GROUPS = 0;
    private static final int REACTIONS = 1;

    private final EntryState state;
    private final RowBudget budget = new RowBudget(ROWS_PER_STEP);

    TextMigration(EntryState state) {
        this.state = state;
    }

    void start() {
        step(GROUPS, KeyCodec.prefix(""));
    }

    void resume(DueTask due, RowBudget tick) {
        step((int) due.number(), HexFormat.of().parseHex(due.peer()));
        tick.charge(ROWS_PER_STEP);
    }

    private void step(int phase, byte[] start) {
        byte[] from = start;
        while (from != null && budget.take()) {
            from = phase == GROUPS ? nextGroup(from) : nextMessage(from);
        }
        if (from != null) {
            state.taskQueue()
                    .put(new DueTask(
                            DueTask.Type.TEXT_MIGRATION,
                            state.clockMs(),
                            "text",
                            phase,
                            0,
                            HexFormat.of().formatHex(from)));
        } else if (phase == GROUPS) {
            step(REACTIONS, KeyCodec.numbered("", 0));
        }
    }

    /** Migrates the first row at or after a key. Returns the key at which to continue, or null at the end. */
    private byte @Nullable [] nextGroup(byte[] from) {
        Row<GroupRecord> row = state.transaction().ceiling(Tables.GROUPS, from, KeyCodec.endOfNames());
        if (row == null) {
            return null;
        }
        String group = KeyCodec.nameAt(row.key(), 0);
        if (!row.value().getTitle().isEmpty() && state.nameKind(group) == NameKind.DELETED_GROUP) {
            state.groups().forgetTitle(group);
            budget.charge(2);
        }
        if (!row.value().getPrivate() && state.nameKind(group) == NameKind.GROUP) {
            state.groups().setPublic(group, true);
            budget.charge(2);
        }
        return KeyCodec.after(row.key());
    }

    /** Like {@link #nextGroup}. The position is a message's key, followed by the last peer whose reactions to it are merged. */
    private byte @Nullable [] nextMessage(byte[] from) {
        int peerAt = KeyCodec.offsetAfterName(from, 0) + Long.BYTES;
        byte[] message = Arrays.copyOf(from, peerAt);
        Row<ChangedMessageRecord> row =
                state.transaction().ceiling(Tables.CHANGED_MESSAGES, message, KeyCodec.endOfNames());
        if (row == null) {
            return null;
        }
        String conversation = KeyCodec.nameAt(row.key(), 0);
        String afterPeer = Arrays.equals(row.key(), message) ? KeyCodec.nameAt(from, peerAt) : "";
        Reactions.Step step =
                new Reactions(state, conversation, row.lastNumber()).mergeSpellings(afterPeer, PEERS_PER_STEP);
        budget.charge(step.rows());
        return step.continueAfter().isEmpty()
                ? KeyCodec.numbered(conversation, row.lastNumber() + 1)
                : KeyCodec.append(row.key(), step.continueAfter());
    }
}
