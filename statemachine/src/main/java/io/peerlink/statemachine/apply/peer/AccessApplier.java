package io.peerlink.statemachine.apply.peer;

import com.google.protobuf.ByteString;
import io.peerlink.log.v1.CreateInvite;
import io.peerlink.log.v1.LockPeer;
import io.peerlink.log.v1.RevokeInvite;
import io.peerlink.log.v1.RotateKey;
import io.peerlink.state.v1.InviteRecord;
import io.peerlink.state.v1.NameKind;
import io.peerlink.state.v1.PeerRecord;
import io.peerlink.statemachine.Effect;
import io.peerlink.statemachine.Outcome;
import io.peerlink.statemachine.Rejection;
import io.peerlink.statemachine.apply.message.ScheduleRevocation;
import io.peerlink.statemachine.apply.shared.Names;
import io.peerlink.statemachine.state.Contacts;
import io.peerlink.statemachine.state.EntryState;
import io.peerlink.statemachine.state.Invites;
import io.peerlink.statemachine.state.SessionLedger;

/** Applies key rotations, peer locks, and the creation and revocation of invite codes. */
public final class AccessApplier {
    private final EntryState state;

    public AccessApplier(EntryState state) {
        this.state = state;
    }

    /** Replaces a peer's key with a compare-and-set. Repeating a successful rotation succeeds too. */
    public Outcome rotate(RotateKey command) {
        PeerRecord peer = state.peers().find(command.getPeer());
        if (peer == null) {
            return new Outcome.Refused(Rejection.NOT_REGISTERED);
        }
        if (!peer.getPublicKey().isEmpty() && peer.getPublicKey().equals(command.getNewPublicKey())) {
            return accessChanged();
        }
        // A locked peer has an empty key, which must never match.
        if (peer.getPublicKey().isEmpty() || !peer.getPublicKey().equals(command.getOldPublicKey())) {
            return new Outcome.Refused(Rejection.WRONG_KEY);
        }
        int changes = state.peers().setKey(command.getPeer(), command.getNewPublicKey());
        SessionLedger callerSession = state.sessions().find(command.getPeer(), command.getIncarnation());
        if (callerSession != null) {
            callerSession.openedWith(changes);
        }
        state.report(Effect.AccessEnded.ofPeer(command.getPeer(), command.getIncarnation(), Rejection.WRONG_KEY));
        return accessChanged();
    }

    public Outcome invite(CreateInvite command) {
        String name = command.getName();
        if (!name.isEmpty() && !Names.isStorable(name)) {
            return new Outcome.Refused(Rejection.BAD_NAME);
        }
        if (!name.isEmpty() && state.nameKind(name) != NameKind.NAME_KIND_UNSPECIFIED) {
            return new Outcome.Refused(Rejection.NAME_TAKEN);
        }
        return add(
                command.getInvite(),
                InviteRecord.newBuilder()
                        .setName(name)
                        .setExpiresAtMs(state.clockMs() + command.getTtlMs())
                        .setOperator(command.getOperator()));
    }

    public Outcome revoke(RevokeInvite command) {
        return state.invites().remove(command.getInvite())
                ? accessChanged()
                : new Outcome.Refused(Rejection.INVITE_INVALID);
    }

    /** Locks a peer. The key is removed immediately, because it may have been stolen. */
    public Outcome lock(LockPeer command) {
        if (state.peers().findActive(command.getPeer()) == null) {
            return new Outcome.Refused(Rejection.UNKNOWN_NAME);
        }
        if (command.getInvite().size() != Invites.HASH_BYTES) {
            return new Outcome.Refused(Rejection.INVITE_INVALID);
        }
        Contacts.retireAddress(state, command.getPeer());
        state.invites().remove(state.peers().lock(command.getPeer(), command.getInvite()));
        new ScheduleRevocation(state).ofName(command.getPeer());
        state.report(Effect.AccessEnded.ofPeer(command.getPeer(), 0, Rejection.WRONG_KEY));
        return add(
                command.getInvite(),
                InviteRecord.newBuilder()
                        .setName(command.getPeer())
                        .setExpiresAtMs(state.clockMs() + command.getTtlMs())
                        .setOperator(command.getOperator())
                        .setUnlocks(true));
    }

    private Outcome add(ByteString hash, InviteRecord.Builder invite) {
        if (hash.size() != Invites.HASH_BYTES) {
            return new Outcome.Refused(Rejection.INVITE_INVALID);
        }
        state.invites().add(hash, invite.build());
        return accessChanged();
    }

    private Outcome accessChanged() {
        return new Outcome.AccessChanged(state.clockMs());
    }
}
