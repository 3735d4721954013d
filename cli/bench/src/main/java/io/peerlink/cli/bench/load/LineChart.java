package io.peerlink.cli.bench.load;

import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * The content of one chart, whatever the file format.
 *
 * @param percentiles whether x is 1 / (1 - quantile) on a logarithmic axis, so that each additional nine has the same width
 * @param lines the points of each line, by name; none is empty
 */
record LineChart(String title, String xTitle, String yTitle, boolean percentiles, Map<String, List<Point>> lines) {
    static final int WIDTH = 900;
    static final int HEIGHT = 420;

    record Point(double x, double y) {}

    /** Labels a position on a percentile axis. */
    static String percentile(double oneIn) {
        return number(100 - 100 / oneIn) + " %";
    }

    static String number(double value) {
        return String.format(Locale.ROOT, "%,.6f", value).replaceAll("\\.?0+$", "");
    }
}
