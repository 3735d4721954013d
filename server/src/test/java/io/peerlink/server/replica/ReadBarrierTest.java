package io.peerlink.server.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.server.raft.AppliedWaiters;
import io.peerlink.server.raft.NotLeaderException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

final class ReadBarrierTest {
    private static final long LIMIT_NANOS = 100;

    private final AtomicLong now = new AtomicLong();
    private final List<CompletableFuture<Long>> requests = new ArrayList<>();
    private final AppliedWaiters replica = new AppliedWaiters();
    private final ReadBarrier barrier = new ReadBarrier(this::ask, replica::await, this::after, now::get);
    private final List<Runnable> timers = new ArrayList<>();

    private void after(long millis, Runnable task) {
        if (millis == 0) {
            task.run();
        } else {
            timers.add(task);
        }
    }

    private CompletableFuture<Long> ask() {
        requests.add(new CompletableFuture<>());
        return requests.get(requests.size() - 1);
    }

    @Test
    void callersShareTheNextRequestButNotTheOneInFlight() {
        var first = barrier.await();
        var later = List.of(barrier.await(), barrier.await());
        requests.get(0).complete(5L);
        assertThat(first).as("before the replica has the entry").isNotDone();

        replica.advance(9);
        assertThat(first).isCompleted();
        assertThat(later).noneMatch(CompletableFuture::isDone);

        requests.get(1).complete(9L);
        assertThat(later).allMatch(CompletableFuture::isDone);
        assertThat(requests).hasSize(2);
    }

    @Test
    void requestToAFormerLeaderNeitherBlocksNorAnswersLaterCallers() {
        replica.advance(9);
        var callers = List.of(barrier.await(), barrier.await());
        barrier.retry();
        requests.get(0).complete(5L);
        assertThat(callers).noneMatch(CompletableFuture::isDone);

        requests.get(1).complete(9L);
        assertThat(callers).allMatch(CompletableFuture::isDone);
    }

    @Test
    void repeatsARefusedRequestUntilTheLimit() {
        var caller = barrier.await();
        requests.get(0).completeExceptionally(new NotLeaderException(Optional.empty()));
        barrier.check(LIMIT_NANOS);
        assertThat(requests).hasSize(2);
        assertThat(caller).isNotDone();

        now.set(LIMIT_NANOS);
        barrier.check(LIMIT_NANOS);
        assertThat(caller).isCompletedExceptionally();
    }

    @Test
    void silenceOutlastsTheCallersThatTimedOut() {
        var timedOut = barrier.await();
        now.set(LIMIT_NANOS);
        barrier.check(LIMIT_NANOS);
        var next = barrier.await();
        assertThat(timedOut).isCompletedExceptionally();
        assertThat(barrier.silentNanos()).isEqualTo(LIMIT_NANOS);

        requests.get(1).complete(9L);
        assertThat(next).as("before the replica has the entry").isNotDone();
        assertThat(barrier.silentNanos()).isZero();
    }

    @Test
    void pipelinesRequestsToADistantLeader() {
        replica.advance(9);
        var measured = barrier.await();
        now.addAndGet(TimeUnit.MILLISECONDS.toNanos(80));
        requests.get(0).complete(9L);
        assertThat(measured).isCompleted();

        var first = barrier.await();
        var second = barrier.await();
        assertThat(requests).as("within the interval").hasSize(2);
        now.addAndGet(TimeUnit.MILLISECONDS.toNanos(10));
        timers.remove(0).run();
        now.addAndGet(TimeUnit.MILLISECONDS.toNanos(10));
        var third = barrier.await();
        assertThat(requests).hasSize(4);

        requests.get(1).completeExceptionally(new NotLeaderException(Optional.empty()));
        requests.get(2).complete(9L);
        assertThat(List.of(first, second)).allMatch(CompletableFuture::isDone);
        assertThat(third).as("it called after that request was sent").isNotDone();
        requests.get(3).complete(9L);
        assertThat(third).isCompleted();
    }
}
