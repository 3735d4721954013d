package io.peerlink.statemachine.state;

import io.peerlink.state.v1.ConversationRecord;
import io.peerlink.statemachine.Conversations;
import io.peerlink.statemachine.Formats;
import io.peerlink.statemachine.store.Transaction;
import java.util.List;

/** The fields of {@code ConversationRecord} that the conversation lists use, since log format 13. */
final class ConversationActivity {
    private final String conversation;
    private long activeAtMs;
    private long activeIndex;
    private String lastSender;
    private long streakAfter;
    private long firstPosition;
    private long secondPosition;
    private boolean endsImported;
    private boolean hasNewMessages;
    private boolean listedByMembers;

    ConversationActivity(String conversation, ConversationRecord stored) {
        this.conversation = conversation;
        this.activeAtMs = stored.getActiveAtMs();
        this.activeIndex = stored.getActiveIndex();
        this.lastSender = stored.getLastSender();
        this.streakAfter = stored.getStreakAfter();
        this.endsImported = stored.getEndsImported();
        this.firstPosition = stored.getFirstListPosition();
        this.secondPosition = stored.getSecondListPosition();
    }

    /** Returns true if a new message or the migration has set the fields. */
    boolean isKnown() {
        return activeAtMs != 0;
    }

    void appended(String sender, long firstSequence, long clockMs) {
        hasNewMessages = true;
        activeAtMs = clockMs;
        endsImported = false;
        if (!sender.equals(lastSender)) {
            lastSender = sender;
            streakAfter = firstSequence - 1;
        }
    }

    /** Dates the conversation by the original time of its last message, which was imported. */
    void backdate(long sentAtMs) {
        activeAtMs = Math.min(activeAtMs, sentAtMs);
        endsImported = true;
    }

    /** Returns the original time of the last message if that was imported, and otherwise 0. */
    long importedAtMs() {
        return endsImported ? activeAtMs : 0;
    }

    void listedByMembers() {
        listedByMembers = true;
    }

    /** Makes the unread count read the messages up to this sequence, so that it finds the retracted ones. */
    void endStreakAt(long sequence) {
        streakAfter = Math.max(streakAfter, sequence);
    }

    void unlist(Transaction transaction) {
        List<String> sides = Conversations.sides(conversation);
        transaction.delete(Tables.CONVERSATION_LISTS, ConversationLists.key(sides.get(0), firstPosition, conversation));
        transaction.delete(
                Tables.CONVERSATION_LISTS, ConversationLists.key(sides.get(1), secondPosition, conversation));
        firstPosition = 0;
        secondPosition = 0;
        hasNewMessages = false;
    }

    /** Lists a conversation whose messages all predate the lists. Their senders stay unknown. */
    void migrate(Transaction transaction, long lastSequence, long lastMessageAtMs) {
        activeAtMs = Math.max(1, lastMessageAtMs);
        streakAfter = lastSequence;
        if (Conversations.isDirect(conversation)) {
            List<String> sides = Conversations.sides(conversation);
            firstPosition = ConversationLists.insertOld(transaction, sides.get(0), conversation, activeAtMs);
            secondPosition = ConversationLists.insertOld(transaction, sides.get(1), conversation, activeAtMs);
        }
    }

    /** Moves the conversation to the front of both lists if it has new messages, and sets the record's fields. */
    void store(Transaction transaction, Inboxes inboxes, EntryState.Entry entry, ConversationRecord.Builder record) {
        if (hasNewMessages && Conversations.isDirect(conversation)) {
            activeIndex = entry.reached(Formats.VERSION_0_4) ? entry.position().index() : 0;
            List<String> sides = Conversations.sides(conversation);
            firstPosition = ConversationLists.moveToFront(
                    transaction,
                    inboxes.of(sides.get(0)),
                    conversation,
                    firstPosition,
                    activeAtMs,
                    entry.clusterFormat());
            secondPosition = sides.get(0).equals(sides.get(1))
                    ? firstPosition
                    : ConversationLists.moveToFront(
                            transaction,
                            inboxes.of(sides.get(1)),
                            conversation,
                            secondPosition,
                            activeAtMs,
                            entry.clusterFormat());
        }
        if (listedByMembers) {
            activeIndex = entry.position().index();
        }
        record.setActiveAtMs(activeAtMs)
                .setActiveIndex(activeIndex)
                .setLastSender(lastSender)
                .setStreakAfter(streakAfter)
                .setEndsImported(endsImported)
                .setFirstListPosition(firstPosition)
                .setSecondListPosition(secondPosition);
    }
}
