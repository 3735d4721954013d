package io.peerlink.cli.bench.load;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import io.peerlink.cli.bench.support.BenchEnvironment;
import io.peerlink.cli.bench.support.RouterUsage;
import io.peerlink.cli.error.CliException;
import io.peerlink.cli.error.ExitCode;
import io.peerlink.cli.output.Printer;
import io.peerlink.cli.output.Table;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.HdrHistogram.Histogram;

/** A run's results as one JSON object with stable field names. It is flat, except for arrays of routers, seconds and rounds. */
public final class Figures {
    private static final Gson GSON = new GsonBuilder().disableHtmlEscaping().create();
    private static final List<String> COMPARED = List.of(
            "rate",
            "p50_us",
            "p90_us",
            "p99_us",
            "p999_us",
            "max_us",
            "median_gap_ms",
            "max_gap_ms",
            "routers_cpu_ms",
            "routers_rss_mb");
    /** The workload parameters. Two runs that differ in any of them are not comparable. */
    private static final List<String> LOAD = List.of(
            "workload",
            "fault",
            "senders",
            "receivers",
            "clients",
            "away",
            "own_connections",
            "via",
            "in_flight",
            "size",
            "target_rate",
            "warmup_s",
            "seconds",
            "kills",
            "tls",
            "fsync",
            "processors");

    private final JsonObject object;

    public Figures(JsonObject object) {
        this.object = object;
    }

    static Figures of(Workload plan, LoadBench.Result result, BenchEnvironment environment) {
        JsonObject object = new JsonObject();
        addPlan(object, plan);
        object.addProperty("rate", Math.round(result.rate()));
        add(object, "", result.micros());
        object.addProperty("acknowledged_rate", Math.round(result.acknowledgedRate()));
        add(object, "acknowledged_", result.acknowledgedMicros());
        object.addProperty("acknowledged", result.acknowledged());
        object.addProperty("delivered", result.delivered());
        object.addProperty("lost", result.lost());
        object.addProperty("doubled", result.doubled());
        object.addProperty("errors", result.errors());
        object.addProperty("held_back", result.heldBack());
        object.addProperty("good", result.good());
        addRouters(object, result.routers());
        addEnvironment(object, environment);
        // Last, so that the other CSV columns keep their positions.
        object.addProperty("via", plan.via().name().toLowerCase(Locale.ROOT));
        JsonArray seconds = new JsonArray();
        result.perSecond().forEach(seconds::add);
        object.add("per_second", seconds);
        return new Figures(object);
    }

    private static void addPlan(JsonObject object, Workload plan) {
        object.addProperty("workload", plan.shape().name().toLowerCase(Locale.ROOT));
        object.addProperty("senders", plan.senders());
        object.addProperty("receivers", plan.receivers());
        object.addProperty("clients", plan.idle());
        object.addProperty("away", plan.away());
        object.addProperty("own_connections", plan.ownConnections());
        object.addProperty(
                "in_flight", plan.rate() > 0 && plan.via() != Via.HTTP ? LoadBench.UNSETTLED_MAX : plan.inFlight());
        object.addProperty("size", plan.size());
        object.addProperty("target_rate", plan.rate());
        object.addProperty("warmup_s", plan.warmUp().toMillis() / 1_000.0);
        object.addProperty("seconds", plan.time().toMillis() / 1_000.0);
    }

    private static void addRouters(JsonObject object, List<RouterUsage> routers) {
        if (routers.isEmpty()) {
            return;
        }
        object.addProperty(
                "routers_cpu_ms", routers.stream().mapToLong(RouterUsage::cpuMs).sum());
        object.addProperty(
                "routers_rss_mb",
                routers.stream().mapToLong(use -> use.residentMb().orElse(0)).sum());
        JsonArray each = new JsonArray();
        for (RouterUsage use : routers) {
            JsonObject router = new JsonObject();
            router.addProperty("id", use.id());
            router.addProperty("cpu_ms", use.cpuMs());
            use.residentMb().ifPresent(megabytes -> router.addProperty("rss_mb", megabytes));
            each.add(router);
        }
        object.add("routers", each);
    }

    /** Adds the fields that describe the machine and the build. */
    public static void addEnvironment(JsonObject object, BenchEnvironment environment) {
        object.addProperty("version", environment.version());
        object.addProperty("processors", environment.processors());
        object.addProperty("os", environment.os());
        object.addProperty("java", environment.java());
        object.addProperty("tls", environment.tls());
        environment.sync().ifPresent(sync -> {
            object.addProperty("fsync", !sync.inMemory());
            object.addProperty("sync_p50_us", sync.p50Micros());
            object.addProperty("sync_p99_us", sync.p99Micros());
        });
    }

    /** Adds latency percentiles, in fields that start with {@code prefix}. */
    public static void add(JsonObject to, String prefix, Histogram micros) {
        to.addProperty(prefix + "p50_us", micros.getValueAtPercentile(50));
        to.addProperty(prefix + "p90_us", micros.getValueAtPercentile(90));
        to.addProperty(prefix + "p99_us", micros.getValueAtPercentile(99));
        to.addProperty(prefix + "p999_us", micros.getValueAtPercentile(99.9));
        to.addProperty(prefix + "max_us", micros.getMaxValue());
    }

    /** Reads the {@code --json} output of an earlier run from the last line of a file. */
    public static Figures read(Path file) {
        try {
            List<String> lines = Files.readAllLines(file);
            JsonObject object = lines.isEmpty() ? null : GSON.fromJson(lines.getLast(), JsonObject.class);
            if (object != null && object.has("rate")) {
                return new Figures(object);
            }
        } catch (IOException | JsonParseException e) {
            throw new CliException(ExitCode.USAGE, "USAGE", "cannot read " + file + ": " + e.getMessage(), "");
        }
        throw new CliException(
                ExitCode.USAGE,
                "USAGE",
                "the last line of " + file + " is not a benchmark result",
                "create one with --json");
    }

    /** Prints the ratio of each figure that both runs have, and any differences between their workloads. */
    public void compare(Printer printer, Figures earlier) {
        if (earlier.object.has("good") && !earlier.object.get("good").getAsBoolean()) {
            printer.note("the earlier run failed: its figures say little");
        }
        List<String> differences = differencesFrom(earlier);
        if (!differences.isEmpty()) {
            printer.note("the earlier run was of another load: " + String.join("; ", differences));
        }
        printer.print(new Table(List.of("figure", "earlier", "now", "ratio"), comparedTo(earlier)));
    }

    /** Returns a row for each figure that both runs have: the name, the earlier value, the current value and their ratio. */
    private List<List<Object>> comparedTo(Figures earlier) {
        return COMPARED.stream()
                .filter(name -> object.has(name) && earlier.object.has(name) && earlier.number(name) > 0)
                .map(name -> List.<Object>of(
                        name,
                        earlier.number(name),
                        number(name),
                        String.format(Locale.ROOT, "%.2f", (double) number(name) / earlier.number(name))))
                .toList();
    }

    /** Lists the workload parameters that both runs recorded with different values, such as "size 1024, now 100". */
    private List<String> differencesFrom(Figures earlier) {
        return LOAD.stream()
                .filter(name -> object.has(name) && earlier.object.has(name))
                // At a fixed rate, in_flight is only an upper bound.
                .filter(name -> !name.equals("in_flight") || number("target_rate") == 0)
                .filter(name -> !Objects.equals(object.get(name), earlier.object.get(name)))
                .map(name -> name + " " + earlier.text(name) + ", now " + text(name))
                .toList();
    }

    /** Returns a header line and a value line. Arrays are omitted. */
    List<String> csv() {
        List<Map.Entry<String, JsonElement>> flat = object.entrySet().stream()
                .filter(entry -> entry.getValue().isJsonPrimitive())
                .toList();
        return List.of(
                String.join(",", flat.stream().map(Map.Entry::getKey).toList()),
                String.join(
                        ",",
                        flat.stream()
                                .map(entry -> entry.getValue().getAsString())
                                .toList()));
    }

    String json() {
        return GSON.toJson(object);
    }

    private String text(String name) {
        return Objects.requireNonNull(object.get(name)).getAsString();
    }

    private long number(String name) {
        return Objects.requireNonNull(object.get(name)).getAsLong();
    }
}
