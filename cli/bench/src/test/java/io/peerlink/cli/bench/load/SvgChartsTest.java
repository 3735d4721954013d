package io.peerlink.cli.bench.load;

import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.cli.bench.load.LineChart.Point;
import java.io.StringReader;
import java.util.List;
import java.util.Map;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Test;
import org.xml.sax.InputSource;

final class SvgChartsTest {
    @Test
    void scalesALineToRoundTicks() {
        String svg = draw(false, Map.of("rate", List.of(new Point(1, 0), new Point(2, 35_000))));
        assertThat(svg)
                .contains(">5,000<", ">35,000<", "L410.0 360.0 730.0 45.0\"")
                .doesNotContain(">40,000<");
    }

    @Test
    void givesEachNineOfAPercentileTheSameWidth() {
        String svg = draw(true, Map.of("sent", List.of(new Point(1, 1), new Point(10, 1), new Point(100, 1))));
        assertThat(svg).contains(">0 %<", ">90 %<", ">99 %<", "L90.0 45.0 410.0 45.0 730.0 45.0\"");
    }

    @Test
    void isWellFormedWithMarkupInANameAndWithoutData() throws Exception {
        for (String svg : List.of(draw(true, Map.of("<a> & b", List.of(new Point(1, 0)))), draw(false, Map.of()))) {
            assertThat(svg).doesNotContain("NaN", "Infinity");
            assertThat(DocumentBuilderFactory.newInstance()
                            .newDocumentBuilder()
                            .parse(new InputSource(new StringReader(svg)))
                            .getDocumentElement()
                            .getTagName())
                    .isEqualTo("svg");
        }
    }

    private static String draw(boolean percentiles, Map<String, List<Point>> lines) {
        return SvgCharts.of(List.of(new LineChart("title", "x", "y", percentiles, lines)));
    }
}
