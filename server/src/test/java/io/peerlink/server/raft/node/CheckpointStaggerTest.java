package io.peerlink.server.raft.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class CheckpointStaggerTest {
    /** Starts from an empty state, and takes each checkpoint as soon as it is due. */
    @ParameterizedTest
    @CsvSource({"n1, 6 12 18", "n2, 2 8 14", "n3, 4 10 16", "joined-later, 6 12 18"})
    void routersCheckpointAtStaggeredIndexes(String router, String expected) {
        CheckpointStagger turns = CheckpointStagger.of(router, List.of("n3", "n1", "n2"), 6);
        long[] newest = {0};
        List<String> made = LongStream.rangeClosed(0, 19)
                .filter(applied -> turns.isDue(newest[0], applied))
                .peek(applied -> newest[0] = applied)
                .mapToObj(Long::toString)
                .toList();
        assertThat(String.join(" ", made)).isEqualTo(expected);
    }

    /** A checkpoint is behind the applied index when it is published. That must not make the next one due immediately. */
    @ParameterizedTest
    @CsvSource({"6, 11, false", "6, 12, true", "5, 6, true", "11, 12, true", "12, 12, false", "7, 30, true"})
    void scheduleDependsOnIndexOfNewestCheckpoint(long newest, long applied, boolean due) {
        assertThat(new CheckpointStagger(0, 6).isDue(newest, applied)).isEqualTo(due);
    }
}
