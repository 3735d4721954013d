package io.peerlink.statemachine.state;

import io.peerlink.state.v1.ConversationRecord;
import io.peerlink.state.v1.MessageRun;
import io.peerlink.statemachine.Effect;
import io.peerlink.statemachine.Formats;
import io.peerlink.statemachine.store.KeyCodec;
import io.peerlink.statemachine.store.Row;
import io.peerlink.statemachine.store.Rows;
import io.peerlink.statemachine.store.Transaction;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Tracks the conversations that the current entry uses, and reads message rows. Instances are confined to the apply thread. */
public final class Messages {
    private final Transaction transaction;
    private final EntryState.Entry entry;
    private final long clockMs;
    private final TaskQueue taskQueue;
    private final TreeMap<String, OpenConversation> open = new TreeMap<>();

    Messages(Transaction transaction, EntryState.Entry entry, long clockMs, TaskQueue taskQueue) {
        this.transaction = transaction;
        this.entry = entry;
        this.clockMs = clockMs;
        this.taskQueue = taskQueue;
    }

    /** Called for each row with the sequence of its first message. Returns false to stop the scan. */
    @FunctionalInterface
    public interface RowVisitor {
        boolean visit(long first, MessageRun row);
    }

    public OpenConversation of(String conversation) {
        OpenConversation known = open.get(conversation);
        if (known == null) {
            var stored = transaction.get(Tables.CONVERSATIONS, KeyCodec.name(conversation));
            known = new OpenConversation(
                    conversation, entry, clockMs, stored == null ? ConversationRecord.getDefaultInstance() : stored);
            open.put(conversation, known);
        }
        return known;
    }

    /** Returns the lowest sequence that may still be stored. */
    public long floor(String conversation) {
        long trimmedByTicks = of(conversation).firstSequence();
        return entry.reached(Formats.APPLICATIONS)
                ? Floors.of(transaction, conversation, trimmedByTicks)
                : trimmedByTicks;
    }

    /** Returns the last run that starts at or before the sequence, or null. */
    public @Nullable Row<MessageRun> runAt(String conversation, long sequence) {
        if (conversation.indexOf(0) >= 0
                || sequence < floor(conversation)
                || sequence > of(conversation).lastSequence()) {
            return null;
        }
        seal(conversation);
        return transaction.floor(
                Tables.MESSAGES, KeyCodec.prefix(conversation), KeyCodec.numbered(conversation, sequence));
    }

    /** Returns null unless the message is stored. */
    public @Nullable StoredMessage find(String conversation, long sequence) {
        Row<MessageRun> row = runAt(conversation, sequence);
        return row == null || sequence - row.lastNumber() >= StoredRun.length(row.value())
                ? null
                : new StoredMessage(sequence, row.lastNumber(), new StoredRun(row.value()));
    }

    /** Writes the conversation's appended messages as a row, so that they can be read. */
    public void seal(String conversation) {
        of(conversation).seal(transaction, taskQueue);
    }

    /** Writes all messages appended so far as rows. */
    public void seal() {
        open.values().forEach(conversation -> conversation.seal(transaction, taskQueue));
    }

    void store(Inboxes inboxes) {
        open.values().forEach(conversation -> conversation.store(transaction, taskQueue, inboxes));
    }

    void addEffects(List<Effect> effects) {
        for (OpenConversation conversation : open.values()) {
            if (conversation.isChannelWithNewMessages()) {
                effects.add(new Effect.ChannelAppended(conversation.conversation(), conversation.lastSequence()));
            }
        }
    }

    /** Visits the rows that hold {@code first..last} and have not been trimmed. */
    public static void walk(Rows rows, String conversation, long first, long last, RowVisitor visitor) {
        if (first > last) {
            return;
        }
        byte[] prefix = KeyCodec.prefix(conversation);
        byte[] from = KeyCodec.append(prefix, first);
        var start = rows.floor(Tables.MESSAGES, prefix, from);
        rows.scan(Tables.MESSAGES, start == null ? from : start.key(), KeyCodec.endOf(prefix), row -> {
            long rowFirst = row.lastNumber();
            long rowLast = rowFirst + StoredRun.length(row.value()) - 1;
            if (rowFirst > last || (rowLast >= first && !visitor.visit(rowFirst, row.value()))) {
                return false;
            }
            return rowLast < last;
        });
    }
}
