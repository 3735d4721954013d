package io.peerlink.statemachine;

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
import io.peerlink.statemachine.store.ColumnFamily;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests lease timeouts for prefetched jobs, after an outage, and with a late reply. */
@ExtendWith(ScenarioExtension.class)
final class LeaseTimeoutTest {
    private static final long TTL_MS = 10_000_000;
    private static final long LEASE_MS = 6_000;

    private final Scenario scenario;
    private long leaseId;

    LeaseTimeoutTest(Scenario scenario) {
        this.scenario = scenario;
    }

    private void queueOf(int count, int maxAttempts) {
        scenario.peers("boss", "w1", "w2");
        scenario.execute("boss", QueueCommands.create("jobs", maxAttempts, LEASE_MS, 100), jobs("jobs", count, TTL_MS));
        scenario.execute("w1", Commands.joinGroup("jobs"));
        scenario.execute("w2", Commands.joinGroup("jobs"));
    }

    private QueueView.Counts counts() {
        return scenario.view().queues().summary("jobs").orElseThrow().counts();
    }

    /** A worker prefetches every job and runs them in order, until one crashes it. Returns the jobs that crashed it. */
    private List<Long> workUntilDone(Set<Long> crashing) {
        List<Long> crashes = new ArrayList<>();
        while (counts().ready() > 0) {
            List<long[]> held = new ArrayList<>();
            while (counts().ready() > 0) {
                long id = ++leaseId;
                ((Outcome.Leased) scenario.one(lease("w1", "jobs", id, 500)))
                        .jobs()
                        .forEach(range -> LongStream.rangeClosed(range.first(), range.last())
                                .forEach(job -> held.add(new long[] {id, job})));
            }
            for (long[] job : held) {
                if (crashing.contains(job[1])) {
                    crashes.add(job[1]);
                    break;
                }
                scenario.one(settle("w1", "jobs", job[0], result(Action.CONFIRM, job[1], 1)));
            }
            scenario.tickAfter(LEASE_MS);
        }
        return crashes;
    }

    private List<Long> deadLetters() {
        return scenario.view().queues().deadLetters("jobs", 0, 100).letters().stream()
                .map(letter -> letter.job().firstSequence())
                .toList();
    }

    @Test
    void onlyTheJobsThatCrashAPrefetchingWorkerFail() {
        queueOf(21, 1);

        assertThat(workUntilDone(Set.of(1L, 9L))).containsExactly(1L, 1L, 9L);

        assertThat(deadLetters()).containsExactly(1L, 9L);
        assertThat(scenario.view()
                        .queues()
                        .summary("jobs")
                        .orElseThrow()
                        .totals()
                        .confirmed())
                .isEqualTo(19);
    }

    @Test
    void atMostTenTimeoutsOfAJobAreUncounted() {
        queueOf(12, 1);

        workUntilDone(Set.of(1L, 2L, 3L, 4L, 5L, 6L, 7L, 8L, 9L, 10L));

        assertThat(deadLetters()).hasSize(12);
    }

    @Test
    void retryingADeadLetterResetsItsUncountedTimeouts() {
        queueOf(12, 1);
        workUntilDone(Set.of(1L, 2L, 3L, 4L, 5L, 6L, 7L, 8L, 9L, 10L));
        scenario.one(QueueCommands.changeDead("boss", "jobs", 10, 12, false));

        workUntilDone(Set.of(10L));

        assertThat(deadLetters()).hasSize(10).doesNotContain(11L, 12L);
    }

    @Test
    void everyTimeoutCountsForAWorkerWithoutPrefetch() {
        queueOf(5, 1);
        Command.Builder allAtOnce = lease("w1", "jobs", 1, 3).toBuilder();
        allAtOnce.getQueueCommandBuilder().getLeaseBuilder().setNoPrefetch(true);
        scenario.apply(allAtOnce.build(), lease("w2", "jobs", 2, 1), lease("w2", "jobs", 3, 1));

        scenario.tickAfter(LEASE_MS);

        assertThat(deadLetters()).hasSize(5);
    }

    private void tick(long proposedAtMs, long servingSinceMs) {
        Command.Builder tick = Commands.tick(TTL_MS, TTL_MS, 1_000).toBuilder();
        tick.getTickBuilder().setProposedAtMs(proposedAtMs).setServingSinceMs(servingSinceMs);
        scenario.apply(tick.build());
    }

    @Test
    void leasesFromBeforeAnOutageGetTenSeconds() {
        queueOf(3, 1);
        scenario.apply(lease("w1", "jobs", 1, 1), lease("w2", "jobs", 2, 1));
        long proposedMs = scenario.timeMs;
        scenario.timeMs += 60_000;
        long backMs = scenario.timeMs;

        tick(proposedMs, 0);
        tick(backMs, backMs);
        scenario.one(lease("w2", "jobs", 3, 1));
        scenario.timeMs = backMs + 9_900;
        tick(scenario.timeMs, backMs);

        assertThat(deadLetters()).containsExactly(3L);
        assertThat(scenario.one(settle("w1", "jobs", 1, result(Action.CONFIRM, 1, 1))))
                .isEqualTo(new Outcome.JobsSettled(List.of()));
        scenario.timeMs = backMs + 10_000;
        tick(scenario.timeMs, backMs);
        assertThat(deadLetters()).containsExactly(2L, 3L);
    }

    @Test
    void outagesPostponeALeaseThreeTimes() {
        queueOf(1, 1);
        scenario.one(lease("w1", "jobs", 1, 1));

        for (int outage = 1; outage <= 4; outage++) {
            assertThat(deadLetters()).isEmpty();
            scenario.timeMs += 60_000;
            tick(scenario.timeMs, scenario.timeMs);
        }

        assertThat(deadLetters()).containsExactly(1L);
    }

    private RequestResult reply(String worker, long job) {
        Request.Builder reply = Commands.send("boss", "done", TTL_MS).toBuilder();
        reply.getSendMessageBuilder().setReplyToConversation("jobs").setReplyToSequence(job);
        return scenario.executeOne(worker, reply.build());
    }

    @Test
    void aWorkerThatLostItsLeaseCannotReplyUntilItHoldsTheJobAgain() {
        queueOf(3, 2);
        scenario.apply(lease("w1", "jobs", 1, 1), lease("w1", "jobs", 2, 2));
        scenario.tickAfter(LEASE_MS);
        scenario.apply(lease("w2", "jobs", 3, 1), lease("w1", "jobs", 4, 1));

        assertThat(List.of(reply("w1", 1), reply("w1", 3))).containsOnly(refused(Rejection.LEASE_LOST));
        assertThat(List.of(reply("w2", 1), reply("w1", 2))).hasOnlyElementsOfType(RequestResult.Sent.class);
    }

    @Test
    void releasedFormatCountsEveryTimeoutAndAcceptsLateReplies() {
        scenario.format = Formats.QUEUES_AND_CHAT;
        queueOf(2, 2);
        scenario.one(lease("w1", "jobs", 1, 500));
        scenario.timeMs += 60_000;

        tick(scenario.timeMs, scenario.timeMs);

        assertThat(reply("w1", 1)).isInstanceOf(RequestResult.Sent.class);
        assertThat(((Outcome.Leased) scenario.one(lease("w2", "jobs", 2, 500))).jobs())
                .containsExactly(new Outcome.LeasedRange(1, 1, 2));
    }

    @Test
    void aSuspendedWorkerUsesNoAttempt() {
        queueOf(1, 1);
        scenario.users("shop", "user")
                .apply(
                        scenario.next("user", Commands.joinGroup("jobs")),
                        lease("user", "jobs", 1, 1),
                        BackEndCommands.grant("boss", "shop"),
                        BackEndCommands.suspend("boss", "shop", "user", true));

        scenario.tickAfter(LEASE_MS);

        assertThat(counts()).isEqualTo(new QueueView.Counts(1, 0, 0, 0));
    }

    @Test
    void aLateDuplicateOfAnEndedLeaseTakesNoJob() {
        queueOf(2, 1);
        scenario.apply(lease("w1", "jobs", 7, 1), settle("w1", "jobs", 7, result(Action.CONFIRM, 1, 1)));
        scenario.tickAfter(LEASE_MS);

        assertThat(((Outcome.Leased) scenario.one(lease("w1", "jobs", 7, 1))).jobs())
                .isEmpty();
        assertThat(counts().ready()).isOne();

        scenario.tickAfter(Duration.ofMinutes(5).toMillis());
        assertThat(scenario.rows()).containsEntry(ColumnFamily.ENDED_LEASES, 0);
        assertThat(((Outcome.Leased) scenario.one(lease("w1", "jobs", 7, 1))).jobs())
                .hasSize(1);
    }
}
