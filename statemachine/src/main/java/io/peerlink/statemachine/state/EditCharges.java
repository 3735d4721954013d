package io.peerlink.statemachine.state;

import io.peerlink.state.v1.EditChargeRecord;
import io.peerlink.state.v1.MessageSpan;
import io.peerlink.statemachine.store.KeyCodec;
import io.peerlink.statemachine.store.Row;
import io.peerlink.statemachine.store.Transaction;
import java.util.Objects;

/** Charges the growth of an edited direct message to its recipient's inbox, until the cursor passes the message. Stateless. */
public final class EditCharges {
    private EditCharges() {}

    /**
     * Records a change in the size of a pending message. A smaller body releases only what earlier edits added.
     *
     * @param toShare whether growth also counts towards the sender's share
     */
    public static void add(
            Transaction transaction,
            OpenInbox inbox,
            String conversation,
            StoredMessage message,
            long growth,
            boolean toShare) {
        byte[] key = KeyCodec.numbered(inbox.peer(), conversation, message.sequence());
        EditChargeRecord before = Objects.requireNonNullElse(
                transaction.get(Tables.EDIT_CHARGES, key), EditChargeRecord.getDefaultInstance());
        long bytes = Math.max(0, before.getBytes() + growth);
        long shareBytes = growth < 0 || toShare ? Math.max(0, before.getShareBytes() + growth) : before.getShareBytes();
        replace(
                transaction,
                inbox,
                message.sender(),
                new Row<>(key, before),
                EditChargeRecord.newBuilder()
                        .setBytes(bytes)
                        .setShareBytes(shareBytes)
                        .build());
    }

    /** Releases the charges of messages that the cursor passes. */
    static void release(Transaction transaction, OpenInbox inbox, MessageSpan span) {
        byte[] prefix = KeyCodec.prefix(inbox.peer(), span.getConversation());
        transaction.scan(
                Tables.EDIT_CHARGES,
                KeyCodec.append(prefix, span.getFirstSequence()),
                KeyCodec.append(prefix, span.getFirstSequence() + span.getCount()),
                row -> {
                    replace(transaction, inbox, span.getSender(), row, EditChargeRecord.getDefaultInstance());
                    return true;
                });
    }

    private static void replace(
            Transaction transaction,
            OpenInbox inbox,
            String sender,
            Row<EditChargeRecord> before,
            EditChargeRecord after) {
        if (after.equals(before.value())) {
            return;
        }
        if (after.getBytes() == 0) {
            transaction.delete(Tables.EDIT_CHARGES, before.key());
        } else {
            transaction.put(Tables.EDIT_CHARGES, before.key(), after);
        }
        inbox.addEditedBytes(after.getBytes() - before.value().getBytes());
        InboxShares.addEdited(
                transaction,
                inbox.peer(),
                sender,
                after.getShareBytes() - before.value().getShareBytes());
    }
}
