package io.peerlink.statemachine.apply.withdraw;

import io.peerlink.state.v1.FormerMemberRecord;
import io.peerlink.state.v1.GroupRecord;
import io.peerlink.state.v1.MemberRecord;
import io.peerlink.state.v1.NoticeEntry;
import io.peerlink.statemachine.Conversations;
import io.peerlink.statemachine.Formats;
import io.peerlink.statemachine.state.EntryState;
import io.peerlink.statemachine.state.FormerMembers;
import io.peerlink.statemachine.state.GroupVisibility;
import io.peerlink.statemachine.state.Interval;
import io.peerlink.statemachine.state.Participants;
import io.peerlink.statemachine.state.Tables;
import io.peerlink.statemachine.store.KeyCodec;
import io.peerlink.statemachine.store.Table;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Notifies the peers that may hold copies of one sender's retracted messages in one conversation. A channel writes no inbox entries, so its readers rely on the changes. Apply thread only. */
final class RetractionNotices {
    private static final int PEERS_PER_PAGE = 200;

    private final EntryState state;
    private final String conversation;
    private final String sender;
    private long rows;

    RetractionNotices(EntryState state, String conversation, String sender) {
        this.state = state;
        this.conversation = conversation;
        this.sender = sender;
    }

    /** Returns the cost of the work so far. */
    long rows() {
        return rows;
    }

    /**
     * Notifies all participants at once. A group's messages must be stored, because the past memberships are trimmed with them.
     *
     * @param workers for jobs, the workers that have leased them
     */
    void ofStored(Interval range, Set<String> workers) {
        if (state.groups().isChannel(conversation)) {
            return;
        }
        boolean includesFormer = state.entry().reached(Formats.VERSION_0_4);
        SortedSet<String> peers = new TreeSet<>();
        if (Conversations.isDirect(conversation)) {
            peers.addAll(Conversations.sides(conversation));
        } else if (state.queues().find(conversation) == null) {
            peers.add(sender);
            addParticipants(range, includesFormer, peers);
        } else if (includesFormer) {
            peers.addAll(workers);
        }
        peers.forEach(peer -> notify(peer, range));
    }

    private void addParticipants(Interval range, boolean includesFormer, Set<String> peers) {
        GroupRecord group = Objects.requireNonNull(state.groups().find(conversation));
        String after = "";
        for (boolean more = true; more; ) {
            Participants page = Participants.page(state.transaction(), conversation, after, PEERS_PER_PAGE);
            for (Participants.Participant participant : page.list()) {
                Interval membership = participant.membership();
                if ((includesFormer || membership.last() == Interval.OPEN)
                        && GroupVisibility.mayHaveSeen(group, membership, range)) {
                    peers.add(participant.peer());
                }
                after = participant.position();
            }
            more = page.hasMore();
        }
    }

    /**
     * Notifies the next current and former members of a group or queue that all messages of the sender are retracted.
     *
     * @param sent the sequences at which the sender was a member
     * @return the name after which to continue; empty at the end
     */
    Optional<String> ofErasure(Interval sent, String afterPeer) {
        if (state.groups().isChannel(conversation)) {
            return Optional.empty();
        }
        List<String> peers = Stream.concat(names(Tables.MEMBERS, afterPeer), names(Tables.FORMER_MEMBERS, afterPeer))
                .sorted()
                .distinct()
                .limit(PEERS_PER_PAGE)
                .toList();
        GroupRecord.Builder settings = Objects.requireNonNull(state.groups().find(conversation)).toBuilder();
        // A worker can lease jobs from before it joined, as if the queue shared its history.
        GroupRecord group = settings.setSharedHistory(
                        settings.getSharedHistory() || state.queues().find(conversation) != null)
                .build();
        for (String peer : peers) {
            MemberRecord member = state.groups().member(conversation, peer);
            FormerMemberRecord former = FormerMembers.find(state.transaction(), conversation, peer);
            if ((member != null
                            && GroupVisibility.mayHaveSeen(
                                    group, new Interval(member.getAfterSequence() + 1, Interval.OPEN), sent))
                    || (former != null
                            && !former.getNeverMember()
                            && GroupVisibility.mayHaveSeen(group, FormerMembers.membership(former), sent))) {
                notify(peer, new Interval(1, sent.last()));
            }
        }
        rows += 2L * peers.size();
        return peers.size() < PEERS_PER_PAGE ? Optional.empty() : Optional.of(peers.getLast());
    }

    private Stream<String> names(Table<?> table, String afterPeer) {
        byte[] prefix = KeyCodec.prefix(conversation);
        return state
                .transaction()
                .page(
                        table,
                        KeyCodec.after(KeyCodec.names(conversation, afterPeer)),
                        KeyCodec.endOf(prefix),
                        PEERS_PER_PAGE)
                .stream()
                .map(row -> KeyCodec.nameAt(row.key(), prefix.length));
    }

    private void notify(String peer, Interval range) {
        state.inboxes()
                .of(peer)
                .appendNotice(NoticeEntry.newBuilder()
                        .setConversation(conversation)
                        .setAtMs(state.clockMs())
                        .setRetraction(NoticeEntry.Retraction.newBuilder()
                                .setSender(sender)
                                .setFromSequence(range.first())
                                .setUpToSequence(range.last())));
        rows += 2;
    }
}
