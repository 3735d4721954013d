package io.peerlink.statemachine.state;

import com.google.protobuf.Empty;
import io.peerlink.state.v1.EndingRecord;
import io.peerlink.state.v1.MessageRun;
import io.peerlink.statemachine.Conversations;
import io.peerlink.statemachine.Formats;
import io.peerlink.statemachine.store.KeyCodec;
import io.peerlink.statemachine.store.Row;
import io.peerlink.statemachine.store.Rows;
import java.util.List;
import java.util.function.Consumer;

/**
 * The reasons that recipients and workers give for a failure. A reason can quote its message, so it is the data of both its author and the
 * message's sender. Reasons are stored in ENDINGS and JOBS, and in the receipts in the sender's inbox. Stateless.
 */
public final class FailureReasons {
    public static final String TIMED_OUT = "the lease timed out";
    public static final String QUEUE_DELETED = "the queue was deleted";
    public static final String RECIPIENT_ERASED = "the recipient was erased";
    public static final String ERASED = "the reason was erased";

    private static final List<String> OF_ROUTERS = List.of("", TIMED_OUT, QUEUE_DELETED, RECIPIENT_ERASED, ERASED);

    private FailureReasons() {}

    public static boolean isFromPeer(String reason) {
        return !OF_ROUTERS.contains(reason);
    }

    /** Returns the text to store for a new reason. The sender's erasure may already have passed the message. */
    public static String storable(EntryState state, String sender, String reason) {
        return isFromPeer(reason)
                        && state.entry().reached(Formats.VERSION_0_4)
                        && state.peers().findActive(sender) == null
                ? ERASED
                : reason;
    }

    /** Records whose inbox got the author's reason, because a receipt can outlast its message. */
    public static void receiptAdded(EntryState state, String sender, String author, String reason) {
        if (isFromPeer(reason)) {
            addLocation(state, author, sender);
        }
    }

    /** @param location a conversation, or the owner of an inbox */
    public static void addLocation(EntryState state, String peer, String location) {
        if (state.entry().reached(Formats.VERSION_0_4)) {
            state.transaction()
                    .put(Tables.REASON_LOCATIONS, KeyCodec.names(peer, location), Empty.getDefaultInstance());
        }
    }

    /** Returns the recipient that an ENDINGS row belongs to. */
    public static String author(Row<EndingRecord> ending) {
        return KeyCodec.nameAt(ending.key(), KeyCodec.offsetAfterName(ending.key(), 0));
    }

    /**
     * Returns the sender of a failed message, or empty for a group message that was trimmed.
     *
     * @param charge receives each message row that is read
     */
    public static String sender(Rows rows, Row<EndingRecord> ending, Consumer<MessageRun> charge) {
        String conversation = KeyCodec.nameAt(ending.key(), 0);
        if (Conversations.isDirect(conversation)) {
            return Conversations.otherSide(conversation, author(ending)).orElse("");
        }
        long sequence = ending.lastNumber();
        var row = rows.floor(Tables.MESSAGES, KeyCodec.prefix(conversation), KeyCodec.numbered(conversation, sequence));
        if (row == null) {
            return "";
        }
        charge.accept(row.value());
        StoredRun run = new StoredRun(row.value());
        return sequence - row.lastNumber() < run.length() ? run.sender((int) (sequence - row.lastNumber())) : "";
    }
}
