package io.peerlink.statemachine.apply.withdraw;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import io.peerlink.state.v1.AttemptRecord;
import io.peerlink.state.v1.EndingRecord;
import io.peerlink.state.v1.ErasureRecord;
import io.peerlink.state.v1.InboxRun;
import io.peerlink.state.v1.JobRun;
import io.peerlink.state.v1.NameKind;
import io.peerlink.state.v1.ReceiptEntry;
import io.peerlink.statemachine.Conversations;
import io.peerlink.statemachine.Formats;
import io.peerlink.statemachine.apply.shared.RowBudget;
import io.peerlink.statemachine.state.EntryState;
import io.peerlink.statemachine.state.FailureReasons;
import io.peerlink.statemachine.state.FormerMembers;
import io.peerlink.statemachine.state.JobRange;
import io.peerlink.statemachine.state.OpenInbox;
import io.peerlink.statemachine.state.Tables;
import io.peerlink.statemachine.store.KeyCodec;
import io.peerlink.statemachine.store.Row;
import io.peerlink.statemachine.store.Table;
import io.peerlink.statemachine.store.Transaction;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The steps of an erasure that replace the failure reasons which the peer wrote, and those of its messages. They also delete its
 * instance labels. The peer's rows in REASON_LOCATIONS are the work list. Each method takes one step, and returns true once nothing is left.
 */
final class ReasonErasure {
    private static final int ROWS_PER_STEP = 200;

    private final EntryState state;
    private final Transaction rows;
    private final String peer;
    private final ErasureRecord.Builder erasure;
    private final RowBudget budget;

    /** @param erasure holds the position, which each step advances */
    ReasonErasure(EntryState state, String peer, ErasureRecord.Builder erasure, RowBudget budget) {
        this.state = state;
        this.rows = state.transaction();
        this.peer = peer;
        this.erasure = erasure;
        this.budget = budget;
    }

    /** Searches all conversations, because an erasure from before log format 15 has deleted the peer's list of them. */
    boolean locate() {
        return scan(Tables.CONVERSATIONS, KeyCodec.prefix(""), KeyCodec.endOfNames(), row -> {
            String conversation = KeyCodec.nameAt(row.key(), 0);
            if (Conversations.otherSide(conversation, peer).isPresent()
                    || FormerMembers.find(rows, conversation, peer) != null) {
                FailureReasons.addLocation(state, peer, conversation);
            }
        });
    }

    boolean erase() {
        if (erasure.getSequence() == 0 && !beginNextLocation()) {
            return true;
        }
        String location = erasure.getConversation();
        byte[] prefix = KeyCodec.prefix(location);
        byte[] end = KeyCodec.numbered(location, erasure.getSequence());
        boolean finished;
        if (state.nameKind(location) == NameKind.PEER) {
            state.inboxes().seal(state.inboxes().of(location));
            finished = scan(Tables.INBOX, prefix, end, this::eraseInReceipts);
        } else if (state.queues().find(location) != null) {
            finished = scan(Tables.JOBS, prefix, end, this::eraseInJobs);
        } else {
            finished = scan(Tables.ENDINGS, prefix, KeyCodec.endOf(prefix), this::eraseInEnding);
        }
        if (finished) {
            rows.delete(Tables.REASON_LOCATIONS, KeyCodec.names(peer, location));
            erasure.clearSequence();
        }
        return false;
    }

    /** Selects the next location, and the sequence at which its scan ends. It wraps around, because a conversation adds inboxes to the list. */
    private boolean beginNextLocation() {
        byte[] prefix = KeyCodec.prefix(peer);
        var row = rows.ceiling(
                Tables.REASON_LOCATIONS, KeyCodec.names(peer, erasure.getConversation()), KeyCodec.endOf(prefix));
        if (row == null) {
            row = rows.ceiling(Tables.REASON_LOCATIONS, prefix, KeyCodec.endOf(prefix));
        }
        if (row == null) {
            return false;
        }
        String location = KeyCodec.nameAt(row.key(), prefix.length);
        OpenInbox inbox = state.inboxes().find(location);
        erasure.setConversation(location)
                .setSequence(1 + (inbox == null ? state.messages().of(location).lastSequence() : inbox.head()));
        budget.charge(3);
        return true;
    }

    /** Visits the next rows of a key range, and returns true at its end. */
    private <V extends MessageLite> boolean scan(Table<V> table, byte[] start, byte[] end, Consumer<Row<V>> visitor) {
        byte[] from =
                erasure.getResumeAt().isEmpty() ? start : erasure.getResumeAt().toByteArray();
        long stopAt = budget.above(ROWS_PER_STEP);
        erasure.clearResumeAt();
        rows.scan(table, from, end, row -> {
            if (budget.above(stopAt) <= 0) {
                erasure.setResumeAt(ByteString.copyFrom(row.key()));
                return false;
            }
            budget.chargeFor(row.value());
            visitor.accept(row);
            return true;
        });
        return erasure.getResumeAt().isEmpty();
    }

    private void eraseInEnding(Row<EndingRecord> row) {
        String reason = row.value().getFailure().getReason();
        if (!FailureReasons.isFromPeer(reason)) {
            return;
        }
        // A trimmed message may have been the peer's, and no query returns its reason.
        String sender = FailureReasons.sender(rows, row, budget::chargeFor);
        if (sender.isEmpty() || isPeersData(sender, FailureReasons.author(row), reason)) {
            EndingRecord.Builder ending = row.value().toBuilder();
            ending.getFailureBuilder().setReason(FailureReasons.ERASED);
            replace(Tables.ENDINGS, row, ending.build(), sender);
        }
    }

    private void eraseInJobs(Row<JobRun> row) {
        JobRun.Builder run = row.value().toBuilder();
        if (state.entry().reached(Formats.VERSION_0_5)) {
            Stream.concat(run.getHistoryBuilderList().stream(), run.getUncountedBuilderList().stream())
                    .filter(attempt -> attempt.getWorker().equals(peer))
                    .forEach(AttemptRecord.Builder::clearInstance);
        }
        for (AttemptRecord.Builder attempt : run.getHistoryBuilderList()) {
            if (isPeersData(run.getSender(), attempt.getWorker(), attempt.getReason())) {
                attempt.setReason(FailureReasons.ERASED);
            }
        }
        if (isPeersData(
                run.getSender(),
                new JobRange(row.lastNumber(), row.value()).lastAttempt().getWorker(),
                run.getReason())) {
            run.setReason(FailureReasons.ERASED);
        }
        replace(Tables.JOBS, row, run.build(), run.getSender());
    }

    private void eraseInReceipts(Row<InboxRun> row) {
        InboxRun.Builder run = row.value().toBuilder();
        for (int i = 0; i < run.getSpansCount(); i++) {
            ReceiptEntry receipt = row.value().getSpans(i).getReceipt();
            if (isPeersData(
                    erasure.getConversation(),
                    receipt.getPeer(),
                    receipt.getFailure().getReason())) {
                run.setRewritten(true)
                        .getSpansBuilder(i)
                        .getReceiptBuilder()
                        .getFailureBuilder()
                        .setReason(FailureReasons.ERASED);
            }
        }
        replace(Tables.INBOX, row, run.build(), "");
    }

    private boolean isPeersData(String sender, String author, String reason) {
        return (peer.equals(sender) || peer.equals(author)) && FailureReasons.isFromPeer(reason);
    }

    /** @param sender the peer whose inbox may have the reason in a receipt from before log format 15; empty for none */
    private <V extends MessageLite> void replace(Table<V> table, Row<V> row, V value, String sender) {
        if (!value.equals(row.value())) {
            rows.put(table, row.key(), value);
            budget.charge(2);
            if (!sender.isEmpty()) {
                FailureReasons.addLocation(state, peer, sender);
            }
        }
    }
}
