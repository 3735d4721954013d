package io.peerlink.integration.docs;

import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.integration.structure.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Keeps the table in docs/internals/ratis-workarounds.md consistent with the markers in the code. */
final class RatisWorkaroundsTest {
    private static final Pattern MARKER = Pattern.compile("// Ratis workaround: (\\S+)");
    private static final Pattern ROW = Pattern.compile("(?m)^\\| `([a-z-]+)` \\|[^|]+\\| `(\\w+)` \\|");
    private static final Pattern TEST = Pattern.compile("`(\\w+(?:Test|IT))`");

    @Test
    void everyMarkerHasARowAndEveryRowAMarker() throws IOException {
        List<String> markers = new ArrayList<>();
        for (Path source : sources("server/src/main")) {
            MARKER.matcher(Files.readString(source))
                    .results()
                    .forEach(marker -> markers.add(marker.group(1) + " in " + className(source)));
        }
        assertThat(ROW.matcher(page()).results().map(row -> row.group(1) + " in " + row.group(2)))
                .isNotEmpty()
                .containsExactlyInAnyOrderElementsOf(markers);
    }

    @Test
    void everyNamedTestExists() throws IOException {
        assertThat(Stream.concat(sources("server/src/test").stream(), sources("tests-integration/src").stream())
                        .map(RatisWorkaroundsTest::className))
                .containsAll(TEST.matcher(page())
                        .results()
                        .map(test -> test.group(1))
                        .toList());
    }

    private static String page() throws IOException {
        return Files.readString(Checkout.root().resolve("docs/internals/ratis-workarounds.md"));
    }

    private static List<Path> sources(String directory) throws IOException {
        try (Stream<Path> files = Files.walk(Checkout.root().resolve(directory))) {
            return files.filter(file -> file.toString().endsWith(".java")).toList();
        }
    }

    private static String className(Path source) {
        return source.getFileName().toString().replace(".java", "");
    }
}
