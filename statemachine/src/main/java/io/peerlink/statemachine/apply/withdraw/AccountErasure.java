package io.peerlink.statemachine.apply.withdraw;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import io.peerlink.log.v1.AdvanceCursor;
import io.peerlink.state.v1.ErasureRecord;
import io.peerlink.state.v1.FailureRecord;
import io.peerlink.state.v1.MemberRecord;
import io.peerlink.state.v1.MessageSpan;
import io.peerlink.state.v1.NameKind;
import io.peerlink.state.v1.ReceiptKind;
import io.peerlink.state.v1.Role;
import io.peerlink.statemachine.Formats;
import io.peerlink.statemachine.apply.message.AdvanceCursorApplier;
import io.peerlink.statemachine.apply.queue.QueueApplier;
import io.peerlink.statemachine.apply.retention.ThreadCleanup;
import io.peerlink.statemachine.apply.shared.Receipts;
import io.peerlink.statemachine.apply.shared.RowBudget;
import io.peerlink.statemachine.state.EntryState;
import io.peerlink.statemachine.state.FailureReasons;
import io.peerlink.statemachine.state.InboxRows;
import io.peerlink.statemachine.state.Interval;
import io.peerlink.statemachine.state.OpenInbox;
import io.peerlink.statemachine.state.Peers;
import io.peerlink.statemachine.state.Reactions;
import io.peerlink.statemachine.state.Tables;
import io.peerlink.statemachine.state.UndeliveredRanges;
import io.peerlink.statemachine.store.KeyCodec;
import io.peerlink.statemachine.store.Table;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;

/** The steps of an erasure that concern the peer's own rows. Each method takes one step, and returns true once nothing is left. */
final class AccountErasure {
    private static final int ROWS_PER_STEP = 100;
    private static final int ROWS_PER_LEAVE = 10;
    private static final FailureRecord ERASED = FailureRecord.newBuilder()
            .setReason(FailureReasons.RECIPIENT_ERASED)
            .build();

    private final EntryState state;
    private final String peer;
    private final RowBudget budget;
    private final byte[] prefix;

    AccountErasure(EntryState state, String peer, RowBudget budget) {
        this.state = state;
        this.peer = peer;
        this.budget = budget;
        this.prefix = KeyCodec.prefix(peer);
    }

    /** Continues after the last id that the previous step deleted, which {@code erasure} holds, so that no step scans tombstones. */
    boolean deleteSchedules(ErasureRecord.Builder erasure) {
        List<Long> ids = new ArrayList<>();
        long[] bytes = {0};
        state.transaction().scanFrom(Tables.SCHEDULES, prefix, erasure.getSequence(), row -> {
            budget.chargeFor(row.value());
            bytes[0] += row.value().getSerializedSize();
            return ids.add(row.lastNumber()) && ids.size() < ROWS_PER_STEP && bytes[0] < MessageErasure.BYTES_PER_STEP;
        });
        ids.forEach(id -> state.schedules().delete(peer, id));
        budget.charge(3L * ids.size());
        erasure.setSequence(ids.isEmpty() ? 0 : ids.getLast() + 1);
        return ids.isEmpty();
    }

    /** Requeues the jobs of one lease, or seeks to the next queue. A worker keeps its leases when it leaves a queue, so all queues count. */
    boolean revokeLeases(ErasureRecord.Builder erasure) {
        var row = state.transaction()
                .ceiling(Tables.LEASES, KeyCodec.after(erasure.getResumeAt().toByteArray()), KeyCodec.endOfNames());
        if (row == null) {
            return true;
        }
        String queue = KeyCodec.nameAt(row.key(), 0);
        byte[] own = KeyCodec.prefix(queue, peer);
        int order = Arrays.compareUnsigned(row.key(), 0, row.key().length - Long.BYTES, own, 0, own.length);
        byte[] passed = order < 0 ? own : KeyCodec.endOf(KeyCodec.prefix(queue));
        if (order == 0) {
            new QueueApplier(state).revokeLease(queue, peer, row.lastNumber(), budget);
            passed = row.key();
        }
        erasure.setResumeAt(ByteString.copyFrom(passed));
        budget.charge(2);
        return false;
    }

    /** The row of an idempotency key holds a hash of the message. */
    boolean deleteIdempotencyKeys(ErasureRecord.Builder erasure) {
        byte[] from =
                erasure.getResumeAt().isEmpty() ? prefix : erasure.getResumeAt().toByteArray();
        var rows = state.transaction().page(Tables.IDEMPOTENCY_KEYS, from, KeyCodec.endOf(prefix), ROWS_PER_STEP);
        for (var row : rows) {
            state.transaction().delete(Tables.IDEMPOTENCY_KEYS, row.key());
            erasure.setResumeAt(ByteString.copyFrom(row.key()));
        }
        budget.charge(2L * rows.size());
        return rows.isEmpty();
    }

    boolean removeReactions(ErasureRecord.Builder erasure) {
        byte[] from =
                erasure.getResumeAt().isEmpty() ? prefix : erasure.getResumeAt().toByteArray();
        var rows = state.transaction().page(Tables.REACTIONS, from, KeyCodec.endOf(prefix), ROWS_PER_STEP / 4);
        for (var row : rows) {
            new Reactions(state, KeyCodec.nameAt(row.key(), prefix.length), row.lastNumber()).remove(peer, _ -> true);
            erasure.setResumeAt(ByteString.copyFrom(row.key()));
        }
        budget.charge(10L * rows.size());
        return rows.isEmpty();
    }

    boolean endFollows(ErasureRecord.Builder erasure) {
        Optional<ByteString> next = new ThreadCleanup(state, budget).endFollows(peer, erasure.getResumeAt());
        next.ifPresent(erasure::setResumeAt);
        return next.isEmpty();
    }

    /** Ends some memberships, or else some invitations and blocks. */
    boolean endRelations(ErasureRecord.Builder erasure) {
        if (Peers.findOrEmpty(state.transaction(), peer).getManagedGroups() > 0) {
            leaveManagedGroups(erasure);
            return false;
        }
        List<String> groups = secondNames(Tables.MEMBERSHIPS, 1);
        if (!groups.isEmpty()) {
            leave(groups.get(0));
            return false;
        }
        List<String> invitations = secondNames(Tables.INVITATIONS, ROWS_PER_STEP);
        for (String group : invitations) {
            if (state.peers().isInvited(peer, group)) {
                state.groups().countInvited(group, peer, -1);
            }
            state.peers().uninvite(peer, group);
        }
        List<String> blocked = secondNames(Tables.BLOCKS, ROWS_PER_STEP);
        blocked.forEach(other -> state.peers().setBlocked(peer, other, false));
        return invitations.isEmpty() && blocked.isEmpty();
    }

    /** Continues after the last group that the previous step left, so that no step scans tombstones. */
    private void leaveManagedGroups(ErasureRecord.Builder erasure) {
        byte[] from =
                erasure.getResumeAt().isEmpty() ? prefix : erasure.getResumeAt().toByteArray();
        for (var row : state.transaction()
                .page(Tables.MANAGED_MEMBERSHIPS, from, KeyCodec.endOf(prefix), ROWS_PER_STEP / ROWS_PER_LEAVE)) {
            leave(KeyCodec.nameAt(row.key(), prefix.length));
            erasure.setResumeAt(ByteString.copyFrom(row.key()));
        }
        budget.charge(ROWS_PER_STEP);
    }

    private <V extends MessageLite> List<String> secondNames(Table<V> table, int max) {
        List<String> names = new ArrayList<>();
        state.transaction()
                .scan(
                        table,
                        prefix,
                        KeyCodec.endOf(prefix),
                        row -> names.add(KeyCodec.nameAt(row.key(), prefix.length)) && names.size() < max);
        budget.charge(1 + 3L * names.size());
        return names;
    }

    /** Leaves a group. The last owner passes it on, but not to a reader. A group without other members is deleted. */
    private void leave(String group) {
        MemberRecord member = Objects.requireNonNull(state.groups().member(group, peer));
        long last = state.messages().of(group).lastSequence();
        if (state.groups().isLastOwner(group, member)) {
            Optional<Heir> heir = heir(group);
            if (heir.isEmpty()) {
                if (state.nameKind(group) == NameKind.QUEUE) {
                    new QueueApplier(state).delete(group);
                }
                if (state.entry().reached(Formats.VERSION_0_5)) {
                    budget.charge(state.groups().rowsToDelete(group));
                }
                state.groups().delete(group, last);
                return;
            }
            if (heir.get().member().getRole() != Role.ROLE_READER
                    || !state.entry().reached(Formats.VERSION_0_4)) {
                state.groups().setRole(group, heir.get().peer(), heir.get().member(), Role.ROLE_OWNER);
            }
        }
        state.groups().leave(group, peer, member, last);
    }

    private record Heir(String peer, MemberRecord member) {
        /** Admins come first, then members, then readers. */
        int rank() {
            return switch (member.getRole()) {
                case ROLE_ADMIN -> 0;
                case ROLE_MEMBER -> 1;
                default -> 2;
            };
        }
    }

    /** Returns the longest-standing member of the highest role that is not erased itself. */
    private Optional<Heir> heir(String group) {
        Comparator<Heir> order = Comparator.comparingInt(Heir::rank)
                .thenComparingLong(heir -> heir.member().getSinceMs());
        AtomicReference<Heir> best = new AtomicReference<>();
        byte[] members = KeyCodec.prefix(group);
        state.transaction().scan(Tables.MEMBERS, members, KeyCodec.endOf(members), row -> {
            Heir heir = new Heir(KeyCodec.nameAt(row.key(), members.length), row.value());
            Heir other = best.get();
            if ((other == null || order.compare(heir, other) < 0)
                    && state.peers().findActive(heir.peer()) != null) {
                best.set(heir);
            }
            budget.charge(1);
            return true;
        });
        return Optional.ofNullable(best.get());
    }

    /** Fails the next pending messages in the inbox, and moves the cursor past them. */
    boolean failInbox() {
        OpenInbox inbox = state.inboxes().of(peer);
        state.inboxes().seal(inbox);
        long upTo = Math.min(inbox.head(), inbox.confirmed() + ROWS_PER_STEP);
        List<MessageSpan> spans = new ArrayList<>();
        InboxRows.walk(
                state.transaction(),
                peer,
                inbox.confirmed() + 1,
                upTo,
                (at, span) -> !span.hasMessages() || spans.add(span.getMessages()));
        spans.forEach(this::fail);
        budget.charge(3 * (upTo - inbox.confirmed()));
        new AdvanceCursorApplier(state)
                .apply(AdvanceCursor.newBuilder()
                        .setPeer(peer)
                        .setInboxSequence(upTo)
                        .build());
        return inbox.confirmed() == inbox.head();
    }

    private void fail(MessageSpan span) {
        String conversation = span.getConversation();
        long last = span.getFirstSequence() + span.getCount() - 1;
        var endings = UndeliveredRanges.within(
                state.transaction(), conversation, peer, span.getFirstSequence(), last, Integer.MAX_VALUE);
        for (Interval pending : UndeliveredRanges.subtract(span.getFirstSequence(), last, endings)) {
            for (long sequence = pending.first(); sequence <= pending.last(); sequence++) {
                UndeliveredRanges.putFailure(
                        state.transaction(), conversation, peer, sequence, ERASED, state.clockMs());
            }
            state.inboxes().messagesEnded(peer);
            state.replies().answered(conversation, pending);
            if (!span.getNoReceipts()) {
                state.inboxes()
                        .of(span.getSender())
                        .appendReceipt(Receipts.of(state, ReceiptKind.FAILED, peer, conversation, pending).toBuilder()
                                .setFailure(ERASED)
                                .build());
            }
        }
    }
}
