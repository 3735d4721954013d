package io.peerlink.statemachine.state;

import io.peerlink.state.v1.EndingRecord;
import io.peerlink.state.v1.FailureRecord;
import io.peerlink.state.v1.ReceiptKind;
import io.peerlink.statemachine.store.KeyCodec;
import io.peerlink.statemachine.store.Rows;
import io.peerlink.statemachine.store.Transaction;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Stores the ranges of messages that ended before the recipient's cursor passed them: they expired, the recipient left
 * the group or rejected them, or it acknowledged a reply on its own.
 *
 * <p>The ranges of one (conversation, peer) pair never overlap. Stateless.
 */
public final class UndeliveredRanges {
    private UndeliveredRanges() {}

    /** One stored range of ended messages. */
    public record Ending(Interval range, ReceiptKind kind, long atMs) {
        /** Returns true if a message of this range is still unread. The routers' default time to live ends only its delivery. */
        public boolean leavesUnread(StoredRun run, int offset) {
            return kind == ReceiptKind.EXPIRED && !run.hasOwnTtl(offset);
        }
    }

    /** Returns the ended range that contains this message, or null. */
    public static @Nullable Ending covering(Rows rows, String conversation, String peer, long sequence) {
        byte[] prefix = KeyCodec.prefix(conversation, peer);
        var row = rows.ceiling(Tables.ENDINGS, KeyCodec.append(prefix, sequence), KeyCodec.endOf(prefix));
        if (row == null || row.value().getFirstSequence() > sequence) {
            return null;
        }
        return ending(row.lastNumber(), row.value());
    }

    /** Returns true if this message has ended and the peer's cursor has passed it, so that the peer may have seen it. */
    public static boolean hasPassed(Rows rows, String conversation, String peer, long sequence) {
        byte[] prefix = KeyCodec.prefix(conversation, peer);
        var row = rows.ceiling(Tables.ENDINGS, KeyCodec.append(prefix, sequence), KeyCodec.endOf(prefix));
        return row != null
                && row.value().getFirstSequence() <= sequence
                && row.value().getPassed();
    }

    /** Returns at most {@code endingsMax} ended ranges that overlap {@code first..last}, in ascending order. */
    public static List<Ending> within(
            Rows rows, String conversation, String peer, long first, long last, int endingsMax) {
        List<Ending> endings = new ArrayList<>();
        rows.scanFrom(Tables.ENDINGS, KeyCodec.prefix(conversation, peer), first, row -> {
            if (row.value().getFirstSequence() > last) {
                return false;
            }
            endings.add(ending(row.lastNumber(), row.value()));
            return row.lastNumber() < last && endings.size() < endingsMax;
        });
        return List.copyOf(endings);
    }

    /** Returns the parts of {@code first..last} that no ended range covers, in ascending order. */
    public static List<Interval> subtract(long first, long last, List<Ending> endings) {
        List<Interval> left = new ArrayList<>();
        long from = first;
        for (Ending ending : endings) {
            if (ending.range().last() < from) {
                continue;
            }
            if (ending.range().first() > last) {
                break;
            }
            if (ending.range().first() > from) {
                left.add(new Interval(from, ending.range().first() - 1));
            }
            from = ending.range().last() + 1;
        }
        if (from <= last) {
            left.add(new Interval(from, last));
        }
        return List.copyOf(left);
    }

    public static void put(
            Transaction transaction, String conversation, String peer, Interval range, ReceiptKind kind, long atMs) {
        transaction.put(
                Tables.ENDINGS,
                KeyCodec.numbered(conversation, peer, range.last()),
                EndingRecord.newBuilder()
                        .setFirstSequence(range.first())
                        .setKind(kind)
                        .setAtMs(atMs)
                        .build());
    }

    /** Ends one message as FAILED. */
    public static void putFailure(
            Transaction transaction,
            String conversation,
            String peer,
            long sequence,
            FailureRecord failure,
            long atMs) {
        transaction.put(
                Tables.ENDINGS,
                KeyCodec.numbered(conversation, peer, sequence),
                EndingRecord.newBuilder()
                        .setFirstSequence(sequence)
                        .setKind(ReceiptKind.FAILED)
                        .setAtMs(atMs)
                        .setFailure(failure)
                        .build());
    }

    /** Returns why this message failed, or null if it did not. */
    public static @Nullable FailureRecord failure(Rows rows, String conversation, String peer, long sequence) {
        EndingRecord row = rows.get(Tables.ENDINGS, KeyCodec.numbered(conversation, peer, sequence));
        return row != null && row.hasFailure() ? row.getFailure() : null;
    }

    /** Splits an ended range after {@code sequence}, and returns the first part. */
    public static Ending split(Transaction transaction, String conversation, String peer, Ending whole, long sequence) {
        Interval first = new Interval(whole.range().first(), sequence);
        put(transaction, conversation, peer, first, whole.kind(), whole.atMs());
        Interval rest = new Interval(sequence + 1, whole.range().last());
        put(transaction, conversation, peer, rest, whole.kind(), whole.atMs());
        return new Ending(first, whole.kind(), whole.atMs());
    }

    /**
     * Records that the peer's cursor has passed an ended range. The range is then needed only while its messages are stored.
     *
     * @param oldestSequence the oldest stored message
     */
    public static void pass(
            Transaction transaction, String conversation, String peer, Ending ending, long oldestSequence) {
        byte[] key = KeyCodec.numbered(conversation, peer, ending.range().last());
        EndingRecord row = transaction.get(Tables.ENDINGS, key);
        if (row == null) {
            throw new IllegalStateException("no ending of " + peer + " in " + conversation + ": " + ending);
        }
        if (ending.range().last() < oldestSequence) {
            transaction.delete(Tables.ENDINGS, key);
        } else {
            transaction.put(Tables.ENDINGS, key, row.toBuilder().setPassed(true).build());
        }
    }

    /**
     * Deletes the ranges of trimmed messages that the peer's cursor has passed. The others must stay: the inbox still points to their
     * messages, and only these ranges show that the messages have ended.
     */
    public static void forget(Transaction transaction, String peer, PruneProgress progress) {
        progress.visit(transaction, Tables.ENDINGS, peer, Interval.OPEN, row -> {
            if (row.value().getPassed()) {
                transaction.delete(Tables.ENDINGS, row.key());
            }
        });
    }

    private static Ending ending(long last, EndingRecord row) {
        return new Ending(new Interval(row.getFirstSequence(), last), row.getKind(), row.getAtMs());
    }
}
