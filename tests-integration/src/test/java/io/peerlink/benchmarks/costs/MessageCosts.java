package io.peerlink.benchmarks.costs;

import io.peerlink.statemachine.Formats;
import io.peerlink.statemachine.engine.StateMachine;
import io.peerlink.statemachine.snapshot.CheckpointFiles;
import io.peerlink.statemachine.store.ColumnFamily;
import io.peerlink.statemachine.store.TableWrites;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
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
            "Prints the RocksDB calls and the CPU time per message."
        })
public final class MessageCosts implements Callable<Integer> {

    @Option(names = "--peers", defaultValue = "100", description = "number of peers")
    private int peers;

    @Option(names = "--contacts", defaultValue = "0", description = "peers to which each one writes; 0 for all")
    private int contacts;

    @Option(
            names = {"--scatter", "--offline"},
            description = "one peer writes to the others in turn, and nobody confirms")
    private boolean offline;

    @Option(names = "--size", defaultValue = "100", description = "body size in bytes")
    private int size;

    @Option(
            names = "--bodies",
            paramLabel = "FILE",
            description = "cut the bodies from this file instead of random bytes")
    private @Nullable Path sample;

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

    @Option(
            names = "--writer-thread",
            description = "write the rows on a second thread, as a router with four cores does")
    private boolean writerThread;

    @Option(names = "--readers", description = "read 20 pages of history per simulated second")
    private boolean readers;

    @Option(names = "--tables", description = "also print the rows written to each table")
    private boolean tables;

    @Option(names = "--compact", description = "also print the size of the tables after a full compaction")
    private boolean compact;

    public static void main(String[] arguments) {
        System.exit(new CommandLine(new MessageCosts()).execute(arguments));
    }

    @Override
    public Integer call() throws IOException {
        if (peers < 2 || contacts < 0 || contacts >= peers || perEntry < 1 || seconds < 1) {
            System.err.println(
                    "error: --peers must exceed 1 and --contacts, and --per-entry and --seconds must be positive");
            return 2;
        }
        Path directory = Files.createTempDirectory("peerlink-costs-");
        try (StateMachine machine = StateMachine.open(directory.resolve("live"), null)) {
            if (writerThread) {
                machine.writeOn(BackgroundCosts.writerThread());
            }
            Traffic traffic = new Traffic(
                    peers,
                    contacts == 0 ? peers - 1 : contacts,
                    offline,
                    Duration.ofSeconds(ttl),
                    new Bodies(sample, size));
            SimulatedLeader leader = new SimulatedLeader(machine, format, Duration.ofSeconds(history), !offline);
            for (int peer = 0; peer < peers; peer++) {
                leader.apply(Traffic.registration(peer), 0);
            }
            long stored = run(leader, traffic, warmUp);
            leader.meters().forEach(CostMeter::reset);
            Map<ColumnFamily, TableWrites> rowsBefore = tables ? machine.tableWrites() : Map.of();
            BackgroundCosts before = BackgroundCosts.now();
            long messages = run(leader, traffic, seconds);
            printCosts(leader, BackgroundCosts.now().minus(before), (double) messages);
            System.out.printf(
                    "Size of the tables: %d MiB%n", machine.storeUsage().tableBytes() >> 20);
            if (compact) {
                while (!machine.purgeTables(1, Long.MAX_VALUE)) {
                    // Each call compacts one key range.
                }
                System.out.printf(
                        "Compacted: %d bytes per message%n",
                        machine.storeUsage().tableBytes() / (stored + messages));
            }
            if (tables) {
                printRows(TableWrites.between(rowsBefore, machine.tableWrites()), (double) messages);
            }
        } finally {
            CheckpointFiles.delete(directory);
        }
        return 0;
    }

    private static void printCosts(SimulatedLeader leader, BackgroundCosts background, double messages) {
        System.out.println(CostMeter.HEADER);
        leader.meters().forEach(meter -> System.out.println(meter.row(messages)));
        if (BackgroundCosts.isAvailable()) {
            printTime("Writer thread", background.writerNanos() / messages);
            printTime("Garbage collection", background.collectorNanos() / messages);
            printTime("Flushes", background.flushNanos() / messages);
            printTime("Compactions", background.compactionNanos() / messages);
            printTime("Every router: all but the leader's rows", (leader.applyNanos() + background.nanos()) / messages);
            System.out.printf(
                    Locale.ROOT,
                    "%nBytes written per message, including flushes and compactions: %.0f%n",
                    background.bytesWritten() / messages);
        }
    }

    private static void printTime(String label, double nanos) {
        System.out.printf(Locale.ROOT, "| %s | | | | | %.1f us |%n", label, nanos / 1e3);
    }

    private static void printRows(Map<ColumnFamily, TableWrites> written, double messages) {
        System.out.printf("%n| Per message | Puts | Deletes | Bytes |%n|---|---|---|---|%n");
        written.forEach((table, rows) -> System.out.printf(
                Locale.ROOT,
                "| %s | %.2f | %.2f | %.0f |%n",
                table,
                rows.puts() / messages,
                rows.deletes() / messages,
                rows.bytes() / messages));
    }

    /** Returns the number of messages sent. */
    private long run(SimulatedLeader leader, Traffic traffic, int simulatedSeconds) {
        int entries = Math.max(1, rate / perEntry);
        for (int second = 0; second < simulatedSeconds; second++) {
            for (int entry = 0; entry < entries; entry++) {
                traffic.delivered(leader.apply(traffic.next(perEntry), 1_000L * entry / entries));
            }
            for (int page = 0; readers && page < 20; page++) {
                leader.readHistory(traffic.anyConversation());
            }
            leader.endSecond();
        }
        return (long) simulatedSeconds * entries * perEntry;
    }
}
