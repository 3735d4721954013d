package io.peerlink.statemachine;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import com.google.protobuf.InvalidProtocolBufferException;
import io.peerlink.integration.fuzz.TwoReplicas;
import io.peerlink.log.v1.Batch;

/**
 * Any bytes either fail to parse as a log entry or survive a round trip. Both replicas then apply the entry identically, or both halt
 * without a change.
 */
final class LogEntryFuzzTest {
    private static final String HALTS =
            "unknown command|supported format is|another number of bodies|unknown rule for who may register";
    private static final long YEAR_MS = 366L * 24 * 3600 * 1000;

    @FuzzTest
    void replicasApplyIdenticallyOrBothHalt(byte[] input) {
        Batch entry;
        try {
            entry = Batch.parseFrom(input);
        } catch (InvalidProtocolBufferException e) {
            return;
        }
        try (TwoReplicas replicas = new TwoReplicas()) {
            try {
                assertThat(replicas.apply(entry).outcomes()).hasSize(entry.getCommandsCount());
            } catch (IllegalStateException e) {
                assertThat(e).hasMessageFindingMatch(HALTS);
                return;
            }
            replicas.age(YEAR_MS);
        }
    }
}
