package io.peerlink.server.edge.web.http;

import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Joins ES modules into one script, so that a browser loads the chat app or the console with one request, and never mixes the files of two
 * versions. Each module becomes a function that returns its exports.
 *
 * <p>It links only the project's own style: named imports and exports at the start of a line, without cycles. Anything else fails, so the
 * first test that loads the app shows it.
 */
final class ModuleBundle {
    private static final Pattern LINK =
            Pattern.compile("^(import|export) \\{([^}]*)} from \"([^\"]+)\";$", Pattern.MULTILINE);
    private static final Pattern DECLARATION =
            Pattern.compile("^export ((?:async )?function\\*? |class |const )([\\w$]+)", Pattern.MULTILINE);
    /** A minified library has one list at its end. */
    private static final Pattern EXPORT_LIST = Pattern.compile("\\bexport ?\\{([^}]*)};");

    private static final Pattern UNSUPPORTED = Pattern.compile("^(import|export)\\b.*", Pattern.MULTILINE);
    /** The type annotations are a third of the source. Copyright notices stay. */
    private static final Pattern COMMENT =
            Pattern.compile("^ *+//.*+\\n|/\\*\\*\\s[^*]*+(?:\\*(?!/)[^*]*+)*+\\*/", Pattern.MULTILINE);

    private final Source source;
    private final Map<String, String> packages;
    private final Map<String, String> variables = new HashMap<>();
    private final Set<String> started = new HashSet<>();
    private final StringBuilder script = new StringBuilder();

    /** Reads a module by its absolute path. */
    interface Source {
        String read(String path) throws IOException;
    }

    private ModuleBundle(Source source, Map<String, String> packages) {
        this.source = source;
        this.packages = packages;
    }

    /** @param packages the paths of the modules that are imported by name; a name that ends with a slash maps a directory */
    static String of(String entry, Map<String, String> packages, Source source) throws IOException {
        ModuleBundle bundle = new ModuleBundle(source, packages);
        bundle.link(entry);
        return bundle.script.toString();
    }

    /** Appends the module after those that it imports, and returns the variable that holds its exports. */
    private String link(String path) throws IOException {
        String known = variables.get(path);
        if (known != null) {
            return known;
        }
        if (!started.add(path)) {
            throw new IOException(path + " imports itself through other modules");
        }
        List<String> exports = new ArrayList<>();
        StringBuilder linked = new StringBuilder();
        Matcher link = LINK.matcher(COMMENT.matcher(source.read(path).replace("\r\n", "\n"))
                .replaceAll(comment -> comment.group().contains("Copyright") ? "$0" : ""));
        while (link.find()) {
            String module = link(resolve(link.group(3), path));
            String imports = "const {" + link.group(2).replace(" as ", ": ") + "} = " + module + ";";
            link.appendReplacement(linked, Matcher.quoteReplacement(imports));
            if (link.group(1).equals("export")) {
                names(link.group(2)).forEach(name -> exports.add(name.replaceFirst(".* as ", "")));
            }
        }
        String body = DECLARATION.matcher(link.appendTail(linked)).replaceAll(declaration -> {
            exports.add(declaration.group(2));
            return "$1$2";
        });
        body = EXPORT_LIST.matcher(body).replaceAll(list -> {
            names(list.group(1)).forEach(name -> exports.add(name.replaceFirst("(.*) as (.*)", "$2: $1")));
            return "";
        });
        Matcher unsupported = UNSUPPORTED.matcher(body);
        if (unsupported.find()) {
            throw new IOException(path + " has a statement that cannot be linked: " + unsupported.group());
        }
        String variable = "module$" + variables.size();
        script.append("const " + variable + " = (() => {\n").append(body);
        script.append("\nreturn { " + String.join(", ", exports) + " };\n})();\n");
        variables.put(path, variable);
        return variable;
    }

    private String resolve(String specifier, String importer) {
        int name = specifier.indexOf('/') + 1;
        String directory = packages.get(specifier.substring(0, name));
        return directory != null
                ? directory + specifier.substring(name)
                : packages.getOrDefault(
                        specifier, URI.create(importer).resolve(specifier).getPath());
    }

    private static Stream<String> names(String list) {
        return Stream.of(list.split(",", -1)).map(String::strip).filter(name -> !name.isEmpty());
    }
}
