package io.peerlink.integration.soak;

import io.peerlink.integration.soak.load.Census;
import io.peerlink.statemachine.store.ColumnFamily;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Prints the results of a run, and collects the reasons for which it fails. */
final class SoakReport {
    private final PrintStream out;
    private final List<String> faults = new ArrayList<>();

    SoakReport(PrintStream out) {
        this.out = out;
    }

    void fail(String reason) {
        faults.add(reason);
    }

    /** Prints the totals of a router, and each class or table that leaks. */
    void growth(String router, List<Sample> samples) {
        out.printf("%n%-20s %14s %14s %14s %14s%n", router, "early", "late", "unexplained", "tolerated");
        for (Growth growth : Growth.of(samples)) {
            if (growth.series().subject().isEmpty()) {
                out.printf(
                        "%-20s %,14d %,14d %,14d %,14d%n",
                        growth.series(),
                        growth.early(),
                        growth.late(),
                        growth.unexplained(),
                        growth.series().gauge().noise());
            }
            if (growth.isLeak()) {
                fail(String.format(
                        "%s: %s grew from %,d to %,d, of which %,d is not kept for good",
                        router, growth.series(), growth.early(), growth.late(), growth.unexplained()));
            }
        }
    }

    /** Checks the rows that are left when every retention has passed. Unlike the growth under load, their number has little noise. */
    void remains(String router, TableSizes tables, Map<Census.Item, Long> created) {
        out.printf("%n%-24s %10s %10s %10s%n", "left on " + router, "rows", "allowed", "bytes");
        tables.rows().forEach((table, rows) -> {
            long allowed = KeptForGood.allowance(Gauge.ROWS.of(table), created);
            out.printf(
                    "%-24s %,10d %,10d %,10d%n",
                    table, rows, allowed, tables.bytes().get(table));
            if (rows > allowed + KeptForGood.ROWS_OF_RESIDENTS) {
                fail(String.format(
                        "%s: %s has %,d rows after the load, and may keep %,d", router, table, rows, allowed));
            }
        });
        out.printf("%n%-24s %10s %10s %10s%n", "kept for good", "created", "rows each", "bytes each");
        created.forEach((item, count) -> {
            Map<ColumnFamily, Integer> rows = KeptForGood.rows(item);
            out.printf(
                    "%-24s %,10d %,10d %,10.0f%n",
                    item,
                    count,
                    rows.values().stream().mapToInt(Integer::intValue).sum(),
                    rows.entrySet().stream()
                            .mapToDouble(table -> table.getValue() * tables.bytesPerRow(table.getKey()))
                            .sum());
        });
    }

    /** Prints the verdict, and returns true if the run passed. */
    boolean finish() {
        out.println();
        faults.forEach(out::println);
        out.println(faults.isEmpty() ? "PASSED: nothing grew beyond what is kept for good" : "FAILED");
        return faults.isEmpty();
    }
}
