package io.peerlink.server.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.server.config.ConfigLoader;
import io.peerlink.server.config.ServerConfig;
import java.lang.reflect.RecordComponent;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class PolicyDigestTest {
    private static final String SECRET = "algorithms = [HS256], secret-file = a";
    private final long defaults = digest("ROUTER_ID", "n1");

    private static long digest(String key, String value) {
        return PolicyDigest.of(ConfigLoader.load(Optional.empty(), Map.of("PEERLINK_" + key, value)));
    }

    private static long issuers(String... entries) {
        return digest("ACCESS_ISSUERS", "[" + String.join(",", entries) + "]");
    }

    private static String issuer(String name, String more) {
        return "{ name = %s, iss = %s, audience = peerlink, %s }".formatted(name, name, more);
    }

    private static long jwks(String url) {
        return issuers(issuer("a", "algorithms = [RS256], jwks-url = \"" + url + "\""));
    }

    @Test
    void coversEveryLimitExceptSessions() {
        for (RecordComponent limit : ServerConfig.Limits.class.getRecordComponents()) {
            String key = "LIMITS_" + limit.getName().replaceAll("[A-Z]", "_$0").toUpperCase(Locale.ROOT);
            long changed = digest(key, limit.getType() == Duration.class ? "77s" : "77");
            assertThat(changed == defaults).as(key).isEqualTo(key.equals("LIMITS_SESSIONS"));
        }
    }

    @Test
    void coversTheEffectiveRegistrationPolicy() {
        assertThat(digest("ACCESS_REGISTRATION", "open")).isEqualTo(defaults);
        assertThat(digest("ACCESS_REGISTRATION", "invite")).isNotEqualTo(defaults);
    }

    @Test
    void coversIssuersInAnyOrder() {
        assertThat(issuers(issuer("a", SECRET), issuer("b", SECRET)))
                .isEqualTo(issuers(issuer("b", SECRET), issuer("a", SECRET + ", scopes = [self, send, receive]")))
                .isNotEqualTo(issuers(issuer("a", SECRET), issuer("b", SECRET + ", scopes = [send]")))
                .isNotEqualTo(issuers(issuer("a", SECRET)));
    }

    @Test
    void coversWhomAProviderAdmits() {

        assertThat(Stream.of("invited", "everyone", "[a.test]", "[b.test]")
                        .map(admit ->
                                issuers("{ name = a, iss = \"https://id.invalid\", sign-in { client-id = a, admit = "
                                        + admit + " } }")))
                .doesNotHaveDuplicates();
    }

    @Test
    void coversTheRulesForUsers() {
        assertThat(Stream.of(
                                "",
                                "sends-per-minute = 1",
                                "sends-per-minute = 2",
                                "profiles = back-end",
                                "reactions = emoji",
                                "isolated = true",
                                "manage-rooms = true",
                                "accept-unverified = true",
                                "derive-names = always",
                                "derive-names = false",
                                "scopes = [interact]")
                        .map(rule -> issuers(issuer("a", SECRET + ", " + rule))))
                .doesNotHaveDuplicates();
    }

    @Test
    void ignoresPathsAndSecrets() {
        assertThat(digest("DATA_DIR", "elsewhere")).isEqualTo(defaults);
        assertThat(issuers(issuer("a", SECRET))).isEqualTo(issuers(issuer("a", SECRET + "2")));
        assertThat(jwks("https://a.example/k?key=1"))
                .isEqualTo(jwks("https://a.example/k?key=2"))
                .isNotEqualTo(jwks("https://b.example/k?key=1"));
    }
}
