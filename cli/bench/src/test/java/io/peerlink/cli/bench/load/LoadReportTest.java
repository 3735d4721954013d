package io.peerlink.cli.bench.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.gson.JsonObject;
import io.peerlink.cli.bench.support.BenchEnvironment;
import io.peerlink.cli.bench.support.RouterUsage;
import io.peerlink.cli.bench.support.SyncLatency;
import io.peerlink.cli.error.CliException;
import io.peerlink.cli.output.OutputFormat;
import io.peerlink.cli.output.Printer;
import io.peerlink.cli.output.Theme;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import javax.imageio.ImageIO;
import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine.Help.Ansi;

final class LoadReportTest {
    private static final BenchEnvironment ENVIRONMENT =
            new BenchEnvironment("peerlink 1", 2, "Linux", "17", false, Optional.of(new SyncLatency(250, 900, false)));

    @TempDir
    private Path directory = Path.of("");

    private static LoadReport report(Workload.Shape shape, double rate, long micros, long lost) {
        return report(shape, rate, micros, lost, new RouterUsage("n1", 7, 3_000, OptionalLong.of(400)));
    }

    private static LoadReport report(Workload.Shape shape, double rate, long micros, long lost, RouterUsage router) {
        Workload plan =
                new Workload(shape, 1, 1, 0, 0, false, 1_000, 100, 0, Duration.ZERO, Duration.ofSeconds(2), Via.DIRECT);
        Histogram histogram = new Histogram(3);
        histogram.recordValue(micros);
        histogram.recordValue(2 * micros);
        return new LoadReport(
                plan,
                new LoadBench.Result(
                        rate,
                        histogram,
                        rate,
                        histogram,
                        10,
                        10 - lost,
                        lost,
                        0,
                        0,
                        0,
                        List.of(Math.round(rate), Math.round(rate)),
                        List.of(router)),
                ENVIRONMENT);
    }

    private static List<String> printed(LoadReport report, Optional<Figures> earlier) {
        List<String> lines = new ArrayList<>();
        report.print(new Printer(OutputFormat.TABLE, true, new Theme(Ansi.OFF), lines::add), earlier);
        return lines;
    }

    @Test
    void tableShowsRatesLatenciesAndRouterUsage() {
        assertThat(printed(report(Workload.Shape.DELIVER, 1_000, 1_500, 0), Optional.empty()))
                .containsExactly(
                        "peerlink 1 on 2 processors, Linux, Java 17, a disk that syncs 4 KiB in 0.25 ms (p50), 0.90 ms (p99);"
                                + " acknowledged means: synced on a majority",
                        "MS UNTIL      A SECOND  P50   P90   P99   P99.9  MAX",
                        "acknowledged  1,000     1.50  3.00  3.00  3.00   3.00",
                        "delivered     1,000     1.50  3.00  3.00  3.00   3.00",
                        "ROUTER  PROCESSORS  MEMORY MB",
                        "n1      1.50        400",
                        "acknowledged 10, delivered 10, lost 0, doubled 0, errors 0, held back 0");
    }

    @Test
    void warnsAboutAnInMemoryFileSystem() {
        BenchEnvironment memory =
                new BenchEnvironment("peerlink 1", 2, "Linux", "17", false, Optional.of(new SyncLatency(0, 0, true)));
        JsonObject figures = new JsonObject();
        Figures.addEnvironment(figures, memory);

        assertThat(memory.line()).contains("NO DISK").doesNotContain("synced on a majority");
        assertThat(figures.get("fsync").getAsBoolean()).isFalse();
    }

    @Test
    void missingLatencyIsNotShownAsZero() {
        LoadReport timed = report(Workload.Shape.FANOUT, 1_000, 1_500, 0);
        Histogram none = new Histogram(3);
        LoadBench.Result result = new LoadBench.Result(9, none, 1, none, 10, 10, 0, 0, 0, 0, List.of(9L), List.of());

        assertThat(printed(new LoadReport(timed.plan(), result, ENVIRONMENT), Optional.empty()))
                .contains("delivered     9         none  none  none  none   none")
                .anyMatch(line -> line.contains("--duration"));
        assertThat(result.good()).isFalse();
    }

    @Test
    void comparesWithAnEarlierRun() throws IOException {
        Path file = directory.resolve("earlier");
        Files.writeString(
                file,
                "progress\n"
                        + report(Workload.Shape.SEND, 1_000, 50, 0).figures().json() + "\n");

        List<String> lines = printed(report(Workload.Shape.SEND, 1_500, 25, 0), Optional.of(Figures.read(file)));

        assertThat(lines)
                .contains("rate            1000     1500  1.50", "p50_us          50       25    0.50")
                .noneMatch(line -> line.startsWith("delivered"));
    }

    /** A sender stops at its first failure, so the next run would appear many times faster. */
    @Test
    void warnsIfTheEarlierRunFailed() throws IOException {
        Path file = directory.resolve("earlier");
        Files.writeString(
                file, report(Workload.Shape.SEND, 1_000, 50, 1).figures().json());

        assertThat(printed(report(Workload.Shape.SEND, 1_000, 50, 0), Optional.of(Figures.read(file))))
                .contains("the earlier run failed: its figures say little");
    }

    /** Two routers keep the cluster running, and give a higher rate than three. */
    @Test
    void runFailsIfARouterExited() {
        RouterUsage before = new RouterUsage("n1", 7, 3_000, OptionalLong.of(400));
        RouterUsage ended = new RouterUsage("n1", 0, 0, OptionalLong.empty()).since(before);

        assertThat(report(Workload.Shape.SEND, 1_000, 50, 0, before.since(before))
                        .result()
                        .good())
                .isTrue();
        assertThat(report(Workload.Shape.SEND, 1_000, 50, 0, ended).result().good())
                .isFalse();
        assertThat(ended.cpuMs()).isZero();
    }

    @Test
    void warnsIfTheEarlierWorkloadDiffers() throws IOException {
        Path file = directory.resolve("earlier");
        Files.writeString(
                file, report(Workload.Shape.SEND, 1_000, 50, 0).figures().json());

        assertThat(printed(report(Workload.Shape.DELIVER, 1_000, 50, 0), Optional.of(Figures.read(file))))
                .contains("the earlier run was of another load: workload send, now deliver");
        assertThat(printed(report(Workload.Shape.SEND, 1_000, 50, 0), Optional.of(Figures.read(file))))
                .noneMatch(line -> line.startsWith("the earlier run"));
    }

    private static String shown(boolean terminal) {
        ByteArrayOutputStream screen = new ByteArrayOutputStream();
        Workload plan = report(Workload.Shape.SEND, 1, 1, 0).plan();
        try (LoadProgress progress =
                LoadProgress.of(true, terminal, plan, new PrintStream(screen, true, StandardCharsets.UTF_8))) {
            progress.accept(1_234);
            progress.accept(1_234);
        }
        return screen.toString(StandardCharsets.UTF_8);
    }

    @Test
    void progressIsABarOnlyOnATerminal() {
        assertThat(shown(true)).contains("send 100%", "2/2 s", "1,234/s");
        assertThat(shown(false)).isEqualToNormalizingNewlines("1234 in the last second\n1234 in the last second\n");
    }

    @Test
    void formatsResultsAsJsonAndCsv() {
        Figures figures = report(Workload.Shape.SEND, 1_500, 25, 0).figures();
        assertThat(figures.json())
                .startsWith("{")
                .contains("\"rate\":1500", "\"p50_us\":25", "\"p999_us\":50", "\"acknowledged\":10", "\"errors\":0")
                .contains("\"routers\":[{\"id\":\"n1\",\"cpu_ms\":3000,\"rss_mb\":400}]")
                .contains("\"sync_p50_us\":250", "\"fsync\":true", "\"per_second\":[1500,1500]");
        String[] names = figures.csv().get(0).split(",", -1);
        assertThat(figures.csv().get(1).split(",", -1)).hasSameSizeAs(names);
        assertThat(names).contains("rate", "p99_us").doesNotContain("routers");
    }

    @Test
    void runFailsIfMessagesAreLost() {
        assertThat(report(Workload.Shape.SEND, 1, 1, 0).result().good()).isTrue();
        assertThat(report(Workload.Shape.SEND, 1, 1, 1).result().good()).isFalse();
    }

    @Test
    void explainsAnInvalidComparisonFile() throws IOException {
        Path file = directory.resolve("other");
        Files.writeString(file, "hello\n");
        assertThatThrownBy(() -> Figures.read(file)).isInstanceOf(CliException.class);
        assertThatThrownBy(() -> Figures.read(directory.resolve("none"))).isInstanceOf(CliException.class);
    }

    @Test
    void plotsSvgAndPng() throws IOException {
        LoadReport report = report(Workload.Shape.DELIVER, 1_000, 1_500, 0);
        Path svg = directory.resolve("load.svg");
        new LoadPlot(svg).write(report.picture());
        assertThat(Files.readString(svg)).contains("<svg", "height=\"840px\"", "<path", ">Latency, bench deliver<");
        Path png = directory.resolve("load.PNG");
        new LoadPlot(png).write(report.picture());
        assertThat(ImageIO.read(png.toFile()).getHeight()).isEqualTo(840);
    }

    @Test
    void rejectsAnInvalidPlotPathBeforeTheRun() {
        assertThatThrownBy(() -> new LoadPlot(directory.resolve("load.gif")))
                .isInstanceOf(CliException.class)
                .hasMessageContaining("must end in .svg or .png");
        assertThatThrownBy(() -> new LoadPlot(directory.resolve("none").resolve("load.svg")))
                .isInstanceOf(CliException.class);
    }
}
