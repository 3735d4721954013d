package io.peerlink.statemachine.apply;

import io.peerlink.log.v1.PeerRequest;
import io.peerlink.statemachine.Outcome;
import io.peerlink.statemachine.Outcome.RequestResult;
import io.peerlink.statemachine.Rejection;
import io.peerlink.statemachine.apply.shared.Callers;
import io.peerlink.statemachine.state.EntryState;
import java.util.function.Supplier;

/** Executes a request that has no session sequence. An idempotency key can take the place of the sequence. */
final class PeerRequestApplier {
    private final EntryState state;
    private final RequestApplier requests;

    PeerRequestApplier(EntryState state, RequestApplier requests) {
        this.state = state;
        this.requests = requests;
    }

    Outcome apply(PeerRequest command) {
        Rejection refusal = Callers.refusal(state, command.getCaller());
        if (refusal != null) {
            return new Outcome.Refused(refusal);
        }
        requests.beginCommand(command.getCaller().getToken());
        String peer = command.getCaller().getPeer();
        Supplier<RequestResult> request = () -> requests.apply(peer, command.getRequest(), 0, Integer.MAX_VALUE);
        return new Outcome.Executed(
                command.hasIdempotency()
                        ? IdempotencyKeys.sendOnce(state, peer, command.getIdempotency(), request)
                        : request.get());
    }
}
