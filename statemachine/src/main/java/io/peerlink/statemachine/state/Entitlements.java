package io.peerlink.statemachine.state;

import io.peerlink.state.v1.TenureRecord;
import io.peerlink.statemachine.Conversations;
import io.peerlink.statemachine.store.KeyCodec;
import io.peerlink.statemachine.store.Row;
import io.peerlink.statemachine.store.Rows;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Determines the recipients of a message. In a direct conversation, the recipient is the other peer. In a group, the recipients are the
 * members at the message's sequence, except the sender. Each current or past membership is an interval of sequences. A channel's messages have no recipients.
 */
public final class Entitlements {
    private Entitlements() {}

    /** Called for each membership. Returns false to stop the scan. */
    @FunctionalInterface
    public interface PartVisitor {
        boolean visit(Interval part);
    }

    /**
     * Returns the last membership that began at or before this sequence, or null. It may have ended before the sequence. A peer that often
     * joins and leaves has many memberships, so this is a seek instead of a scan.
     */
    public static @Nullable Interval latest(Rows rows, String conversation, String peer, long sequence) {
        if (sequence <= 0) {
            return null;
        }
        if (Conversations.isDirect(conversation)) {
            return Conversations.otherSide(conversation, peer).isPresent() ? new Interval(1, Interval.OPEN) : null;
        }
        var member = rows.get(Tables.MEMBERS, KeyCodec.names(conversation, peer));
        if (member != null && member.getAfterSequence() < sequence) {
            return new Interval(member.getAfterSequence() + 1, Interval.OPEN);
        }
        return latestEnded(rows, conversation, peer, sequence);
    }

    private static @Nullable Interval latestEnded(Rows rows, String group, String peer, long sequence) {
        byte[] prefix = KeyCodec.prefix(group, peer);
        var row = rows.floor(Tables.TENURES, prefix, KeyCodec.append(prefix, sequence - 1));
        return row == null ? null : ended(row);
    }

    private static Interval ended(Row<TenureRecord> row) {
        return new Interval(row.lastNumber() + 1, row.value().getUntilSequence());
    }

    /**
     * Visits the parts of a range during which the peer was a member, in ascending order, until the visitor returns false. The parts may
     * include the peer's own messages.
     */
    public static void walk(Rows rows, String conversation, String peer, Interval range, PartVisitor visitor) {
        Interval first = latest(rows, conversation, peer, range.first());
        if (first != null && first.last() >= range.last()) {
            visitor.visit(range);
            return;
        }
        byte[] prefix = KeyCodec.prefix(conversation, peer);
        byte[] from = KeyCodec.append(prefix, first == null ? range.first() : first.first() - 1);
        boolean[] proceed = {true};
        rows.scan(Tables.TENURES, from, KeyCodec.append(prefix, range.last()), row -> {
            Interval part = ended(row).clip(range.first(), range.last());
            proceed[0] = part.isEmpty() || visitor.visit(part);
            return proceed[0];
        });
        var member = proceed[0] ? rows.get(Tables.MEMBERS, KeyCodec.names(conversation, peer)) : null;
        if (member != null && member.getAfterSequence() < range.last()) {
            visitor.visit(new Interval(member.getAfterSequence() + 1, range.last()));
        }
    }

    /**
     * Returns true if the peer is or was a participant. A past membership is pruned when none of its messages remain. After that, the peer
     * is recognized only if a message was delivered to it.
     */
    public static boolean isParticipant(Rows rows, String conversation, String peer) {
        return latest(rows, conversation, peer, Interval.OPEN) != null
                || Marks.DELIVERED.watermark(rows, conversation, peer) > 0;
    }

    /** Returns true if the peer was a recipient of this sender's message at this sequence. */
    public static boolean isRecipient(Rows rows, String conversation, long sequence, String sender, String peer) {
        Interval membership = latest(rows, conversation, peer, sequence);
        return membership != null
                && membership.contains(sequence)
                && receivesFrom(conversation, sender, peer)
                && !Groups.isChannel(rows, conversation);
    }

    /** Returns true if the peer receives this sender's messages. A peer receives its own only in a conversation with itself. */
    public static boolean receivesFrom(String conversation, String sender, String peer) {
        return !sender.equals(peer)
                || (Conversations.isDirect(conversation)
                        && Conversations.otherSide(conversation, peer)
                                .filter(peer::equals)
                                .isPresent());
    }

    /**
     * Returns the recipients of a message in name order.
     *
     * @param afterPeer include only greater names; empty for all
     * @param peersMax the maximum number of recipients
     */
    public static List<String> recipients(
            Rows rows, String conversation, long sequence, String sender, String afterPeer, int peersMax) {
        NavigableSet<String> peers = new TreeSet<>();
        if (Conversations.isDirect(conversation)) {
            Conversations.otherSide(conversation, sender)
                    .filter(peer -> peer.compareTo(afterPeer) > 0)
                    .ifPresent(peers::add);
        } else if (!Groups.isChannel(rows, conversation)) {
            byte[] prefix = KeyCodec.prefix(conversation);
            byte[] end = KeyCodec.endOf(prefix);
            rows.scan(Tables.MEMBERS, KeyCodec.names(conversation, afterPeer), end, row -> {
                String peer = KeyCodec.nameAt(row.key(), prefix.length);
                if (row.value().getAfterSequence() < sequence
                        && peer.compareTo(afterPeer) > 0
                        && !peer.equals(sender)) {
                    peers.add(peer);
                }
                return peers.size() < peersMax;
            });
            // Add at most peersMax former members. If the page is already full, stop at its last name.
            byte[] endOfFormer =
                    peers.size() < peersMax ? end : KeyCodec.endOf(KeyCodec.prefix(conversation, peers.last()));
            int found = 0;
            String former = afterPeer;
            while (former != null && found < peersMax) {
                // Seek to the next peer, skipping any number of past memberships of the previous one.
                byte[] nextPeerKey = KeyCodec.endOf(KeyCodec.prefix(conversation, former));
                var next = Arrays.compareUnsigned(nextPeerKey, endOfFormer) < 0
                        ? rows.ceiling(Tables.TENURES, nextPeerKey, endOfFormer)
                        : null;
                former = next == null ? null : KeyCodec.nameAt(next.key(), prefix.length);
                Interval ended = former == null ? null : latestEnded(rows, conversation, former, sequence);
                if (ended != null && ended.contains(sequence) && !sender.equals(former)) {
                    peers.add(former);
                    found++;
                }
            }
        }
        return peers.stream().limit(peersMax).toList();
    }
}
