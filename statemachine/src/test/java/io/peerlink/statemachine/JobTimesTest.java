package io.peerlink.statemachine;

import static io.peerlink.statemachine.QueueCommands.jobs;
import static io.peerlink.statemachine.QueueCommands.lease;
import static io.peerlink.statemachine.QueueCommands.result;
import static io.peerlink.statemachine.QueueCommands.settle;
import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.log.v1.Command;
import io.peerlink.log.v1.QueueCommand.Action;
import io.peerlink.statemachine.QueueView.Durations;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** A queue's histograms of waiting and running times. */
@ExtendWith(ScenarioExtension.class)
final class JobTimesTest {
    private static final long DAY_MS = 86_400_000;
    private static final long LEASE_MS = 100_000;

    private final Scenario scenario;

    JobTimesTest(Scenario scenario) {
        this.scenario = scenario;
    }

    @Test
    void eachJobOfARowCountsAndABoundIsInclusive() {
        createWithJobs(3);
        after(1_000, lease("boss", "jobs", 1, 3));
        after(70_000, settle("boss", "jobs", 1, result(Action.CONFIRM, 1, 2)));
        // A repeated result and a returned job end no attempt.
        after(1, settle("boss", "jobs", 1, result(Action.CONFIRM, 1, 2)));
        after(1, settle("boss", "jobs", 1, result(Action.RETURN, 3, 1)));
        scenario.restart();

        assertThat(queue().waited()).isEqualTo(histogram(3_000, Map.of(1_000L, 3L)));
        assertThat(queue().ran()).isEqualTo(histogram(140_000, Map.of(120_000L, 2L)));
    }

    @Test
    void aRetryWaitsFromTheEndOfItsBackoffAndATimeoutEndsAnAttempt() {
        createWithJobs(1);
        after(7_200_000, lease("boss", "jobs", 1, 1));
        after(5, settle("boss", "jobs", 1, result(Action.RELEASE, 1, 1)));
        scenario.tickAfter(60_000);
        after(50, lease("boss", "jobs", 2, 1));
        scenario.tickAfter(LEASE_MS - 1);

        assertThat(queue().waited()).isEqualTo(histogram(7_200_050, Map.of(100L, 1L, Long.MAX_VALUE, 1L)));
        assertThat(queue().ran()).isEqualTo(histogram(5 + LEASE_MS, Map.of(10L, 1L, 120_000L, 1L)));
    }

    @Test
    void anOlderFormatRecordsNothing() {
        scenario.format = Formats.VERSION_0_4;
        createWithJobs(1);
        after(5, lease("boss", "jobs", 1, 1));
        after(5, settle("boss", "jobs", 1, result(Action.CONFIRM, 1, 1)));

        assertThat(queue().totals().confirmed()).isEqualTo(1);
        assertThat(List.of(queue().waited(), queue().ran())).containsOnly(histogram(0, Map.of()));
    }

    private void createWithJobs(int count) {
        scenario.peers("boss").execute("boss", QueueCommands.create("jobs", 5, LEASE_MS, 60_000));
        scenario.execute("boss", jobs("jobs", count, DAY_MS));
    }

    private void after(long ms, Command command) {
        scenario.timeMs += ms - 1;
        scenario.one(command);
    }

    private QueueView.Summary queue() {
        return scenario.view().queues().summary("jobs").orElseThrow();
    }

    private static Durations histogram(long sumMs, Map<Long, Long> countsByBound) {
        List<Long> bounds = new ArrayList<>(Durations.BOUNDS_MS);
        bounds.add(Long.MAX_VALUE);
        return new Durations(
                bounds.stream()
                        .map(bound -> countsByBound.getOrDefault(bound, 0L))
                        .toList(),
                sumMs);
    }
}
