package io.peerlink.benchmarks.nats;

import com.google.gson.JsonObject;
import io.peerlink.benchmarks.contention.Bench;
import io.peerlink.cli.local.LocalCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * The rows of {@code peerlink bench} on three routers and on three NATS servers, in turns, so that what the machine does at the time
 * falls on both. A machine is twice as fast at one time as at another; ratios stay. NATS acknowledges before its disks have a message, unless
 * it is made to wait.
 */
@Command(
        name = "beside-nats",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = {
            "PeerLink and NATS JetStream (three replicas) on this machine, row by row in turns. Needs nats-server on the PATH",
            "(Debian: apt-get install nats-server). Run nothing beside it."
        })
public final class BesideNats implements Callable<Integer> {
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    /** After a load both write for a while. */
    private static final int TIDYING_SECONDS = 10;

    private static final List<Row> ROWS = List.of(
            new Row("1,000 in flight, 100 B", "send", List.of()),
            new Row("1,000 in flight, 1 KiB", "send", List.of("--size", "1024")),
            new Row("64 senders, 1 in flight", "send", List.of("--senders", "64", "--in-flight", "1")),
            new Row("one sender, 1 in flight", "latency", List.of("--in-flight", "1")),
            new Row("delivered, 2,000/s", "deliver", List.of("--rate", "2000")),
            new Row("delivered, most", "deliver", List.of()),
            new Row("delivered, most, 1 KiB", "deliver", List.of("--size", "1024")));

    @Option(names = "--seconds", description = "that each row is measured", defaultValue = "10")
    private int seconds;

    @Option(names = "--warmup", description = "seconds of the row's load before that", defaultValue = "8")
    private int warmUp;

    @Option(
            names = "--before",
            description =
                    "seconds of load on the routers before the first row, half of it by 64 senders: a JVM needs minutes",
            defaultValue = "120")
    private int before;

    @Option(
            names = "--synced",
            description =
                    "NATS has each message on the disks of a majority, too, before it acknowledges (ext4, as root)")
    private boolean synced;

    private final Path checkout;

    private BesideNats(Path checkout) {
        this.checkout = checkout;
    }

    /** A workload of {@code peerlink bench}; NATS is given the same options. */
    private record Row(String name, String workload, List<String> options) {
        List<String> forNats() {
            List<String> same = new ArrayList<>(options);
            if (workload.equals("deliver")) {
                same.add("--deliver");
            }
            return same;
        }

        /** The command {@code latency} has no such option: it always has one in flight. */
        List<String> forPeerLink() {
            return workload.equals("latency") ? List.of() : options;
        }
    }

    public static void main(String[] arguments) {
        System.exit(new CommandLine(new BesideNats(Path.of("").toAbsolutePath()))
                .setUsageHelpAutoWidth(true)
                .execute(arguments));
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        Path directory = Files.createTempDirectory("peerlink-beside-");
        LocalCluster routers = LocalCluster.prepare(checkout.resolve("bin/target/dist"), directory, 3, "");
        NatsCluster rival = NatsCluster.start(directory, synced);
        Thread hook = new Thread(
                () -> {
                    routers.close();
                    rival.close();
                    routers.delete();
                },
                "clean-up");
        Runtime.getRuntime().addShutdownHook(hook);
        try (routers;
                NatsCluster nats = rival) {
            routers.start();
            routers.awaitLeader(PATIENCE);
            compare(new Bench(checkout, routers.servers(), Optional.empty()), nats);
        }
        Runtime.getRuntime().removeShutdownHook(hook);
        routers.delete();
        return 0;
    }

    private void compare(Bench bench, NatsCluster nats) throws IOException, InterruptedException {
        Bench.figures(bench.process("deliver", before / 2, 0, List.of()));
        Bench.figures(bench.process("send", before / 2, 0, List.of("--senders", "64", "--in-flight", "1")));
        System.out.printf(
                "%-26s%-34s%-34s%s%n", "", "PEERLINK /s, p50, p99 ms", "NATS /s, p50, p99 ms", "RATIO /s, p50, p99");
        for (Row row : ROWS) {
            // Who comes second meets what the other left for the disk to do: each does in every other row.
            boolean first = ROWS.indexOf(row) % 2 == 0;
            JsonObject early = Bench.figures(first ? load(bench, row) : natsLoad(nats, row.forNats()));
            TimeUnit.SECONDS.sleep(TIDYING_SECONDS);
            JsonObject late = Bench.figures(first ? natsLoad(nats, row.forNats()) : load(bench, row));
            TimeUnit.SECONDS.sleep(TIDYING_SECONDS);
            JsonObject ours = first ? early : late;
            JsonObject theirs = first ? late : early;
            System.out.printf(
                    Locale.ROOT, "%-26s%-34s%-34s%s%n", row.name(), text(ours), text(theirs), ratios(ours, theirs));
        }
    }

    private ProcessBuilder load(Bench bench, Row row) {
        return bench.process(row.workload(), seconds, warmUp, row.forPeerLink());
    }

    private ProcessBuilder natsLoad(NatsCluster nats, List<String> options) {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:+UseSerialGC",
                "-Xmx1g",
                "-cp",
                System.getProperty("java.class.path"),
                NatsLoad.class.getName()));
        command.addAll(List.of("--servers", nats.clients()));
        command.addAll(List.of("--duration", String.valueOf(seconds), "--warmup", String.valueOf(warmUp)));
        command.addAll(options);
        return new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT);
    }

    private static String text(JsonObject figures) {
        long failed = figures.get("errors").getAsLong();
        return String.format(
                Locale.ROOT,
                "%,d  %.2f  %.1f%s",
                figures.get("rate").getAsLong(),
                figures.get("p50_us").getAsLong() / 1_000.0,
                figures.get("p99_us").getAsLong() / 1_000.0,
                failed == 0 ? "" : String.format(Locale.ROOT, ", %,d failed", failed));
    }

    /** Who lost some did not do the same work. */
    private static String ratios(JsonObject ours, JsonObject theirs) {
        return theirs.get("errors").getAsLong() > 0
                ? "-"
                : String.format(
                        Locale.ROOT,
                        "%.2f %.2f %.2f",
                        ratio(ours, theirs, "rate"),
                        ratio(ours, theirs, "p50_us"),
                        ratio(ours, theirs, "p99_us"));
    }

    private static double ratio(JsonObject ours, JsonObject theirs, String figure) {
        return ours.get(figure).getAsDouble() / theirs.get(figure).getAsDouble();
    }
}
