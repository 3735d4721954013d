package io.peerlink.statemachine.view;

import io.peerlink.state.v1.FailureRecord;
import io.peerlink.state.v1.ReceiptKind;
import io.peerlink.statemachine.Conversations;
import io.peerlink.statemachine.StateView;
import io.peerlink.statemachine.StateView.MessageStatus;
import io.peerlink.statemachine.StateView.RecipientState;
import io.peerlink.statemachine.StateView.RecipientView;
import io.peerlink.statemachine.state.Entitlements;
import io.peerlink.statemachine.state.Floors;
import io.peerlink.statemachine.state.GroupVisibility;
import io.peerlink.statemachine.state.Groups;
import io.peerlink.statemachine.state.JobRange;
import io.peerlink.statemachine.state.Marks;
import io.peerlink.statemachine.state.Tables;
import io.peerlink.statemachine.state.UndeliveredRanges;
import io.peerlink.statemachine.store.KeyCodec;
import io.peerlink.statemachine.store.ReadSnapshot;
import io.peerlink.statemachine.store.Rows;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads the state of one message for each of its recipients. An instance serves one call. */
final class StatusReader {
    private static final int BATCH_SIZE = 256;

    private final ReadSnapshot rows;
    private final MessageReader messages;
    private final String conversation;
    private final long sequence;

    StatusReader(ReadSnapshot rows, MessageReader messages, String conversation, long sequence) {
        this.rows = rows;
        this.messages = messages;
        this.conversation = conversation;
        this.sequence = sequence;
    }

    /** @param viewer null for an operator, who sees every message */
    Optional<MessageStatus> read(@Nullable String viewer, boolean lackingOnly, String afterPeer, int recipientsMax) {
        var record = rows.get(Tables.CONVERSATIONS, KeyCodec.name(conversation));
        // Do not seek for a trimmed message, because the seek would iterate over tombstones.
        boolean isMissing = record == null || sequence < Floors.of(rows, conversation, record.getFirstSequence());
        var found = isMissing ? null : messages.find(conversation, sequence);
        if (found == null) {
            return Optional.empty();
        }
        String sender = found.sender(sequence);
        if (!Conversations.isDirect(conversation) && rows.get(Tables.QUEUES, KeyCodec.name(conversation)) != null) {
            boolean permitted = viewer == null
                    || viewer.equals(sender)
                    || rows.get(Tables.MEMBERS, KeyCodec.names(conversation, viewer)) != null;
            return permitted ? Optional.of(job(found, lackingOnly, afterPeer)) : Optional.empty();
        }
        if (viewer != null
                && !viewer.equals(sender)
                && !GroupVisibility.showsStatus(rows, conversation, sequence, sender, viewer)
                && !GroupVisibility.manages(rows, conversation, viewer)) {
            return Optional.empty();
        }
        long sentAtMs = found.shownSentAtMs(sequence);
        List<RecipientView> recipients = new ArrayList<>();
        String after = afterPeer;
        List<String> batch;
        do {
            batch = viewer != null && GroupVisibility.hidesMembers(rows, conversation, viewer)
                    ? Stream.of(viewer)
                            .filter(own -> !Groups.isChannel(rows, conversation)
                                    && !own.equals(sender)
                                    && own.compareTo(afterPeer) > 0)
                            .toList()
                    : Entitlements.recipients(rows, conversation, sequence, sender, after, BATCH_SIZE);
            for (String peer : batch) {
                RecipientView recipient = recipient(rows, conversation, sequence, peer, sentAtMs);
                if (recipient.failure().isPresent() && viewer != null && !viewer.equals(sender)) {
                    recipient = withVisibleReason(recipient, viewer);
                }
                if (!lackingOnly || recipient.state() == RecipientState.SENT) {
                    recipients.add(recipient);
                }
                after = peer;
            }
        } while (batch.size() == BATCH_SIZE && recipients.size() <= recipientsMax);
        return Optional.of(new MessageStatus(
                sender,
                found.run().position(),
                sentAtMs,
                found.expiresAtMs(sequence),
                recipients.stream().limit(recipientsMax).toList(),
                recipients.size() > recipientsMax,
                Optional.empty(),
                found.isRetracted(sequence)));
    }

    /** The sender always gets the reason, also after it has left. Another former member gets only the earlier reasons. */
    private RecipientView withVisibleReason(RecipientView failed, String viewer) {
        return Departure.of(rows, conversation, viewer).hides(failed.peer(), failed.atMs())
                ? new RecipientView(
                        failed.peer(),
                        failed.state(),
                        failed.atMs(),
                        failed.deliveredAtMs(),
                        failed.failure().map(failure -> new StateView.FailureView("", failure.attempts())))
                : failed;
    }

    private MessageStatus job(MessageReader.Found found, boolean lackingOnly, String afterPeer) {
        JobRange row = Objects.requireNonNull(JobRange.find(rows, conversation, sequence, sequence));
        RecipientView recipient = JobStatusReader.recipient(conversation, row);
        boolean listed = (!lackingOnly || recipient.state() == RecipientState.SENT)
                && recipient.peer().compareTo(afterPeer) > 0;
        return new MessageStatus(
                found.sender(sequence),
                found.run().position(),
                found.run().sentAtMs(),
                row.run().getExpiresAtMs(),
                listed ? List.of(recipient) : List.of(),
                false,
                Optional.of(JobStatusReader.job(
                        rows, conversation, row, found.view(sequence).metadata())),
                found.isRetracted(sequence));
    }

    static RecipientView recipient(Rows rows, String conversation, long sequence, String peer, long sentAtMs) {
        var ending = UndeliveredRanges.covering(rows, conversation, peer, sequence);
        if (ending != null) {
            return new RecipientView(
                    peer,
                    state(ending.kind()),
                    ending.atMs(),
                    ending.kind() == ReceiptKind.DELIVERED ? ending.atMs() : 0,
                    Optional.ofNullable(UndeliveredRanges.failure(rows, conversation, peer, sequence))
                            .map(StatusReader::failure));
        }
        long deliveredAtMs =
                Marks.DELIVERED.passedAt(rows, conversation, peer, sequence).orElse(0);
        OptionalLong readAt = Marks.READ.passedAt(rows, conversation, peer, sequence);
        if (readAt.isPresent()) {
            return new RecipientView(peer, RecipientState.READ, readAt.getAsLong(), deliveredAtMs);
        }
        return deliveredAtMs > 0
                ? new RecipientView(peer, RecipientState.DELIVERED, deliveredAtMs, deliveredAtMs)
                : new RecipientView(peer, RecipientState.SENT, sentAtMs, 0);
    }

    static StateView.FailureView failure(FailureRecord failure) {
        return new StateView.FailureView(failure.getReason(), failure.getAttempts());
    }

    static RecipientState state(ReceiptKind kind) {
        return switch (kind) {
            case DELIVERED -> RecipientState.DELIVERED;
            case READ -> RecipientState.READ;
            case LEFT -> RecipientState.LEFT;
            case EXPIRED -> RecipientState.EXPIRED;
            case FAILED -> RecipientState.FAILED;
            case CANCELLED -> RecipientState.CANCELLED;
            case RECEIPT_KIND_UNSPECIFIED, UNRECOGNIZED -> throw new IllegalStateException("stored kind " + kind);
        };
    }
}
