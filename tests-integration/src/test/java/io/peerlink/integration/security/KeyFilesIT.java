package io.peerlink.integration.security;

import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.integration.support.Distribution;
import io.peerlink.integration.support.Tools;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks with strace that the command line syncs key files, so that they survive a power cut. */
@Tag("parallel")
@Tag("extended")
final class KeyFilesIT {
    private static final Path STRACE = Path.of("/usr/bin/strace");
    private static final long PATIENCE_SECONDS = 120;

    @TempDir
    private Path data;

    @Test
    void aNewKeyAndItsDirectoriesAreSynced() throws IOException, InterruptedException {
        Tools.require(Files.isExecutable(STRACE), STRACE + " is not installed");
        Path trace = data.resolve("trace");
        ProcessBuilder traced = new ProcessBuilder(
                STRACE.toString(),
                "-f",
                "-qq",
                "-y",
                "-e",
                "trace=fsync,link,linkat",
                "-o",
                trace.toString(),
                Distribution.home().resolve("bin/peerlink").toString(),
                "operator",
                "init",
                "ann");
        traced.environment().put("XDG_DATA_HOME", data.resolve("xdg").toString());
        Process process = traced.redirectErrorStream(true)
                .redirectOutput(data.resolve("output").toFile())
                .start();
        assertThat(process.waitFor(PATIENCE_SECONDS, TimeUnit.SECONDS)).isTrue();
        String output = Files.readString(data.resolve("output"));
        Tools.require(!output.contains("ptrace("), "this machine does not permit ptrace: " + output);
        assertThat(process.exitValue()).as(output).isZero();

        Path keys = data.resolve("xdg/peerlink/operators/keys");
        List<String> calls = Files.readAllLines(trace);
        // Expect syncs of each new directory's parent, of the key file, and of its directory.
        assertThat(String.join("\n", calls))
                .as("%s", calls)
                .containsSubsequence(
                        "fsync(", "<" + data + ">",
                        "fsync(", "<" + data.resolve("xdg") + ">",
                        "fsync(", "<" + data.resolve("xdg/peerlink") + ">",
                        "fsync(", "<" + keys.getParent() + ">",
                        "fsync(", "<" + keys + "/.ann.",
                        "link", keys + "/ann.",
                        "fsync(", "<" + keys + ">");
    }
}
