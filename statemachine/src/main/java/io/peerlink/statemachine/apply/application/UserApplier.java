package io.peerlink.statemachine.apply.application;

import io.peerlink.log.v1.BackEndCommand;
import io.peerlink.log.v1.SetBlocked;
import io.peerlink.state.v1.NameKind;
import io.peerlink.state.v1.PeerRecord;
import io.peerlink.state.v1.UserRole;
import io.peerlink.statemachine.Effect;
import io.peerlink.statemachine.Outcome;
import io.peerlink.statemachine.Outcome.RequestResult;
import io.peerlink.statemachine.Rejection;
import io.peerlink.statemachine.apply.message.ScheduleRevocation;
import io.peerlink.statemachine.apply.peer.ProfileApplier;
import io.peerlink.statemachine.apply.peer.RegisterPeerApplier;
import io.peerlink.statemachine.apply.peer.SetBlockedApplier;
import io.peerlink.statemachine.apply.withdraw.ErasureApplier;
import io.peerlink.statemachine.state.EntryState;
import io.peerlink.statemachine.state.Peers;
import org.jspecify.annotations.Nullable;

/** Creates, suspends and erases the users of a JWT issuer, for a caller that may act for the issuer. */
public final class UserApplier {
    /** The share of the entry's scan budget that one block takes. */
    private static final int COST_PER_BLOCK = 10;

    private final EntryState state;

    public UserApplier(EntryState state) {
        this.state = state;
    }

    static boolean isUser(String issuer, @Nullable PeerRecord peer) {
        return peer != null && peer.getIssuer().equals(issuer);
    }

    Outcome put(String issuer, BackEndCommand.PutUser command) {
        if (command.getRole() == UserRole.UNRECOGNIZED) {
            return new Outcome.Refused(Rejection.BAD_REQUEST);
        }
        String name = command.getRegistration().getName();
        boolean created = state.nameKind(name) == NameKind.NAME_KIND_UNSPECIFIED;
        if (created) {
            Outcome registered = new RegisterPeerApplier(state)
                    .apply(command.getRegistration().toBuilder()
                            .setIssuer(issuer)
                            .build());
            if (registered instanceof Outcome.Refused) {
                return registered;
            }
            if (command.getDerived()) {
                state.peers().markDerived(name);
            }
        } else if (!isUser(issuer, state.peers().findActive(name))) {
            return new Outcome.Refused(Rejection.NAME_TAKEN);
        }
        if (command.hasProfile()) {
            new ProfileApplier(state).setProfile(name, command.getProfile());
        }
        if (command.hasRole()) {
            state.peers().setRole(name, command.getRole());
        }
        if (command.getHidePresence()) {
            state.peers().hidePresence(name, true);
        }
        if (command.hasSuspended()) {
            setSuspended(name, command.getSuspended());
        }
        return new Outcome.UserPut(created, isSuspended(name));
    }

    Outcome block(String issuer, BackEndCommand.ImportBlocks command) {
        if (!isUser(issuer, state.peers().findActive(command.getUser()))) {
            return new Outcome.Refused(Rejection.UNKNOWN_NAME);
        }
        if (state.scanBudgetLeft() == 0) {
            return new Outcome.Refused(Rejection.RATE_LIMITED);
        }
        state.chargeScan((long) COST_PER_BLOCK * command.getBlocksCount());
        for (SetBlocked block : command.getBlocksList()) {
            if (new SetBlockedApplier(state).apply(command.getUser(), block) instanceof RequestResult.Refused refused) {
                return new Outcome.Refused(refused.rejection());
            }
        }
        return new Outcome.Done();
    }

    Outcome erase(String issuer, String name) {
        return isUser(issuer, state.peers().find(name))
                ? new ErasureApplier(state).erase(name, false)
                : new Outcome.Refused(Rejection.UNKNOWN_NAME);
    }

    public Outcome suspendAsOperator(String name, boolean suspended) {
        PeerRecord peer = state.peers().findActive(name);
        if (peer == null || peer.getIssuer().isEmpty()) {
            return new Outcome.Refused(peer == null ? Rejection.UNKNOWN_NAME : Rejection.NOT_A_USER);
        }
        setSuspended(name, suspended);
        return new Outcome.UserPut(false, suspended);
    }

    private void setSuspended(String name, boolean suspended) {
        if (isSuspended(name) == suspended) {
            return;
        }
        state.peers().setSuspended(name, suspended);
        if (suspended) {
            new ScheduleRevocation(state).ofName(name);
            state.report(Effect.AccessEnded.ofPeer(name, 0, Rejection.SUSPENDED));
        }
    }

    private boolean isSuspended(String name) {
        return Peers.findOrEmpty(state.transaction(), name).getSuspended();
    }
}
