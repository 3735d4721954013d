package io.peerlink.integration.docs;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds the steps that a page asks its reader to take.
 *
 * <p>Each {@code sh} block is a command for terminal 2. If the next block has the language {@code text}, it shows the command's output. An
 * HTML comment on its own line changes this:
 *
 * <ul>
 *   <li>{@code terminal 1}: the block below starts a server in terminal 1.
 *   <li>{@code Ctrl-C in terminal 1}: the reader stops that server.
 *   <li>{@code save as FILE}: the reader saves the block below.
 *   <li>{@code from FILE}: the block below quotes a file.
 * </ul>
 */
final class GuidePage {
    private static final Pattern ELEMENT = Pattern.compile(
            "(?ms)^<!-- Ctrl-C in terminal 1 -->$|(?:^<!-- (?<note>[^\n]*) -->\n)?^```(?<language>\\w*)\n(?<body>.*?)^```$");
    private static final String SAVE_AS = "save as ";
    private static final String FROM = "from ";

    sealed interface Step {}

    /** A command that ends, and prints exactly {@code output}. */
    record Command(String script, String output) implements Step {}

    /** A command that keeps running, and is ready once it has printed the lines of {@code output}. */
    record Server(String script, String output) implements Step {}

    record StopServer() implements Step {}

    record Save(String file, String text) implements Step {}

    record Quotation(String file, String text) implements Step {}

    /** A fenced block with the comment above it. The comment that stops the server is an element without a language. */
    private record Element(String note, String language, String body) {}

    private GuidePage() {}

    static List<Step> steps(String markdown) {
        List<Element> elements = elements(markdown);
        List<Step> steps = new ArrayList<>();
        for (int i = 0; i < elements.size(); i++) {
            Element element = elements.get(i);
            if (element.body().isEmpty()) {
                steps.add(new StopServer());
            } else if (element.note().startsWith(SAVE_AS)) {
                steps.add(new Save(element.note().substring(SAVE_AS.length()), element.body()));
            } else if (element.note().startsWith(FROM)) {
                steps.add(new Quotation(element.note().substring(FROM.length()), element.body()));
            } else if (element.language().equals("sh")) {
                boolean showsOutput = i + 1 < elements.size()
                        && elements.get(i + 1).language().equals("text");
                String output = showsOutput ? elements.get(i + 1).body() : "";
                steps.add(
                        element.note().equals("terminal 1")
                                ? new Server(element.body(), output)
                                : new Command(element.body(), output));
            }
        }
        return steps;
    }

    /** Returns all blocks of one language as one program. */
    static String program(String markdown, String language) {
        return String.join(
                "\n",
                elements(markdown).stream()
                        .filter(element -> element.language().equals(language))
                        .map(Element::body)
                        .toList());
    }

    private static List<Element> elements(String markdown) {
        List<Element> elements = new ArrayList<>();
        Matcher matcher = ELEMENT.matcher(markdown);
        while (matcher.find()) {
            elements.add(new Element(group(matcher, "note"), group(matcher, "language"), group(matcher, "body")));
        }
        return elements;
    }

    private static String group(Matcher matcher, String name) {
        return Objects.requireNonNullElse(matcher.group(name), "");
    }
}
