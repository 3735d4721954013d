package io.peerlink.statemachine.state;

import io.peerlink.statemachine.Effect;
import io.peerlink.statemachine.Formats;
import io.peerlink.statemachine.store.KeyCodec;
import io.peerlink.statemachine.store.Transaction;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The inboxes that the entry being applied touches. Apply thread only. */
public final class Inboxes {
    private final Transaction transaction;
    private final TreeMap<String, OpenInbox> open = new TreeMap<>();
    private final TreeSet<String> withEnded = new TreeSet<>();

    private final EntryState.Entry entry;

    Inboxes(Transaction transaction, EntryState.Entry entry) {
        this.entry = entry;
        this.transaction = transaction;
    }

    /** Returns the peer's inbox, or null if there is no such peer. */
    public @Nullable OpenInbox find(String peer) {
        OpenInbox inbox = open.get(peer);
        if (inbox == null) {
            var stored = transaction.get(Tables.CURSORS, KeyCodec.name(peer));
            if (stored == null) {
                return null;
            }
            inbox = new OpenInbox(peer, stored, entry);
            open.put(peer, inbox);
        }
        return inbox;
    }

    /** Returns the inbox of a peer that must exist. */
    public OpenInbox of(String peer) {
        OpenInbox inbox = find(peer);
        if (inbox == null) {
            throw new IllegalStateException("no inbox for " + peer);
        }
        return inbox;
    }

    /** Writes the entries appended to the inbox so far as a row. */
    public void seal(OpenInbox inbox) {
        inbox.seal(transaction);
    }

    /** Records that messages in the peer's inbox ended without delivery. */
    public void messagesEnded(String peer) {
        withEnded.add(peer);
        if (entry.reached(Formats.APPLICATIONS)) {
            of(peer).messagesEnded();
        }
    }

    void store(TaskQueue tasks, long clockMs) {
        open.values().forEach(inbox -> inbox.store(transaction, tasks, clockMs));
    }

    List<Effect> effects() {
        List<Effect> effects = new ArrayList<>();
        for (OpenInbox inbox : open.values()) {
            if (inbox.hasGrown()) {
                effects.add(new Effect.InboxAppended(inbox.peer(), inbox.head()));
            }
            if (inbox.hasMoved()) {
                effects.add(new Effect.CursorMoved(inbox.peer(), inbox.confirmed()));
            }
        }
        withEnded.forEach(peer -> effects.add(new Effect.MessagesEnded(peer)));
        return List.copyOf(effects);
    }
}
