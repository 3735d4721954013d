package io.peerlink.integration.web;

import static io.peerlink.testing.Timeouts.LONG_PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.peerlink.cli.local.LocalRouter;
import io.peerlink.client.admin.OperatorToken;
import io.peerlink.client.identity.Identity;
import io.peerlink.integration.support.Distribution;
import io.peerlink.integration.support.RouterProcesses;
import io.peerlink.integration.support.TestCluster;
import io.peerlink.integration.support.TestIssuer;
import io.peerlink.integration.support.Tools;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Builds the Python wheel, installs it outside the checkout, and runs its tests against three routers. */
@Tag("parallel")
@RouterProcesses(1)
final class PythonClientIT {
    private static final Identity OPERATOR = Identity.generate("olive");
    private static final TestIssuer SHOP = new TestIssuer("shop");

    @RegisterExtension
    static final TestCluster CLUSTER = TestCluster.ofThree()
            .withWeb()
            .operatedBy(OPERATOR)
            .with(SHOP.config("sends-per-minute = 1"))
            .with("tick = 200ms");

    @TempDir
    private Path directory;

    @Test
    void theInstalledWheelPassesItsTests() throws IOException, InterruptedException {
        String python = Tools.python("setuptools, build, httpx, pip, pytest, wheel");
        Path source = Distribution.checkout().resolve("client/python");
        succeed(start("cp", "-R", source.toString(), "source"));
        succeed(start(python, "-m", "build", "--wheel", "--no-isolation", "--outdir", ".", "source"));
        succeed(start(
                python,
                "-m",
                "pip",
                "install",
                "--no-index",
                "--no-deps",
                "--find-links",
                ".",
                "--target",
                "installed",
                "peerlink"));

        Process tests = start(python, "-m", "pytest", "-q", "source/tests");
        try {
            await().atMost(LONG_PATIENCE)
                    .until(() -> !tests.isAlive() || Files.exists(directory.resolve("kill-leader")));
            CLUSTER.kill(CLUSTER.leader());
            Files.createFile(directory.resolve("leader-killed"));
        } finally {
            assertThat(succeed(tests)).contains(" passed").doesNotContain("skipped");
        }
    }

    private Process start(String... command) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("output").toFile());
        builder.environment().put("PYTHONPATH", directory.resolve("installed").toString());
        builder.environment().put("no_proxy", "*");
        builder.environment().put("USER_JWT", SHOP.valid("u|1"));
        builder.environment()
                .put(
                        "OPERATOR_TOKEN",
                        OperatorToken.create(OPERATOR, "peerlink-local", Duration.ofHours(1))
                                .secret());
        // The leader comes first, so that the clients lose their own router too.
        LocalRouter leader = CLUSTER.leader();
        builder.environment()
                .put(
                        "PEERLINK_URLS",
                        CLUSTER.routers().stream()
                                .sorted(Comparator.comparing(router -> !router.equals(leader)))
                                .map(router -> "http://" + router.webAddress())
                                .collect(Collectors.joining(",")));
        return builder.start();
    }

    private String succeed(Process process) throws IOException, InterruptedException {
        boolean ended = process.waitFor(LONG_PATIENCE.toSeconds(), TimeUnit.SECONDS);
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly();
        String output = Files.readString(directory.resolve("output"));
        assertThat(ended && process.exitValue() == 0).as(output).isTrue();
        return output;
    }
}
