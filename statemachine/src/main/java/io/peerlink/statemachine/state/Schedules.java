package io.peerlink.statemachine.state;

import com.google.protobuf.Empty;
import com.google.protobuf.InvalidProtocolBufferException;
import io.peerlink.log.v1.SendMessage;
import io.peerlink.state.v1.GroupRecord;
import io.peerlink.state.v1.ScheduleRecord;
import io.peerlink.state.v1.ScheduleState;
import io.peerlink.statemachine.Conversations;
import io.peerlink.statemachine.Rejection;
import io.peerlink.statemachine.ScheduleView;
import io.peerlink.statemachine.store.KeyCodec;
import io.peerlink.statemachine.store.Rows;
import io.peerlink.statemachine.store.Transaction;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The scheduled messages of all senders. An instance belongs to the apply thread.
 *
 * <p>Invariant: each pending schedule has a row in SCHEDULE_INDEX and a task, and is counted in its sender's PeerRecord. From log format 15, one
 * for a queue also has a row in SCHEDULED_JOBS, and is counted in the QueueRecord.
 */
public final class Schedules {
    private final Transaction transaction;
    private final Peers peers;
    private final Queues queues;
    private final TaskQueue tasks;
    private final long clockMs;

    Schedules(Transaction transaction, Peers peers, Queues queues, TaskQueue tasks, long clockMs) {
        this.transaction = transaction;
        this.peers = peers;
        this.queues = queues;
        this.tasks = tasks;
        this.clockMs = clockMs;
    }

    public static @Nullable ScheduleRecord find(Rows rows, String sender, long id) {
        return rows.get(Tables.SCHEDULES, KeyCodec.numbered(sender, id));
    }

    /** Returns the message of a pending schedule. */
    public static SendMessage message(ScheduleRecord schedule) {
        try {
            return SendMessage.parseFrom(schedule.getSend());
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalStateException("a stored schedule has an unreadable message", e);
        }
    }

    static ScheduleView.State state(ScheduleState stored) {
        return switch (stored) {
            case SCHEDULE_PENDING -> ScheduleView.State.SCHEDULED;
            case SCHEDULE_SENT -> ScheduleView.State.SENT;
            case SCHEDULE_FAILED -> ScheduleView.State.FAILED;
            case SCHEDULE_CANCELLED -> ScheduleView.State.CANCELLED;
            case UNRECOGNIZED -> throw new IllegalStateException("unknown schedule state in the tables");
        };
    }

    public static ScheduleView.Schedule view(String sender, long id, ScheduleRecord schedule) {
        ScheduleView.State state = state(schedule.getState());
        return new ScheduleView.Schedule(
                sender,
                id,
                schedule.getConversation(),
                schedule.getCreatedAtMs(),
                schedule.getDueAtMs(),
                state,
                state == ScheduleView.State.SCHEDULED ? Optional.of(message(schedule)) : Optional.empty(),
                schedule.getSequence(),
                Rejection.of(schedule.getRejection()));
    }

    /** Stores a pending schedule and returns its id. */
    public long add(
            String sender,
            String conversation,
            long dueAtMs,
            SendMessage message,
            long token,
            List<Long> tokenAncestors) {
        ScheduleRecord schedule = ScheduleRecord.newBuilder()
                .setConversation(conversation)
                .setCreatedAtMs(clockMs)
                .setDueAtMs(dueAtMs)
                .setToken(token)
                .addAllTokenAncestors(tokenAncestors)
                .setSend(message.toByteString())
                .build();
        long id = peers.scheduleAdded(sender, schedule.getSend().size());
        transaction.put(Tables.SCHEDULES, KeyCodec.numbered(sender, id), schedule);
        transaction.put(Tables.SCHEDULE_INDEX, indexKey(sender, id, schedule), Empty.getDefaultInstance());
        tasks.put(task(sender, id, schedule));
        return id;
    }

    /** Lists and counts a pending schedule in its queue. Does nothing if it is listed, or is not for a queue. */
    public void listInQueue(String sender, long id) {
        ScheduleRecord schedule = Objects.requireNonNull(find(transaction, sender, id));
        OpenQueue queue = queues.find(schedule.getConversation());
        byte[] key = jobKey(sender, id, schedule);
        if (queue != null && !isNameFreed(schedule) && transaction.get(Tables.SCHEDULED_JOBS, key) == null) {
            transaction.put(Tables.SCHEDULED_JOBS, key, Empty.getDefaultInstance());
            queue.countScheduled(1);
        }
    }

    /** Returns true if the name of the schedule's group or queue has been freed since, whoever has it now. */
    public boolean isNameFreed(ScheduleRecord schedule) {
        GroupRecord group = Conversations.isDirect(schedule.getConversation())
                ? null
                : transaction.get(Tables.GROUPS, KeyCodec.name(schedule.getConversation()));
        return group != null && (group.getCreatedBy().isEmpty() || group.getCreatedAtMs() > schedule.getCreatedAtMs());
    }

    /** Keeps the result of a pending schedule for as long as its idempotency key can be repeated. */
    public void keepUntil(String sender, long id, long keyExpiresAtMs) {
        transaction.put(
                Tables.SCHEDULES,
                KeyCodec.numbered(sender, id),
                Objects.requireNonNull(find(transaction, sender, id)).toBuilder()
                        .setKeyExpiresAtMs(keyExpiresAtMs)
                        .build());
    }

    /** Ends a pending schedule, and keeps its result without the message. */
    public ScheduleRecord end(String sender, long id, ScheduleRecord pending, ScheduleRecord.Builder result) {
        unlist(sender, id, pending);
        ScheduleRecord ended = result.clearSend().clearTokenAncestors().build();
        transaction.put(Tables.SCHEDULES, KeyCodec.numbered(sender, id), ended);
        tasks.put(new DueTask(DueTask.Type.ENDED_SCHEDULE, Math.max(clockMs, pending.getKeyExpiresAtMs()), sender, id));
        return ended;
    }

    /** Deletes a schedule in any state, if it is still stored. */
    public void delete(String sender, long id) {
        ScheduleRecord schedule = find(transaction, sender, id);
        if (schedule != null && schedule.getState() == ScheduleState.SCHEDULE_PENDING) {
            unlist(sender, id, schedule);
        }
        transaction.delete(Tables.SCHEDULES, KeyCodec.numbered(sender, id));
    }

    private void unlist(String sender, long id, ScheduleRecord pending) {
        transaction.delete(Tables.SCHEDULE_INDEX, indexKey(sender, id, pending));
        tasks.delete(task(sender, id, pending));
        peers.scheduleEnded(sender, pending.getSend().size());
        byte[] job = jobKey(sender, id, pending);
        if (transaction.get(Tables.SCHEDULED_JOBS, job) != null) {
            transaction.delete(Tables.SCHEDULED_JOBS, job);
            queues.of(pending.getConversation()).countScheduled(-1);
        }
    }

    /** Returns the sender in a key of SCHEDULED_JOBS. */
    public static String senderOfJob(byte[] key) {
        return KeyCodec.nameAt(key, KeyCodec.offsetAfterName(key, 0) + Long.BYTES);
    }

    private static byte[] jobKey(String sender, long id, ScheduleRecord schedule) {
        return KeyCodec.append(
                KeyCodec.append(
                        KeyCodec.numbered(schedule.getConversation(), schedule.getCreatedAtMs()), sender + '\0'),
                id);
    }

    private static byte[] indexKey(String sender, long id, ScheduleRecord schedule) {
        return KeyCodec.append(KeyCodec.numbered(sender, schedule.getConversation(), schedule.getDueAtMs()), id);
    }

    private static DueTask task(String sender, long id, ScheduleRecord schedule) {
        return new DueTask(DueTask.Type.SCHEDULE, schedule.getDueAtMs(), sender, id);
    }
}
