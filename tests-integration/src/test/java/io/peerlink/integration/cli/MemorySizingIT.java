package io.peerlink.integration.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.integration.support.CommandResult;
import io.peerlink.integration.support.Distribution;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests {@code bin/memory.sh} with control groups that are plain files. */
@Tag("parallel")
@Tag("extended")
final class MemorySizingIT {
    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            0::/                   | memory.max=536870912                                       | 512
            0::/                   | memory.max=max                                             | ''
            0::/a/b                | a/b/memory.max=max a/memory.max=1073741824                 | 1024
            0::/a/b                | a/b/memory.max=805306368 a/memory.max=1073741824           | 768
            4:memory:/pod/x        | memory/memory.limit_in_bytes=536870912                     | 512
            4:cpu,memory:/x        | memory/x/memory.limit_in_bytes=9223372036854771712         | ''
            4:memory:/task/x       | memory/memory.stat=rss:1,hierarchical_memory_limit:536870912 | 512
            4:memory:/task/x       | memory/memory.stat=hierarchical_memory_limit:9223372036854771712 | ''
            4:cpu:/x               | memory/x/memory.limit_in_bytes=536870912                   | ''
            """)
    void theLowestLimitOfTheGroupAndItsAncestorsCounts(String group, String files, String mib) throws Exception {
        writeGroups(group, files);

        assertThat(run("memory_limit_mib groups .")).isEqualTo(mib);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            0::/a/b         | a/b/memory.max=max a/memory.max=66571993088                            | 768
            0::/a/b         | a/b/memory.max=max a/memory.max=536870912                              | 160
            0::/a/b         | a/b/memory.max=4294967296 a/memory.max=66571993088                     | 1536
            0::/a/b         | a/b/memory.max=66571993088 a/memory.max=4294967296                     | 1536
            0::/init        | init/memory.max=max memory.max=4294967296                              | 1536
            4:memory:/pod/x | memory/memory.limit_in_bytes=4294967296                                | 1536
            4:memory:/pod/x | memory/memory.stat=hierarchical_memory_limit:66571993088               | 768
            """)
    void theImageGrowsOnlyIfTheContainerHasItsOwnLimit(String group, String files, String heap) throws Exception {
        writeGroups(group, files);

        assertThat(heap("PEERLINK_CONTAINER_VOLUME=v", "-Xmx768m", "$(memory_limit_mib groups .)"))
                .isEqualTo(heap);
    }

    /** In the content of a file, a colon stands for a space, and a comma for a line break. */
    private void writeGroups(String group, String files) throws IOException {
        Files.writeString(directory.resolve("groups"), group + "\n");
        for (String file : files.split(" ", -1)) {
            Path path = directory.resolve(file.substring(0, file.indexOf('=')));
            Files.createDirectories(path.getParent());
            Files.writeString(
                    path,
                    file.substring(file.indexOf('=') + 1).replace(':', ' ').replace(',', '\n') + "\n");
        }
    }

    /** The JVM takes the last value of an option. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ''    | ''                          | -Xmx768m  | 768
            512   | ''                          | -Xmx768m  | 160
            1024  | ''                          | -Xmx768m  | 416
            2048  | PEERLINK_CONTAINER_VOLUME=v | -Xmx768m  | 768
            4096  | PEERLINK_CONTAINER_VOLUME=v | -Xmx768m  | 1536
            4096  | ''                          | -Xmx768m  | 768
            512   | PEERLINK_MEMORY=1g          | -Xmx768m  | 416
            512   | PEERLINK_MEMORY=3g          | -Xmx768m  | 1536
            512   | PEERLINK_JAVA_OPTS=-Xmx300m | -Xmx768m  | 768
            512   | PEERLINK_JAVA_OPTS=-Xms300m | -Xmx768m  | 768
            512   | ''                          | -Xmx400m  | 400
            """)
    void theLimitSizesTheHeapUnlessTheUserHas(String limit, String variable, String file, String heap)
            throws Exception {
        assertThat(heap(variable, file, limit)).isEqualTo(heap);
    }

    private String heap(String variable, String file, String limit) throws Exception {
        return run(variable + "\noptions=(" + file + "); size_memory \"" + limit
                + "\"; jvm_size_mib -Xmx \"${options[@]}\"");
    }

    private String run(String script) throws IOException, InterruptedException {
        ProcessBuilder bash = new ProcessBuilder(
                "bash",
                "-c",
                "set -euo pipefail; . \"$0/launch.sh\"; . \"$0/memory.sh\"; " + script,
                Distribution.home().resolve("bin").toString());
        bash.environment().keySet().retainAll(List.of("PATH"));
        CommandResult result = CommandResult.run(bash, directory, new byte[0]).assertStatus(0);
        assertThat(result.errors()).isEmpty();
        return result.output().strip();
    }
}
