package io.peerlink.statemachine;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class MemoryBudgetTest {
    @ParameterizedTest
    @CsvSource({"768,640,640", "224,4096,4096", "144,640,320", "144,4096,320", "144,100,100", "144,0,0", "32,640,80"})
    void onlyASmallHeapLowersASize(long heapMib, long wanted, long fitted) {
        assertThat(MemoryBudget.fit(wanted, 640, heapMib)).isEqualTo(fitted);
    }
}
