package io.peerlink.statemachine;

import static io.peerlink.statemachine.QueueCommands.changeDead;
import static io.peerlink.statemachine.QueueCommands.jobs;
import static io.peerlink.statemachine.QueueCommands.lease;
import static io.peerlink.statemachine.QueueCommands.result;
import static io.peerlink.statemachine.QueueCommands.settle;
import static io.peerlink.statemachine.Scenario.refused;
import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.log.v1.Command;
import io.peerlink.log.v1.QueueCommand.Action;
import io.peerlink.log.v1.Request;
import io.peerlink.statemachine.Outcome.RequestResult;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The rules of queues that {@link QueueModelTest} does not reach: access, limits and large amounts. */
@ExtendWith(ScenarioExtension.class)
final class QueueTest {
    private static final long TTL_MS = 1_000_000;

    private final Scenario scenario;

    QueueTest(Scenario scenario) {
        this.scenario = scenario;
    }

    @BeforeEach
    void createQueue() {
        scenario.peers("boss", "w1", "other");
        scenario.execute("boss", QueueCommands.create("jobs", 2, 500, 100));
        scenario.execute("w1", Commands.joinGroup("jobs"));
    }

    @Test
    void onlyMembersSendAndWorkAndOnlyAdminsChangeDeadLetters() {
        scenario.execute("other", Commands.createGroup("team"));

        assertThat(scenario.executeOne("other", jobs("jobs", 1, TTL_MS))).isEqualTo(refused(Rejection.NOT_A_MEMBER));
        assertThat(scenario.one(lease("other", "jobs", 1, 1))).isEqualTo(new Outcome.Refused(Rejection.NOT_A_MEMBER));
        assertThat(scenario.one(lease("other", "team", 1, 1))).isEqualTo(new Outcome.Refused(Rejection.NOT_A_QUEUE));
        assertThat(scenario.one(lease("other", "none", 1, 1))).isEqualTo(new Outcome.Refused(Rejection.UNKNOWN_NAME));
        assertThat(scenario.one(changeDead("w1", "jobs", 1, 9, true)))
                .isEqualTo(new Outcome.Refused(Rejection.ROLE_TOO_LOW));
        assertThat(scenario.executeOne("other", Commands.createGroup("jobs"))).isEqualTo(refused(Rejection.NAME_TAKEN));
        assertThat(scenario.view().groupsOf("w1", "", 10)).isEmpty();
        assertThat(scenario.view().queues().of("w1", "", 10))
                .extracting(QueueView.Summary::name)
                .containsExactly("jobs");
    }

    @Test
    void operatorChangesDeadLettersButCannotLeaseJobs() {
        scenario.execute("boss", jobs("jobs", 2, TTL_MS));
        scenario.one(lease("w1", "jobs", 7, 1));
        scenario.one(settle("w1", "jobs", 7, result(Action.REJECT, 1, 1)));

        assertThat(scenario.one(byOperator(changeDead("", "jobs", 1, 9, true))))
                .isEqualTo(new Outcome.DeadLettersChanged(1, 0));
        assertThat(scenario.one(byOperator(lease("", "jobs", 8, 1)))).isInstanceOf(Outcome.Refused.class);
    }

    private static Command byOperator(Command command) {
        Command.Builder changed = command.toBuilder();
        changed.getQueueCommandBuilder().clearCaller().setOperator("olive");
        return changed.build();
    }

    @Test
    void anotherWorkerCannotSettleWithTheSameLeaseId() {
        scenario.execute("boss", jobs("jobs", 1, TTL_MS));
        scenario.one(lease("w1", "jobs", 7, 1));

        assertThat(scenario.one(settle("boss", "jobs", 7, result(Action.CONFIRM, 1, 1))))
                .isEqualTo(new Outcome.JobsSettled(List.of(1L)));
        assertThat(scenario.view().status("other", "jobs", 1, false, "", 10)).isEmpty();
    }

    @Test
    void aRemovedWorkerCanConfirmButNotExtend() {
        scenario.execute("boss", jobs("jobs", 1, TTL_MS));
        scenario.one(lease("w1", "jobs", 7, 1));
        scenario.execute("boss", Commands.remove("jobs", "w1", true));

        assertThat(scenario.one(QueueCommands.extend("w1", "jobs", 7)))
                .isEqualTo(new Outcome.Refused(Rejection.NOT_A_MEMBER));
        assertThat(scenario.one(settle("w1", "jobs", 7, result(Action.CONFIRM, 1, 1))))
                .isEqualTo(new Outcome.JobsSettled(List.of()));
        assertThat(scenario.receipts("boss")).containsExactly("DELIVERED w1 jobs 1..1");
    }

    @Test
    void deadLettersCountTowardsTheLimitUntilTheyArePurged() {
        Request limited = Commands.limited(jobs("jobs", 1, TTL_MS), 2, 0);
        scenario.execute("boss", limited, limited);
        scenario.apply(lease("w1", "jobs", 7, 2), settle("w1", "jobs", 7, result(Action.REJECT, 1, 2)));

        assertThat(scenario.executeOne("boss", limited)).isEqualTo(refused(Rejection.QUEUE_FULL));
        assertThat(scenario.executeOne("boss", Commands.limited(limited, 0, 6)))
                .isEqualTo(refused(Rejection.QUEUE_BYTES_FULL));
        scenario.one(changeDead("boss", "jobs", 1, 1, true));
        assertThat(scenario.executeOne("boss", limited)).isInstanceOf(RequestResult.Sent.class);
    }

    @Test
    void aLeaseEndsAfterAboutOneMebibyte() {
        scenario.apply(TokenCommands.submit(
                TokenCommands.byKey("boss"),
                Commands.joined(Collections.nCopies(20, Commands.send("jobs", "x".repeat(200_000), TTL_MS)))
                        .orElseThrow()));

        assertThat(((Outcome.Leased) scenario.one(lease("w1", "jobs", 7, 100))).jobs())
                .containsExactly(new Outcome.LeasedRange(1, 5, 1));
    }

    @Test
    void theStatusRecordsTheRetriesOfADeadLetter() {
        scenario.execute("boss", jobs("jobs", 1, TTL_MS));

        scenario.format = Formats.QUEUES_AND_CHAT;
        rejectAndRetry(1);
        scenario.format = Formats.APPLICATIONS;
        long second = rejectAndRetry(2);
        long third = rejectAndRetry(3);

        QueueView.Job job = scenario.view()
                .status("boss", "jobs", 1, false, "", 10)
                .flatMap(StateView.MessageStatus::job)
                .orElseThrow();
        assertThat(job.history()).map(QueueView.Attempt::retriedAtMs).containsExactly(0L, second, third);
        assertThat(job.earlierAttempts()).isEqualTo(2);
        assertThat(job.attempts()).isZero();
    }

    /** Returns the time of the retry. */
    private long rejectAndRetry(long leaseId) {
        scenario.apply(lease("w1", "jobs", leaseId, 1), settle("w1", "jobs", leaseId, result(Action.REJECT, 1, 1)));
        scenario.timeMs += 10;
        scenario.apply(changeDead("boss", "jobs", 1, 1, false));
        return scenario.view().clockMs();
    }

    @Test
    void manyDeadLettersAreRetriedInBatches() {
        scenario.execute(
                "boss", Collections.nCopies(700, jobs("jobs", 1, TTL_MS)).toArray(Request[]::new));
        scenario.apply(lease("w1", "jobs", 7, 700), settle("w1", "jobs", 7, result(Action.REJECT, 0, 0)));

        assertThat(scenario.one(changeDead("boss", "jobs", 0, 1_000, false)))
                .isEqualTo(new Outcome.DeadLettersChanged(500, 501));
        assertThat(scenario.one(changeDead("boss", "jobs", 501, 1_000, false)))
                .isEqualTo(new Outcome.DeadLettersChanged(200, 0));
        assertThat(scenario.view().queues().summary("jobs").orElseThrow().counts())
                .isEqualTo(new QueueView.Counts(700, 0, 0, 0));
    }

    @Test
    void aLargeDeletedQueueFailsItsJobsOverSeveralTicks() {
        scenario.execute(
                "boss", Collections.nCopies(900, jobs("jobs", 1, TTL_MS)).toArray(Request[]::new));
        scenario.execute("boss", Commands.delete("jobs"));

        scenario.tick();
        assertThat(scenario.receipts("boss")).hasSizeBetween(1, 899);
        scenario.tick();
        assertThat(scenario.receipts("boss")).hasSize(900).allMatch(receipt -> receipt.startsWith("FAILED jobs jobs "));
    }

    @Test
    void workersAreWokenWhenAJobArrivesAndWhenItsBackoffEnds() {
        assertThat(scenario.apply(scenario.next("boss", jobs("jobs", 1, TTL_MS)))
                        .effects())
                .contains(new Effect.JobsAvailable("jobs", 1));
        assertThat(scenario.apply(lease("w1", "jobs", 7, 1), settle("w1", "jobs", 7, result(Action.RELEASE, 1, 1)))
                        .effects())
                .containsExactly(new Effect.JobsAvailable("jobs", 0));

        scenario.timeMs += 100;
        assertThat(scenario.apply(Commands.tick(TTL_MS, TTL_MS, 100)).effects())
                .containsExactly(new Effect.JobsAvailable("jobs", 1));
    }

    @Test
    void earlierFormatRejectsQueues(Scenario old) {
        old.format = Formats.TOKENS_AND_HEADERS;

        assertThat(old.peers("boss").executeOne("boss", QueueCommands.create("jobs", 2, 500, 100)))
                .isEqualTo(refused(Rejection.BAD_REQUEST));
    }
}
