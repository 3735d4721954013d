package io.peerlink.integration.compatibility;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/** Types and their members as text. In a file, each type is a line, and its members follow as indented lines. */
final class Signatures {
    private static final String INDENT = "  ";

    private final SortedMap<String, SortedSet<String>> types = new TreeMap<>();

    static Signatures read(Path file) throws IOException {
        Signatures signatures = new Signatures();
        String type = "";
        for (String line : lines(file)) {
            if (line.startsWith(INDENT)) {
                signatures.add(type, line.strip());
            } else {
                type = line;
            }
        }
        return signatures;
    }

    void write(Path file) throws IOException {
        List<String> lines = new ArrayList<>();
        types.forEach((type, members) -> {
            lines.add(type);
            members.forEach(member -> lines.add(INDENT + member));
        });
        try (OutputStream stored = Files.newOutputStream(file);
                OutputStream out = isCompressed(file) ? new GZIPOutputStream(stored) : stored) {
            out.write((String.join("\n", lines) + "\n").getBytes(StandardCharsets.UTF_8));
        }
    }

    private static List<String> lines(Path file) throws IOException {
        try (InputStream stored = Files.newInputStream(file);
                InputStream in = isCompressed(file) ? new GZIPInputStream(stored) : stored) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8).lines().toList();
        }
    }

    private static boolean isCompressed(Path file) {
        return file.toString().endsWith(".gz");
    }

    void add(String type, String... members) {
        types.computeIfAbsent(type, _ -> new TreeSet<>()).addAll(List.of(members));
    }

    Set<String> types() {
        return types.keySet();
    }

    Set<String> members(String type) {
        return types.getOrDefault(type, new TreeSet<>());
    }

    /**
     * Describes each type and member of this baseline that {@code current} lacks.
     *
     * @param provides whether the current members of a type still provide a member of the baseline
     */
    List<String> missingFrom(Signatures current, BiPredicate<Set<String>, String> provides) {
        List<String> missing = new ArrayList<>();
        types.forEach((type, members) -> {
            if (!current.types.containsKey(type)) {
                missing.add(type + " was removed");
                return;
            }
            members.stream()
                    .filter(member -> !provides.test(current.members(type), member))
                    .forEach(member -> missing.add(type + ": removed or changed: " + member));
        });
        return missing;
    }
}
