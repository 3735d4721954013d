package io.peerlink.statemachine.view;

import io.peerlink.state.v1.TenureRecord;
import io.peerlink.statemachine.Conversations;
import io.peerlink.statemachine.StateView.MessagesView;
import io.peerlink.statemachine.state.GroupVisibility;
import io.peerlink.statemachine.state.Tables;
import io.peerlink.statemachine.store.KeyCodec;
import io.peerlink.statemachine.store.Row;
import io.peerlink.statemachine.store.Rows;

/**
 * The time at which a former member last left a group. It reads no text that was written from then on. A change in the same millisecond
 * counts as later, because the clock cannot order the two. Immutable.
 */
final class Departure {
    private static final long NEVER = Long.MAX_VALUE;

    private final String viewer;
    private final long leftAtMs;

    private Departure(String viewer, long leftAtMs) {
        this.viewer = viewer;
        this.leftAtMs = leftAtMs;
    }

    /** Nothing is hidden in a direct conversation, or from a current member. */
    static Departure of(Rows rows, String conversation, String viewer) {
        if (Conversations.isDirect(conversation) || GroupVisibility.rights(rows, conversation, viewer) != null) {
            return new Departure(viewer, NEVER);
        }
        byte[] prefix = KeyCodec.prefix(conversation, viewer);
        Row<TenureRecord> last = rows.floor(Tables.TENURES, prefix, KeyCodec.append(prefix, Long.MAX_VALUE));
        return new Departure(viewer, last == null ? NEVER : last.value().getLeftAtMs());
    }

    /** Returns the messages as the viewer may see them. It reads no row unless they were edited. */
    static MessagesView visible(Rows rows, String viewer, MessagesView messages) {
        return messages.editedAtMs() != 0
                        && of(rows, messages.conversation(), viewer).hides(messages.sender(), messages.editedAtMs())
                ? messages.withoutBodies()
                : ShownMentions.to(viewer, rows, messages);
    }

    long timeOrZero() {
        return leftAtMs == NEVER ? 0 : leftAtMs;
    }

    /** @param atMs when the text was written; 0 if that is unknown */
    boolean hides(String author, long atMs) {
        return leftAtMs != NEVER && !author.equals(viewer) && (atMs == 0 || atMs >= leftAtMs);
    }
}
