package io.peerlink.statemachine;

import io.peerlink.log.v1.Caller;
import io.peerlink.log.v1.Command;
import io.peerlink.log.v1.RegisterPeer;
import io.peerlink.log.v1.SetProfile;
import io.peerlink.log.v1.SignInCommand;
import io.peerlink.log.v1.TokenGrant;

/** Builds the commands for sign-ins of the issuer "shop". A short text stands for the secret of each link and token. */
final class SignInCommands {
    static final long LINK_MS = 500_000;
    static final long LIFETIME_MS = 900_000;
    static final int SCOPES = 11;
    private static final int TOKENS_MAX = 3;

    private SignInCommands() {}

    /** @param peer empty for a link that creates new users */
    static Command link(String peer, String link, int uses) {
        return command(SignInCommand.newBuilder()
                .setCreateLinks(SignInCommand.CreateLinks.newBuilder()
                        .setIssuer("shop")
                        .setOperator("olive")
                        .setUses(uses)
                        .setTtlMs(LINK_MS)
                        .addLinks(id(peer, link))));
    }

    static Command linkDevice(Caller caller, String link) {
        return command(SignInCommand.newBuilder()
                .setLinkDevice(SignInCommand.LinkDevice.newBuilder()
                        .setCaller(caller)
                        .setHash(Commands.hash(link))
                        .setTtlMs(LINK_MS)));
    }

    static Command revoke(String peer, String link) {
        return command(SignInCommand.newBuilder()
                .setRevokeLinks(SignInCommand.RevokeLinks.newBuilder().addLinks(id(peer, link))));
    }

    /** The token's text is also the request's idempotency key. */
    static Command redeem(String owner, String link, String user, String token) {
        return command(SignInCommand.newBuilder().setSignIn(signIn(user, token).setLink(id(owner, link))));
    }

    static Command throughProvider(String user, String subject, String token, String displayName) {
        SignInCommand.SignIn.Builder signIn = signIn(user, token)
                .setProfile(SetProfile.newBuilder().setDisplayName(displayName).addTerms(user));
        signIn.getUserBuilder().setSubject(Commands.hash(subject));
        return command(SignInCommand.newBuilder().setSignIn(signIn));
    }

    /** A sign-in through the provider, with a link for new users. */
    static Command invited(String user, String link) {
        Command.Builder command = throughProvider(user, user, "token of " + user, user).toBuilder();
        command.getSignInCommandBuilder().getSignInBuilder().setInvitation(Commands.hash(link));
        return command.build();
    }

    static Command end(Caller caller, String token) {
        return command(SignInCommand.newBuilder()
                .setEnd(SignInCommand.End.newBuilder()
                        .setCaller(caller)
                        .setId(Commands.hash(token).substring(0, 8))));
    }

    static Command endAllAsOperator(String peer) {
        return command(SignInCommand.newBuilder()
                .setEnd(SignInCommand.End.newBuilder()
                        .setCaller(Caller.newBuilder().setPeer(peer))
                        .setByOperator(true)
                        .setAll(true)));
    }

    private static SignInCommand.SignIn.Builder signIn(String user, String token) {
        return SignInCommand.SignIn.newBuilder()
                .setTokensMax(TOKENS_MAX)
                .setUser(RegisterPeer.newBuilder()
                        .setName(user)
                        .setIssuer("shop")
                        .setIdempotencyKey(Commands.hash("key " + token))
                        .setSalt(Commands.hash("salt " + token))
                        .setToken(TokenGrant.newBuilder()
                                .setHash(Commands.hash(token))
                                .setScopes(SCOPES)
                                .setTtlMs(LIFETIME_MS)));
    }

    private static SignInCommand.Link.Builder id(String peer, String link) {
        return SignInCommand.Link.newBuilder().setPeer(peer).setHash(Commands.hash(link));
    }

    private static Command command(SignInCommand.Builder command) {
        return Command.newBuilder().setSignInCommand(command).build();
    }
}
