package io.peerlink.integration.storage;

import static io.peerlink.testing.Timeouts.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.peerlink.cli.local.LocalCluster;
import io.peerlink.cli.local.LocalRouter;
import io.peerlink.cli.local.RouterPlacement;
import io.peerlink.client.admin.ClusterAdmin;
import io.peerlink.integration.support.Clusters;
import io.peerlink.integration.support.CommandResult;
import io.peerlink.integration.support.Distribution;
import io.peerlink.integration.support.RouterProcesses;
import io.peerlink.integration.support.Scrape;
import io.peerlink.integration.support.Tools;
import io.peerlink.integration.support.web.RawHttp;
import io.peerlink.integration.support.web.WebClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A router with {@code ulimit -n 1024}. */
@Tag("parallel")
@Tag("extended")
@RouterProcesses(1)
final class DescriptorLimitIT {
    private static final List<String> LIMITED = List.of("prlimit", "--nofile=1024:1024");

    @TempDir
    private static Path scratch;

    private static LocalCluster cluster;
    private static LocalRouter router;

    @BeforeAll
    static void start() {
        Tools.require("prlimit", "ss");
        // A router that watches its parent process needs a descriptor for that.
        List<String> prefix = List.of("env", "-u", "PEERLINK_STARTED_BY", LIMITED.get(0), LIMITED.get(1));
        RouterPlacement place = new RouterPlacement(RouterPlacement.LOOPBACK.host(), prefix, Map.of());
        // Without ticks the log is idle, so the router probes its disk.
        String settings = "tick = 1m, limits.sessions = 300, connections { unattached = 300, new-per-second = 0 }";
        cluster = LocalCluster.prepare(Distribution.home(), scratch.resolve("cluster"), List.of(place), settings)
                .withWeb();
        router = Clusters.start(cluster);
    }

    @AfterAll
    static void stop() {
        if (cluster != null) {
            cluster.close();
        }
    }

    @Test
    void leakedConnectionsLeaveRoomForProbesAndCheckpoints() throws IOException {
        String request = "GET /v1/me HTTP/1.1\nHost: localhost\nAuthorization: Bearer "
                + WebClient.of(router).register("leaker").token() + "\n\n";
        List<RawHttp> leaked = new ArrayList<>();
        try {
            while (leaked.size() < 1_200) {
                await("connection " + leaked.size() + " is served")
                        .pollInSameThread()
                        .pollDelay(Duration.ZERO)
                        .until(() -> leak(request, leaked));
            }

            assertThat(Scrape.get(router, "/healthz").statusCode()).isEqualTo(200);
            new ClusterAdmin(cluster.servers(), PATIENCE).checkpoint(router.clientAddress());
            assertThat(Scrape.of(router).value("process_files_open_files")).isLessThan(900);
            assertThat(router.log()).content().contains("ulimit -n").doesNotContain("Too many open files");
        } finally {
            for (RawHttp connection : leaked) {
                connection.close();
            }
        }
    }

    private static boolean leak(String request, List<RawHttp> leaked) throws IOException {
        RawHttp connection = new RawHttp(router);
        if (connection.write(request).readResponse().startsWith("HTTP/1.1 200")) {
            return leaked.add(connection);
        }
        connection.close();
        return false;
    }

    @Test
    void aLackOfDescriptorsIsNotADiskFault() throws Exception {
        run("prlimit", "--pid", String.valueOf(router.pid()), "--nofile=3:1024");
        await().until(() ->
                !router.isRunning() || Files.readString(router.log()).contains("cannot probe the disk"));
        assertThat(router.isRunning()).as(Files.readString(router.log())).isTrue();
        run("prlimit", "--pid", String.valueOf(router.pid()), "--nofile=1024:1024");

        assertThat(WebClient.of(router).register("later").token()).isNotEmpty();
    }

    @Test
    void doctorWarnsOfTheLimit() throws Exception {
        String doctor = Distribution.home().resolve("bin/peerlink-server").toString();

        assertThat(run(
                        LIMITED.get(0),
                        LIMITED.get(1),
                        doctor,
                        "doctor",
                        "-c",
                        router.config().toString()))
                .containsPattern("warn +descriptors +the limit is 1024");
    }

    @Test
    void theProbePortHasALongBacklog() throws Exception {
        String[] columns = run("ss", "-Hltn", "src", router.httpAddress()).split(" +", -1);

        assertThat(Integer.parseInt(columns[2])).isGreaterThanOrEqualTo(128);
    }

    private static String run(String... command) throws IOException, InterruptedException {
        return CommandResult.run(new ProcessBuilder(command), scratch, new byte[0])
                .assertStatus(0)
                .output();
    }
}
