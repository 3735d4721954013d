package io.peerlink.statemachine.state;

import io.peerlink.state.v1.MentionRecord;
import io.peerlink.statemachine.store.KeyCodec;
import io.peerlink.statemachine.store.Rows;
import io.peerlink.statemachine.store.Transaction;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The channels in which each member may have an unread mention. A channel's message has no inbox entry, so webhooks find it through these
 * rows. Stateless.
 */
public final class ChannelMentions {
    private ChannelMentions() {}

    /** Returns the sequence of the peer's last mention, by channel. The limit on a peer's groups bounds the result. */
    public static SortedMap<String, Long> of(Rows rows, String peer) {
        SortedMap<String, Long> channels = new TreeMap<>();
        byte[] prefix = KeyCodec.prefix(peer);
        rows.scan(Tables.CHANNEL_MENTIONS, prefix, KeyCodec.endOf(prefix), row -> {
            channels.put(KeyCodec.nameAt(row.key(), prefix.length), row.value().getLastSequence());
            return true;
        });
        return channels;
    }

    public static void add(Transaction transaction, String peer, String channel, long sequence) {
        transaction.put(
                Tables.CHANNEL_MENTIONS,
                KeyCodec.names(peer, channel),
                MentionRecord.newBuilder().setLastSequence(sequence).build());
    }

    /** Deletes the peer's row, unless it has a mention after this sequence. */
    public static void passed(Transaction transaction, String peer, String channel, long upToSequence) {
        byte[] key = KeyCodec.names(peer, channel);
        MentionRecord mention = transaction.get(Tables.CHANNEL_MENTIONS, key);
        if (mention != null && mention.getLastSequence() <= upToSequence) {
            transaction.delete(Tables.CHANNEL_MENTIONS, key);
        }
    }
}
