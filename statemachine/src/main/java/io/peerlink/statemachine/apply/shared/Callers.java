package io.peerlink.statemachine.apply.shared;

import io.peerlink.log.v1.Caller;
import io.peerlink.log.v1.JwtGrant;
import io.peerlink.state.v1.PeerRecord;
import io.peerlink.statemachine.Formats;
import io.peerlink.statemachine.Rejection;
import io.peerlink.statemachine.state.EntryState;
import io.peerlink.statemachine.state.GroupVisibility;
import io.peerlink.statemachine.state.Groups;
import io.peerlink.statemachine.state.Pairs;
import io.peerlink.statemachine.state.Peers;
import io.peerlink.statemachine.state.SessionLedger;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Rechecks a caller's credential in log order, so that a command in flight cannot outlive a revocation. */
public final class Callers {
    private Callers() {}

    /** Returns true if the JWT has not expired, its issuer and subject own the name, and the name is not locked. */
    public static boolean isValid(EntryState state, String name, JwtGrant jwt) {
        PeerRecord peer = state.peers().find(name);
        return peer != null
                && !jwt.getIssuer().isEmpty()
                && Peers.activeIssuer(peer).equals(jwt.getIssuer())
                && !(state.entry().reached(Formats.VERSION_0_4) && isOtherSubject(peer, jwt))
                && state.clockMs() < jwt.getExpiresAtMs();
    }

    /** Like {@link #refusal}, and also requires that the caller is the back end of this issuer. */
    public static @Nullable Rejection backEndRefusal(EntryState state, Caller caller, String issuer) {
        Rejection refusal = refusal(state, caller);
        PeerRecord peer = state.peers().find(caller.getPeer());
        return refusal != null
                        || (peer != null
                                && !issuer.isEmpty()
                                && peer.getBackEndOf().equals(issuer))
                ? refusal
                : Rejection.NOT_A_BACK_END;
    }

    /** Returns why the caller may no longer act, or null if it may. */
    public static @Nullable Rejection refusal(EntryState state, Caller caller) {
        Rejection refusal = credentialRefusal(state, caller);
        return refusal == null
                        && Peers.findOrEmpty(state.transaction(), caller.getPeer())
                                .getSuspended()
                ? Rejection.SUSPENDED
                : refusal;
    }

    private static @Nullable Rejection credentialRefusal(EntryState state, Caller caller) {
        if (caller.hasJwt()) {
            return isValid(state, caller.getPeer(), caller.getJwt()) ? null : Rejection.BAD_TOKEN;
        }
        if (!caller.getToken().isEmpty()) {
            return state.tokens().valid(caller.getPeer(), caller.getToken()) == null ? Rejection.BAD_TOKEN : null;
        }
        SessionLedger session = state.sessions().find(caller.getPeer(), caller.getIncarnation());
        if (session == null) {
            return Rejection.UNKNOWN_INCARNATION;
        }
        PeerRecord peer = state.peers().find(caller.getPeer());
        return peer == null || peer.getKeyChanges() != session.keyChanges() ? Rejection.WRONG_KEY : null;
    }

    /** Like {@link #refusal}, but accepts a deleted incarnation of a peer with a key. A session that only receives outlives its incarnation. */
    public static @Nullable Rejection confirmationRefusal(EntryState state, Caller caller) {
        PeerRecord peer = state.peers().findActive(caller.getPeer());
        if (peer == null) {
            return Rejection.ERASED;
        }
        if (caller.hasJwt() || !caller.getToken().isEmpty()) {
            return refusal(state, caller);
        }
        boolean replaced = peer.getKeyChanges() != 0 && refusal(state, caller) == Rejection.WRONG_KEY;
        return replaced || peer.getPublicKey().isEmpty() ? Rejection.WRONG_KEY : null;
    }

    /** Returns why the sender may not write to this peer, or null if it may. A blocked or isolated sender gets the error for an unknown name. */
    public static @Nullable Rejection directRefusal(
            EntryState state, List<String> confinedIssuers, String sender, String to) {
        if (state.peers().refuses(to, sender) || state.userRules().isolation().hidesPeer(to, sender)) {
            return Rejection.UNKNOWN_NAME;
        }
        return state.entry().reached(Formats.VERSION_0_4)
                        && Peers.isConfined(state.transaction(), confinedIssuers, sender, to)
                ? Rejection.CONFINED
                : null;
    }

    /** Returns true if the group is a room for two whose other user blocks the sender. The back end can always write. */
    public static boolean isBlockedInPair(EntryState state, String group, String sender) {
        return Pairs.other(Groups.findOrEmpty(state.transaction(), group), sender)
                .filter(other -> state.peers().isBlocked(other, sender)
                        && !GroupVisibility.manages(state.transaction(), group, sender))
                .isPresent();
    }

    private static boolean isOtherSubject(PeerRecord peer, JwtGrant jwt) {
        return !jwt.getSubject().isEmpty()
                && !peer.getSubject().isEmpty()
                && !peer.getSubject().equals(jwt.getSubject());
    }
}
