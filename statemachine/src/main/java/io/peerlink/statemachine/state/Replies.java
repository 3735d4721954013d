package io.peerlink.statemachine.state;

import io.peerlink.state.v1.ReplyRecord;
import io.peerlink.statemachine.Conversations;
import io.peerlink.statemachine.Effect;
import io.peerlink.statemachine.store.KeyCodec;
import io.peerlink.statemachine.store.Transaction;
import java.util.ArrayList;
import java.util.List;

/**
 * Indexes replies by the message that they answer, so that a requester finds its reply without reading its inbox. Apply thread only.
 *
 * <p>The index trusts the reply's reference, because checking it would read a second conversation. Readers check that the replier was a
 * recipient of the request.
 */
public final class Replies {
    private static final char SEPARATOR = ' ';

    private final Transaction transaction;
    private final TaskQueue tasks;
    private final long clockMs;
    private final List<Effect> effects = new ArrayList<>();

    Replies(Transaction transaction, TaskQueue tasks, long clockMs) {
        this.transaction = transaction;
        this.tasks = tasks;
        this.clockMs = clockMs;
    }

    /** A message that {@code requester} sent. */
    public record Request(String requester, String conversation, long sequence) {
        /** Returns the key prefix of all replies to a message. */
        public byte[] prefix() {
            return KeyCodec.numbered(requester, conversation, sequence);
        }

        public byte[] key(String replier) {
            return KeyCodec.append(prefix(), replier);
        }
    }

    /** Records a reply, unless this replier has answered the request before. */
    public void add(Request request, String replier, ReplyRecord reply) {
        byte[] key = request.key(replier);
        if (transaction.get(Tables.REPLIES, key) == null) {
            transaction.put(Tables.REPLIES, key, reply);
            tasks.put(new DueTask(
                    DueTask.Type.REPLY,
                    clockMs,
                    replier,
                    request.sequence(),
                    0,
                    request.requester() + SEPARATOR + request.conversation()));
            answered(request.conversation(), new Interval(request.sequence(), request.sequence()));
        }
    }

    /** Deletes the record of a reply that was cancelled or retracted, so that the replier can answer again. */
    public void withdraw(Request request, String replier, long replySequence) {
        ReplyRecord reply = transaction.get(Tables.REPLIES, request.key(replier));
        if (reply != null && reply.getSequence() == replySequence) {
            transaction.delete(Tables.REPLIES, request.key(replier));
        }
    }

    /** Wakes the calls that wait for a reply to these messages. */
    public void answered(String conversation, Interval messages) {
        effects.add(new Effect.RequestsAnswered(conversation, messages.first(), messages.last()));
    }

    /** Wakes the calls that wait for a reply to expired direct messages. In a group, another member can still reply. */
    public void expired(String conversation, Interval messages) {
        if (Conversations.isDirect(conversation)) {
            answered(conversation, messages);
        }
    }

    /** Deletes the reply that the task names. */
    public void expire(DueTask task) {
        int separator = task.peer().indexOf(SEPARATOR);
        Request request =
                new Request(task.peer().substring(0, separator), task.peer().substring(separator + 1), task.number());
        transaction.delete(Tables.REPLIES, request.key(task.name()));
    }

    List<Effect> effects() {
        return effects;
    }
}
