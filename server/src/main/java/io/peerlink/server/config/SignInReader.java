package io.peerlink.server.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigValueType;
import io.peerlink.text.Durations;
import io.peerlink.text.EmailAddresses;
import java.net.URI;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** Validates an issuer's block {@code sign-in}. */
final class SignInReader {
    private static final List<String> PROVIDER_KEYS = List.of("client-secret-file", "label", "lifetime", "admit");
    private static final List<String> KEYS =
            List.of("client-id", "client-secret-file", "label", "lifetime", "admit", "link-lifetime", "mail");
    private static final Pattern DOMAIN = Pattern.compile("[\\p{L}\\p{N}-]++(?:\\.[\\p{L}\\p{N}-]++)++");
    private static final Duration LIFETIME_MIN = Duration.ofMinutes(1);
    private static final Duration LIFETIME_MAX = Duration.ofDays(3_650);

    private final Config block;
    private final Consumer<String> problems;

    private SignInReader(Config block, Consumer<String> problems) {
        this.block = block;
        this.problems = problems;
    }

    /** @param iss the issuer's; empty if it has none */
    static SignInSettings read(Config block, String iss, Consumer<String> problems) {
        return new SignInReader(block, problem -> problems.accept("sign-in: " + problem)).settings(iss);
    }

    private SignInSettings settings(String iss) {
        block.root().keySet().stream()
                .filter(key -> !KEYS.contains(key))
                .forEach(key -> problems.accept("unknown key " + key + "; the valid keys are " + KEYS));
        Duration linkLifetime = lifetime("link-lifetime", Duration.ofDays(365));
        boolean byMail = block.hasPath("mail") && StrictValues.flag(block, "mail");
        if (block.hasPath("client-id")) {
            return new SignInSettings(linkLifetime, byMail, provider(iss));
        }
        PROVIDER_KEYS.stream()
                .filter(block::hasPath)
                .forEach(key -> problems.accept(key + " applies to a provider, and needs client-id"
                        + (key.equals("lifetime") ? "; link-lifetime applies to links" : "")));
        return new SignInSettings(linkLifetime, byMail, Optional.empty());
    }

    private Optional<SignInSettings.Provider> provider(String iss) {
        Optional<String> fault = iss.isEmpty() ? Optional.of("is missing") : ProviderUrls.fault(iss);
        if (fault.isPresent()) {
            problems.accept("client-id needs the provider's address in the issuer's iss, which " + fault.get());
            return Optional.empty();
        }
        return Optional.of(new SignInSettings.Provider(
                nonEmpty("client-id"),
                block.hasPath("client-secret-file") ? secretFile() : Optional.empty(),
                block.hasPath("label") ? nonEmpty("label") : URI.create(iss).getHost(),
                lifetime("lifetime", Duration.ofDays(30)),
                admit()));
    }

    private SignInSettings.Admit admit() {
        if (!block.hasPath("admit")) {
            return SignInSettings.Admit.INVITED;
        }
        if (block.getValue("admit").valueType() != ConfigValueType.LIST) {
            String value = block.getString("admit");
            if (!List.of("invited", "everyone").contains(value)) {
                problems.accept("admit \"" + value
                        + "\" must be invited, everyone, or a list of domains such as [example.com]");
            }
            return new SignInSettings.Admit(value.equals("everyone"), List.of());
        }
        List<String> domains = block.getStringList("admit");
        domains.stream()
                .filter(domain -> !DOMAIN.matcher(domain).matches())
                .forEach(domain -> problems.accept(
                        "admit: \"" + domain + "\" must be one domain, such as example.com, without @ or *"));
        return new SignInSettings.Admit(
                false,
                domains.stream()
                        .map(EmailAddresses::lowerAscii)
                        .distinct()
                        .sorted()
                        .toList());
    }

    private Optional<Issuer.SecretFile> secretFile() {
        try {
            return Optional.of(new Issuer.SecretFile(Path.of(nonEmpty("client-secret-file"))));
        } catch (InvalidPathException e) {
            problems.accept("client-secret-file is not a path: " + e.getReason());
            return Optional.empty();
        }
    }

    private Duration lifetime(String key, Duration byDefault) {
        if (!block.hasPath(key)) {
            return byDefault;
        }
        Optional<Duration> lifetime = Durations.parse(block.getString(key))
                .filter(given -> given.compareTo(LIFETIME_MIN) >= 0 && given.compareTo(LIFETIME_MAX) <= 0);
        if (lifetime.isEmpty()) {
            problems.accept(key + " \"" + block.getString(key) + "\" must be a duration from 1m to 3650d");
        }
        return lifetime.orElse(byDefault);
    }

    private String nonEmpty(String key) {
        String value = block.getString(key);
        if (value.isBlank()) {
            problems.accept(key + " must not be empty");
        }
        return value;
    }
}
