package io.peerlink.integration.support;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;

/** Programs that some tests need in addition to the JDK. */
public final class Tools {
    private Tools() {}

    /** Skips the test with a notice if a program is not on the PATH. With {@code CI=true} the test fails instead. */
    public static void require(String... programs) {
        for (String program : programs) {
            boolean found = Arrays.stream(System.getenv("PATH").split(":", -1))
                    .anyMatch(directory -> Files.isExecutable(Path.of(directory, program)));
            require(found, program + " is not installed");
        }
    }

    /** Skips the test with the notice unless {@code available}. With {@code CI=true} the test fails instead. */
    static void require(boolean available, String notice) {
        if ("true".equals(System.getenv("CI"))) {
            assertThat(available).as(notice).isTrue();
        }
        assumeTrue(available, "SKIPPED: " + notice);
    }
}
