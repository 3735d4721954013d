package io.peerlink.statemachine.view;

import io.peerlink.statemachine.Conversations;
import io.peerlink.statemachine.StateView;
import io.peerlink.statemachine.StateView.HistoryPage;
import io.peerlink.statemachine.StateView.MessagesView;
import io.peerlink.statemachine.state.Entitlements;
import io.peerlink.statemachine.state.Interval;
import io.peerlink.statemachine.state.Tables;
import io.peerlink.statemachine.store.KeyCodec;
import io.peerlink.statemachine.store.ReadSnapshot;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * Reads one page of a conversation backwards, inside the viewer's memberships only: who sent a message was a member at its
 * place too. Belongs to one call.
 */
final class HistoryReader {
    /**
     * That one page goes through. Whoever joins and leaves a group all day, with nothing sent in between, would else keep the queries of all
     * others waiting.
     */
    private static final int MEMBERSHIPS_MAX = 10_000;

    private final ReadSnapshot rows;
    private final MessageReader messages;
    private final String conversation;

    HistoryReader(ReadSnapshot rows, MessageReader messages, String conversation) {
        this.rows = rows;
        this.messages = messages;
        this.conversation = conversation;
    }

    Optional<HistoryPage> read(String viewer, long beforeSequence, int messagesMax) {
        var record = rows.get(Tables.CONVERSATIONS, KeyCodec.name(conversation));
        if (!Entitlements.isPart(rows, conversation, viewer)
                || (record == null && Conversations.isDirect(conversation))) {
            return Optional.empty();
        }
        long last = record == null ? 0 : record.getLastSequence();
        // Behind the oldest, what was deleted would be passed over one by one.
        long oldest = record == null ? 1 : Math.max(1, record.getFirstSequence());
        if (beforeSequence > 0) {
            last = Math.min(last, beforeSequence - 1);
        }
        Page page = new Page(messagesMax);
        Interval membership = Entitlements.latest(rows, conversation, viewer, last);
        for (int passed = 0; membership != null && !page.more && last >= oldest; passed++) {
            if (passed == MEMBERSHIPS_MAX) {
                page.endEarly();
                break;
            }
            last = collect(membership.clip(oldest, last), page);
            membership = Entitlements.latest(rows, conversation, viewer, last);
        }
        return Optional.of(page.finish());
    }

    /** Gives the place from which to go on: no message lies between it and the interval. */
    private long collect(Interval interval, Page page) {
        long sequence = interval.last();
        while (sequence >= interval.first()) {
            var found = messages.floor(conversation, sequence);
            if (found == null) {
                return 0;
            }
            sequence = Math.min(sequence, found.lastSequence());
            while (sequence >= Math.max(interval.first(), found.first())) {
                if (!page.add(found.view(sequence))) {
                    return sequence;
                }
                sequence--;
            }
        }
        return sequence;
    }

    /** Takes messages, newest first, until one is too many: that one tells that there is more. */
    private static final class Page {
        private final int messagesMax;
        private final List<MessagesView> newestFirst = new ArrayList<>();
        private long bodyBytes;
        private boolean more;

        private Page(int messagesMax) {
            this.messagesMax = messagesMax;
        }

        private boolean add(MessagesView message) {
            bodyBytes += message.bodyBytes() + message.metadata().size();
            // However large a message is, a page must get past it.
            boolean tooLarge = bodyBytes > StateView.HISTORY_BODY_BYTES_MAX && !newestFirst.isEmpty();
            more = tooLarge || newestFirst.size() >= messagesMax;
            if (!more) {
                newestFirst.add(message);
            }
            return !more;
        }

        /** What is older may be asked for from the oldest of these messages on. */
        private void endEarly() {
            more = !newestFirst.isEmpty();
        }

        private HistoryPage finish() {
            List<MessagesView> ascending = new ArrayList<>(newestFirst);
            Collections.reverse(ascending);
            return new HistoryPage(List.copyOf(ascending), more);
        }
    }
}
