package io.peerlink.statemachine.trim;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.peerlink.log.v1.MessageMetadata;
import io.peerlink.statemachine.Conversations;
import io.peerlink.statemachine.state.Peers;
import io.peerlink.statemachine.state.StoredRun;
import io.peerlink.statemachine.state.Tables;
import io.peerlink.statemachine.store.KeyCodec;
import io.peerlink.statemachine.store.Rows;
import java.util.HashSet;
import java.util.Set;

/** Recognizes the replies to jobs in one direct conversation, unless one of its sides is an issuer's user. */
final class JobReplies {
    private final Rows rows;
    private final String conversation;
    private final PlanBudget budget;
    private final Set<String> queues = new HashSet<>();
    private boolean isBetweenPrograms;

    JobReplies(Rows rows, String conversation, PlanBudget budget) {
        this.rows = rows;
        this.conversation = conversation;
        this.budget = budget;
    }

    /** Returns true if the run holds nothing else. A retracted message has lost its reference, and has no content to keep. */
    boolean fill(StoredRun run) {
        for (int offset = 0; offset < run.length(); offset++) {
            if (!answersJob(run.metadata(offset)) && !run.isRetracted(offset)) {
                return false;
            }
        }
        if (!isBetweenPrograms) {
            budget.chargeReads(2);
            isBetweenPrograms = Conversations.sides(conversation).stream()
                    .allMatch(peer -> Peers.findOrEmpty(rows, peer).getIssuer().isEmpty());
        }
        return isBetweenPrograms;
    }

    private boolean answersJob(ByteString metadata) {
        try {
            String request = MessageMetadata.parseFrom(metadata).getInReplyTo();
            int slash = request.indexOf('/');
            return slash > 0 && isQueue(request.substring(0, slash));
        } catch (InvalidProtocolBufferException e) {
            // The edge writes no such metadata.
            return false;
        }
    }

    private boolean isQueue(String name) {
        if (!queues.contains(name)) {
            budget.chargeReads(1);
            if (rows.get(Tables.QUEUES, KeyCodec.name(name)) != null) {
                queues.add(name);
            }
        }
        return queues.contains(name);
    }
}
