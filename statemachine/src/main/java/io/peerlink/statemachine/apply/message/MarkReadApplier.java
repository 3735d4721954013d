package io.peerlink.statemachine.apply.message;

import io.peerlink.log.v1.MarkRead;
import io.peerlink.state.v1.ReceiptKind;
import io.peerlink.statemachine.Conversations;
import io.peerlink.statemachine.Formats;
import io.peerlink.statemachine.Outcome.RequestResult;
import io.peerlink.statemachine.Rejection;
import io.peerlink.statemachine.apply.shared.Receipts;
import io.peerlink.statemachine.apply.shared.RowBudget;
import io.peerlink.statemachine.state.ChannelMentions;
import io.peerlink.statemachine.state.DueTask;
import io.peerlink.statemachine.state.Entitlements;
import io.peerlink.statemachine.state.EntryState;
import io.peerlink.statemachine.state.Interval;
import io.peerlink.statemachine.state.Marks;
import io.peerlink.statemachine.state.OpenConversation;
import io.peerlink.statemachine.state.UndeliveredRanges;
import io.peerlink.statemachine.store.Transaction;
import java.util.Objects;

/** Advances a peer's read mark and sends read receipts to the senders of the newly read messages. */
public final class MarkReadApplier {
    /** The maximum cost of one scan of read messages, counted as messages plus KiB. */
    private static final int COST_MAX = 10_000;

    private final EntryState state;
    private final LatestRow rows;

    public MarkReadApplier(EntryState state) {
        this.state = state;
        this.rows = new LatestRow(state.transaction());
    }

    /** Clears the row cache at the start of a command. */
    public void begin() {
        rows.forget();
    }

    public RequestResult apply(String reader, MarkRead request) {
        Transaction transaction = state.transaction();
        String conversation = request.getConversation();
        boolean unused = Conversations.isDirect(conversation)
                && state.messages().of(conversation).lastSequence() == 0;
        // An id with a zero byte could form the key prefix of another peer's marks.
        if (unused || conversation.indexOf(0) >= 0 || !Entitlements.isParticipant(transaction, conversation, reader)) {
            return new RequestResult.Refused(Rejection.UNKNOWN_CONVERSATION);
        }
        if (request.getThread() != 0) {
            return new ThreadApplier(state).read(reader, request);
        }
        if (state.groups().isChannel(conversation)) {
            return markInChannel(reader, request);
        }
        long delivered = Marks.DELIVERED.watermark(transaction, conversation, reader);
        long upTo = request.getUpToSequence() == 0 ? delivered : request.getUpToSequence();
        if (Long.compareUnsigned(upTo, delivered) > 0) {
            // The mark stops at the last delivered message, so that no undelivered one is reported as read.
            if (!mayReferTo(reader, conversation, upTo)) {
                return new RequestResult.Refused(Rejection.NOT_DELIVERED);
            }
            upTo = delivered;
        }
        long before = Marks.READ.watermark(transaction, conversation, reader);
        long requested = request.getUpToSequence() == 0
                ? state.messages().of(conversation).lastSequence()
                : request.getUpToSequence();
        if (requested > upTo && state.entry().reached(Formats.VERSION_0_9)) {
            Interval undelivered = new Interval(Math.max(before, delivered) + 1, requested);
            upTo = Math.max(upTo, new ExpiredUnread(state, conversation, reader, costLimit()).lastIn(undelivered));
        }
        if (upTo > before) {
            state.messages().seal(conversation);
            long oldest = state.messages().floor(conversation);
            // Skip trimmed messages: their senders are no longer known, and scanning deleted rows is slow.
            long first = Math.max(before + 1, oldest);
            if (first <= upTo) {
                sendReceipts(
                        new DueTask(DueTask.Type.READING, state.clockMs(), conversation, first, upTo, reader),
                        costLimit());
            }
            state.chargeScan(1 + rows.takeCost());
            Marks.READ.raise(transaction, conversation, reader, new Marks.Step(upTo, state.clockMs()), oldest);
        }
        return done(reader, request, before, upTo);
    }

    private int costLimit() {
        return Math.clamp(state.scanBudgetLeft(), 1, COST_MAX);
    }

    private RequestResult done(String reader, MarkRead request, long before, long upTo) {
        if (state.entry().reached(Formats.VERSION_0_8)) {
            new ThreadApplier(state).conversationRead(reader, request, before, upTo);
        }
        return new RequestResult.Done(request.getConversation(), state.clockMs(), Math.max(upTo, before));
    }

    /** A channel has no deliveries that limit the mark, and no receipts. Nobody asks when a message was read, so only the last step stays. */
    private RequestResult markInChannel(String reader, MarkRead request) {
        String channel = request.getConversation();
        long requested = request.getUpToSequence();
        Transaction transaction = state.transaction();
        Interval membership = Objects.requireNonNull(Entitlements.latest(transaction, channel, reader, Interval.OPEN));
        long last = Math.min(membership.last(), state.messages().of(channel).lastSequence());
        if (Long.compareUnsigned(requested, last) > 0) {
            return new RequestResult.Refused(Rejection.NOT_DELIVERED);
        }
        long upTo = requested == 0 ? last : requested;
        long before = Marks.READ.watermark(transaction, channel, reader);
        if (upTo > before) {
            Marks.READ.raise(transaction, channel, reader, new Marks.Step(upTo, state.clockMs()), Interval.OPEN);
        }
        if (!request.getKeepThreads() && (upTo > before || state.entry().reached(Formats.VERSION_0_8))) {
            ChannelMentions.passed(transaction, reader, channel, upTo);
        }
        return done(reader, request, before, upTo);
    }

    /** Returns true if the reader's mark may refer to this message although it was not delivered to the reader. */
    private boolean mayReferTo(String reader, String conversation, long sequence) {
        OpenConversation messages = state.messages().of(conversation);
        if (!state.entry().supports(Formats.APPLICATIONS)) {
            return sequence >= state.messages().floor(conversation)
                    && UndeliveredRanges.hasPassed(state.transaction(), conversation, reader, sequence);
        }
        // A former member must not learn how many messages followed its departure.
        Interval membership = Entitlements.latest(state.transaction(), conversation, reader, Interval.OPEN);
        return membership != null && sequence > 0 && sequence <= Math.min(membership.last(), messages.lastSequence());
    }

    /** Continues the work that {@link #apply} deferred. */
    public void resume(DueTask due, RowBudget budget, long reserve) {
        begin();
        long costLimit = Math.min(COST_MAX, budget.above(reserve));
        budget.charge(sendReceipts(due, (int) Math.max(1, costLimit)));
    }

    /**
     * Appends read receipts to the inboxes of the senders, and schedules what exceeds {@code costMax} for later ticks.
     *
     * @return the cost of the work done
     */
    private long sendReceipts(DueTask due, int costMax) {
        long[] cost = new long[1];
        // Each membership gets its own receipts, so that no range covers messages sent while the reader was not a
        // member.
        Interval passed = new Interval(due.number(), due.upTo());
        Entitlements.walk(state.transaction(), due.name(), due.peer(), passed, part -> {
            ReadMessages read = new ReadMessages(state, rows, due, part, costMax);
            read.senders()
                    .forEach((sender, ranges) -> ranges.forEach(range -> state.inboxes()
                            .of(sender)
                            .appendReceipt(Receipts.of(state, ReceiptKind.READ, due.peer(), due.name(), range))));
            cost[0] += read.cost();
            boolean stops = (cost[0] >= costMax || read.last() < part.last()) && read.last() < due.upTo();
            if (stops) {
                state.taskQueue().put(due.rest(read.last() + 1, due.upTo()));
            }
            return !stops;
        });
        return cost[0];
    }
}
