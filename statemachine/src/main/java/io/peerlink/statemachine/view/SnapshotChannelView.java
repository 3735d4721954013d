package io.peerlink.statemachine.view;

import io.peerlink.state.v1.ConversationRecord;
import io.peerlink.state.v1.GroupRecord;
import io.peerlink.state.v1.NameKind;
import io.peerlink.statemachine.BodyLimit;
import io.peerlink.statemachine.ChannelView;
import io.peerlink.statemachine.StateView.MessagesView;
import io.peerlink.statemachine.TimelineView;
import io.peerlink.statemachine.TimelineView.Message;
import io.peerlink.statemachine.TimelineView.Revision;
import io.peerlink.statemachine.state.Groups;
import io.peerlink.statemachine.state.Tables;
import io.peerlink.statemachine.store.KeyCodec;
import io.peerlink.statemachine.store.ReadSnapshot;
import io.peerlink.statemachine.store.RocksStore;
import io.peerlink.statemachine.store.Rows;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Reads channels for their watchers. Each call uses its own snapshot. Thread-safe. */
final class SnapshotChannelView implements ChannelView {
    /** The size of a message's fields apart from its body and metadata. */
    private static final int MESSAGE_BYTES = 128;

    private static final int CHANGES_MAX = 50;

    private final RocksStore store;
    private final RunCache runs;

    SnapshotChannelView(RocksStore store, RunCache runs) {
        this.store = store;
        this.runs = runs;
    }

    @Override
    public boolean exists(String channel) {
        try (ReadSnapshot rows = store.snapshot()) {
            return exists(rows, channel);
        }
    }

    private static boolean exists(Rows rows, String channel) {
        GroupRecord group = Groups.findOrEmpty(rows, channel);
        return group.getChannel() && !group.getDissolving();
    }

    @Override
    public boolean hasMember(String channel, String peer) {
        try (ReadSnapshot rows = store.snapshot()) {
            return exists(rows, channel) && rows.get(Tables.MEMBERS, KeyCodec.names(channel, peer)) != null;
        }
    }

    @Override
    public long lastSequence(String channel) {
        try (ReadSnapshot rows = store.snapshot()) {
            ConversationRecord record = rows.get(Tables.CONVERSATIONS, KeyCodec.name(channel));
            return record == null ? 0 : record.getLastSequence();
        }
    }

    @Override
    public List<String> channelsOf(String peer) {
        try (ReadSnapshot rows = store.snapshot()) {
            return AccessReader.memberships(rows, peer, NameKind.GROUP, "", Integer.MAX_VALUE).stream()
                    .filter(group -> exists(rows, group))
                    .toList();
        }
    }

    @Override
    public Position position(String channel) {
        try (ReadSnapshot rows = store.snapshot()) {
            return ChangeReader.ofChannel(rows, new MessageReader(rows, runs), channel, "")
                    .position();
        }
    }

    @Override
    public Optional<Changes> changes(String channel, Revision since, Known known, Set<String> reactors, long bytesMax) {
        try (ReadSnapshot rows = store.snapshot()) {
            MessageReader messages = new MessageReader(rows, runs);
            ChangeReader anyMember = ChangeReader.ofChannel(rows, messages, channel, "");
            Position now = anyMember.position();
            if (now.lastSequence() > known.lastSequence() || now.revision().number() > known.revision()) {
                return Optional.empty();
            }
            TimelineView.Page page = anyMember
                    .changes(since, CHANGES_MAX, bytesMax, BodyLimit.NONE)
                    .orElse(null);
            if (page == null) {
                return Optional.of(new Changes(now, false, true, List.of(), Map.of()));
            }
            List<MessagesView> contents =
                    page.messages().stream().map(Message::content).toList();
            Set<String> viewers = new HashSet<>(reactors);
            contents.stream()
                    .filter(message -> !message.labels().dropped().isEmpty())
                    .forEach(message -> viewers.add(message.sender()));
            Map<String, List<Message>> personal = new HashMap<>();
            for (String viewer : viewers) {
                ChangeReader own = ChangeReader.ofChannel(rows, messages, channel, viewer);
                personal.put(
                        viewer,
                        contents.stream()
                                .map(message -> own.describe(ShownMentions.to(viewer, rows, message), Optional.empty()))
                                .toList());
            }
            Position end = new Position(now.lastSequence(), page.revision().orElseThrow(), now.trimmedUpTo());
            return Optional.of(new Changes(end, page.more(), false, page.messages(), personal));
        }
    }

    @Override
    public Page read(String channel, long first, long last, long bytesMax) {
        List<MessagesView> found = new ArrayList<>();
        long next = first;
        try (ReadSnapshot rows = store.snapshot()) {
            MessageReader messages = new MessageReader(rows, runs);
            for (long bytes = 0; next <= last && bytes < bytesMax; ) {
                MessageReader.Found row = messages.find(channel, next);
                if (row == null) {
                    next++;
                } else {
                    MessagesView span = row.view(next, last - next + 1, bytesMax - bytes);
                    found.add(span);
                    next += span.bodies().size();
                    bytes += span.bodyBytes() + span.metadata().size() + MESSAGE_BYTES;
                }
            }
        }
        return new Page(found, next - 1);
    }
}
