package io.peerlink.integration.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.integration.support.Distribution;
import io.peerlink.integration.support.Tools;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** JavaScript programs, Python programs and agents that were written against a release work with this build. */
@Tag("parallel")
final class ScriptedApisIT {
    @Test
    void theJavaScriptClientKeepsItsExportsAndOptions() throws IOException {
        Tools.require("node");
        Signatures current = ScriptedApis.javaScript(Distribution.checkout().resolve("client/js"));
        for (Path baseline : Baseline.all(Baseline.JAVASCRIPT_API)) {
            Signatures released = Signatures.read(baseline);

            assertThat(released.members("class PeerLinkClient")).contains("send()");
            assertThat(released.members("type SendOptions")).contains("ttlMs");
            assertThat(released.missingFrom(current, Set::contains))
                    .as("%s", baseline)
                    .isEmpty();
        }
    }

    @Test
    void theMcpServerKeepsItsToolsAndArguments() throws IOException {
        Signatures current = ScriptedApis.mcpTools(Distribution.home());
        for (Path baseline : Baseline.all(Baseline.MCP_TOOLS)) {
            Signatures released = Signatures.read(baseline);

            assertThat(released.members("send")).contains("inputSchema.required = to");
            assertThat(JsonApi.breakingChanges(released, current))
                    .as("%s", baseline)
                    .isEmpty();
        }
    }

    @Test
    void thePythonClientKeepsItsExportsAndParameters() throws IOException, InterruptedException {
        Tools.require("python3");
        Process version =
                new ProcessBuilder("python3", "-c", "import sys; sys.exit(sys.version_info < (3, 11))").start();
        Tools.require(version.waitFor() == 0, "python3 is older than 3.11");
        Signatures current = ScriptedApis.python(Distribution.checkout().resolve("client/python"));

        for (Path baseline : Baseline.all(Baseline.PYTHON_API)) {
            Signatures released = Signatures.read(baseline);
            assertThat(released.members("Client.send")).contains("parameters[to].required = true");
            assertThat(JsonApi.breakingChanges(released, current))
                    .as("%s", baseline)
                    .isEmpty();
        }
    }
}
