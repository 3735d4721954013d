package io.peerlink.statemachine.apply;

import io.peerlink.log.v1.Request;
import io.peerlink.log.v1.SessionRequests;
import io.peerlink.state.v1.PeerRecord;
import io.peerlink.statemachine.Formats;
import io.peerlink.statemachine.Outcome;
import io.peerlink.statemachine.Outcome.RequestResult;
import io.peerlink.statemachine.Rejection;
import io.peerlink.statemachine.apply.shared.Callers;
import io.peerlink.statemachine.state.EntryState;
import io.peerlink.statemachine.state.SessionLedger;
import java.util.List;

/** Executes a session's requests in sequence order, each exactly once. A retry gets the outcome of the first attempt. */
final class SessionRequestsApplier {
    /**
     * The maximum number of outcomes kept per session. It exceeds any configurable limit on a stream's in-flight requests. Without it, a
     * client that never advances its lowest unsettled sequence would retain every outcome until the session is deleted.
     */
    private static final long OUTCOMES_MAX = 100_000;

    private static final long ROWS_GUARANTEED = 200;

    private final EntryState state;
    private final RequestApplier requests;

    SessionRequestsApplier(EntryState state, RequestApplier requests) {
        this.state = state;
        this.requests = requests;
    }

    Outcome apply(SessionRequests command) {
        SessionLedger ledger = state.sessions().find(command.getPeer(), command.getIncarnation());
        if (ledger == null) {
            return new Outcome.Refused(Rejection.UNKNOWN_INCARNATION);
        }
        PeerRecord peer = state.peers().find(command.getPeer());
        if (peer == null || peer.getKeyChanges() != ledger.keyChanges()) {
            // Reject requests that were in flight when the key was rotated or locked.
            return new Outcome.Refused(Rejection.WRONG_KEY);
        }
        if (!command.getToken().isEmpty() && state.tokens().valid(command.getPeer(), command.getToken()) == null) {
            return new Outcome.Refused(Rejection.BAD_TOKEN);
        }
        if (command.hasJwt() && !Callers.isValid(state, command.getPeer(), command.getJwt())) {
            return new Outcome.Refused(Rejection.BAD_TOKEN);
        }
        if (peer.getSuspended()) {
            return new Outcome.Refused(Rejection.SUSPENDED);
        }
        ledger.use(state);
        settle(ledger, command.getLowestUnsettled());
        requests.beginCommand(command.getToken());
        RequestRuns runs = new RequestRuns();
        long sequence = command.getFirstSequence();
        for (Request request : command.getRequestsList()) {
            List<Integer> checksums = checksums(request);
            settle(ledger, sequence, request, checksums, runs);
            sequence += checksums.size();
        }
        settle(ledger, Math.max(1, ledger.lastSequence() - OUTCOMES_MAX));
        return new Outcome.Settled(runs.finish());
    }

    /** Deletes outcomes below a sequence. The guaranteed minimum is enough for a client that settles its requests promptly. */
    private void settle(SessionLedger ledger, long below) {
        state.chargeScan(ledger.settleBelow(below, Math.max(ROWS_GUARANTEED, state.scanBudgetLeft())));
    }

    /** Executes or replays a request. If it covers several sequences, the first ones may be retries and the rest new. */
    private void settle(
            SessionLedger ledger, long firstSequence, Request request, List<Integer> checksums, RequestRuns runs) {
        for (int i = 0; i < checksums.size(); ) {
            long sequence = firstSequence + i;
            if (sequence == ledger.lastSequence() + 1) {
                int count = requests.countWithSameResult(ledger.peer(), request, i);
                RequestResult result = execute(ledger.peer(), request, i, count);
                ledger.record(
                        result,
                        count == checksums.size() ? checksums : checksums.subList(i, i + count),
                        state.clockMs());
                runs.add(sequence, count, result);
                i += count;
            } else {
                runs.add(sequence, 1, replay(ledger, sequence, checksums.get(i)));
                i++;
            }
        }
    }

    /** Returns the stored outcome of a retried sequence, or a rejection if the sequence is out of range or conflicts. */
    private static RequestResult replay(SessionLedger ledger, long sequence, int checksum) {
        if (Long.compareUnsigned(sequence, ledger.lastSequence() + 1) > 0) {
            return new RequestResult.Refused(Rejection.SEQUENCE_GAP);
        }
        if (sequence < ledger.lowestUnsettled()) {
            return new RequestResult.Refused(Rejection.SEQUENCE_FORGOTTEN);
        }
        SessionLedger.Recalled recalled = ledger.recall(sequence);
        return recalled.checksum() == checksum
                ? recalled.result()
                : new RequestResult.Refused(Rejection.SEQUENCE_CONFLICT);
    }

    /** Returns one checksum per sequence. A request without checksums uses one sequence. */
    private static List<Integer> checksums(Request request) {
        List<Integer> checksums = request.getChecksumsCount() == 0 ? List.of(0) : request.getChecksumsList();
        if (request.hasSendMessage() && Math.max(1, request.getSendMessage().getBodiesCount()) != checksums.size()) {
            throw new IllegalStateException("a send with another number of bodies than of checksums");
        }
        return checksums;
    }

    private RequestResult execute(String peer, Request request, int from, int count) {
        return request.hasIdempotency()
                        && request.getChecksumsCount() == 1
                        && state.entry().supports(Formats.APPLICATIONS)
                ? IdempotencyKeys.sendOnce(
                        state, peer, request.getIdempotency(), () -> requests.apply(peer, request, from, count))
                : requests.apply(peer, request, from, count);
    }
}
