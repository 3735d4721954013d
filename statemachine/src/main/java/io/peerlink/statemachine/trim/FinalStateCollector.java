package io.peerlink.statemachine.trim;

import com.google.protobuf.MessageLite;
import io.peerlink.log.v1.FinalState;
import io.peerlink.state.v1.EndingRecord;
import io.peerlink.state.v1.FinalStateRecord;
import io.peerlink.state.v1.FinalStateRecord.Recipient;
import io.peerlink.state.v1.JobRun;
import io.peerlink.state.v1.MarkRecord;
import io.peerlink.state.v1.ReceiptKind;
import io.peerlink.statemachine.Conversations;
import io.peerlink.statemachine.state.Entitlements;
import io.peerlink.statemachine.state.FailureReasons;
import io.peerlink.statemachine.state.Interval;
import io.peerlink.statemachine.state.JobRange;
import io.peerlink.statemachine.state.Participants;
import io.peerlink.statemachine.state.Participants.Participant;
import io.peerlink.statemachine.state.Tables;
import io.peerlink.statemachine.store.KeyCodec;
import io.peerlink.statemachine.store.Rows;
import io.peerlink.statemachine.store.Table;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;

/**
 * Fills in the outcomes of messages that a plan deletes. Like {@link FinalityCheck}, it reads each recipient's steps and endings once for
 * all messages. An instance serves one window.
 */
final class FinalStateCollector {
    /** Beyond this many recipients, a message lists only the first one in each further state. */
    private static final int RECIPIENTS_MAX = 100;

    private static final int RECIPIENTS_PER_KEY = 10;
    private static final int PARTICIPANTS_PER_PAGE = 300;

    private final Rows rows;
    private final String conversation;
    private final List<FinalState.Builder> messages;
    private final PlanBudget budget;
    private final Interval range;

    /** @param messages final for all recipients, in ascending order, and not empty */
    FinalStateCollector(Rows rows, String conversation, List<FinalState.Builder> messages, PlanBudget budget) {
        this.rows = rows;
        this.conversation = conversation;
        this.messages = messages;
        this.budget = budget;
        this.range =
                new Interval(messages.get(0).getSequence(), messages.getLast().getSequence());
    }

    void collect() {
        if (!Conversations.isDirect(conversation) && rows.get(Tables.QUEUES, KeyCodec.name(conversation)) != null) {
            messages.forEach(this::addJob);
        } else {
            addRecipients();
        }
        messages.forEach(
                message -> budget.chargeKeys(1 + message.getRecord().getRecipientsCount() / RECIPIENTS_PER_KEY));
    }

    private void addJob(FinalState.Builder message) {
        JobRange row =
                Objects.requireNonNull(JobRange.find(rows, conversation, message.getSequence(), message.getSequence()));
        JobRun.Builder job = row.run().toBuilder()
                .clearUncounted()
                .setReason(trimmed(row.run().getReason()));
        job.getHistoryBuilderList().forEach(attempt -> attempt.clearInstance().setReason(trimmed(attempt.getReason())));
        message.getRecordBuilder().setJob(job);
        budget.chargeReads(1);
    }

    private void addRecipients() {
        String after = "";
        for (boolean more = true; more; ) {
            Participants page = Participants.recipients(rows, conversation, after, PARTICIPANTS_PER_PAGE);
            for (Participant participant : page.list()) {
                addRecipient(participant.peer(), participant.membership().clip(range.first(), range.last()));
                after = participant.position();
            }
            more = page.hasMore();
        }
        for (FinalState.Builder message : messages) {
            List<Recipient> byName = message.getRecord().getRecipientsList().stream()
                    .sorted(Comparator.comparing(Recipient::getPeer))
                    .toList();
            message.getRecordBuilder().clearRecipients().addAllRecipients(byName);
        }
    }

    private void addRecipient(String peer, Interval membership) {
        if (membership.isEmpty()) {
            return;
        }
        NavigableMap<Long, EndingRecord> endings = covering(Tables.ENDINGS, peer, membership);
        NavigableMap<Long, MarkRecord> delivered = covering(Tables.DELIVERED_MARKS, peer, membership);
        NavigableMap<Long, MarkRecord> read = covering(Tables.READ_MARKS, peer, membership);
        for (FinalState.Builder message : messages) {
            long sequence = message.getSequence();
            FinalStateRecord.Builder record = message.getRecordBuilder();
            if (!membership.contains(sequence) || !Entitlements.receivesFrom(conversation, record.getSender(), peer)) {
                continue;
            }
            Map.Entry<Long, EndingRecord> ending = endings.ceilingEntry(sequence);
            Recipient.Builder recipient = ending != null && ending.getValue().getFirstSequence() <= sequence
                    ? ended(ending.getValue())
                    : confirmed(passedAt(delivered, sequence), passedAt(read, sequence));
            if (record.getRecipientsCount() < RECIPIENTS_MAX
                    || record.getRecipientsList().stream()
                            .noneMatch(listed -> listed.getKind() == recipient.getKind())) {
                record.addRecipients(recipient.setPeer(peer));
            } else {
                record.setPartial(true);
            }
        }
    }

    private static Recipient.Builder ended(EndingRecord ending) {
        Recipient.Builder recipient = Recipient.newBuilder()
                .setKind(ending.getKind())
                .setAtMs(ending.getAtMs())
                .setDeliveredAtMs(ending.getKind() == ReceiptKind.DELIVERED ? ending.getAtMs() : 0);
        return ending.hasFailure()
                ? recipient.setFailure(ending.getFailure().toBuilder()
                        .setReason(trimmed(ending.getFailure().getReason())))
                : recipient;
    }

    private static Recipient.Builder confirmed(long deliveredAtMs, long readAtMs) {
        return Recipient.newBuilder()
                .setKind(readAtMs == 0 ? ReceiptKind.DELIVERED : ReceiptKind.READ)
                .setAtMs(readAtMs == 0 ? deliveredAtMs : readAtMs)
                .setDeliveredAtMs(deliveredAtMs);
    }

    /** Returns 0 if the watermark has not reached the message. */
    private static long passedAt(NavigableMap<Long, MarkRecord> steps, long sequence) {
        Map.Entry<Long, MarkRecord> step = steps.ceilingEntry(sequence);
        return step == null ? 0 : step.getValue().getAtMs();
    }

    /** Reads a peer's rows that may cover the messages, by their last sequence. */
    private <V extends MessageLite> NavigableMap<Long, V> covering(Table<V> table, String peer, Interval sequences) {
        NavigableMap<Long, V> found = new TreeMap<>();
        rows.scanFrom(table, KeyCodec.prefix(conversation, peer), sequences.first(), row -> {
            found.put(row.lastNumber(), row.value());
            return row.lastNumber() < sequences.last();
        });
        budget.chargeReads(1L + found.size());
        return found;
    }

    /** A reason can quote its message, so it must not outlast the retention. */
    private static String trimmed(String reason) {
        return FailureReasons.isFromPeer(reason) ? "the reason was deleted with the message" : reason;
    }
}
