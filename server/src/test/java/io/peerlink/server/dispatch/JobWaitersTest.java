package io.peerlink.server.dispatch;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class JobWaitersTest {
    private final JobWaiters waiters = new JobWaiters(Runnable::run);
    private final List<String> attempts = new ArrayList<>();

    @Test
    void wakesOnlyEnoughWorkersForAvailableJobs() {
        join("a", 1).park();
        join("b", 5).park();
        join("c", 1).park();

        waiters.available("other", 9);
        waiters.available("jobs", 3);

        assertThat(attempts).containsExactly("a", "b");
    }

    @Test
    void aJobThatArrivesDuringAnAttemptStartsAnotherOne() {
        JobWaiters.Waiter waiter = join("a", 1);

        waiters.available("jobs", 1);
        waiter.park();
        waiter.park();

        assertThat(attempts).containsExactly("a");
        assertThat(waiter.unpark()).isTrue();
    }

    @Test
    void failureOfWokenWorkerWakesNextOne() {
        JobWaiters.Waiter first = join("a", 1);
        JobWaiters.Waiter second = join("b", 1);
        first.park();
        second.park();

        waiters.available("jobs", 1);
        first.leave(false);
        second.leave(false);

        assertThat(attempts).containsExactly("a", "b");
        assertThat(waiters.queues()).isEmpty();
    }

    @Test
    void leavesAJobToAnEarlierWorkerOfAnotherRouterUntilThatOneLeaves() {
        waiters.reported("jobs", "n2", List.of(new JobWaiters.Place(7, "n2", 1)), 7);
        join("a", 1).park();

        waiters.available("jobs", 1);
        join("newcomer", 1).start();
        assertThat(attempts).isEmpty();
        waiters.reported("jobs", "n2", List.of(), 7);

        assertThat(attempts).containsExactly("a", "newcomer");
    }

    @Test
    void aWorkerThatLosesAJobKeepsItsPlace() {
        JobWaiters.Waiter first = join("a", 1);
        first.park();
        join("b", 1).park();

        waiters.available("jobs", 1);
        first.park();
        waiters.available("jobs", 1);

        assertThat(attempts).containsExactly("a", "a");
    }

    private JobWaiters.Waiter join(String name, int jobsMax) {
        return waiters.join("jobs", jobsMax, () -> attempts.add(name));
    }
}
