package io.peerlink.cli.bench.load;

import static io.peerlink.cli.bench.load.LineChart.HEIGHT;
import static io.peerlink.cli.bench.load.LineChart.WIDTH;

import io.peerlink.cli.bench.load.LineChart.Point;
import java.awt.Color;
import java.awt.Graphics2D;
import java.awt.image.BufferedImage;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import javax.imageio.ImageIO;
import org.knowm.xchart.XYChart;
import org.knowm.xchart.XYChartBuilder;
import org.knowm.xchart.style.markers.SeriesMarkers;

/** Draws line charts below each other, as one PNG image. */
final class PngCharts {
    private PngCharts() {}

    static void write(List<LineChart> charts, OutputStream out) throws IOException {
        BufferedImage image = new BufferedImage(WIDTH, HEIGHT * charts.size(), BufferedImage.TYPE_INT_RGB);
        Graphics2D graphics = image.createGraphics();
        for (LineChart chart : charts) {
            toXChart(chart).paint(graphics, WIDTH, HEIGHT);
            graphics.translate(0, HEIGHT);
        }
        graphics.dispose();
        ImageIO.write(image, "png", out);
    }

    private static XYChart toXChart(LineChart content) {
        XYChart chart = new XYChartBuilder()
                .width(WIDTH)
                .height(HEIGHT)
                .title(content.title())
                .xAxisTitle(content.xTitle())
                .yAxisTitle(content.yTitle())
                .build();
        chart.getStyler().setChartBackgroundColor(Color.WHITE);
        if (content.percentiles()) {
            chart.getStyler().setXAxisLogarithmic(true);
            chart.setCustomXAxisTickLabelsFormatter(LineChart::percentile);
        } else {
            chart.getStyler().setYAxisMin(0.0);
            chart.getStyler().setLegendVisible(false);
        }
        content.lines()
                .forEach((name, points) -> chart.addSeries(
                                name,
                                points.stream().map(Point::x).toList(),
                                points.stream().map(Point::y).toList())
                        .setMarker(SeriesMarkers.NONE));
        return chart;
    }
}
