package io.peerlink.statemachine.apply.message;

import com.google.protobuf.ByteString;
import io.peerlink.log.v1.ChatCommand;
import io.peerlink.log.v1.SendMessage;
import io.peerlink.state.v1.ShareRecord;
import io.peerlink.statemachine.Formats;
import io.peerlink.statemachine.Rejection;
import io.peerlink.statemachine.state.EntryState;
import io.peerlink.statemachine.state.InboxShares;
import io.peerlink.statemachine.state.OpenInbox;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether an inbox accepts direct messages. Apply thread only.
 *
 * <p>Any sender can fill an inbox to half of its limit. Beyond that, messages are charged to their sender, whose charged messages must stay
 * below the inbox's remaining capacity. One sender therefore stops at three quarters, the next one can use half of the rest, and a sender
 * with no charged messages is rejected only by a full inbox. An inbox that is less than half full needs no accounting rows.
 */
final class InboxAdmission {
    private final EntryState state;
    private final OpenInbox inbox;
    private final String sender;
    private final SendMessage request;
    private @Nullable ShareRecord share;

    InboxAdmission(EntryState state, OpenInbox inbox, String sender, SendMessage request) {
        this.state = state;
        this.inbox = inbox;
        this.sender = sender;
        this.request = request;
    }

    /** Decides on an edit that enlarges a pending message, to which only the byte limit applies. */
    static InboxAdmission ofEdit(EntryState state, OpenInbox inbox, String sender, ChatCommand.Edit edit) {
        return new InboxAdmission(
                state,
                inbox,
                sender,
                SendMessage.newBuilder()
                        .setInboxBytesMax(edit.getInboxBytesMax())
                        .build());
    }

    /** Returns the reason for rejecting the next message, or null if it is accepted. */
    @Nullable Rejection refusal() {
        return refusal(0, 0, isCharged());
    }

    /** Returns true if the next message counts towards the sender's share. */
    boolean isCharged() {
        return isCharged(0, 0);
    }

    /** Returns the number of leading messages that get the same admission decision, which is at least 1. */
    int countWithSameResult(List<ByteString> bodies) {
        boolean charged = isCharged();
        if (refusal(0, 0, charged) != null) {
            return bodies.size();
        }
        long bytes = request.getMetadata().size();
        for (int count = 1; count < bodies.size(); count++) {
            bytes += bodies.get(count - 1).size();
            if (isCharged(count, bytes) != charged || refusal(count, bytes, charged) != null) {
                return count;
            }
        }
        return bodies.size();
    }

    private boolean isCharged(long addedMessages, long addedBytes) {
        return state.entry().reached(Formats.QUEUES_AND_CHAT)
                && (reaches(2 * (inbox.waitingMessages() + addedMessages), request.getInboxMax())
                        || reaches(2 * (inbox.waitingBytes() + addedBytes), request.getInboxBytesMax()));
    }

    private @Nullable Rejection refusal(long addedMessages, long addedBytes, boolean charged) {
        long messages = inbox.waitingMessages() + addedMessages;
        long bytes = inbox.waitingBytes() + addedBytes;
        if (reaches(messages, request.getInboxMax())) {
            return Rejection.INBOX_FULL;
        }
        if (reaches(bytes, request.getInboxBytesMax())) {
            return Rejection.INBOX_BYTES_FULL;
        }
        if (!charged) {
            return null;
        }
        if (share == null) {
            share = InboxShares.of(state.transaction(), inbox.peer(), sender);
        }
        if (reaches(messages + share.getMessages() + addedMessages, request.getInboxMax())) {
            return Rejection.SHARE_FULL;
        }
        return reaches(bytes + share.getBytes() + share.getEditedBytes() + addedBytes, request.getInboxBytesMax())
                ? Rejection.SHARE_BYTES_FULL
                : null;
    }

    /** Returns true if the amount has reached the limit. A limit of 0 is never reached. */
    static boolean reaches(long amount, long limit) {
        return limit != 0 && Long.compareUnsigned(amount, limit) >= 0;
    }
}
