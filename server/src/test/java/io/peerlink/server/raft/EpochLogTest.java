package io.peerlink.server.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.log.v1.Batch;
import io.peerlink.statemachine.LogPosition;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

final class EpochLogTest {
    private final List<Long> epochs = new ArrayList<>();
    private final AtomicReference<LogPosition> applied = new AtomicReference<>(new LogPosition(3, 40));

    private void append(EpochLog log) {
        log.append(Batch.getDefaultInstance()).join();
    }

    private EpochLog log(long begin) {
        return new EpochLog(
                batch -> {
                    epochs.add(batch.getEpoch());
                    return CompletableFuture.completedFuture(null);
                },
                applied::get,
                begin,
                1_766_000_000_000L);
    }

    @Test
    void stampsEpochAfterRestoreUntilAnEntryIsApplied() {
        EpochLog log = log(40);
        append(log);
        append(log);
        applied.set(new LogPosition(4, 42));
        append(log);

        assertThat(epochs).containsExactly(1_766_000_000_000L, 1_766_000_000_000L, 0L);
    }

    @Test
    void doesNotStampEpochOnExistingHistory() {
        append(log(39));

        assertThat(epochs).containsExactly(0L);
    }
}
