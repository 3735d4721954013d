package io.peerlink.benchmarks.comparison;

import java.util.List;
import java.util.OptionalDouble;

/** Draws the medians as an SVG file: a group of bars for each row, scaled to the row's largest figure. */
final class BarChart {
    private static final int WIDTH = 760;
    private static final int LABEL_WIDTH = 290;
    private static final int BAR_WIDTH_MAX = 370;
    private static final int BAR_HEIGHT = 14;
    private static final int MARGIN = 16;
    private static final int LEGEND_STEP = 150;
    private static final List<String> COLOURS = List.of("#4f46e5", "#14a989", "#aab1c2", "#e5566d");

    private final Results results;
    private final StringBuilder shapes = new StringBuilder();
    private int y = MARGIN;

    private BarChart(Results results) {
        this.results = results;
    }

    static String of(Results results) {
        return new BarChart(results).draw();
    }

    private String draw() {
        for (int i = 0; i < results.contenders().size(); i++) {
            int x = LABEL_WIDTH + i * LEGEND_STEP;
            bar(i, x, BAR_HEIGHT);
            text(x + BAR_HEIGHT + 6, results.contenders().get(i), "");
        }
        section("Rates: longer is better", true);
        section("Times: shorter is better", false);
        return """
                <svg xmlns="http://www.w3.org/2000/svg" width="%1$d" height="%2$d" viewBox="0 0 %1$d %2$d" font-family="sans-serif" \
                font-size="12" fill="#181c27">
                <rect width="%1$d" height="%2$d" fill="#fff"/>
                %3$s</svg>
                """.formatted(WIDTH, y + MARGIN, shapes);
    }

    private void section(String heading, boolean higherIsBetter) {
        y += MARGIN;
        text(MARGIN, heading, " font-weight=\"bold\"");
        y += MARGIN + BAR_HEIGHT / 2;
        results.rows().stream()
                .filter(row -> row.higherIsBetter() == higherIsBetter)
                .forEach(this::group);
    }

    private void group(Row row) {
        List<OptionalDouble> medians = results.contenders().stream()
                .map(name -> results.median(row, name))
                .toList();
        double largest =
                medians.stream().mapToDouble(median -> median.orElse(0)).max().orElseThrow();
        text(MARGIN, row.title, "");
        for (int i = 0; i < medians.size(); i++) {
            if (medians.get(i).isPresent()) {
                double median = medians.get(i).getAsDouble();
                int width = (int) Math.max(1, median / largest * BAR_WIDTH_MAX);
                bar(i, LABEL_WIDTH, width);
                text(LABEL_WIDTH + width + 6, row.format(median), "");
            }
            y += BAR_HEIGHT + 1;
        }
        y += BAR_HEIGHT;
    }

    private void bar(int contender, int x, int width) {
        shapes.append("<rect x=\"%d\" y=\"%d\" width=\"%d\" height=\"%d\" rx=\"2\" fill=\"%s\"/>\n"
                .formatted(x, y, width, BAR_HEIGHT, COLOURS.get(contender % COLOURS.size())));
    }

    private void text(int x, String text, String attributes) {
        String escaped = text.replace("&", "&amp;").replace("<", "&lt;");
        shapes.append("<text x=\"%d\" y=\"%d\"%s>%s</text>\n".formatted(x, y + BAR_HEIGHT - 3, attributes, escaped));
    }
}
