package io.peerlink.statemachine.state;

import com.google.protobuf.Empty;
import io.peerlink.state.v1.LabelRecord;
import io.peerlink.statemachine.store.KeyCodec;
import io.peerlink.statemachine.store.Rows;
import io.peerlink.statemachine.store.Transaction;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

/**
 * Indexes a conversation's messages by label. A label is the name of a mentioned peer, or stands for a thread. A message's rows follow
 * from its {@link LabelRecord}, so whoever deletes the message knows them. Stateless.
 */
public final class LabelIndex {
    /** No name contains this character. */
    private static final String THREAD = "#";

    private LabelIndex() {}

    public static String ofThread(long root) {
        return THREAD + root;
    }

    /** Returns the root of the thread that the label stands for, or empty for a mention. */
    public static OptionalLong rootOf(String label) {
        return label.startsWith(THREAD)
                ? OptionalLong.of(Long.parseLong(label.substring(THREAD.length())))
                : OptionalLong.empty();
    }

    /** Returns the peers for which the message counts as a mention. Its sender is not among them. */
    public static List<String> mentioned(String sender, LabelRecord labels) {
        List<String> peers = new ArrayList<>(labels.getMentionsList());
        peers.remove(sender);
        if (!labels.getRootSender().isEmpty() && !peers.contains(labels.getRootSender())) {
            peers.add(labels.getRootSender());
        }
        return peers;
    }

    /** Returns all labels under which the message is indexed. */
    public static List<String> labels(String sender, LabelRecord labels) {
        List<String> all = new ArrayList<>(mentioned(sender, labels));
        if (labels.getThread() != 0) {
            all.add(ofThread(labels.getThread()));
        }
        return all;
    }

    public static byte[] key(String conversation, String label, long sequence) {
        return KeyCodec.numbered(conversation, label, sequence);
    }

    public static void add(Transaction transaction, String conversation, String label, long sequence) {
        transaction.insertCold(Tables.LABELS, key(conversation, label, sequence), Empty.getDefaultInstance());
    }

    public static void remove(Transaction transaction, String conversation, String label, long sequence) {
        transaction.delete(Tables.LABELS, key(conversation, label, sequence));
    }

    /** Returns the first sequences in the range that have the label. */
    public static List<Long> find(Rows rows, String conversation, String label, Interval range, int max) {
        List<Long> sequences = new ArrayList<>();
        if (!range.isEmpty() && max > 0) {
            rows.scan(
                    Tables.LABELS,
                    key(conversation, label, range.first()),
                    KeyCodec.after(key(conversation, label, range.last())),
                    row -> sequences.add(row.lastNumber()) && sequences.size() < max);
        }
        return sequences;
    }

    /** Returns the last sequence that has the label, or 0. */
    public static long last(Rows rows, String conversation, String label) {
        return rows.lastNumber(Tables.LABELS, KeyCodec.prefix(conversation, label));
    }
}
