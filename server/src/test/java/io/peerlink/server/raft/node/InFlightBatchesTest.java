package io.peerlink.server.raft.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.log.v1.Batch;
import io.peerlink.log.v1.Command;
import io.peerlink.log.v1.OpenSession;
import io.peerlink.log.v1.SessionRequests;
import io.peerlink.server.raft.CommandLog.AppendResult;
import io.peerlink.server.raft.node.InFlightBatches.InFlight;
import io.peerlink.statemachine.Outcome;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.junit.jupiter.api.Test;

final class InFlightBatchesTest {
    private static final long CALL = 7;
    private static final List<Outcome> OUTCOMES = List.of(new Outcome.Settled(List.of()));
    private static final Command REQUESTS = Command.newBuilder()
            .setSessionRequests(SessionRequests.getDefaultInstance())
            .build();
    private static final Command OPENING = Command.newBuilder()
            .setOpenSession(OpenSession.getDefaultInstance())
            .build();

    private final InFlightBatches batches = new InFlightBatches();
    private final StateMachineLogEntryProto entry = StateMachineLogEntryProto.newBuilder()
            .setClientId(batches.clientId().toByteString())
            .setCallId(CALL)
            .build();

    private CompletableFuture<AppendResult> append(Command... commands) {
        return batches.register(
                CALL, Batch.newBuilder().addAllCommands(List.of(commands)).build());
    }

    private InFlight own() {
        return Objects.requireNonNull(batches.find(entry));
    }

    @Test
    void requestOutcomesAreReportedBeforeTableWrite() {
        CompletableFuture<AppendResult> result = append(REQUESTS);
        own().decided(OUTCOMES);
        assertThat(result).isCompleted();
        assertThat(result.join().done()).isNotDone();

        batches.written(entry, OUTCOMES);
        assertThat(result.join().done()).isCompleted();
        assertThat(batches.find(entry)).isNull();
    }

    @Test
    void sessionOpeningIsReportedAfterTableWrite() {
        CompletableFuture<AppendResult> result = append(REQUESTS, OPENING);
        own().decided(OUTCOMES);
        assertThat(result).isNotDone();

        batches.written(entry, OUTCOMES);
        assertThat(result.join()).isInstanceOf(AppendResult.Applied.class);
        assertThat(result.join().done()).isCompleted();
    }

    @Test
    void lateFailureDoesNotOverrideOutcome() {
        CompletableFuture<AppendResult> result = append(REQUESTS);
        own().decided(OUTCOMES);
        batches.fail(CALL, new AppendResult.Unknown("too late", Optional.empty()));
        assertThat(result.join()).isInstanceOf(AppendResult.Applied.class);

        batches.written(entry, OUTCOMES);
        assertThat(result.join().done()).isCompleted();
    }

    @Test
    void failedBatchIsCompletedAndRemoved() {
        CompletableFuture<AppendResult> result = append(REQUESTS);
        batches.fail(CALL, new AppendResult.Unknown("gone", Optional.empty()));

        assertThat(result.join()).isInstanceOf(AppendResult.Unknown.class);
        assertThat(result.join().done()).isCompleted();
        assertThat(batches.find(entry)).isNull();
    }
}
