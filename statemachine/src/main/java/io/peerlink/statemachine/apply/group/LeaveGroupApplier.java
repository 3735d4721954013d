package io.peerlink.statemachine.apply.group;

import io.peerlink.log.v1.LeaveGroup;
import io.peerlink.state.v1.MemberRecord;
import io.peerlink.state.v1.MessageSpan;
import io.peerlink.state.v1.NameKind;
import io.peerlink.state.v1.ReceiptKind;
import io.peerlink.state.v1.Role;
import io.peerlink.statemachine.Outcome.RequestResult;
import io.peerlink.statemachine.Rejection;
import io.peerlink.statemachine.apply.message.PassedMessages;
import io.peerlink.statemachine.apply.shared.RowBudget;
import io.peerlink.statemachine.state.DueTask;
import io.peerlink.statemachine.state.EntryState;
import io.peerlink.statemachine.state.InboxRows;
import io.peerlink.statemachine.state.Interval;
import io.peerlink.statemachine.state.Marks;
import io.peerlink.statemachine.state.OpenInbox;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Ends a membership and marks the peer's pending messages from that group as LEFT, or declines an invitation. */
public final class LeaveGroupApplier {
    /** The maximum number of inbox entries read by one tick task, or by all leave requests of one log entry together. */
    private static final int ENTRIES_MAX = 10_000;

    /** The maximum number of tasks that one tick serves from cached inbox ranges without taking from its budget first. */
    private static final int CACHED_TASKS_MAX = 1_000;

    private final EntryState state;
    private @Nullable InboxPart latest;
    private int cachedTasks;
    /** The remaining number of inbox entries that the leave requests of this log entry may read. */
    private long entriesLeft = ENTRIES_MAX;

    public LeaveGroupApplier(EntryState state) {
        this.state = state;
    }

    /** The messages in a range of a peer's inbox, grouped by conversation. */
    private record InboxPart(String peer, Interval entries, Map<String, List<MessageSpan>> messages) {
        private InboxPart(String peer, Interval entries) {
            this(peer, entries, new TreeMap<>());
        }

        private void add(MessageSpan span) {
            messages.computeIfAbsent(span.getConversation(), _ -> new ArrayList<>())
                    .add(span);
        }
    }

    public RequestResult apply(String peer, LeaveGroup request) {
        String group = request.getGroup();
        // A peer can decline an invitation from before an isolation.
        return switch (state.peers().isInvited(peer, group) ? state.nameKind(group) : state.nameKindFor(peer, group)) {
            case NAME_KIND_UNSPECIFIED -> new RequestResult.Refused(Rejection.UNKNOWN_NAME);
            case PEER -> new RequestResult.Refused(Rejection.NOT_A_GROUP);
            case GROUP, QUEUE, DELETED_GROUP -> {
                if (state.peers().isInvited(peer, group)) {
                    decline(peer, group);
                    yield new RequestResult.Done(group, state.clockMs());
                }
                MemberRecord member = state.groups().member(group, peer);
                if (member == null) {
                    yield new RequestResult.Refused(Rejection.NOT_A_MEMBER);
                }
                if (state.groups().isLastOwner(group, member)) {
                    yield new RequestResult.Refused(Rejection.LAST_OWNER);
                }
                end(group, peer, member);
                yield new RequestResult.Done(group, state.clockMs());
            }
            case UNRECOGNIZED -> throw new IllegalStateException("name " + group + " of unknown kind");
        };
    }

    /** Removes a pending invitation. */
    void decline(String peer, String group) {
        if (state.peers().isInvited(peer, group)) {
            state.groups().countInvited(group, peer, -1);
        }
        state.peers().uninvite(peer, group);
    }

    /** Ends a membership, whether the peer left or was removed. */
    void end(String group, String peer, MemberRecord member) {
        long last = state.messages().of(group).lastSequence();
        state.groups().leave(group, peer, member, last);
        if (member.getRole() == Role.ROLE_READER) {
            state.groups().rememberReader(group, peer);
        }
        if (state.groups().isChannel(group)) {
            return;
        }
        OpenInbox inbox = state.inboxes().of(peer);
        state.inboxes().seal(inbox);
        // Scan the inbox only where it can hold messages from this group. It may be long, and a peer can join and leave
        // repeatedly.
        long passed = Math.max(member.getAfterSequence(), Marks.DELIVERED.watermark(state.transaction(), group, peer));
        if (passed < last && state.nameKind(group) != NameKind.QUEUE) {
            long before = Math.max(inbox.confirmed(), member.getAfterInboxSequence());
            DueTask pending = new DueTask(DueTask.Type.LEAVING, state.clockMs(), group, before + 1, inbox.head(), peer);
            entriesLeft = Math.max(0, entriesLeft - endPending(pending, entriesLeft));
        }
    }

    /** Continues the work that {@link #end} deferred. */
    public void resume(DueTask due, RowBudget budget) {
        budget.charge(endPending(due, ENTRIES_MAX));
    }

    /**
     * Returns true if the previous task has already read the inbox range that this task needs. A peer that left many groups then needs only
     * one inbox read for all of them.
     */
    public boolean isCached(DueTask due) {
        InboxPart cached = latest;
        return cached != null
                && cached.peer().equals(due.peer())
                && cached.entries().equals(part(due, ENTRIES_MAX))
                && ++cachedTasks < CACHED_TASKS_MAX;
    }

    private Interval part(DueTask due, long entriesMax) {
        long first = Math.max(due.number(), state.inboxes().of(due.peer()).confirmed() + 1);
        long last = Math.min(due.upTo(), first + entriesMax - 1);
        if (last < due.upTo()) {
            // Align the range to a multiple of ENTRIES_MAX, so that the tasks of different groups converge on the same
            // ranges.
            last = Math.min(last, ((first - 1) / ENTRIES_MAX + 1) * ENTRIES_MAX);
        }
        return new Interval(first, last);
    }

    /**
     * Marks the group's pending messages in one inbox range as LEFT, and schedules a task for the rest. The peer can still confirm the
     * remaining messages until that task runs.
     *
     * @param entriesMax the maximum number of inbox entries to read now
     * @return the number of entries scanned or of spans read, whichever is higher, because rows are always read whole
     */
    private long endPending(DueTask due, long entriesMax) {
        Interval entries = part(due, entriesMax);
        InboxPart cached = latest;
        long cost = 1;
        if (cached == null
                || !cached.peer().equals(due.peer())
                || !cached.entries().equals(entries)) {
            cached = new InboxPart(due.peer(), entries);
            cost = read(cached);
            latest = entries.isEmpty() ? null : cached;
        }
        PassedMessages pending = new PassedMessages(state, due.peer());
        cached.messages().getOrDefault(due.name(), List.of()).forEach(pending::add);
        pending.excludeEnded();
        pending.endAs(ReceiptKind.LEFT);
        pending.sendReceipts(ReceiptKind.LEFT);
        if (entries.last() < due.upTo()) {
            // Queued after the tasks for the other groups, so that one inbox read serves all of them.
            state.taskQueue()
                    .put(new DueTask(
                            due.type(), state.clockMs(), due.name(), entries.last() + 1, due.upTo(), due.peer()));
        }
        return cost;
    }

    private long read(InboxPart part) {
        long first = part.entries().first();
        long last = part.entries().last();
        long[] spans = new long[1];
        InboxRows.walkRows(state.transaction(), part.peer(), first, last, (rowFirst, row) -> {
            spans[0] += row.getSpansCount();
            return InboxRows.walkSpans(rowFirst, row, first, last, (at, span) -> {
                if (span.hasMessages()) {
                    part.add(span.getMessages());
                }
                return true;
            });
        });
        return Math.max(spans[0], last - first + 1);
    }
}
