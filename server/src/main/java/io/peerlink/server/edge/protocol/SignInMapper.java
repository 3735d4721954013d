package io.peerlink.server.edge.protocol;

import com.google.protobuf.ByteString;
import io.peerlink.log.v1.Admission;
import io.peerlink.log.v1.Caller;
import io.peerlink.log.v1.Command;
import io.peerlink.log.v1.SignInCommand;
import io.peerlink.protocol.v1.EndSignInsRequest;
import io.peerlink.protocol.v1.ErrorCode;
import io.peerlink.protocol.v1.Profile;
import io.peerlink.protocol.v1.SignInInfo;
import io.peerlink.protocol.v1.SignInLink;
import io.peerlink.protocol.v1.SignInMethod;
import io.peerlink.server.config.Issuer;
import io.peerlink.server.config.ServerConfig;
import io.peerlink.server.edge.auth.ApiTokens;
import io.peerlink.server.edge.auth.LinkSecret;
import io.peerlink.server.edge.auth.Principal;
import io.peerlink.server.edge.auth.Scope;
import io.peerlink.server.edge.auth.Signatures;
import io.peerlink.server.edge.auth.VerifiedJwt;
import io.peerlink.statemachine.ChatView;
import io.peerlink.statemachine.Rejection;
import io.peerlink.statemachine.SignInView;
import io.peerlink.statemachine.StateView;
import io.peerlink.text.FieldLimits;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Translates the requests about sign-ins to commands, and their results to responses. Invalid input throws {@link RouterException}. */
public final class SignInMapper {
    private SignInMapper() {}

    /**
     * What a sign-in asks for, whatever its proof.
     *
     * @param key the secret from which the token is derived, together with the salt
     * @param displayName a valid one; empty for none
     */
    public record Grant(
            Issuer issuer,
            String peer,
            String key,
            ByteString salt,
            Duration lifetime,
            String label,
            String displayName) {
        /** Omits the secrets. */
        @Override
        public String toString() {
            return "sign-in of " + peer;
        }
    }

    public static Command redeem(Grant grant, LinkSecret link, ServerConfig config) {
        SignInCommand.SignIn.Builder signIn = signIn(grant, config);
        if (link.peer().isEmpty()) {
            // No JWT has this subject, so none can claim the new name.
            signIn.getUserBuilder().setSubject(Signatures.sha256(grant.salt()));
        }
        return command(SignInCommand.newBuilder().setSignIn(signIn.setLink(link(link.peer(), link.hash()))));
    }

    /** @param invitation the link that admits the user, if it is new and needs one */
    public static Command admit(Grant grant, VerifiedJwt user, Optional<LinkSecret> invitation, ServerConfig config) {
        SignInCommand.SignIn.Builder signIn = signIn(grant, config);
        signIn.getUserBuilder().setSubject(user.subject()).setReserved(user.reserved());
        if (invitation.isPresent()) {
            signIn.setInvitation(invitation.get().hash());
        } else if (user.needsInvitation()) {
            signIn.getUserBuilder().setAdmission(Admission.ADMISSION_NOBODY);
        }
        return command(SignInCommand.newBuilder().setSignIn(signIn));
    }

    private static SignInCommand.SignIn.Builder signIn(Grant grant, ServerConfig config) {
        SignInCommand.SignIn.Builder signIn =
                SignInCommand.SignIn.newBuilder().setTokensMax(config.limits().tokensPerPeer());
        signIn.getUserBuilder()
                .setName(grant.peer())
                .setIssuer(grant.issuer().name())
                .setAdmission(
                        config.access().registration() == ServerConfig.Registration.CLOSED
                                ? Admission.ADMISSION_NOBODY
                                : Admission.ADMISSION_OPEN)
                .setIdempotencyKey(ApiTokens.hash(grant.key()))
                .setSalt(grant.salt())
                .getTokenBuilder()
                .setHash(ApiTokens.hash(ApiTokens.derive(grant.peer(), grant.key(), grant.salt())))
                .setScopes(Scope.bitsOf(grant.issuer().scopes()))
                .setTtlMs(grant.lifetime().toMillis())
                .setLabel(grant.label());
        if (!grant.displayName().isEmpty()) {
            signIn.setProfile(ProfileMapper.command(
                    grant.peer(),
                    Profile.newBuilder().setDisplayName(grant.displayName()).build()));
        }
        return signIn;
    }

    /** Returns a display name that a user has chosen, without surrounding spaces. */
    public static String chosenName(String text) {
        if (!ProfileMapper.fits(text, FieldLimits.DISPLAY_NAME_MAX)) {
            throw new RouterException(ErrorMapper.error(Rejection.BAD_PROFILE));
        }
        return text.strip();
    }

    /** Turns a provider's claim into a display name. The user cannot correct the claim here, so none is refused. */
    public static String providedName(String claim) {
        return claim.strip()
                .codePoints()
                .map(letter -> Character.isISOControl(letter) || Character.getType(letter) == Character.SURROGATE
                        ? ' '
                        : letter)
                .limit(FieldLimits.DISPLAY_NAME_MAX)
                .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
                .toString()
                .strip();
    }

    public static Command createLinks(String issuer, String operator, List<LinkSecret> links, int uses, long ttlMs) {
        SignInCommand.CreateLinks.Builder create = SignInCommand.CreateLinks.newBuilder()
                .setIssuer(issuer)
                .setOperator(operator)
                .setUses(uses)
                .setTtlMs(ttlMs);
        links.forEach(link -> create.addLinks(link(link.peer(), link.hash())));
        return command(SignInCommand.newBuilder().setCreateLinks(create));
    }

    public static Command linkDevice(Principal caller, LinkSecret link, Duration lifetime) {
        return command(SignInCommand.newBuilder()
                .setLinkDevice(SignInCommand.LinkDevice.newBuilder()
                        .setCaller(FrameMapper.caller(caller))
                        .setHash(link.hash())
                        .setTtlMs(lifetime.toMillis())));
    }

    public static Command revokeLinks(List<LinkSecret.Id> ids) {
        SignInCommand.RevokeLinks.Builder revoke = SignInCommand.RevokeLinks.newBuilder();
        ids.forEach(id -> revoke.addLinks(link(id.peer(), id.hash())));
        return command(SignInCommand.newBuilder().setRevokeLinks(revoke));
    }

    public static Command end(Principal caller, EndSignInsRequest request) {
        return end(SignInCommand.End.newBuilder().setCaller(FrameMapper.caller(caller)), request);
    }

    public static Command endAsOperator(String peer, EndSignInsRequest request) {
        return end(
                SignInCommand.End.newBuilder()
                        .setCaller(Caller.newBuilder().setPeer(peer))
                        .setByOperator(true),
                request);
    }

    private static Command end(SignInCommand.End.Builder end, EndSignInsRequest request) {
        if (request.getAll()) {
            end.setAll(true);
        } else if (request.hasId()) {
            end.setId(ApiTokens.parseId(request.getId())
                    .orElseThrow(() -> new RouterException(ErrorMapper.error(Rejection.UNKNOWN_SIGN_IN))));
        } else {
            throw new RouterException(
                    ErrorCode.BAD_REQUEST, "the request names no sign-in", "set id, or set all to true");
        }
        return command(SignInCommand.newBuilder().setEnd(end));
    }

    private static SignInCommand.Link.Builder link(String peer, ByteString hash) {
        return SignInCommand.Link.newBuilder().setPeer(peer).setHash(hash);
    }

    private static Command command(SignInCommand.Builder command) {
        return Command.newBuilder().setSignInCommand(command).build();
    }

    public static SignInInfo info(StateView.TokenView token, boolean current) {
        return SignInInfo.newBuilder()
                .setId(ApiTokens.id(token.hash()))
                .setMethod(
                        switch (token.origin()) {
                            case ORIGIN_LINK -> SignInMethod.SIGN_IN_METHOD_LINK;
                            case ORIGIN_DEVICE, ORIGIN_DEVICE_AFTER_LINK -> SignInMethod.SIGN_IN_METHOD_DEVICE;
                            case ORIGIN_PROVIDER -> SignInMethod.SIGN_IN_METHOD_PROVIDER;
                            case ORIGIN_NONE, UNRECOGNIZED -> SignInMethod.SIGN_IN_METHOD_UNSPECIFIED;
                        })
                .setLabel(token.label())
                .setCreatedAtMs(token.createdAtMs())
                .setExpiresAtMs(token.expiresAtMs())
                .setCurrent(current)
                .build();
    }

    public static SignInLink.Builder info(StateView view, SignInView.Link link) {
        return SignInLink.newBuilder()
                .setId(new LinkSecret.Id(link.peer(), link.hash()).text())
                .setIssuer(link.issuer())
                .setPeer(link.peer())
                .setDisplayName(displayName(view, link.peer()))
                .setUsesLeft(link.usesLeft())
                .setOperator(link.operator())
                .setCreatedAtMs(link.createdAtMs())
                .setExpiresAtMs(link.expiresAtMs());
    }

    public static String displayName(StateView view, String peer) {
        return view.chat().profile(peer).map(ChatView.Profile::displayName).orElse("");
    }
}
