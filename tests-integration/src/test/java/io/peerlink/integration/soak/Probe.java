package io.peerlink.integration.soak;

import io.peerlink.cli.local.LocalRouter;
import io.peerlink.integration.support.Scrape;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Measures one router's process and files from outside. It needs Linux and a JDK. */
final class Probe {
    /** The routers touch their whole heap at the start, so the rest of their resident memory is native. */
    static final long HEAP_BYTES = 256L << 20;

    private static final Pattern HISTOGRAM_LINE = Pattern.compile("\\s*\\d+:\\s+(\\d+)\\s+(\\d+)\\s+(\\S+).*");

    private final LocalRouter router;
    private final Path directory;

    /** @param directory receives the class histograms, which explain a growing heap */
    Probe(LocalRouter router, Path directory) {
        this.router = router;
        this.directory = directory;
    }

    Map<Gauge.Series, Long> measure(Duration time) throws IOException, InterruptedException {
        Map<Gauge.Series, Long> values = new TreeMap<>();
        tables().rows().forEach((table, rows) -> values.put(Gauge.ROWS.of(table), rows));
        measureHeap(directory.resolve(router.id() + "-" + time.toSeconds() + "s.histogram"), values);
        Scrape scrape = Scrape.of(router);
        values.put(Gauge.METRIC_SERIES.series(), (long) scrape.series().size());
        long compiledCode = (long) scrape.value("jvm_memory_committed_bytes{area=\"nonheap\",id=\"CodeCache\"}");
        values.put(Gauge.NATIVE.series(), 1024 * status("RssAnon") - HEAP_BYTES - compiledCode);
        values.put(Gauge.THREADS.series(), status("Threads"));
        values.put(Gauge.DESCRIPTORS.series(), descriptors());
        Collection<Long> files = fileSizes();
        values.put(Gauge.FILES.series(), (long) files.size());
        values.put(
                Gauge.DISK.series(), files.stream().mapToLong(Long::longValue).sum());
        return values;
    }

    TableSizes tables() throws IOException {
        return TableSizes.of(router, directory.resolve("tables"));
    }

    private void measureHeap(Path histogram, Map<Gauge.Series, Long> values) throws IOException, InterruptedException {
        String jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd").toString();
        Process command = new ProcessBuilder(jcmd, String.valueOf(router.pid()), "GC.class_histogram")
                .redirectErrorStream(true)
                .redirectOutput(histogram.toFile())
                .start();
        if (command.waitFor() != 0) {
            throw new IOException("jcmd failed; see " + histogram);
        }
        for (String line : Files.readAllLines(histogram)) {
            Matcher entry = HISTOGRAM_LINE.matcher(line);
            if (entry.matches()) {
                values.merge(Gauge.HEAP.series(), Long.parseLong(entry.group(2)), Long::sum);
                if (entry.group(3).startsWith("io.peerlink.server.")) {
                    values.put(Gauge.OBJECTS.of(entry.group(3)), Long.parseLong(entry.group(1)));
                }
            }
        }
    }

    private Path process() {
        return Path.of("/proc", String.valueOf(router.pid()));
    }

    /** Omits RocksDB's live table files, whose number follows the compactions. A deleted file that is still open counts. */
    private long descriptors() throws IOException {
        long count = 0;
        try (Stream<Path> descriptors = Files.list(process().resolve("fd"))) {
            for (Path descriptor : descriptors.toList()) {
                try {
                    count += Files.readSymbolicLink(descriptor).toString().endsWith(".sst") ? 0 : 1;
                } catch (NoSuchFileException e) {
                    // The router has closed it.
                }
            }
        }
        return count;
    }

    private long status(String field) throws IOException {
        return Files.readAllLines(process().resolve("status")).stream()
                .filter(line -> line.startsWith(field + ":"))
                .mapToLong(line -> Long.parseLong(line.replaceAll("[^0-9]", "")))
                .findFirst()
                .orElseThrow();
    }

    private Collection<Long> fileSizes() throws IOException {
        Map<Object, Long> sizes = new HashMap<>();
        Files.walkFileTree(router.data(), new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                sizes.put(attributes.fileKey(), attributes.size());
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFileFailed(Path file, IOException e) throws IOException {
                if (e instanceof NoSuchFileException) {
                    return FileVisitResult.CONTINUE;
                }
                throw e;
            }
        });
        return sizes.values();
    }
}
