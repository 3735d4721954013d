package io.peerlink.statemachine.apply.message;

import io.peerlink.log.v1.MarkRead;
import io.peerlink.state.v1.LabelRecord;
import io.peerlink.statemachine.Effect;
import io.peerlink.statemachine.Outcome;
import io.peerlink.statemachine.Outcome.RequestResult;
import io.peerlink.statemachine.Rejection;
import io.peerlink.statemachine.apply.shared.RowBudget;
import io.peerlink.statemachine.state.DueTask;
import io.peerlink.statemachine.state.Entitlements;
import io.peerlink.statemachine.state.EntryState;
import io.peerlink.statemachine.state.Followers;
import io.peerlink.statemachine.state.GroupVisibility;
import io.peerlink.statemachine.state.Interval;
import io.peerlink.statemachine.state.LabelIndex;
import io.peerlink.statemachine.state.Marks;
import io.peerlink.statemachine.state.StoredMessage;
import io.peerlink.statemachine.state.Tables;
import io.peerlink.statemachine.state.ThreadId;
import io.peerlink.statemachine.state.ThreadMarks;
import io.peerlink.statemachine.store.KeyCodec;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Maintains who follows a thread, and how far each follower has read it. Apply thread only. */
public final class ThreadApplier {
    private static final int THREADS_PER_STEP = 25;
    /** The share of a budget that reading and rewriting one thread takes. */
    private static final int COST_PER_THREAD = 6;
    /** A thread's first followers come from as many of its last replies as this cost covers. */
    private static final int SEED_COST_MAX = 1_000;

    private final EntryState state;

    public ThreadApplier(EntryState state) {
        this.state = state;
    }

    /** Call it before the reply is indexed. Returns its cost in rows. */
    int replied(String sender, String conversation, long sequence, LabelRecord labels) {
        ThreadId thread = new ThreadId(conversation, labels.getThread());
        Followers followers = new Followers(state, thread);
        int cost = followers.isNew() ? seed(thread, followers) : 0;
        if (!labels.getRootSender().isEmpty()) {
            followers.add(labels.getRootSender(), sequence - 1);
        }
        labels.getMentionsList().forEach(peer -> followers.add(peer, peer.equals(sender) ? sequence : sequence - 1));
        addIfParticipant(followers, conversation, sender, sequence);
        followers.replied(sender, sequence);
        followers.store();
        return cost + followers.rows();
    }

    /** Continues the work of {@link #replied}. */
    public void resumeReplied(DueTask due, RowBudget budget) {
        Followers followers = new Followers(state, new ThreadId(due.name(), due.number()));
        followers.resumeReplied(due);
        budget.charge(COST_PER_THREAD + followers.rows());
    }

    /** Adds the root's author, and the peers of the replies that an import or an earlier log format has stored. Returns the cost. */
    private int seed(ThreadId thread, Followers followers) {
        String conversation = thread.conversation();
        List<StoredMessage> messages = new ArrayList<>();
        int[] cost = {0};
        String label = LabelIndex.ofThread(thread.root());
        for (long before = Interval.OPEN; messages.size() < Followers.FOLLOWERS_MAX && cost[0] < SEED_COST_MAX; ) {
            byte[] key = state.transaction()
                    .floorKey(
                            Tables.LABELS,
                            KeyCodec.prefix(conversation, label),
                            LabelIndex.key(conversation, label, before - 1));
            if (key == null) {
                break;
            }
            before = KeyCodec.lastNumber(key);
            StoredMessage reply = Objects.requireNonNull(state.messages().find(conversation, before));
            cost[0] += 1 + reply.cost();
            messages.add(0, reply);
        }
        StoredMessage root = state.messages().find(conversation, thread.root());
        if (root != null) {
            messages.add(0, root);
        }
        for (StoredMessage message : messages) {
            message.labels()
                    .getMentionsList()
                    .forEach(peer -> addIfParticipant(followers, conversation, peer, message.sequence() - 1));
            addIfParticipant(followers, conversation, message.sender(), message.sequence());
        }
        return cost[0];
    }

    private void addIfParticipant(Followers followers, String conversation, String peer, long readUpTo) {
        if (takesPart(peer, conversation)) {
            followers.add(peer, readUpTo);
        }
    }

    private boolean takesPart(String peer, String conversation) {
        return ThreadMarks.joinedAfter(state.transaction(), peer, conversation).isPresent();
    }

    /** Returns the thread of a root or a reply, if the peer can read that message or the thread's last reply. */
    private Optional<ThreadId> find(String peer, String conversation, long sequence) {
        StoredMessage named =
                canRead(peer, conversation, sequence) ? state.messages().find(conversation, sequence) : null;
        state.chargeScan(COST_PER_THREAD + (named == null ? 0 : named.cost()));
        if (named != null) {
            long root = named.labels().getThread();
            return Optional.of(new ThreadId(conversation, root == 0 ? sequence : root));
        }
        return Optional.of(new ThreadId(conversation, sequence))
                .filter(thread -> canRead(peer, conversation, thread.lastReply(state.transaction())));
    }

    private boolean canRead(String peer, String conversation, long sequence) {
        return sequence > 0 && GroupVisibility.canRead(state.transaction(), conversation, peer, sequence, sequence);
    }

    /** Follows or leaves the thread of a message. */
    Outcome follow(String peer, String conversation, long sequence, boolean follows) {
        if (state.scanBudgetLeft() == 0) {
            return new Outcome.Refused(Rejection.RATE_LIMITED);
        }
        if (!takesPart(peer, conversation)) {
            return new Outcome.Refused(Rejection.UNKNOWN_CONVERSATION);
        }
        if (state.queues().find(conversation) != null) {
            return new Outcome.Refused(Rejection.LABELS_ON_JOB);
        }
        ThreadId thread = find(peer, conversation, sequence).orElse(null);
        if (thread == null) {
            return new Outcome.Refused(Rejection.UNKNOWN_THREAD);
        }
        Followers followers = new Followers(state, thread);
        state.chargeScan(followers.isNew() ? seed(thread, followers) : 0);
        if (follows) {
            followers.add(peer, Math.max(thread.root(), thread.lastReply(state.transaction())));
        } else {
            followers.remove(peer);
        }
        StoredMessage root = state.messages().find(conversation, thread.root());
        if (root != null && root.sender().equals(peer)) {
            followers.setAuthorLeft(!follows);
        }
        followers.store();
        state.chargeScan(followers.rows() + (root == null ? 0 : root.cost()));
        return new Outcome.Done();
    }

    /** Raises the mark of one thread. It has no effect on a thread that the peer does not follow. */
    RequestResult read(String peer, MarkRead request) {
        String conversation = request.getConversation();
        ThreadId thread = find(peer, conversation, request.getThread()).orElse(null);
        if (thread == null) {
            return new RequestResult.Refused(Rejection.UNKNOWN_THREAD);
        }
        Interval membership = Entitlements.latest(state.transaction(), conversation, peer, Interval.OPEN);
        long last = Math.min(
                membership == null ? 0 : membership.last(),
                state.messages().of(conversation).lastSequence());
        if (Long.compareUnsigned(request.getUpToSequence(), last) > 0) {
            return new RequestResult.Refused(Rejection.NOT_DELIVERED);
        }
        Followers followers = new Followers(state, thread);
        if (!followers.isNew() && takesPart(peer, conversation)) {
            followers.read(peer, request.getUpToSequence() == 0 ? last : request.getUpToSequence());
            followers.store();
        }
        return new RequestResult.Done(conversation, state.clockMs(), 0);
    }

    /**
     * Moves the mark for all threads with a mark of the conversation, or holds it back.
     *
     * @param before the read mark before the request
     */
    void conversationRead(String peer, MarkRead request, long before, long upTo) {
        String conversation = request.getConversation();
        long threads = ThreadMarks.of(state.transaction(), peer, conversation, before);
        if (request.getKeepThreads()) {
            if (threads == before && upTo > before && takesPart(peer, conversation)) {
                ThreadMarks.set(state.transaction(), peer, conversation, threads, upTo);
            }
        } else if (upTo > threads) {
            if (threads < before) {
                ThreadMarks.set(state.transaction(), peer, conversation, upTo, Math.max(before, upTo));
            }
            // Without a budget, the ticks move all rows.
            state.chargeScan(moveRead(
                    peer, new ThreadId(conversation, upTo), upTo, state.scanBudgetLeft() == 0 ? 0 : THREADS_PER_STEP));
        }
    }

    /** Continues the work of {@link #conversationRead}. */
    public void resume(DueTask due, RowBudget budget) {
        String peer = due.name().substring(0, due.name().indexOf(' '));
        String conversation = due.name().substring(peer.length() + 1);
        long readMark = Marks.READ.watermark(state.transaction(), conversation, peer);
        long upTo = ThreadMarks.of(state.transaction(), peer, conversation, readMark);
        budget.charge(moveRead(peer, new ThreadId(conversation, due.number()), upTo, THREADS_PER_STEP));
    }

    /** Moves the threads that the mark has read out of the unread ones, from this one to older ones. Counts do not depend on it. Returns the cost. */
    private long moveRead(String peer, ThreadId from, long upTo, int threadsMax) {
        String conversation = from.conversation();
        var rows = state.transaction()
                .page(
                        Tables.UNREAD_THREADS,
                        from.unreadKey(peer),
                        KeyCodec.endOf(KeyCodec.prefix(peer, conversation)),
                        threadsMax + 1);
        if (rows.isEmpty() || !takesPart(peer, conversation)) {
            return 0;
        }
        state.reportOnce(new Effect.ThreadsChanged(peer, conversation));
        for (int i = 0; i < rows.size(); i++) {
            ThreadId thread = ThreadId.of(Tables.UNREAD_THREADS, rows.get(i).key());
            if (i == threadsMax) {
                state.taskQueue()
                        .put(new DueTask(
                                DueTask.Type.THREAD_READING,
                                state.clockMs(),
                                peer + " " + conversation,
                                thread.root()));
            } else if (thread.follower(state.transaction(), peer).orElseThrow().getLastReply() <= upTo) {
                Followers followers = new Followers(state, thread);
                followers.read(peer, upTo);
                followers.store();
            }
        }
        return (long) COST_PER_THREAD * rows.size();
    }
}
