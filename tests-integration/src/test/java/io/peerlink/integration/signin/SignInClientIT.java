package io.peerlink.integration.signin;

import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.cli.local.LocalRouter;
import io.peerlink.integration.support.RouterProcesses;
import io.peerlink.integration.support.SecretFiles;
import io.peerlink.integration.support.TestCluster;
import io.peerlink.net.LocalPorts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** The JavaScript client signs in at three routers: with links, and through npm's {@code oidc-provider}. */
@Tag("extended")
@Tag("parallel")
final class SignInClientIT {
    private static final String CONFIDENTIAL_ISS = "http://127.0.0.1:" + LocalPorts.reserve();
    private static final String PUBLIC_ISS = "http://127.0.0.1:" + LocalPorts.reserve();
    private static final Path SECRET = SecretFiles.create();

    @RegisterExtension
    static final TestCluster CLUSTER = TestCluster.ofThree()
            .withWeb()
            .operatedBy(SignInScripts.OPERATOR)
            .with("access.issuers += { name = community, iss = \"" + CONFIDENTIAL_ISS
                    + "\", sign-in { client-id = peerlink," + " client-secret-file = \"" + SECRET
                    + "\", label = \"Community login\", admit = [example.com] } }")
            .with("access.issuers += { name = club, iss = \"" + PUBLIC_ISS
                    + "\", sign-in { client-id = peerlink, admit = everyone } }")
            .with("access.issuers += { name = guests, sign-in {} }");

    @TempDir
    private Path directory;

    @Test
    void usersSignInThroughAProvider() throws Exception {
        Map<String, String> providers = Map.of(
                "CONFIDENTIAL_ISS", CONFIDENTIAL_ISS,
                "PUBLIC_ISS", PUBLIC_ISS,
                "CLIENT_SECRET", Files.readString(SECRET).strip());

        assertThat(SignInScripts.run("provider.test.js", CLUSTER, directory, providers))
                .contains("a public client needs no secret");
    }

    @Test
    @RouterProcesses(1)
    void usersSignInWithLinksAndSignOut() throws Exception {
        LocalRouter leader = CLUSTER.leader();

        SignInScripts.run("links.test.js", CLUSTER, directory, Map.of("LEADER_PID", String.valueOf(leader.pid())));

        assertThat(leader.isRunning()).isFalse();
    }
}
