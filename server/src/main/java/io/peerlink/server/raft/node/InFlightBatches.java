package io.peerlink.server.raft.node;

import io.peerlink.log.v1.Batch;
import io.peerlink.log.v1.Command;
import io.peerlink.server.raft.CommandLog.AppendResult;
import io.peerlink.statemachine.Outcome;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.protocol.ClientId;
import org.jspecify.annotations.Nullable;

/**
 * Batches that this process proposed and that are not applied yet, by Ratis call id. Lets the apply thread take the batch
 * as it was built (no second parse) and hand its result straight to the proposer. Bounded by the submit window.
 */
public final class InFlightBatches {
    /** One id per process: an entry of an earlier life of this router is never mistaken for ours. */
    private final ClientId clientId = ClientId.randomId();

    private final ConcurrentHashMap<Long, InFlight> byCallId = new ConcurrentHashMap<>();

    record InFlight(Batch batch, CompletableFuture<AppendResult> result, CompletableFuture<Void> written) {
        /**
         * Tells what became of its commands, before the tables have it. Not if a session is opened or a key changes: what comes
         * after that reads the tables as they are.
         */
        void decided(List<Outcome> outcomes) {
            for (Command command : batch.getCommandsList()) {
                if (!command.hasSessionRequests() && !command.hasAdvanceCursor()) {
                    return;
                }
            }
            tell(outcomes);
        }

        private void tell(List<Outcome> outcomes) {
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

    /** The batch behind an entry, if this process proposed it and still waits for it. */
    @Nullable InFlight find(StateMachineLogEntryProto entry) {
        return clientId.toByteString().equals(entry.getClientId()) ? byCallId.get(entry.getCallId()) : null;
    }

    /** The tables have it. */
    void written(StateMachineLogEntryProto entry, List<Outcome> outcomes) {
        InFlight inFlight = find(entry);
        if (inFlight != null) {
            byCallId.remove(entry.getCallId());
            inFlight.tell(outcomes);
            inFlight.written().complete(null);
        }
    }

    /** Whoever is first wins: an entry that was applied here stays applied, whatever Ratis replies later. */
    void fail(long callId, AppendResult.Unknown result) {
        InFlight inFlight = byCallId.get(callId);
        if (inFlight != null && inFlight.result().complete(result)) {
            byCallId.remove(callId);
        }
    }
}
