package io.peerlink.statemachine;

import static io.peerlink.statemachine.Commands.send;
import static io.peerlink.statemachine.OutboxCommands.cancelSchedule;
import static io.peerlink.statemachine.OutboxCommands.delayed;
import static io.peerlink.statemachine.OutboxCommands.scheduled;
import static io.peerlink.statemachine.Scenario.refused;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.peerlink.log.v1.Command;
import io.peerlink.log.v1.Request;
import io.peerlink.log.v1.Schedule;
import io.peerlink.statemachine.Outcome.RequestResult;
import io.peerlink.statemachine.ScheduleView.State;
import io.peerlink.statemachine.StateView.Notice;
import io.peerlink.statemachine.store.ColumnFamily;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests scheduled messages. */
@ExtendWith(ScenarioExtension.class)
final class ScheduleTest {
    private static final long TTL_MS = 1_000_000;

    private final Scenario scenario;

    ScheduleTest(Scenario scenario) {
        this.scenario = scenario.peers("alice", "bob", "carol");
    }

    private RequestResult.Scheduled schedule(Request send, long delayMs) {
        return (RequestResult.Scheduled) scenario.executeOne("alice", delayed(send, delayMs));
    }

    private RequestResult.Scheduled toBob(String body, long delayMs) {
        return schedule(send("bob", body, TTL_MS), delayMs);
    }

    private ScheduleView.Schedule stored(long id) {
        return scenario.view().schedules().schedule("alice", id).orElseThrow();
    }

    private void tickAt(long timeMs) {
        scenario.timeMs = timeMs - 1;
        scenario.tick();
    }

    @Test
    void aMessageIsReleasedOnceAtItsDueTimeAndNotBefore() {
        RequestResult.Scheduled accepted = toBob("later", 500);
        assertThat(accepted).isEqualTo(new RequestResult.Scheduled("alice~bob", 1, scenario.timeMs + 500, 1));
        scenario.execute("alice", send("bob", "now", TTL_MS));

        tickAt(accepted.dueAtMs() - 1);
        assertThat(scenario.bodies("bob")).containsExactly("now");
        tickAt(accepted.dueAtMs());
        assertThat(scenario.bodies("bob")).containsExactly("now", "later");
        scenario.tickAfter(500);

        assertThat(scenario.bodies("bob")).containsExactly("now", "later");
        assertThat(stored(1).state()).isEqualTo(State.SENT);
        assertThat(stored(1).message()).isEmpty();
        assertThat(scenario.notices("alice")).containsExactly(new Notice.Released(1, 2, Optional.empty()));
    }

    @Test
    void messagesAreReleasedByDueTimeAndThenInTheOrderOfAcceptance() {
        Schedule.Builder same = Schedule.newBuilder().setAtMs(900);
        scenario.execute("alice", scheduled(send("bob", "b", TTL_MS), same), scheduled(send("bob", "c", TTL_MS), same));
        scenario.execute("alice", scheduled(send("bob", "d", TTL_MS), same));
        toBob("a", 100);
        scenario.execute(
                "alice",
                scheduled(send("bob", "past", TTL_MS), Schedule.newBuilder().setAtMs(1)));
        scenario.tickAfter(1_000);

        assertThat(scenario.bodies("bob")).containsExactly("past", "a", "b", "c", "d");
    }

    @Test
    void limitsCountOnlyPendingSchedules() {
        Request counted = scheduled(
                send("bob", "x", TTL_MS), Schedule.newBuilder().setDelayMs(100).setCountMax(2));
        Request weighed = scheduled(
                send("bob", "x".repeat(500), TTL_MS),
                Schedule.newBuilder().setDelayMs(100).setBytesMax(500));

        assertThat(scenario.execute("alice", counted, counted, counted).get(2))
                .isEqualTo(refused(Rejection.TOO_MANY_SCHEDULES));
        scenario.one(cancelSchedule("alice", "", 1));
        assertThat(scenario.execute("alice", counted, weighed)).hasOnlyElementsOfType(RequestResult.Scheduled.class);
        assertThat(scenario.executeOne("alice", weighed)).isEqualTo(refused(Rejection.SCHEDULE_BYTES_FULL));
        scenario.tickAfter(100);
        assertThat(scenario.execute("alice", counted, weighed)).hasOnlyElementsOfType(RequestResult.Scheduled.class);
    }

    @Test
    void aRetryOrARepeatedKeyGetsTheFirstSchedule() {
        Request request = delayed(send("bob", "once", TTL_MS), 100);
        Command keyed = TokenCommands.submitOnce(TokenCommands.byKey("alice"), "bob", 1, "once", request);
        Command inSession = scenario.next("alice", request, request);
        List<Outcome> first = scenario.apply(keyed, inSession).outcomes();

        assertThat(scenario.apply(keyed, inSession).outcomes()).isEqualTo(first);
        scenario.tickAfter(100);
        assertThat(scenario.apply(keyed, inSession).outcomes())
                .containsExactly(
                        new Outcome.Executed(new RequestResult.Scheduled(
                                "alice~bob", 1, stored(1).dueAtMs(), 1, State.SENT, 1, Optional.empty())),
                        first.get(1));
        scenario.tickAfter(100);
        assertThat(scenario.bodies("bob")).hasSize(3);
    }

    @Test
    void permissionsAndLimitsAreCheckedAtAcceptanceAndAgainAtRelease() {
        scenario.execute("carol", Commands.createGroup("team"));
        assertThat(scenario.executeOne("alice", delayed(send("team", "x", TTL_MS), 100)))
                .isEqualTo(refused(Rejection.NOT_A_MEMBER));
        scenario.execute("alice", Commands.joinGroup("team"));
        schedule(send("team", "x", TTL_MS), 100);
        toBob("x", 100);
        schedule(Commands.limited(send("carol", "x", TTL_MS), 1, 0), 100);

        scenario.execute("alice", Commands.leaveGroup("team"), send("carol", "fills the inbox", TTL_MS));
        scenario.execute("bob", Commands.setBlocked("alice", true));
        scenario.tickAfter(100);

        assertThat(scenario.notices("alice"))
                .containsExactly(
                        new Notice.Released(1, 0, Optional.of(Rejection.NOT_A_MEMBER)),
                        new Notice.Released(2, 0, Optional.of(Rejection.UNKNOWN_NAME)),
                        new Notice.Released(3, 0, Optional.of(Rejection.INBOX_FULL)));
        assertThat(stored(1).state()).isEqualTo(State.FAILED);
        assertThat(scenario.bodies("bob")).isEmpty();
        assertThat(scenario.bodies("carol")).containsExactly("fills the inbox");
    }

    @Test
    void theRecipientsAreTheMembersAtRelease() {
        scenario.execute("alice", Commands.createGroup("team"));
        scenario.execute("bob", Commands.joinGroup("team"));
        schedule(send("team", "hello", TTL_MS), 100);
        scenario.execute("bob", Commands.leaveGroup("team"));
        scenario.execute("carol", Commands.joinGroup("team"));
        scenario.tickAfter(100);

        assertThat(scenario.bodies("bob")).isEmpty();
        assertThat(scenario.bodies("carol")).containsExactly("hello");
    }

    @Test
    void theTimeToLiveCountsFromTheDueTime() {
        long dueAtMs = schedule(send("bob", "in time", 1_000), 5_000).dueAtMs();
        schedule(send("bob", "too late", 300), 5_000);
        tickAt(dueAtMs + 400);

        assertThat(scenario.bodies("bob")).containsExactly("in time");
        assertThat(scenario.view()
                        .trace("alice~bob", 1, false, "", 1)
                        .orElseThrow()
                        .expiresAtMs())
                .isEqualTo(dueAtMs + 1_000);
        assertThat(stored(2).failure()).contains(Rejection.SCHEDULE_EXPIRED);
    }

    @Test
    void onlyTheSenderCancelsAndALateCancellationNamesTheMessage() {
        toBob("cancelled", 100);
        toBob("sent", 100);
        Outcome unknown = new Outcome.Refused(Rejection.UNKNOWN_SCHEDULE);
        assertThat(scenario.one(cancelSchedule("bob", "", 1))).isEqualTo(unknown);
        assertThat(scenario.one(cancelSchedule("alice", "alice~carol", 1))).isEqualTo(unknown);

        scenario.timeMs += 200;
        List<Outcome> outcomes = scenario.apply(
                        cancelSchedule("alice", "alice~bob", 1),
                        Commands.tick(Scenario.RETENTION_MS, TTL_MS, 1_000),
                        cancelSchedule("alice", "", 1),
                        cancelSchedule("alice", "", 2))
                .outcomes();

        assertThat(((Outcome.ScheduleEnded) outcomes.get(0)).schedule().state()).isEqualTo(State.CANCELLED);
        assertThat(outcomes.get(2)).isEqualTo(outcomes.get(0));
        ScheduleView.Schedule late = ((Outcome.ScheduleEnded) outcomes.get(3)).schedule();
        assertThat(late.state()).isEqualTo(State.SENT);
        assertThat(late.sequence()).isEqualTo(1);
        assertThat(scenario.bodies("bob")).containsExactly("sent");

        scenario.tickAfter(Scenario.RETENTION_MS);
        assertThat(scenario.rows())
                .containsEntry(ColumnFamily.SCHEDULES, 0)
                .containsEntry(ColumnFamily.SCHEDULE_INDEX, 0);
    }

    @Test
    void listsArePagedByConversationAndDueTime() {
        schedule(send("carol", "x", TTL_MS), 100);
        toBob("x", 900);
        toBob("x", 500);
        toBob("x", 700);
        scenario.one(cancelSchedule("alice", "", 4));

        ScheduleView.SchedulePage first = scenario.view().schedules().schedules("alice", "", ByteString.EMPTY, 2);
        ScheduleView.SchedulePage second = scenario.view().schedules().schedules("alice", "", first.next(), 2);
        assertThat(first.schedules()).extracting(ScheduleView.Schedule::id).containsExactly(3L, 2L);
        assertThat(second.schedules()).extracting(ScheduleView.Schedule::id).containsExactly(1L);
        assertThat(second.next()).isEmpty();
        assertThat(scenario.view()
                        .schedules()
                        .schedules("alice", "alice~carol", ByteString.EMPTY, 9)
                        .schedules())
                .isEqualTo(second.schedules());
        assertThat(scenario.view()
                        .schedules()
                        .schedules("bob", "alice~bob", ByteString.EMPTY, 9)
                        .schedules())
                .isEmpty();
    }

    @Test
    void aBacklogIsReleasedInBoundedTicksAcrossARestart() {
        List<String> bodies =
                IntStream.range(0, 300).mapToObj(Integer::toString).toList();
        scenario.execute(
                "alice",
                delayed(
                        Commands.joined(bodies.stream()
                                        .map(body -> send("bob", body, TTL_MS))
                                        .toList())
                                .orElseThrow(),
                        100));
        scenario.timeMs += 1_000;
        Command tick = Commands.tick(Scenario.RETENTION_MS, TTL_MS, 300);

        assertThat(scenario.one(tick)).isEqualTo(new Outcome.Ticked(true));
        assertThat(scenario.bodies("bob")).hasSizeBetween(10, 50);
        assertThat(scenario.view().schedules().overdueMs()).isEqualTo(901);
        scenario.restart();
        for (int ticks = 0; ticks < 30; ticks++) {
            scenario.one(tick);
        }

        assertThat(scenario.bodies("bob")).isEqualTo(bodies);
        assertThat(scenario.view().schedules().overdueMs()).isZero();
    }

    @Test
    void aReleaseWaitsIfOtherSendsExhaustTheFanOutOfItsEntry() {
        scenario.execute("alice", Commands.createGroup("one"), Commands.createGroup("two"));
        for (int i = 0; i < 500; i++) {
            scenario.peers("p" + i).execute("p" + i, Commands.joinGroup("one"), Commands.joinGroup("two"));
        }
        schedule(send("one", "scheduled", TTL_MS), 0);
        Request[] burst = IntStream.range(0, 1_010)
                .mapToObj(i -> send(i % 2 == 0 ? "one" : "two", "x", TTL_MS))
                .toArray(Request[]::new);

        Outcome sends = scenario.apply(scenario.next("alice", burst), Commands.tick(Scenario.RETENTION_MS, TTL_MS, 300))
                .outcomes()
                .get(0);
        assertThat(Scenario.results(sends)).endsWith(refused(Rejection.FANOUT_LIMITED));
        scenario.tick();

        assertThat(stored(1).state()).isEqualTo(State.SENT);
    }
}
