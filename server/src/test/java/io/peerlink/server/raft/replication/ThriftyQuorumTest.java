package io.peerlink.server.raft.replication;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class ThriftyQuorumTest {
    private final Set<String> behind = new HashSet<>();
    private final ThriftyQuorum spares = new ThriftyQuorum();

    private String spareOf(String followers, String... voters) {
        for (String id : voters) {
            spares.add(id, () -> !behind.contains(id));
        }
        return Stream.of(followers.split(" "))
                .filter(id -> spares.isSpare(id, List.of(voters)))
                .collect(Collectors.joining(" "));
    }

    @Test
    void secondFollowerIsSpareWhileFirstKeepsUp() {
        behind.add("n2");
        assertThat(spareOf("n1 n3", "n1", "n2", "n3")).isEqualTo("n3");

        behind.add("n1");
        assertThat(spareOf("n1 n3", "n1", "n2", "n3")).isEmpty();
    }

    @Test
    void spareFollowerReplacesLaggingOne() {
        String[] voters = {"n1", "n2", "n3", "n4", "n5"};
        behind.add("n1");
        assertThat(spareOf("n2 n3 n4 n5", voters)).isEqualTo("n4 n5");

        behind.add("n2");
        assertThat(spareOf("n2 n3 n4 n5", voters)).isEqualTo("n5");

        behind.add("n4");
        assertThat(spareOf("n2 n3 n4 n5", voters)).isEmpty();
    }

    @Test
    void nonVoterDoesNotCountTowardsQuorum() {
        spares.add("n0", () -> true);
        behind.add("n1");
        assertThat(spareOf("n2 n3", "n1", "n2", "n3")).isEqualTo("n3");

        behind.add("n2");
        assertThat(spareOf("n2 n3", "n1", "n2", "n3")).isEmpty();
    }

    @Test
    void twoRouterClusterHasNoSpare() {
        behind.add("n1");
        assertThat(spareOf("n2", "n1", "n2")).isEmpty();
    }
}
