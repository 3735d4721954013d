package io.peerlink.server.edge.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.peerlink.protocol.v1.ErrorCode;
import io.peerlink.server.dispatch.JobWaiters;
import io.peerlink.server.edge.protocol.RouterException;
import io.peerlink.statemachine.Outcome;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Ends a poll while its first attempt is in the log. */
final class JobPollTest {
    private final RouterException drained = new RouterException(ErrorCode.NOT_LEADER, "drained", "");

    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private final CompletableFuture<Outcome.Leased> attempt = new CompletableFuture<>();
    private final CompletableFuture<Outcome.Leased> result = new CompletableFuture<>();
    private final JobPoll poll = new JobPoll(new JobWaiters(Runnable::run), "jobs", 1, () -> attempt, result);

    @BeforeEach
    void start() {
        poll.start(timer, 60_000);
    }

    @AfterEach
    void stopTimer() {
        timer.shutdownNow();
    }

    @Test
    void aDrainDoesNotHideALeaseThatTheAttemptGets() {
        Outcome.Leased lease = new Outcome.Leased(true, List.of(new Outcome.LeasedRange(1, 1, 1)), 1, 1, 1, false);

        poll.end(drained);
        attempt.complete(lease);

        assertThat(result).isCompletedWithValue(lease);
    }

    @Test
    void aDrainSendsTheWorkerAwayAfterAnEmptyAttempt() {
        poll.end(drained);
        attempt.complete(new Outcome.Leased(false, List.of(), 0, 1, 1, false));

        assertThatThrownBy(() -> result.getNow(null)).hasCause(drained);
    }

    @Test
    void aRevocationDoesNotWaitForTheAttempt() {
        poll.end(new RouterException(ErrorCode.BAD_TOKEN, "revoked", ""));

        assertThat(result).isCompletedExceptionally();
    }
}
