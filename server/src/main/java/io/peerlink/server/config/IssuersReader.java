package io.peerlink.server.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigValueType;
import io.peerlink.protocol.v1.TokenScope;
import io.peerlink.text.Durations;
import io.peerlink.text.KeyText;
import java.net.URI;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PublicKey;
import java.security.spec.X509EncodedKeySpec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Validates one entry of {@code access.issuers}. Messages never quote a key or a URL, which could hold a secret. */
final class IssuersReader {
    private static final List<String> SOURCES = List.of("key", "secret-file", "jwks-url");
    private static final List<String> KEYS = List.of(
            "name",
            "iss",
            "audience",
            "algorithms",
            "key",
            "secret-file",
            "jwks-url",
            "name-claim",
            "accept-unverified",
            "derive-names",
            "reserved-prefix",
            "scope-claim",
            "scopes",
            "direct-messages",
            "sends-per-minute",
            "bytes-per-day",
            "rooms-per-day",
            "profiles",
            "reactions",
            "edit-window",
            "retract-window",
            "join-public-groups",
            "manage-rooms",
            "isolated",
            "sign-in");
    private static final int COUNT_MAX = 1_000_000;
    private static final long BYTES_PER_DAY_MIN = 1_000_000;
    // The defaults of a community. They keep one user from exhausting what all share.
    private static final int SENDS_PER_MINUTE = 120;
    private static final long BYTES_PER_DAY = 250_000_000;
    private static final int ROOMS_PER_DAY = 20;
    /** The leader writes the list into every log entry. */
    private static final int REACTIONS_MAX = 50;

    private static final List<TokenScope> USER_SCOPES =
            List.of(TokenScope.SCOPE_SEND, TokenScope.SCOPE_RECEIVE, TokenScope.SCOPE_SELF);
    private static final Pattern PEM_ARMOUR = Pattern.compile("-----(BEGIN|END) PUBLIC KEY-----|\\s");

    private final Config entry;
    private final List<String> problems;

    private IssuersReader(Config entry, List<String> problems) {
        this.entry = entry;
        this.problems = problems;
    }

    /** Returns the issuers, and adds any validation errors to {@code problems}. */
    static List<Issuer> read(List<? extends Config> entries, List<String> problems) {
        List<Issuer> issuers = new ArrayList<>();
        for (Config entry : entries) {
            IssuersReader reader = new IssuersReader(entry, problems);
            try {
                reader.issuer(issuers).ifPresent(issuers::add);
            } catch (com.typesafe.config.ConfigException e) {
                problems.add("peerlink.access.issuers: " + e.getMessage());
            }
        }
        return issuers;
    }

    private Optional<Issuer> issuer(List<Issuer> earlier) {
        entry.root().keySet().stream()
                .filter(key -> !KEYS.contains(key))
                .forEach(key -> problem("unknown key " + key + "; the valid keys of an issuer are " + KEYS));
        String name = entry.getString("name");
        if (!ServerConfig.ID.matcher(name).matches()) {
            problem("name \"" + name + "\" must match " + ServerConfig.ID.pattern());
        }
        // An issuer that only signs users in accepts no JWT, and has the defaults for a community.
        boolean keyless = entry.hasPath("sign-in") && SOURCES.stream().noneMatch(entry::hasPath);
        String iss = keyless && !entry.hasPath("iss") ? "" : nonEmpty("iss");
        if (earlier.stream()
                .anyMatch(other -> other.name().equals(name)
                        || (!iss.isEmpty() && other.iss().equals(iss)))) {
            problem("\"" + name + "\" has the same name or iss as another issuer");
        }
        String audience = keyless ? "" : nonEmpty("audience");
        List<JwtAlgorithm> algorithms = keyless ? List.of() : algorithms();
        String nameClaim = entry.hasPath("name-claim") ? nonEmpty("name-claim") : (keyless ? "email" : "sub");
        boolean acceptsUnverified = flag("accept-unverified");
        Issuer.DeriveNames deriveNames = deriveNames();
        String prefix = entry.hasPath("reserved-prefix") ? reservedPrefix(earlier) : "";
        String scopeClaim = entry.hasPath("scope-claim") ? entry.getString("scope-claim") : "scope";
        List<TokenScope> scopes = entry.hasPath("scopes") ? scopes() : USER_SCOPES;
        boolean confined = isRestricted("direct-messages", "anyone", "back-end");
        boolean listsReactions =
                entry.hasPath("reactions") && entry.getValue("reactions").valueType() == ConfigValueType.LIST;
        Issuer.UserRules rules = new Issuer.UserRules(
                count("sends-per-minute", SENDS_PER_MINUTE),
                new Issuer.DailyQuota(bytesPerDay(), count("rooms-per-day", ROOMS_PER_DAY)),
                flag("isolated"),
                isRestricted("profiles", "user", "back-end"),
                !listsReactions && isRestricted("reactions", "any", "emoji"),
                flag("join-public-groups"),
                flag("manage-rooms"),
                new Issuer.ChangeRules(
                        window("edit-window"), window("retract-window"), listsReactions ? reactions() : List.of()));
        Optional<SignInSettings> signIn = entry.hasPath("sign-in")
                ? Optional.of(SignInReader.read(entry.getConfig("sign-in"), iss, this::problem))
                : Optional.empty();
        return (keyless ? Optional.<Issuer.Keys>of(new Issuer.NoKeys()) : keys(algorithms))
                .map(keys -> new Issuer(
                        name,
                        iss,
                        audience,
                        algorithms,
                        keys,
                        nameClaim,
                        acceptsUnverified,
                        deriveNames,
                        prefix,
                        scopeClaim,
                        scopes,
                        confined,
                        rules,
                        signIn));
    }

    private boolean flag(String key) {
        return entry.hasPath(key) && StrictValues.flag(entry, key);
    }

    /** Reads a key with two values, and returns true for the one that is not the default. */
    private boolean isRestricted(String key, String byDefault, String restricted) {
        String value = entry.hasPath(key) ? entry.getString(key) : byDefault;
        if (!List.of(byDefault, restricted).contains(value)) {
            problem(key + " \"" + value + "\" must be " + byDefault + " or " + restricted);
        }
        return value.equals(restricted);
    }

    private Optional<Duration> window(String key) {
        if (!entry.hasPath(key)) {
            return Optional.empty();
        }
        Optional<Duration> window = Durations.parse(entry.getString(key));
        if (window.isEmpty()) {
            problem(key + " \"" + entry.getString(key) + "\" must be 0 or a duration with a unit, such as 15m");
        }
        return window;
    }

    private List<String> reactions() {
        List<String> keys = nonEmptyList("reactions");
        if (keys.size() > REACTIONS_MAX) {
            problem("reactions has more than " + REACTIONS_MAX + " keys");
        }
        keys.stream()
                .filter(key -> !KeyText.isValid(key))
                .forEach(key -> problem("reaction \"" + key
                        + "\" must be 1 to 64 bytes of UTF-8 without spaces or control characters"));
        return keys.stream().map(KeyText::normalize).distinct().toList();
    }

    private Issuer.DeriveNames deriveNames() {
        String value = entry.hasPath("derive-names") ? entry.getString("derive-names") : "true";
        return switch (value.toLowerCase(Locale.ROOT)) {
            case "always" -> Issuer.DeriveNames.ALWAYS;
            case "true", "yes", "on" -> Issuer.DeriveNames.IF_NEEDED;
            case "false", "no", "off" -> Issuer.DeriveNames.NEVER;
            default -> {
                problem("derive-names \"" + value + "\" must be true, false or always");
                yield Issuer.DeriveNames.NEVER;
            }
        };
    }

    /** Reads a limit that only a community has by default. */
    private int count(String key, int inCommunity) {
        if (!entry.hasPath(key)) {
            return entry.hasPath("sign-in") ? inCommunity : 0;
        }
        long count = StrictValues.wholeNumber(entry, key);
        if (count < 0 || count > COUNT_MAX) {
            problem(key + " " + count + " must be from 0 to " + COUNT_MAX + "; 0 disables the limit");
        }
        return (int) count;
    }

    private long bytesPerDay() {
        if (!entry.hasPath("bytes-per-day")) {
            return entry.hasPath("sign-in") ? BYTES_PER_DAY : 0;
        }
        long bytes = StrictValues.bytes(entry, "bytes-per-day");
        if (bytes != 0 && bytes < BYTES_PER_DAY_MIN) {
            problem("bytes-per-day " + bytes + " must be at least 1 MB, such as 250MB; 0 disables the limit");
        }
        return bytes;
    }

    private String reservedPrefix(List<Issuer> earlier) {
        String prefix = entry.getString("reserved-prefix");
        if (prefix.isEmpty()) {
            return prefix;
        }
        if (!ServerConfig.ID.matcher(prefix).matches()) {
            problem("reserved-prefix \"" + prefix + "\" must be the start of a name in lower case, such as \"u-\"");
        } else if (earlier.stream().anyMatch(other -> other.reservedPrefix().equals(prefix))) {
            problem("another issuer has the reserved-prefix \"" + prefix + "\"");
        }
        return prefix;
    }

    private List<JwtAlgorithm> algorithms() {
        List<JwtAlgorithm> algorithms = new ArrayList<>();
        for (String alg : nonEmptyList("algorithms")) {
            JwtAlgorithm.named(alg)
                    .ifPresentOrElse(
                            algorithms::add,
                            () -> problem("algorithm \"" + alg + "\" must be one of "
                                    + Stream.of(JwtAlgorithm.values())
                                            .map(JwtAlgorithm::alg)
                                            .toList()));
        }
        return algorithms;
    }

    private List<TokenScope> scopes() {
        List<TokenScope> scopes = new ArrayList<>();
        for (String scope : nonEmptyList("scopes")) {
            switch (scope) {
                case "send" -> scopes.add(TokenScope.SCOPE_SEND);
                case "interact" -> scopes.add(TokenScope.SCOPE_INTERACT);
                case "receive" -> scopes.add(TokenScope.SCOPE_RECEIVE);
                case "self" -> scopes.add(TokenScope.SCOPE_SELF);
                case "manage" -> scopes.add(TokenScope.SCOPE_MANAGE);
                default -> problem("scope \"" + scope + "\" must be send, interact, receive, self or manage");
            }
        }
        return scopes;
    }

    private Optional<Issuer.Keys> keys(List<JwtAlgorithm> algorithms) {
        if (SOURCES.stream().filter(entry::hasPath).count() != 1) {
            problem("an issuer needs exactly one of " + SOURCES);
            return Optional.empty();
        }
        boolean secret = entry.hasPath("secret-file");
        algorithms.stream()
                .filter(algorithm -> algorithm.usesSecret() != secret)
                .forEach(algorithm ->
                        problem(algorithm.alg() + (secret ? " needs key or jwks-url" : " needs secret-file")));
        if (secret) {
            return secretFile();
        }
        return entry.hasPath("key") ? staticKey(algorithms) : jwks();
    }

    private Optional<Issuer.Keys> secretFile() {
        try {
            return Optional.of(new Issuer.SecretFile(Path.of(nonEmpty("secret-file"))));
        } catch (InvalidPathException e) {
            problem("secret-file is not a path: " + e.getReason());
            return Optional.empty();
        }
    }

    private Optional<Issuer.Keys> staticKey(List<JwtAlgorithm> algorithms) {
        String base64 = PEM_ARMOUR.matcher(entry.getString("key")).replaceAll("");
        Optional<PublicKey> key = Stream.of("RSA", "EC", "Ed25519")
                .flatMap(type -> decode(type, base64).stream())
                .findFirst();
        if (key.isEmpty()) {
            problem(
                    "key must be an RSA, EC or Ed25519 public key in PEM or Base64, as \"openssl pkey -pubout\" prints it");
            return Optional.empty();
        }
        algorithms.stream()
                .filter(algorithm -> !algorithm.usesSecret() && !algorithm.accepts(key.get()))
                .forEach(algorithm -> problem(algorithm.requirement()));
        return Optional.of(new Issuer.StaticKey(key.get()));
    }

    private static Optional<PublicKey> decode(String type, String base64) {
        try {
            return Optional.of(KeyFactory.getInstance(type)
                    .generatePublic(new X509EncodedKeySpec(Base64.getDecoder().decode(base64))));
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    private Optional<Issuer.Keys> jwks() {
        String url = entry.getString("jwks-url");
        Optional<String> fault = ProviderUrls.fault(url);
        fault.ifPresent(what -> problem("jwks-url " + what));
        return fault.isEmpty() ? Optional.of(new Issuer.Jwks(URI.create(url))) : Optional.empty();
    }

    private String nonEmpty(String key) {
        String value = entry.getString(key);
        if (value.isEmpty()) {
            problem(key + " must not be empty");
        }
        return value;
    }

    private List<String> nonEmptyList(String key) {
        List<String> values = entry.getStringList(key);
        if (values.isEmpty()) {
            problem(key + " must not be empty");
        }
        return values;
    }

    private void problem(String what) {
        problems.add(ConfigLoader.at(entry.origin()) + "peerlink.access.issuers: " + what);
    }
}
