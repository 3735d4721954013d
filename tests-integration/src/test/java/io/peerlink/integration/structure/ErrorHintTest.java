package io.peerlink.integration.structure;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Every error that an SDK raises itself has a hint, unless the caller can do nothing about it. */
final class ErrorHintTest {
    /** Faults in PeerLink, interrupts, and the reasons for which a client reconnects by itself. */
    private static final Pattern NO_REMEDY =
            Pattern.compile("(ErrorCode\\.)(INTERNAL|PROTOCOL_VIOLATION|INTERRUPTED|UNAVAILABLE|SHUTTING_DOWN)");

    @Test
    void java() throws IOException {
        assertThat(calls(
                        "client/src/main/java",
                        ".java",
                        "new PeerLinkException\\(|super\\((?=code,)",
                        arguments -> arguments.get(2).equals("\"\"")
                                && !NO_REMEDY.matcher(arguments.get(0)).matches()))
                .isEmpty();
    }

    @Test
    void javaScript() throws IOException {
        assertThat(calls(
                        "client/js/src",
                        ".js",
                        "new PeerLinkError\\(",
                        arguments -> arguments.size() < 3 || !arguments.get(2).contains("hint")))
                .isEmpty();
    }

    @Test
    void python() throws IOException {
        assertThat(calls(
                        "client/python/src",
                        ".py",
                        "(?<!class )\\b(PeerLink|NoReply|OutcomeUnknown)Error\\(",
                        arguments -> arguments.size() < 3 || arguments.get(2).matches("(retryable|problem)=.*")))
                .isEmpty();
    }

    /** Returns the calls that start with the pattern and whose arguments match. */
    private static List<String> calls(String directory, String suffix, String start, Predicate<List<String>> wanted)
            throws IOException {
        List<String> found = new ArrayList<>();
        int examined = 0;
        try (Stream<Path> files = Files.walk(Checkout.root().resolve(directory))) {
            for (Path file :
                    files.filter(path -> path.toString().endsWith(suffix)).toList()) {
                String source = Files.readString(file);
                for (Matcher call = Pattern.compile(start).matcher(source); call.find(); examined++) {
                    List<String> arguments = arguments(source, call.end());
                    if (wanted.test(arguments)) {
                        found.add(file.getFileName() + " " + arguments);
                    }
                }
            }
        }
        assertThat(examined).as("calls in %s", directory).isGreaterThan(5);
        return found;
    }

    /** Splits the text up to the closing parenthesis at the commas that are outside brackets and strings. */
    private static List<String> arguments(String source, int from) {
        List<String> arguments = new ArrayList<>();
        int start = from;
        int depth = 1;
        char quote = 0;
        for (int i = from; depth > 0; i++) {
            char next = source.charAt(i);
            if (quote != 0) {
                quote = next == quote && source.charAt(i - 1) != '\\' ? 0 : quote;
            } else if (next == '"' || next == '`') {
                quote = next;
            } else if ("([{".indexOf(next) >= 0) {
                depth++;
            } else if (")]}".indexOf(next) >= 0) {
                depth--;
            }
            if (quote == 0 && (depth == 0 || (depth == 1 && next == ','))) {
                arguments.add(source.substring(start, i).strip());
                start = i + 1;
            }
        }
        return arguments;
    }
}
