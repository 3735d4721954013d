package io.peerlink.integration.docs;

import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.integration.structure.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

final class ReadmeTest {
    private static final Pattern LINK = Pattern.compile("]\\(([^)#:]+)\\)");

    @Test
    void everyFileThatTheReadmePointsToExists() throws IOException {
        List<String> links =
                LINK.matcher(readme()).results().map(MatchResult::group).toList();

        assertThat(links).hasSizeGreaterThan(20);
        assertThat(LINK.matcher(readme()).results().map(link -> link.group(1)))
                .allSatisfy(path -> assertThat(Checkout.root().resolve(path)).exists());
    }

    @Test
    void allFivePromisesAreStated() throws IOException {
        assertThat(readme())
                .contains("**Not lost.**", "**Not doubled.**", "**In order.**", "**Delivered means confirmed.**")
                .contains("**The sender is notified.**", "Not promised:");
    }

    private static String readme() throws IOException {
        return Files.readString(Checkout.root().resolve("README.md"));
    }
}
