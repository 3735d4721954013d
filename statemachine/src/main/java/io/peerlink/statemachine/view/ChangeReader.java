package io.peerlink.statemachine.view;

import io.peerlink.state.v1.AppliedRecord;
import io.peerlink.state.v1.ChangeRecord;
import io.peerlink.state.v1.ChangedMessageRecord;
import io.peerlink.state.v1.ConversationRecord;
import io.peerlink.state.v1.FormerMemberRecord;
import io.peerlink.state.v1.ReactionCount;
import io.peerlink.state.v1.RevisionRecord;
import io.peerlink.statemachine.BodyLimit;
import io.peerlink.statemachine.ChannelView;
import io.peerlink.statemachine.Formats;
import io.peerlink.statemachine.StateView;
import io.peerlink.statemachine.TimelineView.Message;
import io.peerlink.statemachine.TimelineView.Page;
import io.peerlink.statemachine.TimelineView.Reaction;
import io.peerlink.statemachine.TimelineView.Replies;
import io.peerlink.statemachine.TimelineView.Revision;
import io.peerlink.statemachine.state.Entitlements;
import io.peerlink.statemachine.state.Floors;
import io.peerlink.statemachine.state.FormerMembers;
import io.peerlink.statemachine.state.GroupVisibility;
import io.peerlink.statemachine.state.Interval;
import io.peerlink.statemachine.state.LabelIndex;
import io.peerlink.statemachine.state.Reactions;
import io.peerlink.statemachine.state.Revisions;
import io.peerlink.statemachine.state.Tables;
import io.peerlink.statemachine.store.KeyCodec;
import io.peerlink.statemachine.store.ReadSnapshot;
import io.peerlink.statemachine.store.Row;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Reads the changes, reactions and reply counts of one conversation, as one peer may see them. An instance serves one call. */
final class ChangeReader {
    /** After this many changes to messages that the viewer cannot read, reloading is cheaper than the search. */
    private static final int HIDDEN_MAX = 10_000;

    private static final int LOOK_BACK_MAX = 50;
    /** The replies that one call counts for a viewer that cannot read them all. Further counts are too low. */
    private static final int COUNTED_MAX = 10_000;
    /** A page ends once it has decoded runs of this size. Changes are in no order of position, so each may need another run. */
    private static final long RUN_BYTES_MAX = 32L << 20;

    private final ReadSnapshot rows;
    private final MessageReader messages;
    private final String conversation;
    private final String viewer;
    private final RevisionRecord record;
    private final AppliedRecord applied;
    private final long visibleFrom;
    private int counted;

    ChangeReader(ReadSnapshot rows, MessageReader messages, String conversation, String viewer) {
        this(rows, messages, conversation, viewer, visibleFrom(rows, conversation, viewer));
    }

    private ChangeReader(
            ReadSnapshot rows, MessageReader messages, String conversation, String viewer, long visibleFrom) {
        this.rows = rows;
        this.messages = messages;
        this.conversation = conversation;
        this.viewer = viewer;
        this.record = Revisions.of(rows, conversation);
        this.applied = Objects.requireNonNullElse(
                rows.get(Tables.APPLIED, Tables.appliedKey()), AppliedRecord.getDefaultInstance());
        this.visibleFrom = visibleFrom;
    }

    /** Reads for a member of a channel, who sees all of it. The caller must check the membership. The empty name stands for any member. */
    static ChangeReader ofChannel(ReadSnapshot rows, MessageReader messages, String channel, String member) {
        return new ChangeReader(rows, messages, channel, member, 1);
    }

    private static long visibleFrom(ReadSnapshot rows, String conversation, String viewer) {
        Interval visible = GroupVisibility.latestVisible(rows, conversation, viewer, Interval.OPEN);
        return visible != null && visible.last() == Interval.OPEN ? visible.first() : 0;
    }

    ChannelView.Position position() {
        return new ChannelView.Position(stored().last(), at(newestVisible()), trimmedUpTo());
    }

    /** Returns the current revision, which does not move with changes that the viewer cannot see. */
    Optional<Revision> revision() {
        return applied.getClusterFormat() < Formats.VERSION_0_4 ? Optional.empty() : Optional.of(at(newestVisible()));
    }

    private Revision at(long number) {
        // What a former member may see depends on its last departure.
        long membership = visibleFrom > 0
                ? visibleFrom
                : Departure.of(rows, conversation, viewer).timeOrZero();
        return new Revision(applied.getEpoch(), membership, number);
    }

    /** The snapshot's own position is always a valid revision, and reveals nothing about the conversation. */
    private long now() {
        return Revisions.afterEntry(applied.getIndex());
    }

    private long newestVisible() {
        if (visibleFrom == 0) {
            return now();
        }
        if (visibleFrom == 1 || record.getRevision() == record.getCompleteAfter()) {
            return record.getRevision();
        }
        long[] newest = {record.getCompleteAfter()};
        int[] hidden = {0};
        rows.scanBack(
                Tables.CHANGES,
                KeyCodec.numbered(conversation, record.getCompleteAfter()),
                KeyCodec.numbered(conversation, record.getRevision()),
                row -> {
                    if (canRead(row.value().getSequence())) {
                        newest[0] = row.lastNumber();
                        return false;
                    }
                    return ++hidden[0] < LOOK_BACK_MAX;
                });
        return hidden[0] == LOOK_BACK_MAX ? now() : newest[0];
    }

    private boolean canRead(long sequence) {
        return (visibleFrom > 0 && sequence >= visibleFrom)
                || GroupVisibility.canRead(rows, conversation, viewer, sequence, sequence);
    }

    /** Returns the sequences from the floor to the last message. */
    Interval stored() {
        ConversationRecord stored = Objects.requireNonNullElse(
                rows.get(Tables.CONVERSATIONS, KeyCodec.name(conversation)), ConversationRecord.getDefaultInstance());
        return new Interval(Floors.of(rows, conversation, stored.getFirstSequence()), stored.getLastSequence());
    }

    /** A former member does not learn how many messages followed its membership. */
    long trimmedUpTo() {
        long trimmed = stored().first() - 1;
        if (visibleFrom > 0) {
            return trimmed;
        }
        FormerMemberRecord former = FormerMembers.find(rows, conversation, viewer);
        return former == null ? 0 : Math.min(trimmed, former.getUntilSequence());
    }

    Message describe(StateView.MessagesView message, Optional<Map<StateView.RecipientState, Integer>> states) {
        ChangedMessageRecord changed = record.getChangedMessages() == 0
                ? ChangedMessageRecord.getDefaultInstance()
                : Revisions.ofMessage(rows, conversation, message.firstSequence());
        return new Message(
                message, reactions(message, changed), replies(message.firstSequence(), changed), states, false);
    }

    /** Counts the replies to a root that the viewer can read. */
    Replies replies(long root) {
        return replies(root, Revisions.ofMessage(rows, conversation, root));
    }

    private Replies replies(long root, ChangedMessageRecord changed) {
        if (changed.getReplies() == 0 || (visibleFrom > 0 && root >= visibleFrom)) {
            return new Replies(changed.getReplies() - changed.getRetractedReplies(), changed.getLastReply());
        }
        // The viewer knows the root from a past membership, and must not learn of the replies that it cannot read.
        List<Long> readable = readableReplies(root, changed.getLastReply());
        long retracted = changed.getRetractedReplies() == 0
                ? 0
                : readable.stream().filter(this::isRetracted).count();
        return new Replies(readable.size() - retracted, summary(readable).lastSequence());
    }

    private boolean isRetracted(long sequence) {
        return Objects.requireNonNull(messages.find(conversation, sequence)).isRetracted(sequence);
    }

    static Replies summary(List<Long> replies) {
        return replies.isEmpty() ? Replies.NONE : new Replies(replies.size(), replies.getLast());
    }

    /** Returns the replies up to a sequence that the viewer's memberships cover, from the index. */
    List<Long> readableReplies(long root, long upTo) {
        Interval all = new Interval(root + 1, upTo);
        Interval past = visibleFrom == 0 ? all : all.clip(1, visibleFrom - 1);
        List<Long> readable = new ArrayList<>();
        if (!past.isEmpty()) {
            Entitlements.walk(rows, conversation, viewer, past, part -> addReplies(root, part, readable));
        }
        if (visibleFrom > 0) {
            addReplies(root, all.clip(visibleFrom, Interval.OPEN), readable);
        }
        return readable;
    }

    private boolean addReplies(long root, Interval range, List<Long> replies) {
        List<Long> found = LabelIndex.find(rows, conversation, LabelIndex.ofThread(root), range, COUNTED_MAX - counted);
        replies.addAll(found);
        counted += 1 + found.size();
        return counted < COUNTED_MAX;
    }

    private List<Reaction> reactions(StateView.MessagesView message, ChangedMessageRecord changed) {
        List<ReactionCount> counts = message.retracted() ? List.of() : changed.getReactionsList();
        List<String> own =
                counts.isEmpty() ? List.of() : Reactions.keysOf(rows, viewer, conversation, message.firstSequence());
        Departure departure = counts.isEmpty() || visibleFrom > 0 ? null : Departure.of(rows, conversation, viewer);
        return counts.stream()
                .filter(count ->
                        departure == null || own.contains(count.getKey()) || !departure.hides("", count.getAddedAtMs()))
                .map(count -> new Reaction(count.getKey(), count.getCount(), own.contains(count.getKey())))
                .toList();
    }

    /** Returns empty if the client must reload. */
    Optional<Page> changes(Revision since, int messagesMax, long bytesMax, BodyLimit bodies) {
        if (!since.equals(at(since.number())) || since.number() < record.getCompleteAfter() || since.number() > now()) {
            return Optional.empty();
        }
        Scan scan = new Scan(messagesMax, bytesMax, bodies);
        if (since.number() < record.getRevision()) {
            rows.scanFrom(Tables.CHANGES, KeyCodec.prefix(conversation), since.number() + 1, scan::add);
        }
        return scan.incomplete
                ? Optional.empty()
                : Optional.of(new Page(
                        List.copyOf(scan.found),
                        scan.more,
                        scan.more ? Optional.of(at(scan.last)) : revision(),
                        trimmedUpTo(),
                        0));
    }

    private final class Scan {
        private final int messagesMax;
        private final long bytesMax;
        private final BodyLimit bodies;
        private final long floor = stored().first();
        private final List<Message> found = new ArrayList<>();
        private long last;
        private long bytes;
        private long runBytes;
        private int hidden;
        private boolean more;
        private boolean incomplete;

        private Scan(int messagesMax, long bytesMax, BodyLimit bodies) {
            this.bytesMax = bytesMax;
            this.bodies = bodies;
            this.messagesMax = messagesMax;
        }

        private boolean add(Row<ChangeRecord> change) {
            long sequence = change.value().getSequence();
            if (!canRead(sequence)) {
                incomplete = ++hidden > HIDDEN_MAX;
                return !incomplete;
            }
            MessageReader.Found row = sequence < floor ? null : messages.find(conversation, sequence);
            if (row == null) {
                incomplete = true;
                return false;
            }
            StateView.MessagesView message = bodies.applyTo(Departure.visible(rows, viewer, row.view(sequence)));
            bytes += message.bodyBytes() + message.metadata().size();
            runBytes += row.run().bytes();
            more = !found.isEmpty() && (found.size() == messagesMax || bytes > bytesMax || runBytes > RUN_BYTES_MAX);
            if (!more) {
                found.add(describe(message, Optional.empty()));
                last = change.lastNumber();
            }
            return !more;
        }
    }
}
