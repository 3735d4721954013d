package io.peerlink.benchmarks.costs;

import io.peerlink.statemachine.Formats;
import io.peerlink.statemachine.engine.StateMachine;
import io.peerlink.statemachine.snapshot.CheckpointFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The command line of {@code tests-integration/benchmarks/message-costs}. */
@Command(
        name = "message-costs",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        showDefaultValues = true,
        description = {
            "Applies the commands of peers that write to each other at random, on a simulated clock.",
            "Prints the RocksDB calls and the thread CPU time per message. Background flushes and compactions are not included."
        })
public final class MessageCosts implements Callable<Integer> {
    private static final Path IO_COUNTERS = Path.of("/proc/self/io");

    @Option(names = "--peers", defaultValue = "100", description = "number of peers")
    private int peers;

    @Option(names = "--offline", description = "one peer sends, and nobody confirms")
    private boolean offline;

    @Option(names = "--size", defaultValue = "100", description = "body size in bytes")
    private int size;

    @Option(names = "--rate", defaultValue = "5000", description = "messages per simulated second")
    private int rate;

    @Option(names = "--per-entry", defaultValue = "20", description = "messages per log entry")
    private int perEntry;

    @Option(names = "--warmup", defaultValue = "30", description = "simulated seconds before the measurement")
    private int warmUp;

    @Option(names = "--seconds", defaultValue = "30", description = "simulated seconds to measure")
    private int seconds;

    @Option(names = "--history", defaultValue = "604800", description = "retention in seconds")
    private int history;

    @Option(names = "--ttl", defaultValue = "2592000", description = "time to live in seconds")
    private int ttl;

    @Option(
            names = "--format",
            defaultValue = "" + Formats.NEWEST,
            description = "log format; before 14, ticks trim the history")
    private int format;

    public static void main(String[] arguments) {
        System.exit(new CommandLine(new MessageCosts()).execute(arguments));
    }

    @Override
    public Integer call() throws IOException {
        Path directory = Files.createTempDirectory("peerlink-costs-");
        try (StateMachine machine = StateMachine.open(directory.resolve("live"), null)) {
            MeshTraffic traffic = new MeshTraffic(peers, offline, Duration.ofSeconds(ttl), size);
            SimulatedLeader leader = new SimulatedLeader(machine, format, Duration.ofSeconds(history), !offline);
            for (int peer = 0; peer < peers; peer++) {
                leader.apply(MeshTraffic.registration(peer), 0);
            }
            run(leader, traffic, warmUp);
            leader.meters().forEach(CostMeter::reset);
            long writtenBefore = bytesWritten();
            long messages = run(leader, traffic, seconds);
            System.out.println(CostMeter.HEADER);
            leader.meters().forEach(meter -> System.out.println(meter.row((double) messages)));
            if (Files.exists(IO_COUNTERS)) {
                System.out.printf(
                        "%nBytes written per message, including flushes and compactions: %d%n",
                        (bytesWritten() - writtenBefore) / messages);
            }
            System.out.printf(
                    "Size of the tables: %d MiB%n", machine.storeUsage().tableBytes() >> 20);
        } finally {
            CheckpointFiles.delete(directory);
        }
        return 0;
    }

    /** Returns the bytes that this process has passed to write calls, or 0 outside Linux. */
    private static long bytesWritten() throws IOException {
        return !Files.exists(IO_COUNTERS)
                ? 0
                : Files.readAllLines(IO_COUNTERS).stream()
                        .filter(line -> line.startsWith("wchar: "))
                        .mapToLong(line -> Long.parseLong(line.substring("wchar: ".length())))
                        .sum();
    }

    /** Returns the number of messages sent. */
    private long run(SimulatedLeader leader, MeshTraffic traffic, int simulatedSeconds) {
        int entries = Math.max(1, rate / perEntry);
        for (int second = 0; second < simulatedSeconds; second++) {
            for (int entry = 0; entry < entries; entry++) {
                traffic.delivered(leader.apply(traffic.next(perEntry), 1_000L * entry / entries));
            }
            leader.endSecond();
        }
        return (long) simulatedSeconds * entries * perEntry;
    }
}
