package io.peerlink.integration.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.Unpooled;
import io.peerlink.integration.support.CommandResult;
import io.peerlink.integration.support.Distribution;
import io.peerlink.statemachine.MemoryBudget;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Fills the direct memory of a JVM that has the options of the start script. */
@Tag("parallel")
@Tag("extended")
final class DirectMemoryIT {
    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ''                                  | 64  | 96
            -XX:MaxDirectMemorySize=150m        | 100 | 150
            -Dio.netty.maxDirectMemory=10485760 | 10  | 202
            """)
    void allBuffersShareOneBudgetUnlessTheUserDividesIt(String options, int clientMib, int totalMib) throws Exception {
        ProcessBuilder router = new ProcessBuilder(
                Distribution.home().resolve("bin/peerlink-server").toString());
        router.environment().put("JAVA_HOME", javaThatRunsTheFiller().toString());
        router.environment().put("PEERLINK_MEMORY", "512m");
        router.environment().put("PEERLINK_JAVA_OPTS", options);

        List<Integer> held = CommandResult.run(router, directory, new byte[0])
                .assertStatus(0)
                .output()
                .lines()
                .map(Integer::valueOf)
                .toList();

        assertThat(held.get(2)).as("in total").isBetween(totalMib - 3, totalMib);
        assertThat(held.get(0)).as("for clients").isBetween(clientMib - 1, clientMib);
        assertThat(held.get(3)).as("for unread requests").isEqualTo(clientMib * 3 / 4);
    }

    /** The last two arguments of the start script's command are the class path and the main class. */
    private Path javaThatRunsTheFiller() throws Exception {
        Path real = Path.of(System.getProperty("java.home"));
        Files.copy(real.resolve("release"), directory.resolve("release"));
        Path java = Files.writeString(
                Files.createDirectory(directory.resolve("bin")).resolve("java"),
                """
                #!/usr/bin/env bash
                exec '%s/bin/java' "${@:1:$#-2}" "${@:$#-1:1}:%s/tests-integration/target/test-classes" '%s'
                """.formatted(real, Distribution.checkout(), Filler.class.getName()));
        Files.setPosixFilePermissions(java, PosixFilePermissions.fromString("rwx------"));
        return directory;
    }

    /** Prints the MiB that it holds after it has exhausted each allocator, and then the cap on unread requests. */
    static final class Filler {
        private Filler() {}

        public static void main(String[] args) {
            List<Object> held = new ArrayList<>();
            fill(held, Unpooled::directBuffer);
            fill(held, org.apache.ratis.thirdparty.io.netty.buffer.Unpooled::directBuffer);
            fill(held, ByteBuffer::allocateDirect);
            System.out.println(MemoryBudget.fitInClientBuffers(Long.MAX_VALUE) >> 20);
        }

        private static void fill(List<Object> held, IntFunction<Object> allocator) {
            try {
                while (held.size() < 1_000) {
                    held.add(allocator.apply(1 << 20));
                }
            } catch (OutOfMemoryError e) {
                System.out.println(held.size());
            }
        }
    }
}
