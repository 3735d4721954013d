package io.peerlink.server.edge.query;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.RejectedExecutionException;
import org.junit.jupiter.api.Test;

final class FairExecutorTest {
    private static final int QUEUE_MAX = 6;

    private final ArrayDeque<Runnable> queue = new ArrayDeque<>();
    private final List<String> done = new ArrayList<>();
    private final FairExecutor executor = new FairExecutor(this::offer);

    private void offer(Runnable task) {
        if (queue.size() == QUEUE_MAX) {
            throw new RejectedExecutionException("full");
        }
        queue.add(task);
    }

    private void submit(String peer, int number) {
        executor.execute(peer, () -> done.add(peer + number));
    }

    @Test
    void floodingPeerDelaysOnlyItsOwnTasks() {
        for (int i = 1; i <= 4; i++) {
            submit("flood", i);
        }
        submit("bob", 1);
        queue.remove().run();
        submit("carol", 1);
        queue.forEach(Runnable::run);

        assertThat(done).containsExactly("flood1", "bob1", "flood2", "carol1", "flood3", "flood4");
    }

    @Test
    void rejectedTaskIsNotQueued() {
        for (int i = 1; i <= QUEUE_MAX; i++) {
            submit("flood", i);
        }
        assertThatThrownBy(() -> submit("bob", 1)).isInstanceOf(RejectedExecutionException.class);
        queue.forEach(Runnable::run);

        assertThat(done).hasSize(QUEUE_MAX).allMatch(task -> task.startsWith("flood"));
    }
}
