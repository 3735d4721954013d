package io.peerlink.statemachine.apply;

import io.peerlink.state.v1.Role;
import io.peerlink.state.v1.ScheduleState;
import io.peerlink.statemachine.Conversations;
import io.peerlink.statemachine.apply.shared.RowBudget;
import io.peerlink.statemachine.state.DueTask;
import io.peerlink.statemachine.state.EntryState;
import io.peerlink.statemachine.state.FormerMembers;
import io.peerlink.statemachine.state.Interval;
import io.peerlink.statemachine.state.Tables;
import io.peerlink.statemachine.store.KeyCodec;
import io.peerlink.statemachine.store.Row;
import io.peerlink.statemachine.store.Transaction;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/** Fills SCHEDULED_JOBS and FORMER_MEMBERS from the rows that predate log format 15. The raise takes the first step, and ticks take the rest. */
final class IndexMigration {
    private static final int ROWS_PER_STEP = 300;

    // The phases, in order. Tasks store these numbers.
    private static final int SCHEDULES = 0;
    private static final int TENURES = 1;
    private static final int MARKS = 2;

    private final EntryState state;
    private final Transaction rows;
    private final RowBudget budget = new RowBudget(ROWS_PER_STEP);

    IndexMigration(EntryState state) {
        this.state = state;
        this.rows = state.transaction();
    }

    void start() {
        step(SCHEDULES, KeyCodec.prefix(""));
    }

    void resume(DueTask due, RowBudget tick) {
        step((int) due.number(), HexFormat.of().parseHex(due.peer()));
        tick.charge(ROWS_PER_STEP);
    }

    private void step(int phase, byte[] start) {
        byte[] from = start;
        while (from != null && budget.take()) {
            from = switch (phase) {
                case SCHEDULES -> nextSchedule(from);
                case TENURES -> nextTenure(from);
                default -> nextMark(from);
            };
        }
        if (from != null) {
            state.taskQueue()
                    .put(new DueTask(
                            DueTask.Type.INDEXING,
                            state.clockMs(),
                            "indexes",
                            phase,
                            0,
                            HexFormat.of().formatHex(from)));
        } else if (phase < MARKS) {
            step(phase + 1, KeyCodec.prefix(""));
        }
    }

    /** Migrates the first row at or after a key. Like the next two methods, it returns the key at which to continue, or null at the end. */
    private byte @Nullable [] nextSchedule(byte[] from) {
        var row = rows.ceiling(Tables.SCHEDULES, from, KeyCodec.endOfNames());
        if (row == null) {
            return null;
        }
        budget.chargeFor(row.value());
        if (row.value().getState() == ScheduleState.SCHEDULE_PENDING) {
            state.schedules().listInQueue(KeyCodec.nameAt(row.key(), 0), row.lastNumber());
        }
        return KeyCodec.after(row.key());
    }

    private byte @Nullable [] nextTenure(byte[] from) {
        var row = rows.ceiling(Tables.TENURES, from, KeyCodec.endOfNames());
        if (row == null) {
            return null;
        }
        addFormer(
                KeyCodec.nameAt(row.key(), 0),
                peerOf(row),
                new Interval(row.lastNumber() + 1, row.value().getUntilSequence()));
        return KeyCodec.after(row.key());
    }

    /** A delivered watermark is all that remains of a membership whose messages were trimmed. */
    private byte @Nullable [] nextMark(byte[] from) {
        var row = rows.ceiling(Tables.DELIVERED_MARKS, from, KeyCodec.endOfNames());
        if (row == null) {
            return null;
        }
        String conversation = KeyCodec.nameAt(row.key(), 0);
        if (Conversations.isDirect(conversation)) {
            var group = rows.ceiling(Tables.GROUPS, KeyCodec.name(conversation), KeyCodec.endOfNames());
            return group == null ? null : group.key();
        }
        String peer = peerOf(row);
        if (state.groups().member(conversation, peer) == null && FormerMembers.find(rows, conversation, peer) == null) {
            addFormer(
                    conversation,
                    peer,
                    new Interval(1, Math.max(row.lastNumber(), state.messages().floor(conversation) - 1)));
        }
        return KeyCodec.endOf(KeyCodec.prefix(conversation, peer));
    }

    /** The role was not recorded, so the peer counts as having had the role of one that joins. */
    private void addFormer(String group, String peer, Interval membership) {
        FormerMembers.add(rows, group, peer, membership, state.groups().roleOfJoiner(group) != Role.ROLE_READER);
        budget.charge(3);
    }

    private static String peerOf(Row<?> row) {
        return KeyCodec.nameAt(row.key(), KeyCodec.offsetAfterName(row.key(), 0));
    }
}
