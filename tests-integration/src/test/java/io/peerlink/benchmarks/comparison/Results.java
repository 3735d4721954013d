package io.peerlink.benchmarks.comparison;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.stream.Collectors;

/** The figures of all rounds. Ratios compare the first contender with each other one. */
final class Results {
    private final List<String> contenders;
    private final Map<Row, Map<String, List<Sample>>> figures = new EnumMap<>(Row.class);

    /** A figure, and the {@linkplain Contender#modes mode} that produced it. */
    record Sample(String mode, double figure) {}

    Results(List<String> contenders) {
        this.contenders = List.copyOf(contenders);
    }

    void add(Row row, String contender, Sample sample) {
        figures.computeIfAbsent(row, any -> new HashMap<>())
                .computeIfAbsent(contender, any -> new ArrayList<>())
                .add(sample);
    }

    List<String> contenders() {
        return contenders;
    }

    Set<Row> rows() {
        return figures.keySet();
    }

    /** Returns the median of all rounds in the contender's best mode, or empty if the contender cannot run the row. */
    OptionalDouble median(Row row, String contender) {
        return best(row, contender).stream().mapToDouble(Sample::figure).findAny();
    }

    private Optional<Sample> best(Row row, String contender) {
        Map<String, List<Double>> byMode =
                figures.getOrDefault(row, Map.of()).getOrDefault(contender, List.of()).stream()
                        .collect(Collectors.groupingBy(
                                Sample::mode, Collectors.mapping(Sample::figure, Collectors.toList())));
        return byMode.entrySet().stream()
                .map(mode -> new Sample(mode.getKey(), median(mode.getValue())))
                .max(Comparator.comparingDouble(sample -> row.higherIsBetter() ? sample.figure() : -sample.figure()));
    }

    static double median(List<Double> figures) {
        List<Double> sorted = figures.stream().sorted().toList();
        return (sorted.get((sorted.size() - 1) / 2) + sorted.get(sorted.size() / 2)) / 2;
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
                    .append(text(row, contenders.get(0)))
                    .append(" |");
            for (String other : others) {
                OptionalDouble theirs = median(row, other);
                table.append(" ")
                        .append(text(row, other))
                        .append(" | ")
                        .append(ratio(row, own, theirs))
                        .append(" |");
            }
            table.append('\n');
        }
        return table.toString();
    }

    private String text(Row row, String contender) {
        return best(row, contender)
                .map(best -> row.format(best.figure()) + (best.mode().isEmpty() ? "" : ", " + best.mode()))
                .orElse("none");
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
