package io.peerlink.server.edge.auth;

import com.google.protobuf.ByteString;
import com.nimbusds.jwt.JWTClaimsSet;
import io.peerlink.server.config.Issuer;
import io.peerlink.server.config.SignInSettings;
import io.peerlink.text.EmailAddresses;
import io.peerlink.text.IssuerNames;
import java.util.Date;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Interprets the claims of a JWT whose signature is valid. Unacceptable claims throw {@link JwtException}. */
final class JwtClaims {
    /** How far the issuer's clock may be ahead. The expiry has no allowance, so that a session ends on time. */
    private static final long CLOCK_SKEW_MS = 60_000;

    private static final Set<String> GOOGLE = Set.of("https://accounts.google.com", "accounts.google.com");

    private final Issuer issuer;
    private final JWTClaimsSet claims;

    JwtClaims(Issuer issuer, JWTClaimsSet claims) {
        this.issuer = issuer;
        this.claims = claims;
    }

    /** @param issuers all configured issuers, which may reserve the JWT's name */
    VerifiedJwt interpret(List<Issuer> issuers, long nowMs) {
        if (!claims.getAudience().contains(issuer.audience())) {
            throw JwtException.invalid("the JWT is not for this audience");
        }
        return named(issuers, expiresAtMs(nowMs));
    }

    /** Returns the user that the claims name, without checking whom they are for, or when. */
    VerifiedJwt named(List<Issuer> issuers, long expiresAtMs) {
        String claim = text(issuer.nameClaim())
                .orElseThrow(() -> JwtException.invalid("the JWT has no claim " + issuer.nameClaim() + " with a name"));
        VerifiedJwt jwt = as(IssuerNames.isPlain(claim) ? claim : derive(claim), claim, issuers, expiresAtMs);
        return issuer.nameInPlaceOf(claim)
                .map(name -> as(name, claim, issuers, expiresAtMs).unlessNamed(jwt))
                .orElse(jwt);
    }

    private VerifiedJwt as(String name, String claim, List<Issuer> issuers, long expiresAtMs) {
        boolean derived = !name.equals(claim);
        // A user who can choose the name claim must not impersonate the owner of a derived name. Such a claim cannot
        // create the name, and
        // its subject always differs from the owner's.
        boolean derivedForm = issuer.derives(name);
        boolean unverified = doubt(claim).isPresent();
        ByteString subject = text("sub")
                .or(() -> Optional.of(claim).filter(_ -> derivedForm && !unverified))
                .map(JwtIssuers::hashSubject)
                .orElse(ByteString.EMPTY);
        boolean reserved = derivedForm
                ? !derived
                : !Issuer.reserving(issuers, name).orElse(issuer).equals(issuer);
        return new VerifiedJwt(
                Principal.ofJwt(name, issuer.name(), subject, scopes(), expiresAtMs),
                derived,
                reserved,
                unverified,
                needsInvitation(),
                Optional.empty());
    }

    /**
     * Returns, for the operator, why the claims do not prove that this value of the name claim belongs to the user. Providers also copy an
     * address into other claims, such as {@code preferred_username}. The subject is the issuer's own identifier, whatever it looks like.
     */
    Optional<String> doubt(String value) {
        if (issuer.nameClaim().equals("sub")) {
            return Optional.empty();
        }
        // A provider's users can choose their own claims. A user name that spells a derived name, or looks like an
        // address, must not
        // select that account.
        if (issuer.provider().isPresent()) {
            if (issuer.derives(value)) {
                return Optional.of("the claim " + issuer.nameClaim() + " spells a derived name");
            }
            if (needsVerifiedAddress(issuer, value)
                    && !address().equals(Optional.of(EmailAddresses.lowerAscii(value)))) {
                return Optional.of("the claim " + issuer.nameClaim() + " is not the user's email address");
            }
        }
        return Stream.of(issuer.nameClaim(), "email", "phone_number")
                .filter(claim -> text(claim).filter(value::equalsIgnoreCase).isPresent())
                .flatMap(claim -> doubtAbout(claim).stream())
                .findFirst();
    }

    private Optional<String> doubtAbout(String claim) {
        if (issuer.acceptsUnverified()) {
            return Optional.empty();
        }
        // Some providers send the flag as a string.
        String flag = String.valueOf(claims.getClaim(claim + "_verified")).toLowerCase(Locale.ROOT);
        // An application that signs its own JWTs vouches for what it writes. An identity provider repeats what its user
        // has entered.
        boolean needsFlag = (issuer.provider().isPresent() || issuer.keys() instanceof Issuer.Jwks)
                && (claim.equals("email") || claim.equals("phone_number"));
        if (flag.equals("false") || (needsFlag && !flag.equals("true"))) {
            return Optional.of("the claim " + claim + "_verified is " + (flag.equals("false") ? "false" : "absent")
                    + "; if users cannot choose their addresses, set accept-unverified = true for the issuer");
        }
        // For an address that it does not host, Google's flag shows only that the user once received mail there.
        if (claim.equals("email")
                && GOOGLE.contains(issuer.iss())
                && text("hd").isEmpty()
                && !domain().equals("gmail.com")) {
            return Optional.of(
                    "Google vouches only for addresses at gmail.com and of Google Workspace; send this user a link");
        }
        return Optional.empty();
    }

    /** Returns true unless the settings let this user create an account. */
    private boolean needsInvitation() {
        return issuer.provider()
                .map(SignInSettings.Provider::admit)
                .filter(admit -> !admit.everyone()
                        && !(admit.domains().contains(domain())
                                && doubtAbout("email").isEmpty()))
                .isPresent();
    }

    private Optional<String> address() {
        return text("email").filter(EmailAddresses::isAddress).map(EmailAddresses::lowerAscii);
    }

    /** Empty without an address. */
    private String domain() {
        return address()
                .map(address -> address.substring(address.indexOf('@') + 1))
                .orElse("");
    }

    static boolean needsVerifiedAddress(Issuer issuer, String nameClaim) {
        return !issuer.acceptsUnverified()
                && !issuer.nameClaim().equals("sub")
                && (issuer.nameClaim().equals("email") || nameClaim.contains("@"));
    }

    @SuppressWarnings("JavaUtilDate") // Nimbus returns Dates
    long expiresAtMs(long nowMs) {
        Date expiry = claims.getExpirationTime();
        if (expiry == null) {
            throw JwtException.invalid("the JWT has no expiry");
        }
        if (expiry.getTime() <= nowMs) {
            throw JwtException.invalid("the JWT has expired");
        }
        Date notBefore = claims.getNotBeforeTime();
        if (notBefore != null && notBefore.getTime() > nowMs + CLOCK_SKEW_MS) {
            throw JwtException.invalid("the JWT is not valid yet");
        }
        return expiry.getTime();
    }

    /** Reads a claim as text. Numbers are accepted, because some issuers have numeric user ids. */
    Optional<String> text(String claim) {
        Object value = claims.getClaim(claim);
        return value instanceof String || value instanceof Long
                ? Optional.of(value.toString()).filter(text -> !text.isEmpty())
                : Optional.empty();
    }

    private String derive(String claim) {
        String what = "the JWT's claim " + issuer.nameClaim();
        if (issuer.deriveNames() == Issuer.DeriveNames.NEVER) {
            throw JwtException.invalid(what + " is not a peer name in lower case, and derive-names is false");
        }
        return IssuerNames.derive(issuer.name(), claim)
                .orElseThrow(() -> JwtException.invalid(
                        what + " is not valid text of at most " + IssuerNames.CLAIM_LENGTH_MAX + " characters"));
    }

    private int scopes() {
        int scopes = Scope.bitsOf(issuer.scopes());
        // Entra ID and Okta use scp.
        List<String> names =
                issuer.scopeClaim().equals("scope") ? List.of("scope", "scp") : List.of(issuer.scopeClaim());
        for (String name : names) {
            if (!name.isEmpty() && claims.getClaims().containsKey(name)) {
                scopes = Scope.common(scopes, scopesIn(name));
                if (scopes == 0) {
                    throw JwtException.invalid("the JWT's claim " + name + " has no scope that its issuer may grant");
                }
            }
        }
        return scopes;
    }

    /** Returns the scopes in a claim, which is a space-separated string or an array. Other services' scopes are ignored. */
    private int scopesIn(String name) {
        Object claim = claims.getClaim(name);
        List<?> words = List.of();
        switch (claim) {
            case String text -> words = List.of(text.split(" ", -1));
            case List<?> array -> words = array;
            case null, default -> {}
        }
        int scopes = 0;
        for (Scope scope : Scope.values()) {
            scopes |= words.contains(scope.name().toLowerCase(Locale.ROOT)) ? scope.bit() : 0;
        }
        return scopes;
    }
}
