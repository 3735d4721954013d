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
 * Reads a router's configuration: built-in defaults (the documented {@code conf/peerlink.conf}), then the given file, then
 * environment variables. Collects all problems before it gives up.
 */
public final class ConfigLoader {
    private static final String ROOT = "peerlink";
    private static final String DEFAULTS = "peerlink.conf";
    private static final String BUILT_IN = "built-in defaults";
    private static final String PREFIX = "PEERLINK_";
    /** Said where the library, which goes down by recursion and has no limit of its own, came to the end of the stack. */
    static final String TOO_DEEP = ": objects or lists are nested too deeply";

    /** Variables of the start scripts, the log and the command line, which a router may have in its environment. */
    private static final Set<String> OTHERS = Set.of(
            "PEERLINK_HOME",
            "PEERLINK_TARGET",
            "PEERLINK_NO_BUILD",
            "PEERLINK_JAVA_OPTS",
            "PEERLINK_LOCAL_CLUSTER",
            "PEERLINK_LOG_FORMAT",
            "PEERLINK_LOGBACK",
            "PEERLINK_STARTED_BY",
            "PEERLINK_SERVERS",
            "PEERLINK_CA",
            "PEERLINK_ID",
            "PEERLINK_INVITE",
            "PEERLINK_TOKEN",
            "PEERLINK_OPERATOR",
            "PEERLINK_OPERATOR_TOKEN");

    /** What a Kubernetes service named peerlink-raft, say, brings: PEERLINK_RAFT_SERVICE_HOST and more. */
    private static final Pattern SERVICE =
            Pattern.compile(".*_SERVICE_(HOST|PORT(_.*)?)|.*_PORT_[0-9]+_(TCP|UDP|SCTP)(_(PROTO|PORT|ADDR))?");

    private static final Logger LOGGER = LoggerFactory.getLogger(ConfigLoader.class);

    private final List<String> problems = new ArrayList<>();
    private final Set<String> keys = new TreeSet<>();
    /** Keys whose value cannot be told, for a reason that is among the problems. */
    private final Set<String> lost = new HashSet<>();

    private ConfigLoader() {}

    /**
     * Loads and validates.
     *
     * @param file a HOCON file, or empty for the defaults alone
     * @param environment environment variables; only those named after known keys count
     * @throws ConfigException naming every problem
     */
    public static ServerConfig load(Optional<Path> file, Map<String, String> environment) {
        return new ConfigLoader().read(file, environment);
    }

    /**
     * Reads as a router does before it starts, and looks into what the configuration names as well.
     *
     * @param further is given the configuration, also one with problems, and tells of more: the key, without {@code peerlink.}, and what
     *     is wrong
     * @throws ConfigException naming every problem
     */
    public static ServerConfig check(
            Optional<Path> file,
            Map<String, String> environment,
            BiConsumer<ServerConfig, BiConsumer<String, String>> further) {
        ConfigLoader loader = new ConfigLoader();
        return loader.validate(loader.merge(file, environment), further);
    }

    /**
     * Every key with the value that a router would take and where that comes from, by key.
     *
     * @throws ConfigException naming every problem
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
                lost.addAll(keys);
                return ConfigFactory.empty();
            });
        }
        Config merged = variables(defaults, environment).withFallback(given).withFallback(defaults);
        return resolve(merged, defaults, source);
    }

    /** Where a reference leads nowhere, each key is looked at by itself, so that the others are checked all the same. */
    private Config resolve(Config merged, Config defaults, String source) {
        Optional<Config> whole =
                attempt(source, () -> merged.resolve().getConfig(ROOT).atPath(ROOT));
        rejectUnknownKeys(merged, defaults);
        // A reference may bring more of them.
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
                lost.add(key);
            }
        }
        return rest;
    }

    /** Takes a step of the library's. That it cannot be done is a problem like any other. */
    private <T> Optional<T> attempt(String source, Supplier<T> step) {
        try {
            return Optional.of(step.get());
        } catch (com.typesafe.config.ConfigException e) {
            tell(String.valueOf(e.getMessage()));
        } catch (StackOverflowError e) {
            tell(source + TOO_DEEP);
        }
        return Optional.empty();
    }

    /** Once, however many keys it spoils. */
    private void tell(String problem) {
        if (!problems.contains(problem)) {
            problems.add(problem);
        }
    }

    private ServerConfig validate(Config merged) {
        return validate(merged, (config, problem) -> {});
    }

    private ServerConfig validate(Config merged, BiConsumer<ServerConfig, BiConsumer<String, String>> further) {
        ConfigReader reader =
                new ConfigReader(merged.getConfig(ROOT), defaults().getConfig(ROOT), lost, problems);
        ServerConfig config = reader.read();
        further.accept(config, reader::problem);
        failIfAny();
        return config;
    }

    private static Config defaults() {
        try (Reader reader =
                new InputStreamReader(ConfigLoader.class.getResourceAsStream(DEFAULTS), StandardCharsets.UTF_8)) {
            return ConfigFactory.parseReader(
                    reader, ConfigParseOptions.defaults().setOriginDescription(BUILT_IN));
        } catch (java.io.IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Config parse(Path file) {
        if (!Files.isReadable(file)) {
            throw new com.typesafe.config.ConfigException.Generic(file + ": cannot be read");
        }
        // The library takes a directory, or a device without content, for a file that sets nothing.
        if (!Files.isRegularFile(file)) {
            throw new com.typesafe.config.ConfigException.Generic(file + ": is not a file");
        }
        return ConfigFile.parse(file);
    }

    private void rejectUnknownKeys(Config given, Config defaults) {
        for (Map.Entry<String, ConfigValue> entry : entries(given)) {
            String key = entry.getKey();
            if (!defaults.hasPathOrNull(key)) {
                // Who leaves out peerlink { } is far from every key by letters.
                String inside = ROOT + "." + key;
                String guess = (keys.contains(inside) ? Optional.of(inside) : nearest(key, keys))
                        .map(nearest -> "; did you mean " + nearest + "?")
                        .orElse("");
                tell(at(entry.getValue().origin()) + "unknown key " + key + guess);
            }
        }
    }

    /** None where a section is made of others and they are not put together yet. */
    private static Set<Map.Entry<String, ConfigValue>> entries(Config config) {
        try {
            return config.entrySet();
        } catch (com.typesafe.config.ConfigException.NotResolved e) {
            return Set.of();
        }
    }

    /** What environment variables set. */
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
                    lost.remove(key);
                } else {
                    lost.add(key);
                }
            }
        }
        return result;
    }

    /** A list as a file has it. */
    private static ConfigValue list(String text, String origin) {
        return ConfigFactory.parseString(
                        "list = " + text,
                        ConfigParseOptions.defaults()
                                .setOriginDescription(origin)
                                .setIncluder(new NoIncludes()))
                .resolve()
                .getValue("list");
    }

    /** Of those that are named after a section; of others that are not known either there is a warning. */
    private void rejectUnknownVariables(
            Map<String, String> environment, Config defaults, Map<String, String> variables) {
        List<String> sections = defaults.getObject(ROOT).entrySet().stream()
                .filter(entry -> entry.getValue() instanceof ConfigObject)
                .map(entry -> variable(ROOT + "." + entry.getKey() + "."))
                .toList();
        for (String name : new TreeSet<>(environment.keySet())) {
            if (!name.startsWith(PREFIX)
                    || variables.containsKey(name)
                    || OTHERS.contains(name)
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

    /** Levenshtein distance: how many single-letter edits lie between two keys. */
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

    /** {@code "file: line: "}, or what else is known of where a value came from; nothing for what nobody set. */
    static String at(ConfigOrigin origin) {
        return origin.description().startsWith(BUILT_IN) ? "" : origin.description() + ": ";
    }

    private void failIfAny() {
        if (!problems.isEmpty()) {
            throw new ConfigException(problems);
        }
    }
}
