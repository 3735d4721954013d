package io.peerlink.client.identity;

import io.peerlink.text.IssuerNames;

/** Computes the peer name of a JWT issuer's user, to connect as that user or to send to it. */
public final class JwtNames {
    private JwtNames() {}

    /**
     * Returns the claim if it is a valid name in lower case, and otherwise the name that routers derive from it.
     *
     * @param issuer the issuer's {@code name} in the routers' configuration
     * @param claim the value of the JWT's name claim, such as {@code auth0|64f1c2}
     * @throws IllegalArgumentException if the claim is empty or longer than 255 characters
     */
    public static String of(String issuer, String claim) {
        return IssuerNames.isPlain(claim)
                ? claim
                : IssuerNames.derive(issuer, claim)
                        .orElseThrow(() -> new IllegalArgumentException(
                                "a name claim must have 1 to " + IssuerNames.CLAIM_LENGTH_MAX + " characters"));
    }
}
