package io.peerlink.server.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.server.raft.AppliedWaiters;
import io.peerlink.server.raft.NotLeaderException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

final class ReadBarrierTest {
    private static final long LIMIT_NANOS = 100;

    private final AtomicLong now = new AtomicLong();
    private final List<CompletableFuture<Long>> requests = new ArrayList<>();
    private final AppliedWaiters replica = new AppliedWaiters();
    private final ReadBarrier barrier = new ReadBarrier(this::ask, replica::await, Runnable::run, now::get);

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
}
