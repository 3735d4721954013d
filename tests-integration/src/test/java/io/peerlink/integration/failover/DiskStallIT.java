package io.peerlink.integration.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.cli.local.LocalRouter;
import io.peerlink.integration.support.Distribution;
import io.peerlink.integration.support.RouterProcesses;
import io.peerlink.integration.support.SteadyLoad;
import io.peerlink.integration.support.TestCluster;
import io.peerlink.integration.torture.plant.Rules;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The leader's syncs hang without an error, as with a failed controller or an unreachable network disk. */
@Tag("parallel")
@Tag("long")
@RouterProcesses(3)
final class DiskStallIT {
    /** Holds the named pipes that simulate hung disks; see hung-disk.btm. */
    private static final Path DISKS = Distribution.scratch().resolve("hung-disks");

    private static final int TERMINATED = 143;

    @RegisterExtension
    static final TestCluster CLUSTER = TestCluster.ofThree()
            .in(Map.of(
                    "TEST_DISKS",
                    DISKS.toString(),
                    "PEERLINK_JAVA_OPTS",
                    String.join(" ", Rules.jvmOption(List.of(Rules.script("hung-disk.btm"))))));

    @Test
    void hungLeaderIsReplacedAndCanBeStopped() throws IOException, InterruptedException {
        try (SteadyLoad load = SteadyLoad.start(CLUSTER, "hung")) {
            load.awaitMore(50);
            LocalRouter hung = CLUSTER.leader();
            Path disk = hang(hung);
            try {
                CLUSTER.leaderOtherThan(hung);
                load.awaitMore(50);
                load.finish();
                hung.stop();
                assertThat(hung.exitStatus()).as("not killed").isEqualTo(TERMINATED);
            } finally {
                // A later router may reuse the process id.
                Files.delete(disk);
            }
            CLUSTER.start(hung);
        }
        CLUSTER.awaitEqualDigests();
    }

    private static Path hang(LocalRouter router) throws IOException, InterruptedException {
        Path disk = Files.createDirectories(DISKS).resolve(String.valueOf(router.pid()));
        Process pipe = new ProcessBuilder("mkfifo", disk.toString()).inheritIO().start();
        assertThat(pipe.waitFor()).as("status of mkfifo").isZero();
        return disk;
    }
}
