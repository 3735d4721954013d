package io.peerlink.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class FilePermissionsTest {
    private static final Path SETPRIV = Path.of("/usr/bin/setpriv");
    /** A uid without a passwd entry. */
    private static final int UNKNOWN_UID = 54_321;

    @TempDir
    private Path directory;

    @Test
    void trustsOwnFile() throws IOException {
        Path file = Files.writeString(directory.resolve("own"), "");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));

        assertThat(FilePermissions.fault(file)).isEmpty();
    }

    /** Containers often run under such a uid. The test needs root to start a process as another user. */
    @Test
    void trustsOwnFileOfUserWithoutPasswdEntry() throws IOException, InterruptedException {
        Path file = Files.writeString(directory.resolve("own"), "");
        boolean canSwitchUser = (int) Files.getAttribute(file, "unix:uid") == 0 && Files.isExecutable(SETPRIV);
        assumeTrue(canSwitchUser || "true".equals(System.getenv("CI")), "SKIPPED: needs root and setpriv");
        assertThat(canSwitchUser).as("runs as root, and setpriv is installed").isTrue();
        Files.setAttribute(file, "unix:uid", UNKNOWN_UID);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));
        copyOf(FilePermissions.class);
        copyOf(PermissionCheck.class);

        Process process = new ProcessBuilder(
                        SETPRIV.toString(),
                        "--reuid=" + UNKNOWN_UID,
                        "--regid=" + UNKNOWN_UID,
                        "--clear-groups",
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-cp",
                        directory.toString(),
                        PermissionCheck.class.getName(),
                        file.toString())
                .redirectErrorStream(true)
                .start();

        assertThat(new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                .isEqualTo("Optional.empty");
        assertThat(process.waitFor()).isZero();
    }

    /** Copies a class file to a directory that the other user can read. */
    private void copyOf(Class<?> type) throws IOException {
        String name = type.getName().replace('.', '/') + ".class";
        Path copy = directory.resolve(name);
        Files.createDirectories(copy.getParent());
        try (var in = Objects.requireNonNull(type.getClassLoader().getResourceAsStream(name))) {
            Files.copy(in, copy, StandardCopyOption.REPLACE_EXISTING);
        }
    }

    /** Prints the result of the permission check for the user that runs it. */
    static final class PermissionCheck {
        private PermissionCheck() {}

        public static void main(String[] arguments) throws IOException {
            System.out.print(FilePermissions.fault(Path.of(arguments[0])));
        }
    }
}
