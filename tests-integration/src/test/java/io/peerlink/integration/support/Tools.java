package io.peerlink.integration.support;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** Programs that some tests need in addition to the JDK. */
public final class Tools {
    private Tools() {}

    /** Skips the test with a notice if a program is not on the PATH. With {@code CI=true} the test fails instead. */
    public static void require(String... programs) {
        for (String program : programs) {
            require(find(program).isPresent(), program + " is not installed");
        }
    }

    /** Requires a Python with these modules. Debian installs them for its own interpreter, which need not be the first on the PATH. */
    public static String python(String modules) throws IOException, InterruptedException {
        String check = "import sys, " + modules + "; assert sys.version_info >= (3, 11)";
        for (String candidate : List.of("python3", "/usr/bin/python3")) {
            if ((find(candidate).isPresent() || Files.isExecutable(Path.of(candidate)))
                    && new ProcessBuilder(candidate, "-c", check).start().waitFor() == 0) {
                return candidate;
            }
        }
        require(false, "no Python 3.11 has the modules " + modules);
        throw new AssertionError("unreachable");
    }

    /** Searches the PATH, and then the directory in which Debian installs servers. */
    public static Optional<Path> find(String program) {
        return Arrays.stream((System.getenv("PATH") + ":/usr/sbin").split(":", -1))
                .map(directory -> Path.of(directory, program))
                .filter(Files::isExecutable)
                .findFirst();
    }

    /** Skips the test with the notice unless {@code available}. With {@code CI=true} the test fails instead. */
    public static void require(boolean available, String notice) {
        if ("true".equals(System.getenv("CI"))) {
            assertThat(available).as(notice).isTrue();
        }
        assumeTrue(available, "SKIPPED: " + notice);
    }
}
