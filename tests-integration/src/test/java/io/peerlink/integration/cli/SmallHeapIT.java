package io.peerlink.integration.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.cli.local.LocalCluster;
import io.peerlink.cli.local.LocalRouter;
import io.peerlink.cli.local.RouterPlacement;
import io.peerlink.integration.support.Clusters;
import io.peerlink.integration.support.CommandResult;
import io.peerlink.integration.support.Distribution;
import io.peerlink.integration.support.RouterProcesses;
import io.peerlink.integration.support.ShellProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A router works with a heap below the default. */
@Tag("parallel")
@Tag("extended")
@RouterProcesses(1)
final class SmallHeapIT {
    @TempDir
    private Path scratch;

    @ParameterizedTest
    @ValueSource(strings = {"-Xmx96m", "-Xmx256m"})
    void aSmallHeapCarriesLoad(String heap) throws Exception {
        RouterPlacement place = new RouterPlacement(
                RouterPlacement.LOOPBACK.host(),
                List.of(),
                Map.of("PEERLINK_JAVA_OPTS", "-XX:TieredStopAtLevel=1 " + heap));
        try (LocalCluster cluster = LocalCluster.prepare(Distribution.home(), scratch, List.of(place), "")) {
            LocalRouter router = Clusters.start(cluster);
            String bench = "bench send --senders 4 --size 16384 --warmup 1s --duration 5s --servers ";

            CommandResult result = CommandResult.run(
                    ShellProcess.prepare(cluster.servers(), scratch, (bench + router.clientAddress()).split(" ", -1)),
                    scratch,
                    new byte[0],
                    Duration.ofMinutes(3));

            assertThat(router.log()).content().doesNotContain("OutOfMemoryError", "MaxNewSize");
            result.assertStatus(0);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            -Xmx768m                     | 256
            -Xmx512m                     | 256
            -Xmx96m                      | 32
            -Xmx300M                     | 100
            -Xmx1g -Xmx262144k           | 85
            -XX:MaxHeapSize=268435456    | 85
            -Xmx256m -XX:MaxNewSize=64m  | 64
            """)
    void theYoungGenerationLeavesRoomForTheOldOne(String options, long youngMib) throws Exception {
        String flags = help(options + " -XX:+PrintFlagsFinal").assertStatus(0).output();

        assertThat(flags).containsPattern(" MaxNewSize += " + (youngMib << 20) + " ");
    }

    @ParameterizedTest
    @ValueSource(strings = {"-Xmx255m", "-Xmx1g -XX:MaxHeapSize=64M"})
    void aHeapBelow256MibGetsAWarning(String options) throws Exception {
        assertThat(help(options).assertStatus(0).errors()).contains("warning: the heap", "below 256 MiB");
    }

    private CommandResult help(String options) throws IOException, InterruptedException {
        ProcessBuilder server = new ProcessBuilder(
                Distribution.home().resolve("bin/peerlink-server").toString(), "--help");
        server.environment().put("PEERLINK_JAVA_OPTS", options);
        return CommandResult.run(server, scratch, new byte[0]);
    }
}
