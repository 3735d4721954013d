package io.peerlink.statemachine.apply.message;

import io.peerlink.statemachine.Conversations;
import io.peerlink.statemachine.state.DueTask;
import io.peerlink.statemachine.state.EntryState;
import io.peerlink.statemachine.state.Marks;
import io.peerlink.statemachine.state.OpenConversation;
import io.peerlink.statemachine.state.Tables;
import io.peerlink.statemachine.store.KeyCodec;
import io.peerlink.statemachine.store.Transaction;
import java.util.ArrayList;
import java.util.List;

/**
 * Adds the conversations from before log format 13 to the conversation lists. The entry that raises the format migrates the first batch,
 * and ticks migrate the rest. A conversation that gets a message in the meantime is listed by that send. Apply thread only.
 */
public final class ConversationListMigration {
    private static final int CONVERSATIONS_MAX = 200;
    private static final int ROWS_PER_CONVERSATION = 5;

    private final EntryState state;

    public ConversationListMigration(EntryState state) {
        this.state = state;
    }

    /** Migrates one batch, schedules the next one, and returns the cost in rows. */
    public long listAfter(String after) {
        List<String> batch = new ArrayList<>();
        state.transaction()
                .scan(Tables.CONVERSATIONS, KeyCodec.after(KeyCodec.name(after)), KeyCodec.endOfNames(), row -> {
                    batch.add(KeyCodec.nameAt(row.key(), 0));
                    return batch.size() < CONVERSATIONS_MAX;
                });
        for (String id : batch) {
            OpenConversation conversation = state.messages().of(id);
            if (conversation.needsListing()) {
                conversation.list(state.transaction(), lastMessageAtMs(conversation));
            }
        }
        if (batch.size() == CONVERSATIONS_MAX) {
            state.taskQueue()
                    .put(new DueTask(DueTask.Type.LISTING, state.clockMs(), batch.get(CONVERSATIONS_MAX - 1), 0));
        }
        return (long) ROWS_PER_CONVERSATION * batch.size();
    }

    /** Returns the time of the last message. If the history is trimmed, the time of the last delivery is the best estimate. */
    private long lastMessageAtMs(OpenConversation conversation) {
        Transaction rows = state.transaction();
        String id = conversation.conversation();
        var newest = state.messages().floor(id) > conversation.lastSequence()
                ? null
                : rows.floor(Tables.MESSAGES, KeyCodec.prefix(id), KeyCodec.numbered(id, conversation.lastSequence()));
        if (newest != null) {
            return newest.value().getSentAtMs();
        }
        long atMs = 0;
        for (String peer : Conversations.isDirect(id) ? Conversations.sides(id) : List.<String>of()) {
            atMs = Math.max(
                    atMs,
                    Marks.DELIVERED
                            .passedAt(rows, id, peer, Marks.DELIVERED.watermark(rows, id, peer))
                            .orElse(0));
        }
        return atMs;
    }
}
