package io.peerlink.integration.compatibility;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.function.Predicate;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;

/** A directory tree in a ZIP file. */
final class Archive {
    private Archive() {}

    /** @param included selects files and directories by their path relative to {@code root} */
    static void pack(Path root, Predicate<String> included, Path archive) throws IOException {
        try (Stream<Path> tree = Files.walk(root);
                ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(archive))) {
            for (Path path : tree.sorted().toList()) {
                String name = root.relativize(path) + (Files.isDirectory(path) ? "/" : "");
                if (included.test(name)) {
                    out.putNextEntry(new ZipEntry(name));
                    if (!Files.isDirectory(path)) {
                        Files.copy(path, out);
                    }
                }
            }
        }
    }

    /** Gives access to the owner only, which PeerLink requires of key files. */
    static void unpack(Path archive, Path root) throws IOException {
        try (ZipInputStream in = new ZipInputStream(Files.newInputStream(archive))) {
            for (ZipEntry entry = in.getNextEntry(); entry != null; entry = in.getNextEntry()) {
                Path path = root.resolve(entry.getName());
                if (entry.isDirectory()) {
                    Files.createDirectories(path);
                } else {
                    Files.copy(in, path);
                }
                Files.setPosixFilePermissions(
                        path, PosixFilePermissions.fromString(entry.isDirectory() ? "rwx------" : "rw-------"));
            }
        }
    }
}
