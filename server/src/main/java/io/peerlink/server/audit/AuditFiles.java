package io.peerlink.server.audit;

import io.peerlink.server.disk.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The files of one audit log. {@code audit.log} is the active file. Rotated files are numbered from the oldest, {@code audit.log.1}.
 *
 * @param directory the router's data directory
 */
record AuditFiles(Path directory) {
    private static final Pattern ROTATED_NAME = Pattern.compile(Pattern.quote(AuditLog.FILE) + "\\.([1-9][0-9]{0,8})");

    Path current() {
        return directory.resolve(AuditLog.FILE);
    }

    Path rotatedFile(int number) {
        return directory.resolve(AuditLog.FILE + "." + number);
    }

    /** Returns the rotated files by number, or an empty map if the directory does not exist. */
    SortedMap<Integer, Path> rotatedFiles() throws IOException {
        SortedMap<Integer, Path> found = new TreeMap<>();
        if (!Files.isDirectory(directory)) {
            return found;
        }
        try (Stream<Path> all = Files.list(directory)) {
            for (Path file : (Iterable<Path>) all::iterator) {
                Matcher name = ROTATED_NAME.matcher(String.valueOf(file.getFileName()));
                if (name.matches()) {
                    found.put(Integer.parseInt(name.group(1)), file);
                }
            }
        }
        return found;
    }

    /** Returns the path for the next rotation, whose number is higher than all existing ones. */
    Path next() throws IOException {
        SortedMap<Integer, Path> older = rotatedFiles();
        return rotatedFile(older.isEmpty() ? 1 : older.lastKey() + 1);
    }

    /** Returns the last complete line of the log, which may be in a rotated file, or an empty string if there is none. */
    String lastLine() throws IOException {
        List<Path> oldestFirst = Stream.concat(rotatedFiles().values().stream(), Stream.of(current()))
                .toList();
        String last = "";
        for (int i = oldestFirst.size() - 1; i >= 0 && last.isEmpty(); i--) {
            last = FileEnd.of(oldestFirst.get(i)).lastLine();
        }
        return last;
    }

    /** Syncs the directory, which makes the file names durable. */
    void sync() throws IOException {
        DurableFiles.syncDirectory(directory);
    }
}
