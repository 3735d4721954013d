package io.peerlink.integration.compatibility;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BinaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The names that a release's manual shows in its code spans and examples. Later versions must keep only those.
 *
 * @param names identifiers, and {@code new Type} for each constructor call
 */
record Manual(Set<String> names) {
    private static final Pattern CODE = Pattern.compile("(?s)```.*?```|`[^`]+`");
    private static final Pattern NAME = Pattern.compile("[A-Za-z_]\\w*");
    private static final Pattern CONSTRUCTOR = Pattern.compile("\\bnew [A-Z][\\w.]*");

    /** Reads the pages in {@code docs}, and the READMEs of the project and the clients. */
    static Manual ofCheckout(Path root) throws IOException {
        Set<String> names = new TreeSet<>();
        try (Stream<Path> docs = Files.walk(root.resolve("docs"))) {
            Stream<Path> readmes = Stream.of("", "client/js", "client/js/example", "client/python")
                    .map(directory -> root.resolve(directory, "README.md"));
            for (Path page : Stream.concat(
                            readmes, docs.filter(file -> file.toString().endsWith(".md")))
                    .toList()) {
                names.addAll(ofText(Files.readString(page)).names());
            }
        }
        return new Manual(names);
    }

    static Manual ofText(String markdown) {
        Set<String> names = new TreeSet<>();
        matches(CODE, markdown).forEach(code -> {
            matches(NAME, code).forEach(names::add);
            matches(CONSTRUCTOR, code).forEach(call -> names.add("new " + lastName(call)));
        });
        return new Manual(names);
    }

    /** Reads the names of the release that has this baseline file. */
    static Manual beside(Path baseline) throws IOException {
        return new Manual(Set.copyOf(Files.readAllLines(baseline.resolveSibling(Baseline.MANUAL_NAMES))));
    }

    void write(Path file) throws IOException {
        Files.write(file, new TreeSet<>(names));
    }

    boolean shows(String name) {
        return names.contains(name);
    }

    /**
     * Returns the part of a release's interface that {@code current} must provide. A type that the manual does not show may be removed.
     * While it exists, it must keep the members that the manual shows.
     *
     * @param nameOf returns the name under which the manual would show a member, given its type and its signature
     */
    Signatures shownPart(Signatures released, Signatures current, BinaryOperator<String> nameOf) {
        Signatures shown = new Signatures();
        for (String type : released.types()) {
            if (current.types().contains(type) || shows(lastName(type))) {
                shown.add(type);
                released.members(type).stream()
                        .filter(member -> shows(nameOf.apply(type, member)))
                        .forEach(member -> shown.add(type, member));
            }
        }
        return shown;
    }

    /** Returns the last identifier, such as {@code Builder} for {@code io.peerlink.client.PeerLinkClient$Builder}. */
    static String lastName(String text) {
        return matches(NAME, text).reduce("", (_, last) -> last);
    }

    private static Stream<String> matches(Pattern pattern, String text) {
        return pattern.matcher(text).results().map(MatchResult::group);
    }
}
