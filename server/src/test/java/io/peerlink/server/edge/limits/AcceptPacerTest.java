package io.peerlink.server.edge.limits;

import static io.peerlink.server.edge.limits.AcceptPacer.STEP_CONNECTIONS;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.embedded.EmbeddedChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Each embedded channel stands for a thread that runs only when the test lets it. */
final class AcceptPacerTest {
    private final EmbeddedChannel acceptor = frozen();
    private final EmbeddedChannel loop = frozen();
    private final List<Boolean> accepting = new ArrayList<>();

    @Test
    void pausesAfterEachStepUntilAllItsLoopsHaveTurned() {
        AcceptPacer pacer = pacer(Runnable::run);
        EmbeddedChannel other = frozen();
        accept(pacer, loop, STEP_CONNECTIONS - 1);
        assertThat(accepting).isEmpty();

        accept(pacer, other, 1);
        run(loop);
        assertThat(accepting).containsExactly(false);
        run(other);
        assertThat(accepting).containsExactly(false, true);

        accept(pacer, loop, STEP_CONNECTIONS);
        run(loop);
        assertThat(accepting).containsExactly(false, true, false, true);
        assertThat(acceptor.runScheduledPendingTasks()).as("the next timer").isEqualTo(-1);
    }

    @Test
    void waitsForTheQueuedHandshakes() {
        EmbeddedChannel handshakes = frozen();
        accept(pacer(handshakes.eventLoop()), loop, STEP_CONNECTIONS);
        run(handshakes);
        run(loop);
        assertThat(accepting).containsExactly(false);

        run(handshakes);
        assertThat(accepting).containsExactly(false, true);
    }

    @Test
    void aStalledLoopPausesThePortForOneSecondAndDoesNotEndALaterPause() {
        AcceptPacer pacer = pacer(Runnable::run);
        accept(pacer, loop, STEP_CONNECTIONS);
        pass(999);
        assertThat(accepting).containsExactly(false);
        pass(1);
        assertThat(accepting).containsExactly(false, true);

        accept(pacer, frozen(), STEP_CONNECTIONS);
        run(loop);
        assertThat(accepting).containsExactly(false, true, false);
    }

    @Test
    void aFullHandshakeQueuePausesThePortForOneSecond() {
        AcceptPacer pacer = pacer(task -> {
            throw new RejectedExecutionException();
        });
        accept(pacer, loop, STEP_CONNECTIONS);
        run(loop);
        assertThat(accepting).containsExactly(false);

        pass(1_000);
        assertThat(accepting).containsExactly(false, true);
    }

    private AcceptPacer pacer(Executor handshakes) {
        return new AcceptPacer(acceptor.eventLoop(), accepting::add, handshakes);
    }

    private static void accept(AcceptPacer pacer, EmbeddedChannel thread, int connections) {
        for (int i = 0; i < connections; i++) {
            pacer.accepted(thread.eventLoop());
        }
    }

    private void run(EmbeddedChannel thread) {
        thread.runPendingTasks();
        acceptor.runPendingTasks();
    }

    private void pass(long millis) {
        acceptor.advanceTimeBy(millis, TimeUnit.MILLISECONDS);
        acceptor.runPendingTasks();
    }

    private static EmbeddedChannel frozen() {
        EmbeddedChannel channel = new EmbeddedChannel();
        channel.freezeTime();
        return channel;
    }
}
