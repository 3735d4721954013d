package io.peerlink.integration.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.integration.support.Distribution;
import io.peerlink.integration.support.Tools;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Set;
import java.util.function.BinaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** JavaScript programs, Python programs and agents that follow the last release's manual work with this build. */
@Tag("parallel")
final class ScriptedApisIT {
    @Test
    void theJavaScriptClientKeepsItsExportsAndOptions() throws IOException {
        Tools.require("node");
        Signatures current = ScriptedApis.javaScript(Distribution.checkout().resolve("client/js"));
        Signatures shown = shown(Baseline.JAVASCRIPT_API, current, (_, member) -> Manual.lastName(member));

        assertThat(shown.members("class PeerLinkClient")).contains("send()");
        assertThat(shown.members("type SendOptions")).contains("ttlMs");
        assertThat(shown.missingFrom(current, Set::contains)).isEmpty();
    }

    @Test
    void theMcpServerKeepsItsToolsAndArguments() throws IOException {
        Signatures current = ScriptedApis.mcpTools(Distribution.home());
        Signatures shown = shown(Baseline.MCP_TOOLS, current, (tool, _) -> tool);

        assertThat(shown.members("send")).contains("inputSchema.required = to");
        assertThat(JsonApi.breakingChanges(shown, current)).isEmpty();
    }

    @Test
    void thePythonClientKeepsItsExportsAndParameters() throws IOException, InterruptedException {
        Tools.require("python3");
        Process version =
                new ProcessBuilder("python3", "-c", "import sys; sys.exit(sys.version_info < (3, 11))").start();
        Tools.require(version.waitFor() == 0, "python3 is older than 3.11");
        Signatures current = ScriptedApis.python(Distribution.checkout().resolve("client/python"));
        Signatures shown = shown(Baseline.PYTHON_API, current, ScriptedApisIT::pythonName);

        assertThat(shown.members("Client.send")).contains("parameters[to].required = true");
        assertThat(JsonApi.breakingChanges(shown, current)).isEmpty();
    }

    /** A function keeps all its parameters, because callers can pass them by position. */
    private static String pythonName(String type, String member) {
        return Manual.lastName(type.contains(".") ? type.replace(".__init__", "") : member);
    }

    private static Signatures shown(String file, Signatures current, BinaryOperator<String> nameOf) throws IOException {
        Path baseline = Baseline.last(file);
        return Manual.beside(baseline).shownPart(Signatures.read(baseline), current, nameOf);
    }
}
