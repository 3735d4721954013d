package io.peerlink.cli.bench.load;

import io.peerlink.cli.bench.load.LineChart.Point;
import io.peerlink.cli.error.CliException;
import io.peerlink.cli.error.ExitCode;
import io.peerlink.client.home.FileReplacement;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.HistogramIterationValue;

/** Plots a load run: latency by percentile, in the style of HdrHistogram's plotter, and throughput per second. */
public final class LoadPlot {
    private static final Set<String> FORMATS = Set.of("svg", "png");
    private static final int STEPS_PER_HALF = 5;

    private final Path file;
    private final String format;

    /** Checks the file extension (.svg or .png) and the directory, so that a bad path fails before the run. */
    public LoadPlot(Path file) {
        String name = file.toString();
        this.file = file;
        this.format = name.substring(name.lastIndexOf('.') + 1).toLowerCase(Locale.ROOT);
        Path directory = file.toAbsolutePath().getParent();
        if (!FORMATS.contains(format)) {
            throw new CliException(ExitCode.USAGE, "USAGE", "--plot " + file + " must end in .svg or .png", "");
        }
        if (directory == null || !Files.isWritable(directory)) {
            throw new CliException(ExitCode.USAGE, "USAGE", "--plot: cannot write to " + directory, "");
        }
        System.setProperty("java.awt.headless", "true");
    }

    /**
     * The data to plot.
     *
     * @param bench the benchmark's name
     * @param micros the latencies, by series name
     * @param counted the label of the throughput axis
     * @param perSecond the event count of each second
     */
    public record Picture(String bench, Map<String, Histogram> micros, String counted, List<Long> perSecond) {}

    public void write(Picture picture) throws IOException {
        List<LineChart> charts = List.of(latency(picture), rate(picture));
        // A symbolic link must stay a link.
        FileReplacement.replace(Files.exists(file) ? file.toRealPath() : file, out -> {
            if (format.equals("svg")) {
                out.write(SvgCharts.of(charts).getBytes(StandardCharsets.UTF_8));
            } else {
                PngCharts.write(charts, out);
            }
        });
    }

    private static LineChart latency(Picture picture) {
        Map<String, List<Point>> lines = new LinkedHashMap<>();
        picture.micros().forEach((name, micros) -> {
            for (HistogramIterationValue step : micros.percentiles(STEPS_PER_HALF)) {
                double percentile = step.getPercentileLevelIteratedTo();
                if (percentile < 100) {
                    lines.computeIfAbsent(name, _ -> new ArrayList<>())
                            .add(new Point(100 / (100 - percentile), step.getValueIteratedTo() / 1e3));
                }
            }
        });
        return new LineChart("Latency, bench " + picture.bench(), "percentile", "ms", true, lines);
    }

    private static LineChart rate(Picture picture) {
        List<Point> points = new ArrayList<>();
        for (long count : picture.perSecond()) {
            points.add(new Point(points.size() + 1, (double) count));
        }
        return new LineChart(
                "In each second", "s", picture.counted(), false, points.isEmpty() ? Map.of() : Map.of("rate", points));
    }
}
