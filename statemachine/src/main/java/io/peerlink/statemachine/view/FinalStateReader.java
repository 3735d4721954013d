package io.peerlink.statemachine.view;

import com.google.protobuf.ByteString;
import io.peerlink.state.v1.FinalStateRecord;
import io.peerlink.statemachine.EndingView;
import io.peerlink.statemachine.LogPosition;
import io.peerlink.statemachine.StateView.MessageStatus;
import io.peerlink.statemachine.StateView.RecipientView;
import io.peerlink.statemachine.state.FinalStates;
import io.peerlink.statemachine.state.GroupVisibility;
import io.peerlink.statemachine.state.JobRange;
import io.peerlink.statemachine.store.Rows;
import java.util.List;
import java.util.Optional;

/** Reads the outcome of a trimmed message for its sender. Stateless. */
final class FinalStateReader {
    private FinalStateReader() {}

    static Optional<EndingView.FinalStatus> read(Rows rows, String sender, String conversation, long sequence) {
        FinalStateRecord record = FinalStates.find(rows, conversation, sequence);
        if (record == null || !record.getSender().equals(sender)) {
            return Optional.empty();
        }
        Optional<JobRange> job =
                record.hasJob() ? Optional.of(new JobRange(sequence, record.getJob())) : Optional.empty();
        List<RecipientView> recipients = job.map(row -> List.of(JobStatusReader.recipient(conversation, row)))
                .orElseGet(() -> GroupVisibility.hidesMembers(rows, conversation, sender)
                        ? List.of()
                        : record.getRecipientsList().stream()
                                .map(FinalStateReader::recipient)
                                .toList());
        return Optional.of(new EndingView.FinalStatus(
                new MessageStatus(
                        sender,
                        LogPosition.NONE,
                        record.getSentAtMs(),
                        record.getExpiresAtMs(),
                        recipients,
                        false,
                        job.map(row -> JobStatusReader.job(rows, conversation, row, ByteString.EMPTY)),
                        false),
                record.getPartial()));
    }

    private static RecipientView recipient(FinalStateRecord.Recipient stored) {
        return new RecipientView(
                stored.getPeer(),
                StatusReader.state(stored.getKind()),
                stored.getAtMs(),
                stored.getDeliveredAtMs(),
                stored.hasFailure() ? Optional.of(StatusReader.failure(stored.getFailure())) : Optional.empty());
    }
}
