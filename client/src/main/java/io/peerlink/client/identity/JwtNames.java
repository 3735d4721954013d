package io.peerlink.client.identity;

import io.peerlink.text.IssuerNames;

/**
 * Computes the peer name of a JWT issuer's user, to connect as that user or to send to it. It cannot compute the derived names of an issuer with
 * {@code sign-in}, which depend on a secret of the routers.
 */
public final class JwtNames {
    private JwtNames() {}

    /**
     * Returns the claim if it is a valid name in lower case, and otherwise the name that routers derive from it. For an issuer with {@code
     * derive-names = always}, use {@link #derived}.
     *
     * @param issuer the issuer's {@code name} in the routers' configuration
     * @param claim the value of the JWT's name claim, such as {@code auth0|64f1c2}
     * @throws IllegalArgumentException if the claim is empty or longer than 255 characters
     */
    public static String of(String issuer, String claim) {
        return IssuerNames.isPlain(claim) ? claim : derived(issuer, claim);
    }

    /**
     * Returns the name of a new user of an issuer with {@code derive-names = always}. The parameters are as in {@link #of}.
     *
     * <p>A user that got a plain name before that setting keeps it, so the result is wrong for such a user. If the issuer may have any, take
     * the name from {@link io.peerlink.client.BackEnd#putUser(String)} or {@link io.peerlink.client.admin.ClusterAdmin#peerName}.
     *
     * @throws IllegalArgumentException if the claim is empty or longer than 255 characters
     */
    public static String derived(String issuer, String claim) {
        return IssuerNames.derive(issuer, claim)
                .orElseThrow(() -> new IllegalArgumentException(
                        "a name claim must have 1 to " + IssuerNames.CLAIM_LENGTH_MAX + " characters"));
    }
}
