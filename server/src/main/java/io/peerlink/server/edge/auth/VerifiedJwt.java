package io.peerlink.server.edge.auth;

import com.google.protobuf.ByteString;
import io.peerlink.statemachine.StateView.JwtOwner;
import java.util.Optional;

/**
 * A JWT whose signature and claims are valid. Its name may still belong to someone else.
 *
 * @param derived whether the holder's name was derived from the name claim
 * @param reserved whether the configuration forbids this JWT to create its name
 * @param unverified whether the issuer has not verified the name claim, so that only an existing binding to the subject proves the name
 * @param needsInvitation whether the issuer has a provider whose setting {@code admit} gives this user no new account
 * @param plain the same JWT for a user that already has the plain name, or the name of an address with capital letters
 */
public record VerifiedJwt(
        Principal holder,
        boolean derived,
        boolean reserved,
        boolean unverified,
        boolean needsInvitation,
        Optional<VerifiedJwt> plain) {
    VerifiedJwt unlessNamed(VerifiedJwt other) {
        return new VerifiedJwt(holder, derived, reserved, unverified, needsInvitation, Optional.of(other));
    }

    VerifiedJwt as(String peer) {
        return new VerifiedJwt(
                Principal.ofJwt(peer, holder.issuer(), subject(), holder.scopes(), holder.expiresAtMs()),
                derived,
                reserved,
                unverified,
                needsInvitation,
                plain);
    }

    public VerifiedJwt expiringAt(long expiresAtMs) {
        return new VerifiedJwt(
                Principal.ofJwt(holder.peer(), holder.issuer(), subject(), holder.scopes(), expiresAtMs),
                derived,
                reserved,
                unverified,
                needsInvitation,
                plain);
    }

    public ByteString subject() {
        return holder.subject();
    }

    /** Returns true if the JWT may act as a name with this owner. */
    public boolean isAcceptedBy(JwtOwner owner) {
        return owner.issuer().equals(holder.issuer())
                && (isBoundBy(owner)
                        || (!unverified
                                && (subject().isEmpty() || owner.subject().isEmpty())));
    }

    /** Returns true if the name with this owner is bound to the JWT's subject. It may be locked. */
    public boolean isBoundBy(JwtOwner owner) {
        return owner.registeredBy().equals(holder.issuer())
                && !subject().isEmpty()
                && owner.subject().equals(subject());
    }
}
