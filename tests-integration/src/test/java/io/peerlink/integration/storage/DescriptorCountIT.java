package io.peerlink.integration.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.integration.support.CommandResult;
import io.peerlink.integration.support.Distribution;
import io.peerlink.server.disk.Descriptors;
import java.io.FileInputStream;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Counts the file descriptors in a JVM that has used all of them. */
@Tag("parallel")
@Tag("extended")
@EnabledOnOs(OS.LINUX)
final class DescriptorCountIT {
    @Test
    void aProcessWithoutAFreeDescriptorReportsTheShortage(@TempDir Path directory) throws Exception {
        ProcessBuilder command = new ProcessBuilder("bash", "-c", "ulimit -n 256 && exec \"$@\"", "bash");
        // With container support, the JVM's own threads open files at any time.
        command.command().addAll(Distribution.java(Exhaustion.class, "-XX:-UseContainerSupport"));

        assertThat(CommandResult.run(command, directory, new byte[0])
                        .assertStatus(0)
                        .output()
                        .lines())
                .containsExactly("explained: false", "open: 256", "explained: true");
    }

    static final class Exhaustion {
        private Exhaustion() {}

        public static void main(String[] args) throws IOException {
            IOException translated = new IOException("Zu viele offene Dateien");
            System.out.println("explained: " + Descriptors.isShortage(translated));
            List<FileInputStream> held = new ArrayList<>();
            try {
                while (true) {
                    held.add(new FileInputStream("/dev/null"));
                }
            } catch (FileNotFoundException e) {
                System.out.println("open: " + Descriptors.open());
                System.out.println("explained: " + Descriptors.isShortage(translated));
            }
            for (FileInputStream file : held) {
                file.close();
            }
        }
    }
}
