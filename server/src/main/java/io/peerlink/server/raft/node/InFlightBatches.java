package io.peerlink.server.raft.node;

import io.peerlink.log.v1.Batch;
import io.peerlink.server.raft.CommandLog.AppendResult;
import io.peerlink.server.raft.Commands;
import io.peerlink.statemachine.Outcome;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.protocol.ClientId;
import org.jspecify.annotations.Nullable;

/**
 * The batches that this process has proposed but not yet applied, by Ratis call id. The apply thread reuses a batch instead of parsing it
 * again, and passes the result directly to the proposer. The submit window bounds their number.
 */
public final class InFlightBatches {
    /** Unique per process, so that an entry from before a restart is never mistaken for one of ours. */
    private final ClientId clientId = ClientId.randomId();

    private final ConcurrentHashMap<Long, InFlight> byCallId = new ConcurrentHashMap<>();

    record InFlight(Batch batch, CompletableFuture<AppendResult> result, CompletableFuture<Void> written) {
        void decided(List<Outcome> outcomes) {
            if (Commands.mayReportEarly(batch.getCommandsList())) {
                reportOutcomes(outcomes);
            }
        }

        private void reportOutcomes(List<Outcome> outcomes) {
            result.complete(new AppendResult.Applied(outcomes, written));
        }
    }

    ClientId clientId() {
        return clientId;
    }

    CompletableFuture<AppendResult> register(long callId, Batch batch) {
        CompletableFuture<AppendResult> result = new CompletableFuture<>();
        byCallId.put(callId, new InFlight(batch, result, new CompletableFuture<>()));
        return result;
    }

    /** Returns the batch of an entry if this process proposed it and still awaits it, and null otherwise. */
    @Nullable InFlight find(StateMachineLogEntryProto entry) {
        return clientId.toByteString().equals(entry.getClientId()) ? byCallId.get(entry.getCallId()) : null;
    }

    /** Completes an entry after its changes were written to the tables. */
    void written(StateMachineLogEntryProto entry, List<Outcome> outcomes) {
        InFlight inFlight = find(entry);
        if (inFlight != null) {
            byCallId.remove(entry.getCallId());
            inFlight.reportOutcomes(outcomes);
            inFlight.written().complete(null);
        }
    }

    /** Reports an unknown outcome, unless the entry was already applied. A late failure from Ratis cannot override that result. */
    void fail(long callId, AppendResult.Unknown result) {
        InFlight inFlight = byCallId.get(callId);
        if (inFlight != null && inFlight.result().complete(result)) {
            byCallId.remove(callId);
        }
    }
}
