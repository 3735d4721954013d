package io.peerlink.integration.torture.environment;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A file system for one run, mounted under the temporary directory. Its name contains this process's id. */
public final class Disk implements AutoCloseable {
    private static final String IMAGE_SIZE = "16G";
    /** Calls EXT4_IOC_SHUTDOWN without flushing the journal. All unsynced data is lost, as in a power failure. */
    private static final String CUT =
            "my $flag = pack('I', 2); open(F, '<', $ARGV[0]) or die $!; ioctl(F, 0x8004587D, $flag) or die $!;";

    private final List<String> mount;
    private final Path directory;

    private Disk(Path directory, List<String> mount) {
        this.directory = directory;
        this.mount = mount;
        try {
            Files.createDirectories(directory);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot make " + directory, e);
        }
        attach();
    }

    private static Path place(String suffix) {
        return Path.of(System.getProperty("java.io.tmpdir"), Leftovers.name(suffix));
    }

    /** Returns the reason why this machine cannot create a disk, or empty if it can. */
    static Optional<String> obstacle() {
        return Command.obstacle("mount", "umount", "losetup", "mkfs.ext4", "perl", "truncate");
    }

    /** An ext4 file system in a file. */
    static Disk image(Path file) {
        removeLeftovers();
        Command.run("truncate", "-s", IMAGE_SIZE, file.toString());
        Command.run("mkfs.ext4", "-q", "-F", file.toString());
        return new Disk(place("disk"), List.of("-o", "loop", file.toString()));
    }

    /** Creates a small in-memory file system that a fault can fill. */
    static Disk small(long bytes) {
        removeLeftovers();
        return new Disk(place("full"), List.of("-t", "tmpfs", "-o", "size=" + bytes, "tmpfs"));
    }

    private static void removeLeftovers() {
        Path home = Path.of(System.getProperty("java.io.tmpdir"));
        try (Stream<Path> all = Files.list(home)) {
            for (Path left : all.filter(
                            path -> Leftovers.isOfDeadRun(path.getFileName().toString()))
                    .toList()) {
                Command.succeeds("umount", "-l", left.toString());
                Command.succeeds("rmdir", left.toString());
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot look into " + home, e);
        }
    }

    public Path directory() {
        return directory;
    }

    private void attach() {
        Stream<String> words = Stream.of(Stream.of("mount"), mount.stream(), Stream.of(directory.toString()))
                .flatMap(part -> part);
        Command.run(words.toArray(String[]::new));
    }

    /** Discards unsynced data. Reads and writes fail until {@link #restorePower}. */
    public void cutPower(Path anyFileOnIt) {
        Command.run("perl", "-e", CUT, anyFileOnIt.toString());
    }

    public boolean isCut() {
        return !Command.succeeds("touch", directory.resolve("probe").toString());
    }

    /** Remounts the file system, which replays its journal. */
    public void restorePower() {
        Command.run("umount", directory.toString());
        attach();
    }

    /** Returns the free space in bytes. */
    public long room() {
        try {
            return Files.getFileStore(directory).getUsableSpace();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot ask " + directory, e);
        }
    }

    @Override
    public void close() {
        // Unmount lazily, because a process that was just killed may still have files open.
        Command.succeeds("umount", "-l", directory.toString());
        Command.succeeds("rmdir", directory.toString());
    }
}
