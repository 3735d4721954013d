package io.peerlink.server.audit;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/** Verifies the hash chain of an audit log across all of its files. Not thread-safe. */
public final class AuditCheck {
    private final AuditFiles files;
    private String previousLine = "";
    private String previousFile = "";
    private long lines;
    /** The file before the oldest one present, until a line records its deletion; null if none is missing. */
    private @Nullable Path unexplained;

    private AuditCheck(AuditFiles files) {
        this.files = files;
    }

    /** The result of the check. */
    public sealed interface Verdict {
        /** The log does not exist yet. */
        record Empty() implements Verdict {}

        /** The hash chain is intact. */
        record Intact(int files, long lines) implements Verdict {}

        /** The chain is intact, but the log ends in a partial line, because of a crash, a full disk or a write in progress. */
        record CutOff(Path file, long lines) implements Verdict {}

        /** A line or a file was modified or removed. */
        record Broken(Path file, String why) implements Verdict {}
    }

    /** Verifies the whole audit log in a directory. */
    public static Verdict of(Path directory) throws IOException {
        return new AuditCheck(new AuditFiles(directory)).run();
    }

    private Verdict run() throws IOException {
        SortedMap<Integer, Path> rotated = files.rotatedFiles();
        int number = rotated.isEmpty() ? 0 : rotated.firstKey() - 1;
        unexplained = number == 0 ? null : files.rotatedFile(number);
        for (Map.Entry<Integer, Path> older : rotated.entrySet()) {
            number++;
            if (older.getKey() != number) {
                return new Verdict.Broken(files.rotatedFile(number), "is missing");
            }
            Optional<String> fault = verifyFile(older.getValue());
            if (fault.isEmpty() && !FileEnd.of(older.getValue()).cutOff().isEmpty()) {
                fault = Optional.of("is a rotated file but ends in a truncated line");
            }
            if (fault.isPresent()) {
                return new Verdict.Broken(older.getValue(), fault.get());
            }
        }
        Path current = files.current();
        if (!Files.exists(current)) {
            return number == 0
                    ? new Verdict.Empty()
                    : new Verdict.Broken(
                            current, "is missing (or the router crashed while rotating the previous file)");
        }
        Optional<String> fault = verifyFile(current);
        if (fault.isPresent()) {
            return new Verdict.Broken(current, fault.get());
        }
        if (unexplained != null) {
            return new Verdict.Broken(unexplained, "is missing");
        }
        return FileEnd.of(current).cutOff().isEmpty()
                ? new Verdict.Intact(rotated.size() + 1, lines)
                : new Verdict.CutOff(current, lines);
    }

    /** Verifies the complete lines of a file. Returns a description of the first line that breaks the chain. */
    private Optional<String> verifyFile(Path file) throws IOException {
        boolean cutOff = !FileEnd.of(file).cutOff().isEmpty();
        int number = 0;
        try (BufferedReader reader =
                new BufferedReader(new InputStreamReader(Files.newInputStream(file), StandardCharsets.UTF_8))) {
            @Nullable String next = reader.readLine();
            while (next != null) {
                String text = next;
                next = reader.readLine();
                if (next == null && cutOff) {
                    break;
                }
                number++;
                Optional<AuditLine> line = AuditLine.parse(text);
                if (line.isEmpty()) {
                    return Optional.of("line " + number + " is not a valid entry");
                }
                boolean followsDeletedFile = lines == 0 && unexplained != null;
                if (!followsDeletedFile && !line.get().previous().equals(AuditLine.previousOf(previousLine))) {
                    return Optional.of("line " + number + predecessor(number));
                }
                if (unexplained != null
                        && AuditLog.DELETE.equals(line.get().call())
                        && String.valueOf(unexplained.getFileName())
                                .equals(line.get().what())) {
                    unexplained = null;
                }
                previousLine = text;
                lines++;
            }
        }
        previousFile = String.valueOf(file.getFileName());
        return Optional.empty();
    }

    private String predecessor(int number) {
        if (number > 1) {
            return " does not follow the previous line";
        }
        return previousLine.isEmpty()
                ? " is not the first entry: earlier entries are missing"
                : " does not follow the end of " + previousFile;
    }
}
