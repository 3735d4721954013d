package io.peerlink.cli.command.cluster;

import io.peerlink.cli.local.LocalCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code peerlink cluster restore}. It delegates to {@code peerlink-server} on the router's machine. */
@Command(
        name = "restore",
        header = "Create a new cluster from a backup.",
        description = {
            "%nRun this on each machine of the new cluster, with the router stopped and its data directory empty, and",
            "then start the routers. Alternatively, restore a single router whose configuration lists only itself,",
            "and add the others.%n",
            "The command verifies the backup, including its digest, and refuses a data directory that is not empty.",
            "Peers keep their keys. Anything acknowledged after the backup is lost. An interrupted restore leaves a",
            "directory that no router starts from; run the command again.%n",
            "If a majority of the routers is lost and there is no backup, DIR can be the data directory of a",
            "surviving router. All of its data is restored, including entries that no other router had.%n",
            "Same as: peerlink-server restore DIR -c FILE"
        })
final class ClusterRestoreCommand implements Callable<Integer> {
    @Parameters(
            paramLabel = "DIR",
            description = "a backup from peerlink cluster backup, or the data directory of a stopped router")
    private Path directory = Path.of("");

    @Option(
            names = {"-c", "--config"},
            required = true,
            paramLabel = "FILE",
            description = "configuration of the router whose data-dir is restored")
    private Path config = Path.of("");

    @Option(names = "--other-cluster", description = "allow a cluster id that differs from the backup's")
    private boolean otherCluster;

    @Option(
            names = "--hold",
            description = "hold schedules and webhooks until peerlink admin release; use it on all routers or on none")
    private boolean hold;

    @Override
    public Integer call() throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(
                LocalCluster.home().resolve("bin/peerlink-server").toString(),
                "restore",
                directory.toString(),
                "-c",
                config.toString()));
        if (otherCluster) {
            command.add("--other-cluster");
        }
        if (hold) {
            command.add("--hold");
        }
        return new ProcessBuilder(command).inheritIO().start().waitFor();
    }
}
