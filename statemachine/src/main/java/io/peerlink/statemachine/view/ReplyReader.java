package io.peerlink.statemachine.view;

import io.peerlink.state.v1.AttemptRecord;
import io.peerlink.state.v1.ReplyRecord;
import io.peerlink.statemachine.ChatView;
import io.peerlink.statemachine.Conversations;
import io.peerlink.statemachine.state.Entitlements;
import io.peerlink.statemachine.state.JobRange;
import io.peerlink.statemachine.state.Replies;
import io.peerlink.statemachine.state.Tables;
import io.peerlink.statemachine.store.KeyCodec;
import io.peerlink.statemachine.store.Rows;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Finds the reply to one message. An instance serves one call. */
final class ReplyReader {
    /** How many repliers are considered for a message to a group. */
    private static final int REPLIERS_MAX = 1_000;

    private final Rows rows;
    private final MessageReader messages;
    private final Replies.Request request;

    ReplyReader(Rows rows, MessageReader messages, Replies.Request request) {
        this.rows = rows;
        this.messages = messages;
        this.request = request;
    }

    Optional<ChatView.Reply> read() {
        MessageReader.Found sent = messages.find(request.conversation(), request.sequence());
        if (sent == null || !sent.sender(request.sequence()).equals(request.requester())) {
            return Optional.empty();
        }
        return repliers().stream()
                .distinct()
                .flatMap(replier -> replyOf(replier).stream())
                .filter(reply -> reply.message().sentAtMs() >= sent.run().sentAtMs())
                .min(Comparator.comparingLong(ChatView.Reply::inboxSequence));
    }

    /** Returns the peers whose replies count. Any peer can claim to answer any message. */
    private List<String> repliers() {
        String conversation = request.conversation();
        if (Conversations.isDirect(conversation)) {
            return Conversations.otherSide(conversation, request.requester()).stream()
                    .toList();
        }
        JobRange job = JobRange.find(rows, conversation, request.sequence(), request.sequence());
        if (job != null) {
            return job.run().getHistoryList().stream()
                    .map(AttemptRecord::getWorker)
                    .toList();
        }
        List<String> claimants = new ArrayList<>();
        byte[] prefix = request.prefix();
        rows.scan(Tables.REPLIES, prefix, KeyCodec.endOf(prefix), row -> {
            claimants.add(KeyCodec.nameAt(row.key(), prefix.length));
            return claimants.size() < REPLIERS_MAX;
        });
        claimants.removeIf(
                peer -> !Entitlements.isRecipient(rows, conversation, request.sequence(), request.requester(), peer));
        return claimants;
    }

    private Optional<ChatView.Reply> replyOf(String replier) {
        ReplyRecord reply = rows.get(Tables.REPLIES, request.key(replier));
        if (reply == null) {
            return Optional.empty();
        }
        return Optional.ofNullable(
                        messages.find(Conversations.direct(request.requester(), replier), reply.getSequence()))
                .map(found -> new ChatView.Reply(found.view(reply.getSequence()), reply.getInboxSequence()));
    }
}
