package io.peerlink.statemachine.view;

import com.google.protobuf.ByteString;
import io.peerlink.log.v1.PeerRequest.Idempotency;
import io.peerlink.state.v1.IdempotencyRecord;
import io.peerlink.statemachine.BodyLimit;
import io.peerlink.statemachine.Conversations;
import io.peerlink.statemachine.StateView;
import io.peerlink.statemachine.TimelineView;
import io.peerlink.statemachine.TimelineView.Page;
import io.peerlink.statemachine.TimelineView.Revision;
import io.peerlink.statemachine.TimelineView.Selection;
import io.peerlink.statemachine.state.GroupVisibility;
import io.peerlink.statemachine.state.Interval;
import io.peerlink.statemachine.state.Reactions;
import io.peerlink.statemachine.state.Tables;
import io.peerlink.statemachine.store.KeyCodec;
import io.peerlink.statemachine.store.ReadSnapshot;
import io.peerlink.statemachine.store.RocksStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** Reads each page and its revision from one snapshot. Thread-safe. */
final class SnapshotTimelineView implements TimelineView {
    private final RocksStore store;
    private final RunCache runs;

    SnapshotTimelineView(RocksStore store, RunCache runs) {
        this.store = store;
        this.runs = runs;
    }

    @Override
    public Optional<Page> history(String viewer, String conversation, Selection selection) {
        try (ReadSnapshot rows = store.snapshot()) {
            if (!GroupVisibility.knows(rows, conversation, viewer)) {
                return Optional.empty();
            }
            MessageReader messages = new MessageReader(rows, runs);
            ChangeReader changes = new ChangeReader(rows, messages, conversation, viewer);
            HistoryReader history = new HistoryReader(
                    rows,
                    messages,
                    conversation,
                    ofRoot(rows, messages, viewer, conversation, selection.filter()),
                    selection.bodies());
            StateView.HistoryPage page = selection.after().isPresent()
                    ? history.readForward(
                            viewer,
                            changes.stored()
                                    .clip(
                                            Math.min(selection.after().getAsLong(), Interval.OPEN - 1) + 1,
                                            selection.before() > 0 ? selection.before() - 1 : Interval.OPEN),
                            selection.messagesMax())
                    : history.read(viewer, selection.before(), selection.messagesMax())
                            .orElse(new StateView.HistoryPage(List.of(), false));
            var states = new StateCounter(rows, conversation, viewer)
                    .count(selection.states() ? page.messages() : List.of());
            Page result = new Page(
                    page.messages().stream()
                            .map(message ->
                                    changes.describe(message, Optional.ofNullable(states.get(message.firstSequence()))))
                            .toList(),
                    page.more(),
                    changes.revision(),
                    changes.trimmedUpTo(),
                    page.more() && !selection.filter().equals(Filter.ALL) ? history.covered() : 0);
            return Optional.of(
                    selection.filter().equals(Filter.WITHOUT_REPLIES)
                            ? new Placeholders(rows, messages, changes, conversation, viewer).addTo(result, selection)
                            : result);
        }
    }

    @Override
    public boolean knows(String viewer, String conversation) {
        try (ReadSnapshot rows = store.snapshot()) {
            return GroupVisibility.knows(rows, conversation, viewer)
                    && (!Conversations.isDirect(conversation)
                            || rows.get(Tables.CONVERSATIONS, KeyCodec.name(conversation)) != null);
        }
    }

    @Override
    public OptionalLong sentWithKey(String sender, Idempotency key) {
        try (ReadSnapshot rows = store.snapshot()) {
            IdempotencyRecord first = rows.get(
                    Tables.IDEMPOTENCY_KEYS,
                    KeyCodec.append(KeyCodec.numbered(sender, key.getTo(), key.getKeyHigh()), key.getKeyLow()));
            return first != null && first.hasSent()
                    ? OptionalLong.of(first.getSent().getFirstMessageSequence())
                    : OptionalLong.empty();
        }
    }

    @Override
    public Optional<Page> changes(
            String viewer, String conversation, Revision since, int messagesMax, BodyLimit bodies) {
        try (ReadSnapshot rows = store.snapshot()) {
            return new ChangeReader(rows, new MessageReader(rows, runs), conversation, viewer)
                    .changes(since, messagesMax, StateView.HISTORY_BODY_BYTES_MAX, bodies);
        }
    }

    @Override
    public List<String> readers(List<String> peers, String conversation, long first, long last) {
        try (ReadSnapshot rows = store.snapshot()) {
            return peers.stream()
                    .filter(peer -> GroupVisibility.canRead(rows, conversation, peer, first, last))
                    .toList();
        }
    }

    @Override
    public List<Reactor> reactors(String conversation, long sequence, String afterPeer, int entriesMax) {
        byte[] prefix = KeyCodec.prefix(conversation);
        byte[] from = KeyCodec.after(KeyCodec.append(KeyCodec.numbered(conversation, sequence), afterPeer));
        try (ReadSnapshot rows = store.snapshot()) {
            return rows.page(Tables.REACTORS, from, KeyCodec.endOf(prefix), entriesMax).stream()
                    .map(row -> {
                        long message = KeyCodec.number(row.key(), prefix.length);
                        String peer = KeyCodec.nameAt(row.key(), prefix.length + Long.BYTES);
                        return new Reactor(
                                message, peer, List.copyOf(Reactions.keysOf(rows, peer, conversation, message)));
                    })
                    .toList();
        }
    }

    @Override
    public List<OwnReactions> reactionsOf(String peer, ByteString after, int entriesMax) {
        byte[] prefix = KeyCodec.prefix(peer);
        List<OwnReactions> found = new ArrayList<>();
        try (ReadSnapshot rows = store.snapshot()) {
            rows.scan(
                    Tables.REACTIONS,
                    KeyCodec.after(ByteString.copyFrom(prefix).concat(after).toByteArray()),
                    KeyCodec.endOf(prefix),
                    row -> found.add(new OwnReactions(
                                    KeyCodec.nameAt(row.key(), prefix.length),
                                    row.lastNumber(),
                                    List.copyOf(row.value().getKeysList()),
                                    ByteString.copyFrom(row.key()).substring(prefix.length)))
                            && found.size() < entriesMax);
        }
        return found;
    }

    @Override
    public ImportPage importsOf(String peer, String group, long afterSequence, int messagesMax) {
        try (ReadSnapshot rows = store.snapshot()) {
            return new OwnImportReader(rows, peer, group, messagesMax).read(afterSequence);
        }
    }

    /** A thread's filter can name a reply, as a send can. */
    private static Filter ofRoot(
            ReadSnapshot rows, MessageReader messages, String viewer, String conversation, Filter filter) {
        long named = filter.root();
        MessageReader.Found found = named > 0 && GroupVisibility.canRead(rows, conversation, viewer, named, named)
                ? messages.find(conversation, named)
                : null;
        return found == null || found.labels(named).getThread() == 0
                ? filter
                : Filter.thread(found.labels(named).getThread());
    }
}
