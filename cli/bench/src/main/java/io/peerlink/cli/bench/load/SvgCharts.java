package io.peerlink.cli.bench.load;

import static io.peerlink.cli.bench.load.LineChart.HEIGHT;
import static io.peerlink.cli.bench.load.LineChart.WIDTH;

import com.google.common.xml.XmlEscapers;
import com.google.errorprone.annotations.FormatMethod;
import io.peerlink.cli.bench.load.LineChart.Point;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.ToDoubleFunction;

/** Draws line charts below each other, as one SVG document. */
final class SvgCharts {
    private static final int LEFT = 90;
    private static final int RIGHT = WIDTH - 170;
    private static final int TOP = 45;
    private static final int BOTTOM = HEIGHT - 60;
    private static final int LINE_HEIGHT = 20;
    private static final int TICKS_MAX = 8;
    private static final List<String> COLOURS = List.of("#4f46e5", "#14a989", "#e5566d", "#d98e04");

    private final StringBuilder shapes = new StringBuilder();

    /** An axis from 0, with a tick at each step. */
    private record Axis(double step, int steps) {
        /** Chooses a step of 1, 2 or 5 times a power of ten. */
        static Axis upTo(double max, double stepMin) {
            double rough = Math.max(stepMin, max / TICKS_MAX);
            double power = Math.pow(10, Math.floor(Math.log10(rough)));
            double step = power * (rough <= power ? 1 : rough <= 2 * power ? 2 : rough <= 5 * power ? 5 : 10);
            return new Axis(step, (int) Math.max(1, Math.ceil(max / step)));
        }

        double scale(double value, int from, int to) {
            return from + (to - from) * value / (step * steps);
        }
    }

    private SvgCharts() {}

    static String of(List<LineChart> charts) {
        SvgCharts svg = new SvgCharts();
        svg.add(
                "<svg xmlns='http://www.w3.org/2000/svg' width='%1$dpx' height='%2$dpx' viewBox='0 0 %1$d %2$d'"
                        + " font-family='sans-serif' font-size='13' fill='#181c27'>",
                WIDTH, HEIGHT * charts.size());
        svg.add("<rect width='100%%' height='100%%' fill='#fff'/>");
        for (int i = 0; i < charts.size(); i++) {
            svg.add("<g transform='translate(0 %d)'>", i * HEIGHT);
            svg.draw(charts.get(i));
            svg.add("</g>");
        }
        svg.add("</svg>");
        return svg.shapes.toString();
    }

    private void draw(LineChart chart) {
        ToDoubleFunction<Point> position = point -> chart.percentiles() ? Math.log10(point.x()) : point.x();
        Axis x = Axis.upTo(max(chart, position), 1);
        Axis y = Axis.upTo(max(chart, Point::y), 0.001);
        text((LEFT + RIGHT) / 2.0, TOP - LINE_HEIGHT, "middle", chart.title());
        text((LEFT + RIGHT) / 2.0, BOTTOM + 2 * LINE_HEIGHT, "middle", chart.xTitle());
        text(LEFT, TOP - LINE_HEIGHT, "middle", chart.yTitle());
        for (int tick = 0; tick <= x.steps(); tick++) {
            double value = tick * x.step();
            double at = x.scale(value, LEFT, RIGHT);
            add("<path d='M%.1f %dV%d' stroke='#dde0e8'/>", at, TOP, BOTTOM);
            String label = chart.percentiles() ? LineChart.percentile(Math.pow(10, value)) : LineChart.number(value);
            text(at, BOTTOM + LINE_HEIGHT, "middle", label);
        }
        for (int tick = 0; tick <= y.steps(); tick++) {
            double at = y.scale(tick * y.step(), BOTTOM, TOP);
            add("<path d='M%d %.1fH%d' stroke='#dde0e8'/>", LEFT, at, RIGHT);
            text(LEFT - 8, at + 4, "end", LineChart.number(tick * y.step()));
        }
        int number = 0;
        for (Map.Entry<String, List<Point>> line : chart.lines().entrySet()) {
            String colour = COLOURS.get(number % COLOURS.size());
            List<String> points = line.getValue().stream()
                    .map(point -> String.format(
                            Locale.ROOT,
                            "%.1f %.1f",
                            x.scale(position.applyAsDouble(point), LEFT, RIGHT),
                            y.scale(point.y(), BOTTOM, TOP)))
                    .toList();
            // Repeating the first point makes a line of one point visible.
            stroke("M" + points.get(0) + "L" + String.join(" ", points), colour);
            if (chart.percentiles()) {
                int at = TOP + LINE_HEIGHT * (number + 1);
                stroke("M" + (RIGHT + 15) + " " + (at - 4) + "h20", colour);
                text(RIGHT + 42, at, "start", line.getKey());
            }
            number++;
        }
    }

    private static double max(LineChart chart, ToDoubleFunction<Point> coordinate) {
        return chart.lines().values().stream()
                .flatMap(List::stream)
                .mapToDouble(coordinate)
                .max()
                .orElse(0);
    }

    private void stroke(String path, String colour) {
        add("<path d='%s' fill='none' stroke='%s' stroke-width='2' stroke-linecap='round'/>", path, colour);
    }

    private void text(double x, double y, String anchor, String text) {
        add(
                "<text x='%.1f' y='%.1f' text-anchor='%s'>%s</text>",
                x, y, anchor, XmlEscapers.xmlContentEscaper().escape(text));
    }

    /** @param format has single quotes in place of double ones */
    @FormatMethod
    private void add(String format, Object... arguments) {
        shapes.append(String.format(Locale.ROOT, format.replace('\'', '"'), arguments))
                .append('\n');
    }
}
