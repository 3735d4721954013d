package io.peerlink.statemachine.state;

import io.peerlink.state.v1.ChangeRecord;
import io.peerlink.state.v1.ChangedMessageRecord;
import io.peerlink.state.v1.RevisionRecord;
import io.peerlink.statemachine.Conversations;
import io.peerlink.statemachine.Effect;
import io.peerlink.statemachine.Formats;
import io.peerlink.statemachine.store.KeyCodec;
import io.peerlink.statemachine.store.Rows;
import io.peerlink.statemachine.store.Transaction;
import java.util.Objects;
import java.util.function.UnaryOperator;

/**
 * Records which messages of one conversation changed after they were sent. Before log format 15, it records nothing. Apply thread only.
 *
 * <p>A revision derives from the log index. A counter would show a peer how many messages changed that it cannot read.
 */
public final class Revisions {
    /** Numbers the changes within one entry, which the entry's budgets keep far below this range. */
    private static final int BITS_PER_ENTRY = 20;

    private final EntryState state;
    private final Transaction transaction;
    private final String conversation;

    public Revisions(EntryState state, String conversation) {
        this.state = state;
        this.transaction = state.transaction();
        this.conversation = conversation;
    }

    public static RevisionRecord of(Rows rows, String conversation) {
        return Objects.requireNonNullElse(
                rows.get(Tables.REVISIONS, KeyCodec.name(conversation)), RevisionRecord.getDefaultInstance());
    }

    /** Returns the default instance for a message that never changed. */
    public static ChangedMessageRecord ofMessage(Rows rows, String conversation, long sequence) {
        return Objects.requireNonNullElse(
                rows.get(Tables.CHANGED_MESSAGES, KeyCodec.numbered(conversation, sequence)),
                ChangedMessageRecord.getDefaultInstance());
    }

    /** Returns a revision above all changes up to this log entry, and below all later ones. */
    public static long afterEntry(long index) {
        return ((index + 1) << BITS_PER_ENTRY) - 1;
    }

    /** Moves the message to the end of the list of changes. */
    public void changed(long sequence, UnaryOperator<ChangedMessageRecord.Builder> change) {
        RevisionRecord.Builder record = next();
        ChangedMessageRecord before = ofMessage(transaction, conversation, sequence);
        if (before.getRevision() == 0) {
            record.setChangedMessages(record.getChangedMessages() + 1);
        } else {
            transaction.delete(Tables.CHANGES, key(before.getRevision()));
        }
        transaction.put(
                Tables.CHANGES,
                key(record.getRevision()),
                ChangeRecord.newBuilder().setSequence(sequence).build());
        transaction.put(
                Tables.CHANGED_MESSAGES,
                key(sequence),
                change.apply(before.toBuilder())
                        .setRevision(record.getRevision())
                        .build());
        store(record);
        state.feed().messagesChanged(conversation);
        state.report(new Effect.MessagesChanged(conversation, sequence, sequence));
    }

    /** Records a new reply in the thread of a stored root. */
    public void replied(long root, long reply) {
        changed(root, message -> message.setReplies(message.getReplies() + 1).setLastReply(reply));
    }

    /** Call it for the messages in this range of a run before they are retracted. A reply is alone in its range. */
    public void retracting(long first, StoredRun run, Interval range) {
        int offset = (int) (range.first() - first);
        long root = run.labels(offset).getThread();
        if (root != 0
                && !run.isRetracted(offset)
                && state.entry().reached(Formats.VERSION_0_9)
                && ofMessage(transaction, conversation, root).getReplies() > 0) {
            changed(root, message -> message.setRetractedReplies(message.getRetractedReplies() + 1));
        }
    }

    /** Records that a root has outlived some of its replies. That happens only above the floor, so clients reload in any case. */
    public void repliesTrimmed(long root, int replies) {
        ChangedMessageRecord message = ofMessage(transaction, conversation, root);
        if (message.getReplies() > 0) {
            transaction.put(
                    Tables.CHANGED_MESSAGES,
                    key(root),
                    message.toBuilder()
                            .setReplies(message.getReplies() - replies)
                            // Assuming that the trimmed replies were the retracted ones never hides a thread.
                            .setRetractedReplies(Math.max(0, message.getRetractedReplies() - replies))
                            .setLastReply(LabelIndex.last(transaction, conversation, LabelIndex.ofThread(root)))
                            .build());
        }
    }

    public void retracted(long sequence) {
        if (isRecording()) {
            if (ofMessage(transaction, conversation, sequence).getReactionsCount() > 0) {
                cleanLater(new Interval(sequence, sequence));
            }
            changed(sequence, ChangedMessageRecord.Builder::clearReactions);
        }
    }

    /** Records that an erasure retracted or deleted messages in the range. They are too many to list, so clients must reload. */
    public void erased(Interval range) {
        if (isRecording()) {
            requireReload();
            cleanLater(range);
            state.feed().messagesChanged(conversation);
            state.report(new Effect.MessagesChanged(conversation, range.first(), range.last()));
        }
    }

    /** @param aboveFloor true if some of the deleted messages follow a kept one, so that the floor does not describe the deletion */
    public void trimmed(Interval range, boolean aboveFloor) {
        state.reportOnce(new Effect.Trimmed(conversation));
        if (isRecording()) {
            if (aboveFloor) {
                requireReload();
            }
            cleanLater(range);
        }
    }

    /** Deletes the rows of a changed message that is no longer stored. */
    public void forget(long sequence, ChangedMessageRecord message) {
        RevisionRecord before = of(transaction, conversation);
        transaction.delete(Tables.CHANGES, key(message.getRevision()));
        transaction.delete(Tables.CHANGED_MESSAGES, key(sequence));
        store(before.toBuilder()
                .setChangedMessages(before.getChangedMessages() - 1)
                .setCompleteAfter(Math.max(before.getCompleteAfter(), message.getRevision())));
    }

    private void requireReload() {
        RevisionRecord.Builder record = next();
        store(record.setCompleteAfter(record.getRevision()));
    }

    private void cleanLater(Interval range) {
        if (of(transaction, conversation).getChangedMessages() > 0) {
            state.taskQueue()
                    .put(new DueTask(
                            DueTask.Type.CHANGE_CLEANUP,
                            state.clockMs(),
                            conversation,
                            range.first(),
                            range.last(),
                            ""));
        }
    }

    private boolean isRecording() {
        return state.entry().reached(Formats.VERSION_0_4);
    }

    private RevisionRecord.Builder next() {
        RevisionRecord before = of(transaction, conversation);
        long revision = Math.max(
                        before.getRevision(),
                        afterEntry(state.entry().position().index() - 1))
                + 1;
        if (!Conversations.isDirect(conversation) && state.groups().isChannel(conversation)) {
            state.reportOnce(new Effect.ChannelRevised(
                    conversation, afterEntry(state.entry().position().index())));
        }
        return before.toBuilder().setRevision(revision);
    }

    private byte[] key(long number) {
        return KeyCodec.numbered(conversation, number);
    }

    private void store(RevisionRecord.Builder record) {
        transaction.put(Tables.REVISIONS, KeyCodec.name(conversation), record.build());
    }
}
