package io.peerlink.statemachine.state;

import com.google.protobuf.Empty;
import io.peerlink.statemachine.store.KeyCodec;
import io.peerlink.statemachine.store.Transaction;

/** Indexes the public groups by their number of members, the largest first. The index exists since log format 20. Stateless. */
public final class LargestGroups {
    private static final int GROUPS_PER_STEP = 100;
    private static final int ROWS_PER_GROUP = 3;

    private LargestGroups() {}

    public static byte[] key(int members, String group) {
        return KeyCodec.append(KeyCodec.append(new byte[0], (long) Integer.MAX_VALUE - members), group);
    }

    public static String groupOf(byte[] key) {
        return KeyCodec.nameAt(key, Long.BYTES);
    }

    static void add(Transaction transaction, String group, int members) {
        transaction.put(Tables.LARGEST_GROUPS, key(members, group), Empty.getDefaultInstance());
    }

    static void remove(Transaction transaction, String group, int members) {
        transaction.delete(Tables.LARGEST_GROUPS, key(members, group));
    }

    /** Adds the next public groups from before log format 20, and schedules the rest. Returns the cost in rows. */
    public static long indexAfter(EntryState state, String afterGroup) {
        Transaction transaction = state.transaction();
        var page = transaction.page(
                Tables.PUBLIC_GROUPS,
                KeyCodec.after(KeyCodec.name(afterGroup)),
                KeyCodec.endOfNames(),
                GROUPS_PER_STEP);
        String group = afterGroup;
        for (var row : page) {
            group = KeyCodec.nameAt(row.key(), 0);
            add(transaction, group, Groups.findOrEmpty(transaction, group).getMemberCount());
        }
        if (page.size() == GROUPS_PER_STEP) {
            state.taskQueue().put(new DueTask(DueTask.Type.SIZE_INDEXING, state.clockMs(), "groups", 0, 0, group));
        }
        return (long) ROWS_PER_GROUP * page.size();
    }
}
