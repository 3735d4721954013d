package io.peerlink.server.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigOrigin;
import com.typesafe.config.ConfigParseOptions;
import com.typesafe.config.ConfigRenderOptions;
import com.typesafe.config.ConfigValue;
import com.typesafe.config.ConfigValueFactory;
import com.typesafe.config.ConfigValueType;
import io.peerlink.statemachine.MemoryBudget;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Loads a router's configuration. The file overrides the built-in defaults (the documented {@code conf/peerlink.conf}) and those of a
 * {@link Container}. Environment variables override the file. All problems are collected and reported together.
 */
public final class ConfigLoader {
    private static final String ROOT = "peerlink";
    private static final String CONFIG_DIR = "config-dir";
    private static final String DEFAULTS = "peerlink.conf";
    private static final String BUILT_IN = "built-in defaults";
    private static final String PREFIX = "PEERLINK_";
    /** The error for a stack overflow in the library, whose recursive parser has no depth limit. */
    static final String TOO_DEEP = ": objects or lists are nested too deeply";

    /** Variables of the start scripts, the log and the command line, which a router may have in its environment. */
    private static final Set<String> NON_CONFIG_VARIABLES = Set.of(
            Container.VARIABLE,
            "PEERLINK_HOME",
            "PEERLINK_TARGET",
            "PEERLINK_NO_BUILD",
            "PEERLINK_JAVA_OPTS",
            "PEERLINK_LOCAL_CLUSTER",
            "PEERLINK_LOG_FORMAT",
            "PEERLINK_LOGBACK",
            "PEERLINK_MEMORY",
            "PEERLINK_PURPOSE",
            "PEERLINK_STARTED_BY",
            "PEERLINK_SERVERS",
            "PEERLINK_CA",
            "PEERLINK_ID",
            "PEERLINK_INVITE",
            "PEERLINK_TOKEN",
            "PEERLINK_OPERATOR",
            "PEERLINK_OPERATOR_TOKEN");

    /** Matches the variables that Kubernetes sets for a service, such as PEERLINK_RAFT_SERVICE_HOST for peerlink-raft. */
    private static final Pattern SERVICE =
            Pattern.compile(".*_SERVICE_(HOST|PORT(_.*)?)|.*_PORT_[0-9]+_(TCP|UDP|SCTP)(_(PROTO|PORT|ADDR))?");

    private static final Logger LOGGER = LoggerFactory.getLogger(ConfigLoader.class);

    private final List<String> problems = new ArrayList<>();
    private final Set<String> keys = new TreeSet<>();
    /** The keys whose value is unknown because of a problem that has already been reported. */
    private final Set<String> unresolved = new HashSet<>();

    private ConfigLoader() {}

    /**
     * Loads and validates the configuration.
     *
     * @param file a HOCON file, or empty to use only the defaults
     * @param environment the environment variables; only those named after known keys apply
     * @throws ConfigException listing every problem
     */
    public static ServerConfig load(Optional<Path> file, Map<String, String> environment) {
        return new ConfigLoader().read(file, environment);
    }

    /**
     * Loads the configuration as a starting router does, and runs additional checks.
     *
     * @param extraChecks receives the configuration, even an invalid one, and a callback for additional problems. The callback accepts the
     *     key without {@code peerlink.} and a description.
     * @throws ConfigException listing every problem
     */
    public static ServerConfig check(
            Optional<Path> file,
            Map<String, String> environment,
            BiConsumer<ServerConfig, BiConsumer<String, String>> extraChecks) {
        ConfigLoader loader = new ConfigLoader();
        return loader.validate(loader.merge(file, environment), extraChecks);
    }

    /**
     * Returns the effective value and the origin of every key, sorted by key.
     *
     * @throws ConfigException listing every problem
     */
    public static List<Setting> settings(Optional<Path> file, Map<String, String> environment) {
        ConfigLoader loader = new ConfigLoader();
        Config merged = loader.merge(file, environment);
        loader.validate(merged);
        return merged.entrySet().stream()
                .map(entry -> new Setting(
                        entry.getKey(),
                        entry.getValue().render(ConfigRenderOptions.concise()),
                        entry.getValue().origin().description()))
                .sorted(Comparator.comparing(Setting::key))
                .toList();
    }

    private ServerConfig read(Optional<Path> file, Map<String, String> environment) {
        return validate(merge(file, environment));
    }

    private Config merge(Optional<Path> file, Map<String, String> environment) {
        Config defaults = defaults();
        defaults.entrySet().forEach(entry -> keys.add(entry.getKey()));
        String source = file.map(Path::toString).orElse("environment");
        Config given = ConfigFactory.empty();
        if (file.isPresent()) {
            given = attempt(source, () -> parse(file.get())).orElseGet(() -> {
                unresolved.addAll(keys);
                return ConfigFactory.empty();
            });
        }
        Optional<Container> container = Container.of(environment);
        Config completed = container.isPresent() ? container.get().complete(given, environment) : given;
        Config merged = variables(defaults, environment).withFallback(completed).withFallback(defaults);
        rejectUnknownKeys(merged, defaults);
        Config resolved = resolve(merged.withFallback(substitutions(file)), defaults, source);
        if (container.isPresent() && problems.isEmpty()) {
            container.get().warnIfOverridden(given, resolved);
        }
        return resolved;
    }

    /** Returns the values that a file can refer to. They are outside {@link #ROOT}, so they are not settings. */
    private static Config substitutions(Optional<Path> file) {
        try {
            return file.isEmpty()
                    ? ConfigFactory.empty()
                    : ConfigFactory.parseMap(
                            Map.of(
                                    CONFIG_DIR,
                                    String.valueOf(file.get().toRealPath().getParent())),
                            file.get().toString());
        } catch (IOException e) {
            // The attempt to parse the file has reported this.
            return ConfigFactory.empty();
        }
    }

    /** Resolves substitutions. If one fails, resolves each key separately, so that the remaining keys are still validated. */
    private Config resolve(Config merged, Config defaults, String source) {
        Optional<Config> whole =
                attempt(source, () -> merged.resolve().getConfig(ROOT).atPath(ROOT));
        // A substitution can introduce more unknown keys.
        whole.ifPresent(resolved -> rejectUnknownKeys(resolved, defaults));
        if (whole.isPresent()) {
            return whole.get();
        }
        Config rest = defaults;
        for (String key : keys) {
            Optional<ConfigValue> value = attempt(
                            source,
                            () -> ConfigFactory.parseString("value = ${?" + key + "}")
                                    .resolveWith(merged))
                    .map(found -> found.root().get("value"));
            if (value.isPresent()) {
                rest = rest.withValue(key, value.get());
            } else {
                unresolved.add(key);
            }
        }
        return rest;
    }

    /** Calls the library, and records a failure as a problem. */
    private <T> Optional<T> attempt(String source, Supplier<T> step) {
        try {
            return Optional.of(step.get());
        } catch (com.typesafe.config.ConfigException e) {
            addProblem(String.valueOf(e.getMessage()));
        } catch (StackOverflowError e) {
            addProblem(source + TOO_DEEP);
        }
        return Optional.empty();
    }

    /** Records a problem once, even if it affects several keys. */
    private void addProblem(String problem) {
        if (!problems.contains(problem)) {
            problems.add(problem);
        }
    }

    private ServerConfig validate(Config merged) {
        return validate(merged, (config, problem) -> {});
    }

    private ServerConfig validate(Config merged, BiConsumer<ServerConfig, BiConsumer<String, String>> extraChecks) {
        ConfigReader reader =
                new ConfigReader(merged.getConfig(ROOT), defaults().getConfig(ROOT), unresolved, problems);
        ServerConfig config = reader.read();
        extraChecks.accept(config, reader::problem);
        failIfAny();
        return config;
    }

    private static Config defaults() {
        try (Reader reader =
                new InputStreamReader(ConfigLoader.class.getResourceAsStream(DEFAULTS), StandardCharsets.UTF_8)) {
            Config documented = ConfigFactory.parseReader(
                    reader, ConfigParseOptions.defaults().setOriginDescription(BUILT_IN));
            String key = ROOT + ".limits.sessions";
            return documented.withValue(
                    key,
                    ConfigValueFactory.fromAnyRef(MemoryBudget.scale(documented.getLong(key)))
                            .withOrigin(documented.getValue(key).origin()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Config parse(Path file) {
        if (!Files.isReadable(file)) {
            throw new com.typesafe.config.ConfigException.Generic(file + ": cannot be read");
        }
        // The library would treat a directory or an empty device as an empty file.
        if (!Files.isRegularFile(file)) {
            throw new com.typesafe.config.ConfigException.Generic(file + ": is not a file");
        }
        return ConfigFile.parse(file);
    }

    private void rejectUnknownKeys(Config given, Config defaults) {
        for (Map.Entry<String, ConfigValue> entry : entries(given)) {
            String key = entry.getKey();
            if (!defaults.hasPathOrNull(key)) {
                // If the peerlink { } wrapper is missing, edit distance finds no similar key.
                String inside = ROOT + "." + key;
                String guess = (keys.contains(inside) ? Optional.of(inside) : nearest(key, keys))
                        .map(nearest -> "; did you mean " + nearest + "?")
                        .orElse("");
                addProblem(at(entry.getValue().origin()) + "unknown key " + key + guess);
            }
        }
    }

    /** Returns the entries, or none if a section still contains unresolved substitutions. */
    private static Set<Map.Entry<String, ConfigValue>> entries(Config config) {
        try {
            return config.entrySet();
        } catch (com.typesafe.config.ConfigException.NotResolved e) {
            return Set.of();
        }
    }

    /** Returns the settings from environment variables. */
    private Config variables(Config defaults, Map<String, String> environment) {
        Map<String, String> variables = new TreeMap<>();
        keys.forEach(key -> variables.put(variable(key), key));
        rejectUnknownVariables(environment, defaults, variables);
        Config result = ConfigFactory.empty();
        for (Map.Entry<String, String> known : variables.entrySet()) {
            String text = environment.get(known.getKey());
            if (text != null && isService(known.getKey(), text)) {
                LOGGER.warn(
                        "ignoring environment variable {}: Kubernetes sets it for a service of that name",
                        known.getKey());
            } else if (text != null) {
                String key = known.getValue();
                String origin = "environment variable " + known.getKey();
                boolean list = defaults.getValue(key).valueType() == ConfigValueType.LIST;
                Optional<ConfigValue> value =
                        attempt(origin, () -> list ? list(text, origin) : ConfigValueFactory.fromAnyRef(text, origin));
                if (value.isPresent()) {
                    result = result.withValue(key, value.get());
                    unresolved.remove(key);
                } else {
                    unresolved.add(key);
                }
            }
        }
        return result;
    }

    /** Parses a list in HOCON syntax. */
    private static ConfigValue list(String text, String origin) {
        return ConfigFactory.parseString(
                        "list = " + text,
                        ConfigParseOptions.defaults()
                                .setOriginDescription(origin)
                                .setIncluder(new NoIncludes()))
                .resolve()
                .getValue("list");
    }

    /** Rejects unknown variables that start with a section's name, and warns about other unknown variables. */
    private void rejectUnknownVariables(
            Map<String, String> environment, Config defaults, Map<String, String> variables) {
        List<String> sections = defaults.getObject(ROOT).entrySet().stream()
                .filter(entry -> entry.getValue() instanceof ConfigObject)
                .map(entry -> variable(ROOT + "." + entry.getKey() + "."))
                .toList();
        for (String name : new TreeSet<>(environment.keySet())) {
            if (!name.startsWith(PREFIX)
                    || variables.containsKey(name)
                    || NON_CONFIG_VARIABLES.contains(name)
                    || isService(name, String.valueOf(environment.get(name)))) {
                continue;
            }
            String fault = "environment variable " + name + ": no such configuration key"
                    + nearest(name, variables.keySet())
                            .map(known -> "; did you mean " + known + "?")
                            .orElse("");
            if (sections.stream().anyMatch(name::startsWith)) {
                problems.add(fault);
            } else {
                LOGGER.warn("{}", fault);
            }
        }
    }

    private static boolean isService(String name, String value) {
        return SERVICE.matcher(name).matches() || (name.endsWith("_PORT") && value.contains("://"));
    }

    private static String variable(String key) {
        return key.toUpperCase(Locale.ROOT).replace('.', '_').replace('-', '_');
    }

    private static Optional<String> nearest(String key, Set<String> candidates) {
        String best = null;
        int bestDistance = Integer.MAX_VALUE;
        for (String known : candidates) {
            int distance = distance(key, known);
            if (distance < bestDistance) {
                bestDistance = distance;
                best = known;
            }
        }
        return bestDistance <= Math.max(3, key.length() / 4) ? Optional.ofNullable(best) : Optional.empty();
    }

    /** Returns the Levenshtein distance between two keys. */
    private static int distance(String a, String b) {
        int[] previous = new int[b.length() + 1];
        for (int j = 0; j <= b.length(); j++) {
            previous[j] = j;
        }
        for (int i = 1; i <= a.length(); i++) {
            int[] row = new int[b.length() + 1];
            row[0] = i;
            for (int j = 1; j <= b.length(); j++) {
                int replaced = previous[j - 1] + (a.charAt(i - 1) == b.charAt(j - 1) ? 0 : 1);
                row[j] = Math.min(replaced, Math.min(previous[j], row[j - 1]) + 1);
            }
            previous = row;
        }
        return previous[b.length()];
    }

    /** Returns the origin of a value as a message prefix, such as {@code "file: line: "}. It is empty for a built-in default. */
    static String at(ConfigOrigin origin) {
        return isBuiltIn(origin) ? "" : origin.description() + ": ";
    }

    static boolean isBuiltIn(ConfigOrigin origin) {
        return origin.description().startsWith(BUILT_IN);
    }

    private void failIfAny() {
        if (!problems.isEmpty()) {
            throw new ConfigException(problems);
        }
    }
}
