package io.peerlink.cli.command.cluster;

import io.peerlink.cli.output.OutputFormat;
import io.peerlink.cli.output.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** The last row of a table of routers, which sums their client load. */
final class Totals {
    private static final Set<String> SUMMED = Set.of("sessions", "requests_s", "deliveries_s");

    private Totals() {}

    /** Plain and JSON output get no such row, because scripts expect one line per router. */
    static Table append(Table routers, OutputFormat format) {
        if (format != OutputFormat.TABLE || routers.rows().size() < 2) {
            return routers;
        }
        List<Object> total = new ArrayList<>(List.of("TOTAL"));
        for (int column = 1; column < routers.columns().size(); column++) {
            total.add(SUMMED.contains(routers.columns().get(column)) ? sum(routers, column) : "");
        }
        List<List<Object>> rows = new ArrayList<>(routers.rows());
        rows.add(total);
        return new Table(routers.columns(), rows);
    }

    private static Object sum(Table routers, int column) {
        return routers.rows().stream()
                .map(row -> row.get(column))
                .filter(Number.class::isInstance)
                .map(value -> ((Number) value).longValue())
                .reduce(Long::sum)
                .map(Object.class::cast)
                .orElse(Table.NOT_KNOWN);
    }
}
