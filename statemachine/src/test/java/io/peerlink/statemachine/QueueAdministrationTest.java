package io.peerlink.statemachine;

import static io.peerlink.statemachine.OutboxCommands.cancel;
import static io.peerlink.statemachine.QueueCommands.lease;
import static io.peerlink.statemachine.QueueCommands.pause;
import static io.peerlink.statemachine.QueueCommands.purgeWaiting;
import static io.peerlink.statemachine.QueueCommands.result;
import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.log.v1.QueueCommand;
import io.peerlink.log.v1.QueueCommand.Action;
import io.peerlink.log.v1.Request;
import io.peerlink.statemachine.QueueView.State;
import io.peerlink.statemachine.store.ColumnFamily;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests the cancellation of jobs, and how admins update, pause, list and purge a queue. */
@ExtendWith(ScenarioExtension.class)
final class QueueAdministrationTest {
    private static final long TTL_MS = 1_000_000;

    private final Scenario scenario;

    QueueAdministrationTest(Scenario scenario) {
        this.scenario = scenario.peers("boss", "w1", "other");
    }

    private void createQueue(int jobs) {
        scenario.execute("boss", QueueCommands.create("jobs", 2, 500, 100), QueueCommands.jobs("jobs", jobs, TTL_MS));
        scenario.execute("w1", Commands.joinGroup("jobs"));
    }

    private Outcome.Leased take(long id, int jobsMax) {
        return (Outcome.Leased) scenario.one(lease("w1", "jobs", id, jobsMax));
    }

    private void settle(long id, Action action, long job) {
        assertThat(scenario.one(QueueCommands.settle("w1", "jobs", id, result(action, job, 1))))
                .isEqualTo(new Outcome.JobsSettled(List.of()));
    }

    private State state(long job) {
        return scenario.view()
                .trace("jobs", job, false, "", 1)
                .orElseThrow()
                .job()
                .orElseThrow()
                .state();
    }

    private QueueView.Summary summary() {
        return scenario.view().queues().summary("jobs").orElseThrow();
    }

    /** Reads all pages, two jobs at a time. */
    private List<Long> listed(State state) {
        List<Long> jobs = new ArrayList<>();
        long after = 0;
        do {
            QueueView.JobPage page = scenario.view().queues().list("jobs", state, after, 2);
            page.jobs().forEach(job -> jobs.add(job.message().firstSequence()));
            after = page.nextAfter();
        } while (after > 0);
        return jobs;
    }

    @Test
    void aCancelledWaitingJobIsNeverLeased() {
        createQueue(4);
        take(1, 1);
        settle(1, Action.RELEASE, 1);
        assertThat(scenario.one(cancel("w1", "jobs", 3))).isEqualTo(new Outcome.Refused(Rejection.NOT_THE_SENDER));
        assertThat(scenario.one(cancel("other", "jobs", 3))).isEqualTo(new Outcome.Refused(Rejection.UNKNOWN_MESSAGE));
        scenario.apply(
                cancel("boss", "jobs", 1),
                OutboxCommands.command(OutboxCommands.withdrawal("", "jobs", 3).setOperator("olive")));
        scenario.tickAfter(200);

        assertThat(take(2, 10).jobs())
                .containsExactly(new Outcome.LeasedRange(2, 2, 1), new Outcome.LeasedRange(4, 4, 1));
        assertThat(scenario.receipts("boss")).containsExactly("CANCELLED jobs jobs 1..1", "CANCELLED jobs jobs 3..3");
        assertThat(summary().totals().cancelled()).isEqualTo(2);
    }

    @Test
    void onlyAConfirmationCountsAfterALeasedJobIsCancelled() {
        createQueue(5);
        take(1, 5);
        for (long job = 1; job <= 5; job++) {
            assertThat(scenario.one(cancel("boss", "jobs", job))).isEqualTo(new Outcome.Withdrawn(1, "w1"));
        }
        assertThat(scenario.receipts("boss")).isEmpty();
        assertThat(((Outcome.LeaseExtended) scenario.one(QueueCommands.extend("w1", "jobs", 1))).cancelled())
                .containsExactly(1L, 2L, 3L, 4L, 5L);
        assertThat(take(1, 5).jobs()).as("a repeated lease request").isEmpty();

        settle(1, Action.CONFIRM, 1);
        settle(1, Action.RELEASE, 2);
        settle(1, Action.REJECT, 3);
        settle(1, Action.RETURN, 4);
        scenario.tickAfter(1_000);

        assertThat(state(1)).isEqualTo(State.CONFIRMED);
        assertThat(LongStream.rangeClosed(2, 5).mapToObj(this::state)).containsOnly(State.CANCELLED);
        assertThat(scenario.receipts("boss")).hasSize(5);
        assertThat(summary().counts()).isEqualTo(new QueueView.Counts(0, 0, 0, 0));
        scenario.tickAfter(Scenario.RETENTION_MS);
        assertThat(scenario.rows()).containsEntry(ColumnFamily.JOBS, 0).containsEntry(ColumnFamily.JOB_INDEX, 0);
    }

    @Test
    void cancellingADeadLetterPurgesIt() {
        createQueue(1);
        take(1, 1);
        settle(1, Action.REJECT, 1);
        scenario.one(OutboxCommands.retract("boss", "jobs", 1));

        assertThat(state(1)).isEqualTo(State.FAILED);
        assertThat(scenario.one(QueueCommands.changeDead("boss", "jobs", 1, 1, false)))
                .isEqualTo(new Outcome.DeadLettersChanged(0, 0));
        assertThat(scenario.receipts("boss")).containsExactly("FAILED w1 jobs 1..1");
        assertThat(scenario.view()
                        .queues()
                        .jobs("jobs", List.of(new Outcome.LeasedRange(1, 1, 1)))
                        .get(0)
                        .bodyBytes())
                .isZero();
    }

    @Test
    void anUpdateChangesOnlyTheGivenSettingsAndLaterLeases() {
        createQueue(2);
        take(1, 1);
        scenario.one(QueueCommands.update(
                "boss", "jobs", QueueCommand.Update.newBuilder().setLeaseMs(9_000)));

        assertThat(summary().settings()).isEqualTo(new QueueView.Settings(2, 9_000, 100));
        assertThat(scenario.one(QueueCommands.extend("w1", "jobs", 1)))
                .isEqualTo(new Outcome.LeaseExtended(scenario.timeMs + 500));
        assertThat(take(2, 1).leaseMs()).isEqualTo(9_000);
    }

    @Test
    void aPausedQueueAcceptsJobsAndLeasesNone() {
        createQueue(1);
        assertThat(scenario.one(pause("w1", "jobs", true))).isEqualTo(new Outcome.Refused(Rejection.ROLE_TOO_LOW));
        scenario.one(pause("boss", "jobs", true));

        assertThat(scenario.apply(scenario.next("boss", QueueCommands.jobs("jobs", 1, TTL_MS)))
                        .effects())
                .isEmpty();
        assertThat(take(1, 5).jobs()).isEmpty();
        assertThat(scenario.apply(pause("boss", "jobs", false)).effects())
                .containsExactly(new Effect.JobsAvailable("jobs", 2));
        assertThat(take(2, 5).jobs()).extracting(Outcome.LeasedRange::first).containsExactly(1L, 2L);
    }

    @Test
    void listsFollowTheStatesAndAPurgeCancelsOnlyWaitingJobs() {
        createQueue(9);
        take(1, 5);
        settle(1, Action.RETURN, 1);
        settle(1, Action.RELEASE, 2);
        scenario.one(cancel("boss", "jobs", 7));
        assertThat(listed(State.READY)).containsExactly(1L, 6L, 8L, 9L);
        assertThat(listed(State.DELAYED)).containsExactly(2L);
        assertThat(listed(State.LEASED)).containsExactly(3L, 4L, 5L);

        assertThat(scenario.one(purgeWaiting("w1", "jobs", 0))).isEqualTo(new Outcome.Refused(Rejection.ROLE_TOO_LOW));
        assertThat(scenario.one(purgeWaiting("boss", "jobs", 8))).isEqualTo(new Outcome.JobsPurged(4, 0));

        assertThat(listed(State.READY)).containsExactly(9L);
        assertThat(summary().counts()).isEqualTo(new QueueView.Counts(1, 0, 3, 0));
        assertThat(take(2, 5).jobs()).containsExactly(new Outcome.LeasedRange(9, 9, 1));
    }

    @Test
    void aLargePurgeContinuesAndSparesLaterJobs() {
        createQueue(1);
        scenario.execute(
                "boss",
                IntStream.range(0, 699)
                        .mapToObj(i -> Commands.send("jobs", "job", TTL_MS + i))
                        .toArray(Request[]::new));

        assertThat(scenario.one(purgeWaiting("boss", "jobs", 0))).isEqualTo(new Outcome.JobsPurged(500, 700));
        scenario.execute("boss", QueueCommands.jobs("jobs", 1, TTL_MS));
        assertThat(scenario.one(purgeWaiting("boss", "jobs", 700))).isEqualTo(new Outcome.JobsPurged(200, 0));
        assertThat(listed(State.READY)).containsExactly(701L);
    }

    @Test
    void anEntryOfAnOlderFormatRefusesTheNewCommands(Scenario old) {
        old.format = Formats.QUEUES_AND_CHAT;
        old.peers("boss")
                .execute("boss", QueueCommands.create("jobs", 2, 500, 100), QueueCommands.jobs("jobs", 1, TTL_MS));

        assertThat(old.apply(
                                pause("boss", "jobs", true),
                                purgeWaiting("boss", "jobs", 0),
                                cancel("boss", "jobs", 1),
                                OutboxCommands.eraseSelf("boss"))
                        .outcomes())
                .containsOnly(new Outcome.Refused(Rejection.BAD_REQUEST));
    }
}
