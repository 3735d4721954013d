package io.peerlink.statemachine.state;

import com.google.protobuf.ByteString;
import io.peerlink.log.v1.BackEndCommand;
import io.peerlink.log.v1.SendMessage;
import io.peerlink.state.v1.ConversationRecord;
import io.peerlink.state.v1.LabelRecord;
import io.peerlink.state.v1.MessageRun;
import io.peerlink.state.v1.StoredSpan;
import io.peerlink.statemachine.Conversations;
import io.peerlink.statemachine.Formats;
import io.peerlink.statemachine.store.KeyCodec;
import io.peerlink.statemachine.store.Transaction;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * One conversation while an entry is applied. Appended messages accumulate in an open run, and {@link #seal} writes the run as a row and
 * schedules its tasks. Apply thread only. Invariant: sequences have no gaps.
 */
public final class OpenConversation {
    private static final long TTL_MS_MAX = Long.MAX_VALUE / 4;

    /** A run can hold thousands of small messages, and edits could enlarge each of them. */
    private static final int EDITED_RUN_BYTES_MAX = 4 << 20;

    private final String conversation;
    private final EntryState.Entry entry;
    private final long clockMs;
    private long lastSequence;
    private long firstSequence;
    private long forgottenBelow;
    private long rewrites;
    private long feedIndex;
    private long settingsIndex;
    private boolean hasThreads;
    private boolean changed;
    private final ConversationActivity activity;
    private boolean holdsJobs;
    private boolean isChannel;
    private boolean hasNewMessages;

    private MessageRun.@Nullable Builder run;
    private long runFirst;
    private final TreeMap<String, Integer> senders = new TreeMap<>();
    private final TreeSet<Long> expiries = new TreeSet<>();
    /** The run's last span. Messages with the same attributes are added to it. */
    private StoredSpan.@Nullable Builder span;

    private String lastSender = "";
    private int lastSenderIndex = -1;

    OpenConversation(String conversation, EntryState.Entry entry, long clockMs, ConversationRecord stored) {
        this.activity = new ConversationActivity(conversation, stored);
        this.conversation = conversation;
        this.entry = entry;
        this.rewrites = stored.getRewrites();
        this.feedIndex = stored.getFeedIndex();
        this.settingsIndex = stored.getSettingsIndex();
        this.hasThreads = stored.getHasThreads();
        this.clockMs = clockMs;
        this.lastSequence = stored.getLastSequence();
        this.firstSequence = Math.max(1, stored.getFirstSequence());
        this.forgottenBelow = stored.getForgottenBelow() == 0 ? firstSequence : stored.getForgottenBelow();
    }

    public String conversation() {
        return conversation;
    }

    public long lastSequence() {
        return lastSequence;
    }

    /** Returns the sequence below which ticks have trimmed the messages. {@link Messages#floor} also covers {@code Trim} commands. */
    public long firstSequence() {
        return firstSequence;
    }

    /** Records that all messages below this sequence have been deleted. */
    public void trimmedBelow(long sequence) {
        firstSequence = sequence;
        changed = true;
    }

    /** Returns the sequence below which the delivery state has been pruned. It never exceeds {@link #firstSequence}. */
    public long forgottenBelow() {
        return forgottenBelow;
    }

    /** Records that the delivery state below this sequence has been pruned. */
    public void forgotBelow(long sequence) {
        forgottenBelow = sequence;
        changed = true;
    }

    /** Removes the content and the mentions of the messages in these ranges of a stored run. Their positions, senders, times and threads stay. */
    public void retract(Transaction transaction, long first, StoredRun stored, List<Interval> ranges) {
        transaction.put(Tables.MESSAGES, KeyCodec.numbered(conversation, first), stored.retracted(first, ranges));
        for (Interval range : ranges) {
            // A message with labels is alone in its span, and so in its range.
            int offset = (int) (range.first() - first);
            LabelIndex.mentioned(stored.sender(offset), stored.labels(offset))
                    .forEach(peer -> LabelIndex.remove(transaction, conversation, peer, range.first()));
        }
        activity.endStreakAt(ranges.getLast().last());
        rewrites++;
        changed = true;
    }

    /** Removes a peer from the mentions of a stored message. */
    public void removeMention(Transaction transaction, StoredMessage message, String peer) {
        LabelRecord before = message.labels();
        LabelRecord labels = before.toBuilder()
                .clearMentions()
                .addAllMentions(before.getMentionsList().stream()
                        .filter(name -> !name.equals(peer))
                        .toList())
                .setRootSender(before.getRootSender().equals(peer) ? "" : before.getRootSender())
                .build();
        transaction.put(
                Tables.MESSAGES,
                KeyCodec.numbered(conversation, message.first()),
                message.run().relabeled(message.offset(), labels));
        LabelIndex.remove(transaction, conversation, peer, message.sequence());
        rewrites++;
        changed = true;
    }

    /** Removes a peer from the dropped mentions of a stored run, and returns the new run. */
    public StoredRun removeDroppedMentions(Transaction transaction, long first, StoredRun stored, String peer) {
        MessageRun run = stored.withoutDroppedMentionsOf(peer);
        transaction.put(Tables.MESSAGES, KeyCodec.numbered(conversation, first), run);
        rewrites++;
        changed = true;
        return new StoredRun(run);
    }

    /** Returns the log index of a managed group's row in the feed, or 0. */
    long feedIndex() {
        return feedIndex;
    }

    /** Returns false if it has never had a row in THREADS. */
    public boolean hasThreads() {
        return hasThreads;
    }

    void threadStarted() {
        changed |= !hasThreads;
        hasThreads = true;
    }

    void movedInFeed() {
        feedIndex = entry.position().index();
        changed = true;
    }

    void settingsChanged() {
        settingsIndex = entry.position().index();
        changed = true;
    }

    /** Replaces the body of a stored message. Returns false, and changes nothing, if its run would grow too large. */
    public boolean edit(Transaction transaction, StoredMessage message, StoredRun.Content content) {
        MessageRun edited = message.run().edited(message.offset(), content);
        if (edited.getSerializedSize()
                > Math.max(EDITED_RUN_BYTES_MAX, message.run().bytes())) {
            return false;
        }
        transaction.put(Tables.MESSAGES, KeyCodec.numbered(conversation, message.first()), edited);
        rewrites++;
        changed = true;
        return true;
    }

    /** Removes a direct conversation from the lists of both peers. */
    public void unlist(Transaction transaction, TaskQueue taskQueue) {
        activity.unlist(transaction);
        for (String peer : Conversations.sides(conversation)) {
            Mutes.remove(transaction, peer, conversation);
            ThreadMarks.left(transaction, taskQueue, clockMs, peer, conversation);
        }
        changed = true;
    }

    /** Declares that the conversation is a managed group, which is in its members' conversation lists. */
    void listedByMembers() {
        activity.listedByMembers();
    }

    /** Returns the original time of the last message if that was imported, and otherwise 0. */
    long importedAtMs() {
        return activity.importedAtMs();
    }

    public boolean endsImported() {
        return importedAtMs() != 0;
    }

    /** Declares that the messages are jobs, whose expiry the queue schedules. */
    public void holdsJobs() {
        holdsJobs = true;
    }

    /** Declares that the conversation is a channel, whose messages never expire. */
    public void holdsChannel() {
        isChannel = true;
    }

    /** Returns true if the conversation is a channel that got a message in this entry. */
    boolean isChannelWithNewMessages() {
        return isChannel && hasNewMessages;
    }

    /** Returns true if the conversation has messages, all of which predate the conversation lists. */
    public boolean needsListing() {
        return lastSequence > 0 && !activity.isKnown();
    }

    /** Adds a conversation that {@link #needsListing} to the lists. */
    public void list(Transaction transaction, long lastMessageAtMs) {
        activity.migrate(transaction, lastSequence, lastMessageAtMs);
        changed = true;
    }

    /** Clamps the time to live, so that expiry times cannot overflow. The edge enforces a much lower limit. */
    public static long ttlMs(SendMessage request) {
        return Math.clamp(request.getTtlMs(), 1, TTL_MS_MAX);
    }

    /**
     * Appends messages and returns the sequence of the first.
     *
     * @param labels null unless there is one body
     */
    public long append(String sender, SendMessage request, List<ByteString> bodies, @Nullable LabelRecord labels) {
        hasNewMessages = true;
        MessageRun.Builder open = run;
        long first = lastSequence + 1;
        lastSequence += bodies.size();
        if (entry.reached(Formats.QUEUES_AND_CHAT)) {
            activity.appended(sender, first, clockMs);
        }
        changed = true;
        if (open == null) {
            open = MessageRun.newBuilder().setSentAtMs(clockMs);
            open.setTerm(entry.position().term()).setIndex(entry.position().index());
            run = open;
            runFirst = first;
        }
        long expiresAtMs = clockMs + ttlMs(request);
        int senderIndex = senderIndex(open, sender);
        boolean recordsTtl = request.hasOwnTtl() && entry.reached(Formats.VERSION_0_9);
        StoredSpan.Builder last = span;
        if (last == null
                || labels != null
                || last.hasLabels()
                || last.getSender() != senderIndex
                || last.getExpiresAtMs() != expiresAtMs
                || (recordsTtl && last.getOwnTtl() != request.getOwnTtl())
                || !last.getContentType().equals(request.getContentType())
                || !last.getMetadata().equals(request.getMetadata())
                || last.getNoReceipts() != request.getNoReceipts()) {
            expiries.add(expiresAtMs);
            last = open.addSpansBuilder()
                    .setSender(senderIndex)
                    .setExpiresAtMs(expiresAtMs)
                    .setContentType(request.getContentType())
                    .setMetadata(request.getMetadata())
                    .setNoReceipts(request.getNoReceipts());
            if (recordsTtl) {
                last.setOwnTtl(request.getOwnTtl());
            }
            span = last;
        }
        if (labels != null) {
            last.setLabels(labels);
        }
        last.addAllBodies(bodies);
        return first;
    }

    /** @param labels the default instance if the message has none */
    public record Imported(BackEndCommand.Imported message, LabelRecord labels) {}

    /** Writes imported messages as one run. They have no recipients, so the run needs no task for their expiry. */
    public void appendImported(Transaction transaction, TaskQueue taskQueue, List<Imported> messages) {
        seal(transaction, taskQueue);
        MessageRun.Builder imported = MessageRun.newBuilder()
                .setSentAtMs(clockMs)
                .setTerm(entry.position().term())
                .setIndex(entry.position().index());
        long first = lastSequence + 1;
        for (Imported each : messages) {
            BackEndCommand.Imported message = each.message();
            activity.appended(message.getSender(), ++lastSequence, clockMs);
            if (entry.reached(Formats.VERSION_0_7)) {
                activity.backdate(message.getSentAtMs());
            }
            StoredSpan.Builder added = imported.addSpansBuilder()
                    .setSender(senderIndex(imported, message.getSender()))
                    .setExpiresAtMs(Math.max(clockMs, message.getSentAtMs()))
                    .setImportedSentAtMs(message.getSentAtMs())
                    .setNoReceipts(true)
                    .setRetracted(message.getRetracted())
                    .setContentType(message.getContentType())
                    .setMetadata(message.getMetadata())
                    .setEditedAtMs(message.getEditedAtMs())
                    .addBodies(message.getBody());
            if (each.labels().getSerializedSize() > 0) {
                added.setLabels(each.labels());
            }
        }
        transaction.put(Tables.MESSAGES, KeyCodec.numbered(conversation, first), imported.build());
        forgetSenders();
        activity.listedByMembers();
        changed = true;
    }

    /** Records that a message of the open run has an idempotency key. */
    public void markKeyed(long sequence) {
        if (run != null && sequence >= runFirst) {
            run.addKeyedOffsets((int) (sequence - runFirst));
        }
    }

    void seal(Transaction transaction, TaskQueue taskQueue) {
        MessageRun.Builder sealed = run;
        if (sealed == null) {
            return;
        }
        transaction.put(Tables.MESSAGES, KeyCodec.numbered(conversation, runFirst), sealed.build());
        if (!holdsJobs && !isChannel) {
            taskQueue.putExpiries(conversation, runFirst, expiries);
        }
        if (!entry.reached(Formats.APPLICATIONS)) {
            taskQueue.put(new DueTask(DueTask.Type.RETENTION, clockMs, conversation, runFirst));
        }
        run = null;
        span = null;
        expiries.clear();
        forgetSenders();
    }

    private void forgetSenders() {
        senders.clear();
        lastSender = "";
        lastSenderIndex = -1;
    }

    void store(Transaction transaction, TaskQueue taskQueue, Inboxes inboxes) {
        seal(transaction, taskQueue);
        if (changed) {
            ConversationRecord.Builder record = ConversationRecord.newBuilder()
                    .setLastSequence(lastSequence)
                    .setFirstSequence(firstSequence)
                    .setRewrites(rewrites)
                    .setFeedIndex(feedIndex)
                    .setSettingsIndex(settingsIndex)
                    .setHasThreads(hasThreads)
                    .setForgottenBelow(forgottenBelow < firstSequence ? forgottenBelow : 0);
            activity.store(transaction, inboxes, entry, record);
            transaction.put(Tables.CONVERSATIONS, KeyCodec.name(conversation), record.build());
        }
    }

    private int senderIndex(MessageRun.Builder open, String sender) {
        if (lastSenderIndex < 0 || !sender.equals(lastSender)) {
            Integer known = senders.get(sender);
            if (known == null) {
                known = senders.size();
                senders.put(sender, known);
                open.addSenders(sender);
            }
            lastSender = sender;
            lastSenderIndex = known;
        }
        return lastSenderIndex;
    }
}
