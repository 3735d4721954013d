package io.peerlink.integration.signin;

import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.integration.support.CommandResult;
import io.peerlink.integration.support.Distribution;
import io.peerlink.integration.support.NodeTests;
import io.peerlink.integration.support.OpsFiles;
import io.peerlink.integration.support.SecretFiles;
import io.peerlink.integration.support.TestCluster;
import io.peerlink.net.LocalPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/**
 * Users sign in through a real Keycloak, with the issuer's settings from {@code docs/keycloak.md}. It needs Keycloak's {@code kc.sh} on the
 * PATH, so it runs only with {@code -Dit.test=RealKeycloak}.
 */
final class RealKeycloak {
    private static final int PORT = LocalPorts.reserve();
    private static final String KEYCLOAK = "http://127.0.0.1:" + PORT;
    private static final Path SECRET = SecretFiles.create();
    private static final String MANUAL = OpsFiles.read(Distribution.checkout().resolve("docs/keycloak.md"));

    @RegisterExtension
    static final TestCluster CLUSTER = TestCluster.ofThree()
            .withWeb()
            .operatedBy(SignInScripts.OPERATOR)
            .with(documentedIssuer())
            .with("access.issuers += { name = staff, iss = \"" + KEYCLOAK
                    + "/realms/staff\", name-claim = preferred_username,"
                    + " sign-in { client-id = peerlink, admit = everyone, client-secret-file = \"" + SECRET + "\" } }");

    private static @Nullable KeycloakProcess keycloak;

    @TempDir
    private Path directory;

    /** Returns the manual's block with this test's address and file, for use under {@code peerlink}. */
    private static String documentedIssuer() {
        String block = Pattern.compile("(?s)```hocon\npeerlink\\.(.*?)```")
                .matcher(MANUAL)
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
        return replace(
                replace(block, "https://login.example.com", KEYCLOAK),
                "/etc/peerlink/keycloak.secret",
                SECRET.toString());
    }

    private static String replace(String text, String part, String replacement) {
        assertThat(text).contains(part);
        return text.replace(part, replacement);
    }

    @BeforeAll
    static void startKeycloak(@TempDir Path home) throws IOException, InterruptedException {
        NodeTests.require();
        String realm = Files.readString(
                        Distribution.checkout().resolve("tests-integration/js/sign-in/keycloak-realm.json"))
                .replace("@SECRET@", Files.readString(SECRET).strip())
                .replace("@PAGE@", SignInScripts.page(CLUSTER));
        keycloak = KeycloakProcess.start(
                home,
                PORT,
                Map.of("community", realm.replace("@REALM@", "community"), "staff", realm.replace("@REALM@", "staff")));
        keycloak.awaitReady();
    }

    @AfterAll
    static void stopKeycloak() throws IOException {
        if (keycloak != null) {
            keycloak.close();
        }
    }

    @Test
    void usersSignIn() throws Exception {
        assertThat(SignInScripts.run("keycloak.test.js", CLUSTER, directory, Map.of()))
                .contains("looks like another's address");
    }

    @Test
    void configCheckAcceptsTheManualsSettings() throws Exception {
        assertThat(check(config()).assertStatus(0).errors())
                .contains(
                        "the provider at " + KEYCLOAK + "/realms/community answers",
                        "register the redirect address",
                        "/chat/");
    }

    @Test
    void configCheckNamesAWrongIss() throws Exception {
        assertThat(check(replace(config(), "/realms/community", "/realms/community/"))
                        .assertStatus(2)
                        .errors())
                .contains("the provider calls itself \"" + KEYCLOAK + "/realms/community\"");
    }

    @Test
    void configCheckNamesAnUnknownRealm() throws Exception {
        assertThat(check(replace(config(), "/realms/community", "/realms/unknown"))
                        .errors())
                .contains("/realms/unknown", "HTTP status 404");
    }

    @Test
    void configCheckNamesAWrongSecret() throws Exception {
        assertThat(check(replace(
                                config(),
                                SECRET.toString(),
                                SecretFiles.create().toString()))
                        .assertStatus(2)
                        .errors())
                .contains("the provider refuses client-id or the client secret");
    }

    private static String config() throws IOException {
        return Files.readString(CLUSTER.routers().get(0).config());
    }

    private CommandResult check(String config) throws IOException, InterruptedException {
        Path file = Files.writeString(directory.resolve("peerlink.conf"), config);
        ProcessBuilder command = new ProcessBuilder(
                Distribution.home().resolve("bin/peerlink").toString(), "config", "check", file.toString());
        return CommandResult.run(command, directory, new byte[0]);
    }
}
