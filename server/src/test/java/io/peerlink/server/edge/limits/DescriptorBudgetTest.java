package io.peerlink.server.edge.limits;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class DescriptorBudgetTest {
    private final List<DescriptorBudget.Connection> open = new ArrayList<>();
    private final List<Integer> disconnected = new ArrayList<>();
    private int others = 300;
    private long now;
    private final DescriptorBudget budget = new DescriptorBudget(1_000, 200, () -> others + open.size(), () -> now);

    /** Opens busy connections until one is refused, and returns their number. */
    private int fill() {
        for (int count = 0; ; count++) {
            int number = open.size();
            Optional<DescriptorBudget.Connection> admitted = budget.admit(() -> disconnected.add(number));
            if (admitted.isEmpty()) {
                return count;
            }
            admitted.get().setIdle(false);
            open.add(admitted.get());
        }
    }

    private void pass(int seconds) {
        now += Duration.ofSeconds(seconds).toNanos();
    }

    @Test
    void countsRarelyUntilTheConnectionsComeNearTheLimit() {
        List<Long> counts = new ArrayList<>();
        DescriptorBudget large = new DescriptorBudget(
                10_000,
                200,
                () -> {
                    counts.add(now);
                    now += Duration.ofMillis(5).toNanos();
                    return others;
                },
                () -> now);
        large.refresh();
        pass(1);
        large.refresh();
        assertThat(counts).hasSize(1);

        for (int i = 0; i < 8_000; i++) {
            assertThat(large.admit(() -> {})).isPresent();
        }
        large.refresh();

        assertThat(counts).hasSize(2);
    }

    @Test
    void busyConnectionsLeaveTheReserveFree() {
        budget.refresh();

        assertThat(fill()).isEqualTo(500);
        pass(60);
        assertThat(fill()).isZero();
        assertThat(disconnected).isEmpty();
        open.get(0).closed();
        assertThat(fill()).isOne();
    }

    @Test
    void theLongestIdleConnectionsMakeRoom() {
        budget.refresh();
        fill();
        for (int number : List.of(7, 3, 9)) {
            pass(1);
            open.get(number).setIdle(true);
        }

        assertThat(fill()).isEqualTo(2);
        assertThat(disconnected).containsExactly(7, 3);
    }

    @Test
    void storageThatOpensMoreFilesTakesThemFromIdleConnections() {
        budget.refresh();
        fill();
        open.forEach(connection -> connection.setIdle(true));
        others += 100;
        pass(2);

        budget.refresh();

        assertThat(disconnected).hasSizeBetween(100, 140);
        assertThat(fill()).as("admitted before those have closed").isZero();
    }

    @Test
    void aLowLimitStillAdmitsClients() {
        others = 900;
        budget.refresh();

        assertThat(fill()).isEqualTo(50);
    }
}
