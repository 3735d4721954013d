package io.peerlink.cli.bench.online;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The garbage collection pauses that a router's JVM wrote to its output. */
final class GcPauses {
    /** ZGC logs its pauses only under gc+phases. */
    static final String JAVA_OPTION = "-Xlog:gc,gc+phases:stdout:timemillis";

    private static final Pattern PAUSE =
            Pattern.compile("\\[(\\d+)ms *] GC\\(\\d+\\) (?:\\w: )?Pause .* (\\d+[.,]\\d+)ms");

    private record Pause(long endMillis, long ms) {}

    private final List<Pause> pauses;

    GcPauses(Stream<String> lines) {
        pauses = lines.map(PAUSE::matcher)
                .filter(Matcher::matches)
                .map(line -> new Pause(
                        Long.parseLong(line.group(1)),
                        Math.round(Double.parseDouble(line.group(2).replace(',', '.')))))
                .toList();
    }

    static GcPauses read(Path log) throws IOException {
        // This charset accepts a character that a kill has cut off.
        try (Stream<String> lines = Files.lines(log, StandardCharsets.ISO_8859_1)) {
            return new GcPauses(lines);
        }
    }

    /** Returns the longest pause that ended between two times since the Unix epoch, if there is one. */
    OptionalLong longestMs(long fromMillis, long untilMillis) {
        return pauses.stream()
                .filter(pause -> pause.endMillis() >= fromMillis && pause.endMillis() < untilMillis)
                .mapToLong(Pause::ms)
                .max();
    }
}
