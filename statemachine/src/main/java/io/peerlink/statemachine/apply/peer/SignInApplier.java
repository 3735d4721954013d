package io.peerlink.statemachine.apply.peer;

import com.google.protobuf.ByteString;
import io.peerlink.log.v1.Caller;
import io.peerlink.log.v1.RegisterPeer;
import io.peerlink.log.v1.SignInCommand;
import io.peerlink.state.v1.NameKind;
import io.peerlink.state.v1.PeerRecord;
import io.peerlink.state.v1.ProfileRecord;
import io.peerlink.state.v1.SignInOrigin;
import io.peerlink.statemachine.Formats;
import io.peerlink.statemachine.Outcome;
import io.peerlink.statemachine.Rejection;
import io.peerlink.statemachine.StateView.TokenView;
import io.peerlink.statemachine.apply.shared.Callers;
import io.peerlink.statemachine.state.Contacts;
import io.peerlink.statemachine.state.Directory;
import io.peerlink.statemachine.state.EntryState;
import io.peerlink.statemachine.state.Peers;
import io.peerlink.statemachine.state.SignInLinks;
import io.peerlink.statemachine.state.Tokens;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Signs users in and out. A refused sign-in changes nothing, so its link stays usable. */
public final class SignInApplier {
    private final EntryState state;
    private final TokenApplier tokens;

    public SignInApplier(EntryState state) {
        this.state = state;
        this.tokens = new TokenApplier(state);
    }

    public Outcome apply(SignInCommand command) {
        if (!state.entry().reached(Formats.VERSION_0_8)) {
            return new Outcome.Refused(Rejection.BAD_REQUEST);
        }
        return switch (command.getKindCase()) {
            case CREATE_LINKS -> new SignInLinkApplier(state).create(command.getCreateLinks());
            case LINK_DEVICE -> new SignInLinkApplier(state).linkDevice(command.getLinkDevice());
            case REVOKE_LINKS -> new SignInLinkApplier(state).revoke(command.getRevokeLinks());
            case SIGN_IN -> signIn(command.getSignIn());
            case END -> end(command.getEnd());
            case RENEW -> renew(command.getRenew());
            case KIND_NOT_SET -> new Outcome.Refused(Rejection.BAD_REQUEST);
        };
    }

    /** Returns why an existing name cannot sign in as a user of this issuer, or null if it can. */
    static @Nullable Rejection refusal(EntryState state, String name, String issuer) {
        PeerRecord peer = Peers.findOrEmpty(state.transaction(), name);
        if (issuer.isEmpty() || !Peers.activeIssuer(peer).equals(issuer)) {
            return Rejection.ACCOUNT_CLOSED;
        }
        return peer.getSuspended() ? Rejection.SUSPENDED : null;
    }

    private Outcome signIn(SignInCommand.SignIn command) {
        RegisterPeer user = command.getUser();
        String name = user.getName();
        boolean exists = state.nameKind(name) != NameKind.NAME_KIND_UNSPECIFIED;
        Rejection refusal = exists ? refusal(state, name, user.getIssuer()) : null;
        if (refusal != null) {
            return new Outcome.Refused(
                    command.hasLink() && refusal != Rejection.SUSPENDED ? Rejection.BAD_SIGN_IN : refusal);
        }
        Outcome.TokenCreated first =
                Tokens.createdWith(state.transaction(), name, user.getIdempotencyKey(), state.clockMs());
        if (first != null && first.token().isSignIn()) {
            return first;
        }
        List<TokenView> live = Tokens.all(state.transaction(), name).stream()
                .filter(token -> !token.hasExpired(state.clockMs()))
                .toList();
        int excess = Math.max(0, live.size() + 1 - command.getTokensMax());
        List<TokenView> displaced = live.stream()
                .filter(TokenView::isSignIn)
                .sorted(Comparator.comparingLong(TokenView::createdAtMs))
                .limit(excess)
                .toList();
        if (displaced.size() < excess) {
            return new Outcome.Refused(Rejection.TOO_MANY_TOKENS);
        }
        Outcome outcome = command.hasLink() ? redeem(command, exists, live) : admit(command, exists);
        if (outcome instanceof Outcome.TokenCreated) {
            state.tokens().removeIf(name, token -> token.hasExpired(state.clockMs()));
            tokens.end(name, displaced);
            fillProfile(name, command);
            // The user has come in without that mailbox, and would not see it in the settings.
            Contacts.dropUnproved(state.transaction(), name);
        }
        return outcome;
    }

    /** Signs in a user for whom the provider vouches. Only a new user takes a use of the invitation. */
    private Outcome admit(SignInCommand.SignIn command, boolean exists) {
        RegisterPeer user = command.getUser();
        SignInLinks.Stored invitation = null;
        if (!exists && !command.getInvitation().isEmpty()) {
            invitation = SignInLinks.valid(state.transaction(), "", command.getInvitation(), state.clockMs());
            if (invitation == null || !invitation.record().getIssuer().equals(user.getIssuer())) {
                return new Outcome.Refused(Rejection.INVITE_INVALID);
            }
        }
        Rejection refusal = register(user);
        if (refusal != null) {
            return new Outcome.Refused(refusal);
        }
        if (invitation != null) {
            state.signInLinks().use(invitation);
        }
        return issue(user, SignInOrigin.ORIGIN_PROVIDER);
    }

    private Outcome redeem(SignInCommand.SignIn command, boolean exists, List<TokenView> live) {
        RegisterPeer user = command.getUser();
        String owner = command.getLink().getPeer();
        SignInLinks.Stored link =
                SignInLinks.valid(state.transaction(), owner, command.getLink().getHash(), state.clockMs());
        // A link for new users never opens an existing account, even one that it created.
        if (link == null
                || !link.record().getIssuer().equals(user.getIssuer())
                || (owner.isEmpty() ? exists : !owner.equals(user.getName()))) {
            return new Outcome.Refused(Rejection.BAD_SIGN_IN);
        }
        if (owner.isEmpty()) {
            Rejection refusal = register(user);
            if (refusal != null) {
                return new Outcome.Refused(refusal);
            }
            state.peers().markDerived(user.getName());
        }
        state.signInLinks().use(link);
        String address = link.record().getAddress();
        if (!address.isEmpty()
                && Contacts.of(state.transaction(), owner).getAddress().isEmpty()) {
            Contacts.assign(state, owner, address, true);
        }
        ByteString creator = link.record().getCreator();
        // A device link expires no later than its creator.
        return creator.isEmpty()
                ? issue(user, SignInOrigin.ORIGIN_LINK)
                : issueForDevice(user, Objects.requireNonNull(state.tokens().valid(owner, creator)), live);
    }

    private Outcome issue(RegisterPeer user, SignInOrigin origin) {
        long expiresAtMs = state.clockMs() + user.getToken().getTtlMs();
        return new Outcome.TokenCreated(state.tokens().addSignIn(user, origin, expiresAtMs, List.of()));
    }

    private Outcome issueForDevice(RegisterPeer user, TokenView creator, List<TokenView> live) {
        RegisterPeer.Builder limited = user.toBuilder();
        limited.getTokenBuilder().setScopes(creator.scopes());
        Caller parent = Caller.newBuilder()
                .setPeer(user.getName())
                .setToken(creator.hash())
                .build();
        boolean followsLink = state.entry().reached(Formats.VERSION_0_9) && creator.followsLink();
        return new Outcome.TokenCreated(state.tokens()
                .addSignIn(
                        limited.build(),
                        followsLink ? SignInOrigin.ORIGIN_DEVICE_AFTER_LINK : SignInOrigin.ORIGIN_DEVICE,
                        creator.expiresAtMs(),
                        tokens.lineage(parent, live)));
    }

    /** Creates the user, or binds it to its subject, as a JWT would. */
    private @Nullable Rejection register(RegisterPeer user) {
        RegisterPeer identity =
                user.toBuilder().clearToken().clearIdempotencyKey().clearSalt().build();
        if (!(new RegisterPeerApplier(state).apply(identity) instanceof Outcome.Refused refused)) {
            return null;
        }
        return refused.rejection() == Rejection.REGISTRATION_CLOSED ? refused.rejection() : Rejection.ACCOUNT_CLOSED;
    }

    private void fillProfile(String name, SignInCommand.SignIn command) {
        ProfileRecord stored = Directory.find(state.transaction(), name);
        if (command.hasProfile() && (stored == null || stored.getDisplayName().isEmpty())) {
            new ProfileApplier(state)
                    .setProfile(
                            name,
                            command.getProfile().toBuilder()
                                    .setKeepDescription(true)
                                    .setKeepTags(true)
                                    .build());
        }
    }

    private Outcome renew(SignInCommand.Renew command) {
        Caller caller = command.getCaller();
        Rejection refusal = Callers.refusal(state, caller);
        TokenView token = state.tokens().valid(caller.getPeer(), caller.getToken());
        if (refusal != null || token == null || !token.isSignIn()) {
            return new Outcome.Refused(refusal == null ? Rejection.NOT_A_SIGN_IN : refusal);
        }
        long expiresAtMs = Math.max(token.expiresAtMs(), state.clockMs() + command.getTtlMs());
        state.tokens().update(caller.getPeer(), token.hash(), record -> record.setExpiresAtMs(expiresAtMs));
        return new Outcome.Done();
    }

    private Outcome end(SignInCommand.End command) {
        Caller caller = command.getCaller();
        String peer = caller.getPeer();
        Rejection refusal = command.getByOperator() ? null : Callers.refusal(state, caller);
        if (refusal != null || state.peers().find(peer) == null) {
            return new Outcome.Refused(refusal == null ? Rejection.UNKNOWN_NAME : refusal);
        }
        List<TokenView> ended = Tokens.all(state.transaction(), peer).stream()
                .filter(token -> command.getAll()
                        ? !token.issuer().isEmpty()
                        : token.isSignIn() && Tokens.id(token.hash()) == Tokens.id(command.getId()))
                .toList();
        if (command.getAll()) {
            state.signInLinks().removeIf(peer, _ -> true);
        } else if (ended.isEmpty()) {
            return new Outcome.Refused(Rejection.UNKNOWN_SIGN_IN);
        }
        tokens.end(peer, ended);
        // An attacker may have set the address, or may read its mailbox.
        List<Long> setBy = Contacts.of(state.transaction(), peer).getAddressSetByList();
        if (command.getAll()
                && (command.getByOperator()
                        || (!setBy.isEmpty() && setBy.getFirst() != Tokens.id(caller.getToken())))) {
            Contacts.retireAddress(state, peer);
        }
        // These two requests are the response to a theft.
        if (command.getAll() || command.getByOperator()) {
            ended.forEach(token -> tokens.endTraces(caller, Tokens.id(token.hash())));
        }
        return new Outcome.SignInsEnded((int) ended.stream()
                .filter(token -> token.isSignIn() && !token.hasExpired(state.clockMs()))
                .count());
    }
}
