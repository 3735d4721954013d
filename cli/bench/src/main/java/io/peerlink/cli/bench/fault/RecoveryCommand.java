package io.peerlink.cli.bench.fault;

import com.google.gson.Gson;
import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import io.peerlink.cli.bench.support.BenchCluster;
import io.peerlink.cli.bench.support.NamedServers;
import io.peerlink.cli.error.CliException;
import io.peerlink.cli.error.ExitCode;
import io.peerlink.cli.options.CommonOptions;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code peerlink bench recovery}. */
@Command(
        name = "recovery",
        header = "Measure how long a router takes to recover, by state size.",
        description = {
            "For each size, starts a temporary three-router cluster, fills it with messages and recovers a follower",
            "three times: after a kill and restart; after an outage that outlasts the retained log; and by replacing",
            "it with a new router, as after a disk loss. Reports the time from process start until the router has",
            "applied everything that the leader has committed."
        })
public final class RecoveryCommand implements Callable<Integer> {
    private static final int MEGABYTES_MAX = 4_000;

    @Option(
            names = "--megabytes",
            paramLabel = "N",
            split = ",",
            defaultValue = "10,100",
            description = "state sizes, in megabytes of messages (default: ${DEFAULT-VALUE})")
    private List<Integer> megabytes = List.of();

    @Option(names = "--json", description = "print the results as a JSON object on the last line")
    private boolean json;

    @Spec
    private @Nullable CommandSpec spec;

    @Override
    public Integer call() throws IOException, InterruptedException {
        NamedServers.refuse(Objects.requireNonNull(spec));
        if (megabytes.stream().anyMatch(size -> size < 1 || size > MEGABYTES_MAX)) {
            throw new CliException(ExitCode.USAGE, "USAGE", "--megabytes must be 1 to " + MEGABYTES_MAX, "");
        }
        List<RecoveryBench.Result> results = new ArrayList<>();
        for (int size : megabytes) {
            try (BenchCluster cluster = new BenchCluster(
                    RecoveryBench.CONFIG, false, CommonOptions.of(spec).asksForTls())) {
                RecoveryBench.Result result = new RecoveryBench(cluster).run(size);
                System.out.printf(
                        "%d MB: restarted %d ms, away beyond the log %d ms (%s), replaced %d ms%n",
                        size,
                        result.restartedMs(),
                        result.awayMs(),
                        result.awayInstalled() ? "by checkpoint" : "by log",
                        result.replacedMs());
                results.add(result);
                cluster.markSuccessful();
            }
        }
        if (json) {
            System.out.println(new Gson().toJson(json(results)));
        }
        return ExitCode.OK.number();
    }

    private static JsonObject json(List<RecoveryBench.Result> results) {
        JsonArray sizes = new JsonArray();
        for (RecoveryBench.Result result : results) {
            JsonObject size = new JsonObject();
            size.addProperty("megabytes", result.megabytes());
            size.addProperty("restarted_ms", result.restartedMs());
            size.addProperty("away_ms", result.awayMs());
            size.addProperty("away_by_checkpoint", result.awayInstalled());
            size.addProperty("replaced_ms", result.replacedMs());
            sizes.add(size);
        }
        JsonObject object = new JsonObject();
        object.add("sizes", sizes);
        return object;
    }
}
