package io.peerlink.statemachine.view;

import com.google.protobuf.ByteString;
import io.peerlink.state.v1.ThreadRecord;
import io.peerlink.statemachine.Labels;
import io.peerlink.statemachine.StateView.MessagesView;
import io.peerlink.statemachine.TimelineView.Message;
import io.peerlink.statemachine.TimelineView.Page;
import io.peerlink.statemachine.TimelineView.Selection;
import io.peerlink.statemachine.state.GroupVisibility;
import io.peerlink.statemachine.state.Interval;
import io.peerlink.statemachine.state.Tables;
import io.peerlink.statemachine.state.ThreadId;
import io.peerlink.statemachine.store.KeyCodec;
import io.peerlink.statemachine.store.ReadSnapshot;
import io.peerlink.statemachine.store.Rows;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Adds a placeholder to a page without replies for each root that the viewer cannot read, although it can read a reply. Otherwise nothing
 * would lead to that thread. An instance serves one call.
 */
final class Placeholders {
    /** A page ends after it has examined this many threads beyond its own messages. */
    private static final int THREADS_MAX = 5_000;

    private final ReadSnapshot rows;
    private final MessageReader messages;
    private final ChangeReader changes;
    private final String conversation;
    private final String viewer;
    private int examined;
    private long lastExamined;

    Placeholders(ReadSnapshot rows, MessageReader messages, ChangeReader changes, String conversation, String viewer) {
        this.rows = rows;
        this.messages = messages;
        this.changes = changes;
        this.conversation = conversation;
        this.viewer = viewer;
    }

    Page addTo(Page page, Selection selection) {
        boolean forwards = selection.after().isPresent();
        long last = selection.before() > 0 ? selection.before() - 1 : Interval.OPEN;
        Interval range = forwards
                ? new Interval(
                        Math.min(selection.after().getAsLong(), Interval.OPEN - 1) + 1,
                        page.more() ? page.next() : last)
                : new Interval(page.more() ? page.next() : 1, last);
        if (range.isEmpty()) {
            return page;
        }
        NavigableMap<Long, Message> all = new TreeMap<>();
        page.messages().forEach(message -> all.put(message.content().firstSequence(), message));
        int sizeMax = all.size() + selection.messagesMax();
        Rows.Visitor<ThreadRecord> visitor = row -> {
            if (!all.containsKey(row.lastNumber())) {
                examined++;
                lastExamined = row.lastNumber();
                placeholder(row.lastNumber()).ifPresent(found -> all.put(row.lastNumber(), found));
            }
            return examined < THREADS_MAX && all.size() <= sizeMax;
        };
        byte[] first = KeyCodec.numbered(conversation, range.first());
        if (forwards) {
            rows.scan(Tables.THREADS, first, KeyCodec.after(KeyCodec.numbered(conversation, range.last())), visitor);
        } else {
            rows.scanBack(Tables.THREADS, first, KeyCodec.numbered(conversation, range.last()), visitor);
        }

        boolean isCut = examined == THREADS_MAX;
        long end = lastExamined;
        if (isCut) {
            (forwards ? all.tailMap(end, false) : all.headMap(end, false)).clear();
        }
        while (all.size() > selection.messagesMax()) {
            all.remove(forwards ? all.lastKey() : all.firstKey());
            end = forwards ? all.lastKey() : all.firstKey();
            isCut = true;
        }
        return new Page(
                List.copyOf(all.values()),
                page.more() || isCut,
                page.revision(),
                page.trimmedUpTo(),
                isCut ? end : page.next());
    }

    /** It has the sender and the time of the first reply that the viewer can read, so it reveals nothing about the root. */
    private Optional<Message> placeholder(long root) {
        ThreadId thread = new ThreadId(conversation, root);
        if (!GroupVisibility.canRead(
                rows, conversation, viewer, root + 1, Math.max(root + 1, thread.lastReply(rows)))) {
            return Optional.empty();
        }
        List<Long> replies = changes.readableReplies(root, Interval.OPEN);
        if (replies.isEmpty()) {
            return Optional.empty();
        }
        long first = replies.get(0);
        MessageReader.Found reply = Objects.requireNonNull(messages.find(conversation, first));
        MessagesView content = new MessagesView(
                conversation,
                root,
                reply.sender(first),
                reply.shownSentAtMs(first),
                reply.expiresAtMs(first),
                "",
                List.of(ByteString.EMPTY),
                ByteString.EMPTY,
                true,
                0,
                false,
                false,
                0,
                Labels.NONE);
        return Optional.of(new Message(content, List.of(), ChangeReader.summary(replies), Optional.empty(), true));
    }
}
