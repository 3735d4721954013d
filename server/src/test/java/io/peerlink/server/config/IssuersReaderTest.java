package io.peerlink.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import io.peerlink.protocol.v1.TokenScope;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Validation of {@code access.issuers}. No test contacts a URL. */
final class IssuersReaderTest {
    private static final String BASE = "name = shop, iss = shop, audience = peerlink, ";
    private static final String JWKS = "algorithms = [RS256], jwks-url = \"https://shop.invalid/keys\"";

    @TempDir
    private Path directory;

    @Test
    void readsAPemKeyAndAppliesTheDefaults() throws Exception {
        String pem = "-----BEGIN PUBLIC KEY-----\n" + key("EC", 256) + "\n-----END PUBLIC KEY-----\n";

        Issuer issuer = load(BASE + "algorithms = [ES256], key = \"\"\"" + pem + "\"\"\"")
                .get(0);

        assertThat(issuer.keys()).isInstanceOf(Issuer.StaticKey.class);
        assertThat(issuer.nameClaim()).isEqualTo("sub");
        assertThat(issuer.scopeClaim()).isEqualTo("scope");
        assertThat(issuer.scopes()).hasSize(3);
        assertThat(issuer.rules()).isEqualTo(Issuer.UserRules.NONE);
        assertThat(issuer.deriveNames()).isEqualTo(Issuer.DeriveNames.IF_NEEDED);
    }

    @Test
    void readsTheWindowsAndTheListOfReactions() throws IOException {
        Issuer issuer = load(BASE + JWKS + ", edit-window = 15m, retract-window = 0, reactions = [\"👍\", \"+1\"]")
                .get(0);

        assertThat(issuer.rules().changes())
                .isEqualTo(new Issuer.ChangeRules(
                        Optional.of(Duration.ofMinutes(15)), Optional.of(Duration.ZERO), List.of("👍", "+1")));
    }

    @Test
    void refusesIncompleteOrUnsafeEntries() throws Exception {
        refused("name = shop, iss = shop, " + JWKS, "audience");
        refused(BASE + JWKS + ", iss = \"\"", "iss must not be empty");
        refused(BASE + JWKS + ", algorithms = []", "algorithms must not be empty");
        refused(BASE + JWKS + ", algorithms = [none]", "must be one of");
        refused(BASE + JWKS + ", algorithms = [RS256, HS256]", "HS256 needs secret-file");
        refused(BASE + JWKS + ", scopes = [admin]", "must be send, interact, receive, self or manage");
        refused(BASE + JWKS + ", sends-per-minute = -1", "sends-per-minute -1 must be from 0 to 1000000");
        refused(BASE + JWKS + ", sends-per-minute = 0.5", "not a whole number");
        refused(BASE + JWKS + ", profiles = backend", "profiles \"backend\" must be user or back-end");
        refused(BASE + JWKS + ", reactions = emojis", "reactions \"emojis\" must be any or emoji");
        refused(BASE + JWKS + ", reactions = []", "reactions must not be empty");
        refused(BASE + JWKS + ", reactions = [\"a b\"]", "reaction \"a b\" must be");
        refused(BASE + JWKS + ", edit-window = 15", "edit-window \"15\" must be 0 or a duration with a unit");
        refused(BASE + JWKS + ", retract-window = -1m", "retract-window \"-1m\" must be");
        refused(BASE + JWKS + ", isolated = maybe", "isolated");
        refused(BASE + JWKS + ", derive-names = never", "must be true, false or always");
        refused(BASE + JWKS + ", secret = hunter2", "unknown key secret");
        refused(BASE + JWKS + ", secret-file = s", "exactly one of");
        refused(BASE + JWKS + " }, { " + BASE + JWKS + ", name = other", "the same name or iss");
        refused(BASE + "algorithms = [RS256], secret-file = s", "RS256 needs key or jwks-url");
        refused(BASE + "algorithms = [RS256], key = hunter2", "key must be");
        refused(BASE + "algorithms = [RS256], key = \"" + key("RSA", 1024) + "\"", "at least 2048 bits");
        refused(BASE + "algorithms = [ES384], key = \"" + key("EC", 256) + "\"", "a P-384 key");
    }

    @Test
    void acceptsPlainHttpOnlyOnLoopback() throws IOException {
        for (String url : List.of("http://localhost:1/k", "http://127.0.0.1:1/k", "http://[::1]:1/k")) {
            assertThat(load(BASE + JWKS + ", jwks-url = \"" + url + "\"")).hasSize(1);
        }
        for (String url : List.of(
                "http://shop.invalid/k",
                "http://127.0.0.1.shop.invalid/k",
                "file:/k",
                "https://a:hunter2@shop.invalid/k",
                "a b")) {
            refused(BASE + JWKS + ", jwks-url = \"" + url + "\"", "jwks-url");
        }
    }

    @Test
    void aSecretMustBePresentPrivateAndLongEnough() throws IOException {
        Path file = directory.resolve("secret");
        Issuer issuer = load(BASE + "algorithms = [HS256], secret-file = \"" + file + "\"")
                .get(0);
        assertThat(issuer.fileFault().orElseThrow()).contains("readable file");

        Files.writeString(file, "s".repeat(31) + "\n");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));
        assertThat(issuer.fileFault().orElseThrow()).contains("world-readable");

        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
        assertThat(issuer.fileFault().orElseThrow())
                .contains("at least 32 bytes")
                .doesNotContain("sssss");

        Files.writeString(file, "s".repeat(32) + "\n");
        assertThat(issuer.fileFault()).isEmpty();
    }

    private void refused(String entry, String problem) {
        assertThatThrownBy(() -> load(entry))
                .isInstanceOf(ConfigException.class)
                .hasMessageContainingAll("access.issuers", problem)
                .hasMessageNotContaining("hunter2");
    }

    private List<Issuer> load(String entry) throws IOException {
        Path file = Files.writeString(directory.resolve("n1.conf"), "peerlink.access.issuers = [ { " + entry + " } ]");
        return ConfigLoader.load(Optional.of(file), Map.of()).access().issuers();
    }

    private static String key(String type, int bits) throws GeneralSecurityException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance(type);
        generator.initialize(bits);
        return Base64.getEncoder()
                .encodeToString(generator.generateKeyPair().getPublic().getEncoded());
    }

    private static List<Issuer> signInIssuers(String entries, List<String> problems) {
        return IssuersReader.read(
                ConfigFactory.parseString("issuers = [" + entries + "]").getConfigList("issuers"), problems);
    }

    @Test
    void anIssuerWithOnlyLinksNeedsNoKeyAndHasTheDefaultsOfACommunity() {
        List<String> problems = new ArrayList<>();
        List<Issuer> issuers = signInIssuers(
                "{ name = club, sign-in {} }, { name = choir, sign-in { link-lifetime = 90d } }", problems);

        assertThat(problems).isEmpty();
        assertThat(issuers.get(0).nameClaim()).isEqualTo("email");
        assertThat(issuers.get(0).scopes())
                .containsExactly(TokenScope.SCOPE_SEND, TokenScope.SCOPE_RECEIVE, TokenScope.SCOPE_SELF);
        assertThat(issuers)
                .extracting(
                        issuer -> issuer.signIn().orElseThrow().linkLifetime().toDays())
                .containsExactly(365L, 90L);
    }

    @Test
    void onlyACommunityLimitsItsUsersByDefault() {
        List<String> problems = new ArrayList<>();
        List<Issuer> issuers = signInIssuers("""
                { name = club, sign-in {} }
                { name = choir, sign-in {}, sends-per-minute = 0, bytes-per-day = 1GB, rooms-per-day = 0 }
                { name = shop, iss = shop, audience = a, algorithms = [HS256], secret-file = secret }
                """, problems);

        assertThat(problems).isEmpty();
        assertThat(issuers)
                .extracting(issuer -> issuer.rules().sendsPerMinute())
                .containsExactly(120, 0, 0);
        assertThat(issuers)
                .extracting(issuer -> issuer.rules().quota())
                .containsExactly(
                        new Issuer.DailyQuota(250_000_000, 20),
                        new Issuer.DailyQuota(1_000_000_000, 0),
                        new Issuer.DailyQuota(0, 0));
    }

    @Test
    void onlyTheAsciiLettersOfAnAddressLoseTheirCase() {
        Issuer issuer =
                signInIssuers("{ name = club, sign-in {} }", new ArrayList<>()).get(0);

        assertThat(issuer.nameInPlaceOf("Kim@Example.com")).isEqualTo(issuer.peerName("kim@example.com"));
        assertThat(issuer.nameInPlaceOf("\u212Aim@example.com")).isEmpty();
        assertThat(issuer.nameInPlaceOf("U07GUEST")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            sign-in { client-id = app }                                       | iss, which is missing
            iss = "http://id.example.com", sign-in { client-id = app }        | iss, which must use https
            sign-in { client-secret-file = secret }                           | needs client-id
            sign-in { client_id = app }                                       | unknown key client_id
            sign-in { link-lifetime = 30 }                                    | must be a duration from 1m to 3650d
            sign-in { admit = everyone }                                      | needs client-id
            iss = "https://id.invalid", sign-in { client-id = a, admit = example.com }      | or a list of domains
            iss = "https://id.invalid", sign-in { client-id = a, admit = ["a.com, b.com"] } | must be one domain
            iss = "https://id.invalid", sign-in { client-id = a, admit = ["@a.com"] }       | without @
            iss = "https://id.invalid", sign-in { client-id = a, admit = [everyone] }       | must be one domain
            sign-in {}, bytes-per-day = 250                                   | must be at least 1 MB
            sign-in = true                                                    | sign-in
            """)
    void aWrongSignInBlockIsNamed(String settings, String problem) {
        List<String> problems = new ArrayList<>();
        signInIssuers("{ name = club, " + settings + " }", problems);

        assertThat(problems).singleElement().asString().contains(problem);
    }
}
