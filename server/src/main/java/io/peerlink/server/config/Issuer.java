package io.peerlink.server.config;

import io.peerlink.protocol.v1.TokenScope;
import io.peerlink.text.EmailAddresses;
import io.peerlink.text.IssuerNames;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.PublicKey;
import java.time.Duration;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import javax.crypto.SecretKey;
import javax.crypto.spec.SecretKeySpec;

/**
 * An application or identity provider whose JWTs authenticate peers: one entry of {@code access.issuers}.
 *
 * @param name identifies the issuer in replicated state, as the owner of the names that it registers
 * @param iss the required {@code iss} claim; empty if the issuer offers only links
 * @param audience must be among the values of the {@code aud} claim
 * @param nameClaim the claim that holds the peer's name
 * @param acceptsUnverified whether a JWT can create or bind a name although its name claim is not verified
 * @param deriveNames which claims get a derived name
 * @param reservedPrefix only this issuer can create names that start with it; empty for none
 * @param scopeClaim the claim that can narrow {@code scopes}; empty to ignore the JWT's scopes
 * @param scopes the most that a JWT of this issuer can grant
 * @param confined whether its users can send direct messages only to its back end
 * @param signIn present if the routers sign its users in
 */
public record Issuer(
        String name,
        String iss,
        String audience,
        List<JwtAlgorithm> algorithms,
        Keys keys,
        String nameClaim,
        boolean acceptsUnverified,
        DeriveNames deriveNames,
        String reservedPrefix,
        String scopeClaim,
        List<TokenScope> scopes,
        boolean confined,
        UserRules rules,
        Optional<SignInSettings> signIn) {

    /** The values of {@code derive-names}. */
    public enum DeriveNames {
        NEVER,
        /** For a claim that is not a valid name. */
        IF_NEEDED,
        /** For every user that does not have a plain name yet. */
        ALWAYS
    }

    /**
     * The restrictions on an issuer's users.
     *
     * @param sendsPerMinute 0 for no limit
     * @param fixedProfiles whether only the back end changes profiles
     * @param joinsPublicGroups whether a user needs no invitation to the issuer's public managed groups
     * @param managesRooms whether a user with the scope self creates managed groups, and uses its role in groups
     */
    public record UserRules(
            int sendsPerMinute,
            DailyQuota quota,
            boolean isolated,
            boolean fixedProfiles,
            boolean emojiReactions,
            boolean joinsPublicGroups,
            boolean managesRooms,
            ChangeRules changes) {
        public static final UserRules NONE =
                new UserRules(0, new DailyQuota(0, 0), false, false, false, false, false, ChangeRules.NONE);
    }

    /**
     * What one user may add per day. 0 means no limit.
     *
     * @param roomsPerDay counts groups, channels and queues
     */
    public record DailyQuota(long bytesPerDay, int roomsPerDay) {}

    /**
     * The restrictions on how users change stored messages.
     *
     * @param editWindow empty for no limit, as is the next
     * @param reactions the only permitted keys; empty for no list
     */
    public record ChangeRules(Optional<Duration> editWindow, Optional<Duration> retractWindow, List<String> reactions) {
        public static final ChangeRules NONE = new ChangeRules(Optional.empty(), Optional.empty(), List.of());

        public ChangeRules {
            reactions = List.copyOf(reactions);
        }
    }

    public Issuer {
        algorithms = List.copyOf(algorithms);
        scopes = List.copyOf(scopes);
    }

    /** Returns the issuer that has reserved this name. A derived name takes precedence, and then the longest prefix. */
    public static Optional<Issuer> reserving(List<Issuer> issuers, String name) {
        return issuers.stream()
                .filter(issuer -> issuer.derives(name))
                .findFirst()
                .or(() -> issuers.stream()
                        .filter(issuer -> !issuer.reservedPrefix.isEmpty() && name.startsWith(issuer.reservedPrefix))
                        .max(Comparator.comparingInt(issuer -> issuer.reservedPrefix.length())));
    }

    /** Returns true if one provider's response could be mistaken for another's. */
    public static boolean haveSeveralProviders(List<Issuer> issuers) {
        return issuers.stream().filter(issuer -> issuer.provider().isPresent()).count() > 1;
    }

    /** Returns the names of the isolated issuers. */
    public static Set<String> isolated(List<Issuer> issuers) {
        return issuers.stream()
                .filter(issuer -> issuer.rules.isolated())
                .map(Issuer::name)
                .collect(Collectors.toUnmodifiableSet());
    }

    /** Returns the peer name for a value of the name claim, or empty if this issuer's JWTs cannot have that value. */
    public Optional<String> peerName(String claim) {
        return IssuerNames.isPlain(claim)
                ? Optional.of(claim)
                : IssuerNames.derive(name, claim).filter(_ -> deriveNames != DeriveNames.NEVER);
    }

    /**
     * Returns the name that a new user gets in place of {@link #peerName}. The issuer may derive a name although the claim is a valid one, or
     * ignore the case of an email address.
     */
    public Optional<String> nameInPlaceOf(String claim) {
        if (signIn.isPresent() && EmailAddresses.isAddress(claim)) {
            return Optional.of(EmailAddresses.lowerAscii(claim))
                    .filter(lower -> !lower.equals(claim))
                    .flatMap(this::peerName);
        }
        return deriveNames == DeriveNames.ALWAYS && IssuerNames.isPlain(claim) && !derives(claim)
                ? IssuerNames.derive(name, claim)
                : Optional.empty();
    }

    /** Returns the OpenID Connect provider through which the users sign in. */
    public Optional<SignInSettings.Provider> provider() {
        return signIn.flatMap(SignInSettings::provider);
    }

    /** Returns true if the name has the form of this issuer's derived names. */
    public boolean derives(String peer) {
        return deriveNames != DeriveNames.NEVER && IssuerNames.hasDerivedForm(name, peer);
    }

    /** The source of the issuer's verification keys. */
    public sealed interface Keys {}

    /** The routers accept no JWT of this issuer as a bearer token. */
    public record NoKeys() implements Keys {}

    /** A public key in the configuration. */
    public record StaticKey(PublicKey key) implements Keys {}

    /** A JSON Web Key Set that routers download. */
    public record Jwks(URI url) implements Keys {}

    /** A shared secret. It is read on demand, so that the configuration never holds it. */
    public record SecretFile(Path file) implements Keys {
        private static final int BYTES_MAX = 4_096;

        /**
         * Reads the secret: the file's bytes without trailing line breaks.
         *
         * @throws IOException if the file is unreadable, not private, or too short for one of the algorithms
         */
        public SecretKey read(List<JwtAlgorithm> algorithms) throws IOException {
            SecretKey secret = new SecretKeySpec(bytes(), "HMAC");
            for (JwtAlgorithm algorithm : algorithms) {
                if (algorithm.usesSecret() && !algorithm.accepts(secret)) {
                    throw new IOException(file + " is too short: " + algorithm.requirement());
                }
            }
            return secret;
        }

        /** Reads a client secret. It omits the spaces and the byte order mark that an editor may have added. */
        public String text() throws IOException {
            return new String(bytes(), StandardCharsets.UTF_8)
                    .replace("\uFEFF", "")
                    .strip();
        }

        private byte[] bytes() throws IOException {
            if (!Files.isRegularFile(file) || !Files.isReadable(file) || Files.size(file) > BYTES_MAX) {
                throw new IOException(file + " must be a readable file of at most 4 KiB");
            }
            Optional<String> exposure = FilePermissions.exposure(file);
            if (exposure.isPresent()) {
                throw new IOException(file + " " + exposure.get());
            }
            byte[] bytes = Files.readAllBytes(file);
            int length = bytes.length;
            while (length > 0 && (bytes[length - 1] == '\n' || bytes[length - 1] == '\r')) {
                length--;
            }
            if (length == 0) {
                throw new IOException(file + " is empty");
            }
            return Arrays.copyOf(bytes, length);
        }
    }

    /** Returns why a router could not use one of this issuer's secret files. */
    public Optional<String> fileFault() {
        try {
            if (keys instanceof SecretFile secret) {
                secret.read(algorithms);
            }
            Optional<SecretFile> clientSecret = provider().flatMap(SignInSettings.Provider::secret);
            if (clientSecret.isPresent()) {
                clientSecret.get().text();
            }
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of("issuer \"" + name + "\": " + e.getMessage());
        }
    }
}
