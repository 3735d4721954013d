package io.peerlink.statemachine.view;

import io.peerlink.state.v1.ConversationRecord;
import io.peerlink.state.v1.GroupRecord;
import io.peerlink.state.v1.MemberRecord;
import io.peerlink.state.v1.MuteRecord;
import io.peerlink.state.v1.NameKind;
import io.peerlink.statemachine.BodyLimit;
import io.peerlink.statemachine.ChatView;
import io.peerlink.statemachine.ChatView.Conversation;
import io.peerlink.statemachine.ChatView.ConversationPage;
import io.peerlink.statemachine.ChatView.ListPosition;
import io.peerlink.statemachine.Conversations;
import io.peerlink.statemachine.StateView;
import io.peerlink.statemachine.state.ConversationLists;
import io.peerlink.statemachine.state.Floors;
import io.peerlink.statemachine.state.GroupVisibility;
import io.peerlink.statemachine.state.Groups;
import io.peerlink.statemachine.state.Interval;
import io.peerlink.statemachine.state.Marks;
import io.peerlink.statemachine.state.Mutes;
import io.peerlink.statemachine.state.Pairs;
import io.peerlink.statemachine.state.Tables;
import io.peerlink.statemachine.store.KeyCodec;
import io.peerlink.statemachine.store.ReadSnapshot;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Reads one page of a peer's conversation list. It sorts the {@linkplain ConversationLists buckets} of direct conversations and managed groups
 * that the page touches. Other groups are sorted on each call, which takes four reads for each of them. An instance serves one call.
 */
final class ConversationListReader {
    /** The page ends after it has read this many bytes of messages that it omits, or that it only counts as unread. */
    private static final long COUNTED_BYTES_MAX = 16L << 20;

    private static final Comparator<Entry> NEWEST_FIRST =
            Comparator.comparingLong(Entry::activeAtMs).reversed().thenComparing(Entry::id);

    private static final Comparator<Entry> DIRECT_ORDER = Comparator.comparingLong(Entry::position)
            .thenComparingLong(Entry::activeIndex)
            .reversed()
            .thenComparing(Entry::id);

    private final ReadSnapshot rows;
    private final MessageReader messages;
    private final String peer;
    private final boolean withoutReplies;
    private long countedBytes;

    ConversationListReader(ReadSnapshot rows, MessageReader messages, String peer, boolean withoutReplies) {
        this.withoutReplies = withoutReplies;
        this.rows = rows;
        this.messages = messages;
        this.peer = peer;
    }

    /**
     * @param position in the stored list
     * @param member null for a direct conversation
     */
    private record Entry(
            String id,
            long activeAtMs,
            long position,
            @Nullable MemberRecord member,
            long activeIndex,
            ConversationRecord record) {}

    ConversationPage read(ListPosition after, int conversationsMax, BodyLimit bodies) {
        Deque<Entry> direct = direct(after, conversationsMax + 1);
        Deque<Entry> groups = groups(after);
        List<Conversation> page = new ArrayList<>();
        ListPosition next = after;
        long bytes = 0;
        while (!direct.isEmpty() || !groups.isEmpty()) {
            if (page.size() == conversationsMax
                    || bytes >= StateView.HISTORY_BODY_BYTES_MAX
                    || countedBytes >= COUNTED_BYTES_MAX) {
                return new ConversationPage(page, Optional.of(next));
            }
            boolean isDirect = groups.isEmpty()
                    || (!direct.isEmpty()
                            && direct.element().activeAtMs() >= groups.element().activeAtMs());
            Entry entry = isDirect ? direct.remove() : groups.remove();
            next = isDirect
                    ? new ListPosition(
                            entry.position(), entry.activeIndex(), entry.id(), next.groupAtMs(), next.group())
                    : new ListPosition(
                            next.direct(), next.directIndex(), next.directId(), entry.activeAtMs(), entry.id());
            Conversation conversation = summarize(entry, bodies);
            page.add(conversation);
            bytes += conversation
                    .lastMessage()
                    .map(last -> last.bodyBytes() + last.metadata().size())
                    .orElse(0L);
        }
        return new ConversationPage(page, Optional.empty());
    }

    /** Returns the ids of the most recently active conversations, without reading their messages. */
    List<String> ids(int conversationsMax) {
        List<Entry> entries = new ArrayList<>(direct(ListPosition.START, conversationsMax));
        entries.addAll(groups(ListPosition.START));
        return entries.stream()
                .sorted(NEWEST_FIRST)
                .limit(conversationsMax)
                .map(Entry::id)
                .toList();
    }

    /** Returns the next conversations of the stored list in order: all of them, or at least {@code wanted}. */
    private Deque<Entry> direct(ListPosition after, int wanted) {
        Entry last = new Entry(
                after.directId(),
                0,
                after.direct(),
                null,
                after.directIndex(),
                ConversationRecord.getDefaultInstance());
        List<Entry> entries = new ArrayList<>();
        byte[] prefix = KeyCodec.prefix(peer);
        // Rows without an index are stored in order, so their bucket need not be read whole.
        byte[] from = ConversationLists.key(peer, after.direct(), after.directIndex() == 0 ? after.directId() : "");
        rows.scan(Tables.CONVERSATION_LISTS, from, KeyCodec.endOf(prefix), row -> {
            long position = Long.MAX_VALUE - KeyCodec.number(row.key(), prefix.length);
            if (entries.size() >= wanted) {
                Entry previous = entries.getLast();
                if (previous.position() != position || previous.activeIndex() == 0) {
                    return false;
                }
            }
            String id = KeyCodec.nameAt(row.key(), prefix.length + Long.BYTES);
            Entry entry = Conversations.isDirect(id) ? direct(id, position) : group(id);
            if (DIRECT_ORDER.compare(entry, last) > 0) {
                entries.add(entry);
            }
            return true;
        });
        entries.sort(DIRECT_ORDER);
        return new ArrayDeque<>(entries);
    }

    private Entry direct(String id, long position) {
        ConversationRecord record = record(id);
        return new Entry(id, record.getActiveAtMs(), position, null, record.getActiveIndex(), record);
    }

    private Deque<Entry> groups(ListPosition after) {
        Entry last = new Entry(after.group(), after.groupAtMs(), 0, null, 0, ConversationRecord.getDefaultInstance());
        return AccessReader.memberships(rows, peer, NameKind.GROUP, "", Integer.MAX_VALUE).stream()
                .map(this::group)
                .filter(entry -> NEWEST_FIRST.compare(entry, last) > 0)
                .sorted(NEWEST_FIRST)
                .collect(Collectors.toCollection(ArrayDeque::new));
    }

    private Entry group(String name) {
        MemberRecord member = Objects.requireNonNull(rows.get(Tables.MEMBERS, KeyCodec.names(name, peer)));
        ConversationRecord record = record(name);
        return new Entry(
                name,
                record.getEndsImported()
                        ? record.getActiveAtMs()
                        : Math.max(member.getSinceMs(), record.getActiveAtMs()),
                member.getListPosition(),
                member,
                Math.max(member.getSinceIndex(), record.getActiveIndex()),
                record);
    }

    private ConversationRecord record(String id) {
        return Objects.requireNonNullElse(
                rows.get(Tables.CONVERSATIONS, KeyCodec.name(id)), ConversationRecord.getDefaultInstance());
    }

    private Conversation summarize(Entry entry, BodyLimit bodies) {
        MemberRecord member = entry.member();
        long afterSequence = member == null ? 0 : member.getAfterSequence();
        long visibleAfter = member == null ? 0 : GroupVisibility.visibleAfter(rows, entry.id(), member);
        Interval visible = new Interval(
                Math.max(
                        visibleAfter + 1,
                        Floors.of(rows, entry.id(), entry.record().getFirstSequence())),
                entry.record().getLastSequence());
        Optional<StateView.MessagesView> last = visible.isEmpty()
                ? Optional.empty()
                : Optional.ofNullable(messages.find(entry.id(), visible.last()))
                        .map(found -> bodies.applyTo(ShownMentions.to(peer, rows, found.view(visible.last()))));
        long readUpTo = Marks.READ.watermark(rows, entry.id(), peer);
        UnreadCounter unread = new UnreadCounter(rows, messages, entry.id(), peer, withoutReplies);
        unread.count(entry.record(), visible.clip(Math.max(readUpTo, afterSequence) + 1, Interval.OPEN));
        countedBytes +=
                unread.cost() + last.map(StateView.MessagesView::omittedBytes).orElse(0);
        return new Conversation(
                entry.id(),
                entry.activeAtMs(),
                last,
                readUpTo,
                unread.unread(),
                unread.firstUnread(),
                unread.isMinimum(),
                unread.mentions(),
                details(entry.id()));
    }

    private ChatView.Details details(String id) {
        GroupRecord group = Groups.findOrEmpty(rows, id);
        Optional<String> pairedWith = Pairs.other(group, peer);
        String displayName = Conversations.otherSide(id, peer)
                .or(() -> pairedWith.filter(_ -> group.getTitle().isEmpty()))
                .map(other -> DirectoryReader.displayName(rows, other, peer))
                .orElse(group.getTitle());
        MuteRecord mute = Mutes.of(rows, peer, id);
        return new ChatView.Details(
                displayName,
                new ChangeReader(rows, messages, id, peer).revision(),
                mute.getUntilMs(),
                mute.getExceptMentions(),
                group.getChannel(),
                group.getPrivate(),
                pairedWith.orElse(""));
    }
}
