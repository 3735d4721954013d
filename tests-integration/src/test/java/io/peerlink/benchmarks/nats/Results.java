package io.peerlink.benchmarks.nats;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.Set;

/** The figures of all rounds. Ratios compare the first contender with each other one. */
final class Results {
    private final List<String> contenders;
    private final Map<Row, Map<String, List<Double>>> figures = new EnumMap<>(Row.class);

    Results(List<String> contenders) {
        this.contenders = List.copyOf(contenders);
    }

    void add(Row row, String contender, double figure) {
        figures.computeIfAbsent(row, any -> new HashMap<>())
                .computeIfAbsent(contender, any -> new ArrayList<>())
                .add(figure);
    }

    List<String> contenders() {
        return contenders;
    }

    Set<Row> rows() {
        return figures.keySet();
    }

    /** Returns the median of all rounds, or empty if the contender cannot run the row. */
    OptionalDouble median(Row row, String contender) {
        List<Double> sorted = of(row, contender).stream().sorted().toList();
        int count = sorted.size();
        return count == 0
                ? OptionalDouble.empty()
                : OptionalDouble.of((sorted.get((count - 1) / 2) + sorted.get(count / 2)) / 2);
    }

    private List<Double> of(Row row, String contender) {
        return figures.getOrDefault(row, Map.of()).getOrDefault(contender, List.of());
    }

    /** A Markdown table of the medians, and of the first contender's median divided by each other one. */
    String table() {
        StringBuilder table = new StringBuilder("| Load | " + contenders.get(0) + " |");
        List<String> others = contenders.subList(1, contenders.size());
        others.forEach(other -> table.append(" ").append(other).append(" | Ratio |"));
        table.append("\n|---|---|").append("---|---|".repeat(others.size())).append('\n');
        for (Row row : rows()) {
            OptionalDouble own = median(row, contenders.get(0));
            table.append("| ")
                    .append(row.title)
                    .append(" | ")
                    .append(text(row, own))
                    .append(" |");
            for (String other : others) {
                OptionalDouble theirs = median(row, other);
                table.append(" ")
                        .append(text(row, theirs))
                        .append(" | ")
                        .append(ratio(row, own, theirs))
                        .append(" |");
            }
            table.append('\n');
        }
        return table.toString();
    }

    private static String text(Row row, OptionalDouble median) {
        return median.isPresent() ? row.format(median.getAsDouble()) : "none";
    }

    /** Formats the ratio, in bold if the first contender is worse. */
    private static String ratio(Row row, OptionalDouble own, OptionalDouble theirs) {
        if (own.isEmpty() || theirs.isEmpty()) {
            return "";
        }
        double ratio = own.getAsDouble() / theirs.getAsDouble();
        boolean worse = row.higherIsBetter() ? ratio < 1 : ratio > 1;
        return String.format(Locale.ROOT, worse ? "**%.2f**" : "%.2f", ratio);
    }
}
