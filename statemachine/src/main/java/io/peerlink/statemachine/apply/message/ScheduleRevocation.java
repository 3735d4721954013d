package io.peerlink.statemachine.apply.message;

import com.google.protobuf.ByteString;
import io.peerlink.state.v1.PeerRecord;
import io.peerlink.state.v1.RevocationRecord;
import io.peerlink.state.v1.ScheduleRecord;
import io.peerlink.statemachine.Formats;
import io.peerlink.statemachine.Rejection;
import io.peerlink.statemachine.apply.shared.RowBudget;
import io.peerlink.statemachine.apply.shared.ScheduleEndings;
import io.peerlink.statemachine.state.DueTask;
import io.peerlink.statemachine.state.EntryState;
import io.peerlink.statemachine.state.Schedules;
import io.peerlink.statemachine.state.Tables;
import io.peerlink.statemachine.store.KeyCodec;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Fails the pending schedules of a revoked token and its descendants, or of a name that was locked, reassigned or suspended. The command takes the first step, and ticks take
 * the rest. Until the last step, a row in REVOCATIONS prevents the release of the remaining schedules.
 */
public final class ScheduleRevocation {
    private static final long ALL_CREDENTIALS = 0;
    private static final int ROWS_PER_STEP = 500;

    private final EntryState state;

    public ScheduleRevocation(EntryState state) {
        this.state = state;
    }

    public void ofName(String sender) {
        ofToken(sender, ALL_CREDENTIALS);
    }

    /** Returns true if the first step found a schedule to fail. */
    public boolean ofToken(String sender, long token) {
        PeerRecord peer = Objects.requireNonNull(state.peers().find(sender));
        if (peer.getSchedules() > 0 && state.entry().reached(Formats.VERSION_0_4)) {
            RevocationRecord revocation = RevocationRecord.newBuilder()
                    .setLastSchedule(peer.getLastSchedule())
                    .setResumeAt(ByteString.copyFrom(KeyCodec.prefix(sender)))
                    .build();
            state.chargeScan(step(sender, token, revocation, Math.min(ROWS_PER_STEP, state.scanBudgetLeft())));
        }
        return Objects.requireNonNull(state.peers().find(sender)).getSchedules() < peer.getSchedules();
    }

    public void resume(DueTask due, RowBudget budget) {
        // A repeated lock leaves two tasks for one row.
        RevocationRecord revocation = find(due.name(), due.number());
        if (revocation != null) {
            budget.charge(step(due.name(), due.number(), revocation, ROWS_PER_STEP));
        }
    }

    /** Returns true if an unfinished revocation covers the schedule. */
    boolean covers(String sender, long id, ScheduleRecord schedule) {
        return authorities(schedule)
                .map(token -> find(sender, token))
                .anyMatch(revocation -> revocation != null && id <= revocation.getLastSchedule());
    }

    /** Returns the ids whose revocation fails the schedule. */
    private static Stream<Long> authorities(ScheduleRecord schedule) {
        return Stream.concat(Stream.of(ALL_CREDENTIALS, schedule.getToken()), schedule.getTokenAncestorsList().stream())
                .distinct();
    }

    private @Nullable RevocationRecord find(String sender, long token) {
        return state.transaction().get(Tables.REVOCATIONS, KeyCodec.numbered(sender, token));
    }

    /** Returns the cost in rows. */
    private long step(String sender, long token, RevocationRecord revocation, long rowsMax) {
        RowBudget budget = new RowBudget(rowsMax);
        byte[] key = KeyCodec.numbered(sender, token);
        state.transaction().delete(Tables.REVOCATIONS, key);
        state.transaction()
                .scan(
                        Tables.SCHEDULE_INDEX,
                        revocation.getResumeAt().toByteArray(),
                        KeyCodec.endOf(KeyCodec.prefix(sender)),
                        row -> {
                            if (!budget.take()) {
                                state.transaction()
                                        .put(
                                                Tables.REVOCATIONS,
                                                key,
                                                revocation.toBuilder()
                                                        .setResumeAt(ByteString.copyFrom(row.key()))
                                                        .build());
                                state.taskQueue()
                                        .put(new DueTask(DueTask.Type.REVOCATION, state.clockMs(), sender, token));
                                return false;
                            }
                            long id = row.lastNumber();
                            ScheduleRecord schedule =
                                    Objects.requireNonNull(Schedules.find(state.transaction(), sender, id));
                            budget.chargeFor(schedule);
                            if (id <= revocation.getLastSchedule()
                                    && authorities(schedule).anyMatch(authority -> authority == token)) {
                                ScheduleEndings.unsent(state, sender, id, schedule, Rejection.SCHEDULE_REVOKED);
                                budget.charge(3);
                            }
                            return true;
                        });
        return rowsMax - budget.above(0);
    }
}
