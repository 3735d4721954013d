package io.peerlink.statemachine.apply.peer;

import io.peerlink.log.v1.SetBlocked;
import io.peerlink.state.v1.PeerRecord;
import io.peerlink.statemachine.Effect;
import io.peerlink.statemachine.Formats;
import io.peerlink.statemachine.Outcome.RequestResult;
import io.peerlink.statemachine.Rejection;
import io.peerlink.statemachine.apply.shared.Names;
import io.peerlink.statemachine.state.EntryState;

/**
 * Adds a name to the caller's block list or removes it. Both are idempotent. Blocking a peer also deletes its invitations to the caller.
 */
public final class SetBlockedApplier {
    private final EntryState state;

    public SetBlockedApplier(EntryState state) {
        this.state = state;
    }

    public RequestResult apply(String peer, SetBlocked request) {
        String other = request.getPeer();
        PeerRecord caller = state.peers().find(peer);
        if (caller == null) {
            return new RequestResult.Refused(Rejection.NOT_REGISTERED);
        }
        // Unregistered names can be blocked too. A rejection would reveal whether a name is unknown or its peer blocks
        // the caller.
        if (other.equals(peer)) {
            return new RequestResult.Refused(Rejection.NOT_YOURSELF);
        }
        if (!Names.isStorable(other)) {
            return new RequestResult.Refused(Rejection.BAD_NAME);
        }
        boolean fresh = request.getBlocked() && !state.peers().isBlocked(peer, other);
        if (fresh
                && request.getBlockedMax() != 0
                && Integer.compareUnsigned(caller.getBlocked(), request.getBlockedMax()) >= 0) {
            return new RequestResult.Refused(Rejection.TOO_MANY_BLOCKED);
        }
        if (fresh) {
            // Otherwise the blocked peer's invitations would occupy the caller's invitation list permanently.
            for (String group : state.peers().invitationsBy(peer, other)) {
                // An invitation to an earlier group of this name is not in the count.
                if (state.peers().isInvited(peer, group) || !state.entry().reached(Formats.VERSION_0_4)) {
                    state.groups().countInvited(group, peer, -1);
                }
                state.peers().uninvite(peer, group);
            }
        }
        if (request.getBlocked() != state.peers().isBlocked(peer, other)) {
            state.report(new Effect.BlockChanged(peer, other));
        }
        state.peers().setBlocked(peer, other, request.getBlocked());
        return new RequestResult.Done(other, state.clockMs());
    }
}
