package io.peerlink.statemachine.apply.retention;

import com.google.protobuf.ByteString;
import com.google.protobuf.Empty;
import io.peerlink.state.v1.ThreadRecord;
import io.peerlink.statemachine.apply.shared.RowBudget;
import io.peerlink.statemachine.state.DueTask;
import io.peerlink.statemachine.state.EntryState;
import io.peerlink.statemachine.state.Followers;
import io.peerlink.statemachine.state.Interval;
import io.peerlink.statemachine.state.Tables;
import io.peerlink.statemachine.state.ThreadId;
import io.peerlink.statemachine.state.ThreadMarks;
import io.peerlink.statemachine.store.KeyCodec;
import io.peerlink.statemachine.store.Row;
import io.peerlink.statemachine.store.Table;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Deletes the follows that no list shows any longer: those of peers that have left, and those of threads whose messages are trimmed. */
public final class ThreadCleanup {
    private static final int FOLLOWS_PER_STEP = 25;
    private static final int ROWS_PER_FOLLOW = 5;
    /** A reply moves a row from the first table to the second, so a pass in this order misses none. */
    private static final List<Table<Empty>> TABLES = List.of(Tables.THREAD_LISTS, Tables.UNREAD_THREADS);

    private final EntryState state;
    private final RowBudget budget;

    public ThreadCleanup(EntryState state, RowBudget budget) {
        this.state = state;
        this.budget = budget;
    }

    /** Schedules the cleanup after messages of the range were deleted, among them replies to these roots. */
    public static void afterDeletion(EntryState state, String conversation, Interval range, List<Long> roots) {
        if (!state.messages().of(conversation).hasThreads()) {
            return;
        }
        if (first(state, conversation, range) != null) {
            state.taskQueue()
                    .put(new DueTask(
                            DueTask.Type.THREAD_CLEANUP,
                            state.clockMs(),
                            conversation,
                            range.first(),
                            range.last(),
                            ""));
        }
        for (long root : roots) {
            if (!range.contains(root)
                    && state.transaction().get(Tables.THREADS, KeyCodec.numbered(conversation, root)) != null) {
                // The later time keeps it from replacing the task of a range that starts at this root.
                state.taskQueue()
                        .put(new DueTask(
                                DueTask.Type.THREAD_CLEANUP, state.clockMs() + 1, conversation, root, root, ""));
            }
        }
    }

    private static @Nullable Row<ThreadRecord> first(EntryState state, String conversation, Interval range) {
        return range.isEmpty()
                ? null
                : state.transaction()
                        .ceiling(
                                Tables.THREADS,
                                KeyCodec.numbered(conversation, range.first()),
                                KeyCodec.after(KeyCodec.numbered(conversation, range.last())));
    }

    /** Deletes the first thread of the task's range unless it has a stored message, and schedules the rest. */
    public void deleteThreads(DueTask due) {
        Row<ThreadRecord> row = first(state, due.name(), new Interval(due.number(), due.upTo()));
        if (row == null) {
            return;
        }
        ThreadId thread = new ThreadId(due.name(), row.lastNumber());
        if (thread.lastReply(state.transaction()) == 0 && state.messages().find(due.name(), thread.root()) == null) {
            Followers followers = new Followers(state, thread);
            boolean deleted = followers.delete();
            budget.charge(followers.rows());
            if (!deleted) {
                state.taskQueue().put(due.rest(thread.root(), due.upTo()));
                return;
            }
        }
        budget.charge(ROWS_PER_FOLLOW);
        if (thread.root() < due.upTo()) {
            state.taskQueue().put(due.rest(thread.root() + 1, due.upTo()));
        }
    }

    /** Takes the next step of a task that ends a peer's follows. */
    public void endFollows(DueTask due) {
        endFollows(due.name(), ByteString.fromHex(due.peer()))
                .ifPresent(next ->
                        state.taskQueue().put(due.after(HexFormat.of().formatHex(next.toByteArray()), 0)));
    }

    /**
     * Ends some of the peer's follows in conversations in which it takes no part.
     *
     * @param position the number of a table and the last key that was visited; empty at the start
     * @return the position of the next step; empty at the end
     */
    public Optional<ByteString> endFollows(String peer, ByteString position) {
        int table = position.isEmpty() ? 0 : position.byteAt(0);
        byte[] prefix = KeyCodec.prefix(peer);
        byte[] from = position.size() > 1 ? KeyCodec.after(position.substring(1).toByteArray()) : prefix;
        var rows = state.transaction().page(TABLES.get(table), from, KeyCodec.endOf(prefix), FOLLOWS_PER_STEP);
        for (var row : rows) {
            ThreadId thread = ThreadId.of(TABLES.get(table), row.key());
            if (ThreadMarks.joinedAfter(state.transaction(), peer, thread.conversation())
                    .isEmpty()) {
                Followers followers = new Followers(state, thread);
                followers.remove(peer);
                followers.store();
            }
        }
        budget.charge(1 + (long) ROWS_PER_FOLLOW * rows.size());
        if (!rows.isEmpty()) {
            return Optional.of(ByteString.copyFrom(new byte[] {(byte) table})
                    .concat(ByteString.copyFrom(rows.getLast().key())));
        }
        return table + 1 < TABLES.size()
                ? Optional.of(ByteString.copyFrom(new byte[] {(byte) (table + 1)}))
                : Optional.empty();
    }
}
