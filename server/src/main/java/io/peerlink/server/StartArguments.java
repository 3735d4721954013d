package io.peerlink.server;

import io.peerlink.server.config.ConfigException;
import io.peerlink.server.config.ConfigLoader;
import io.peerlink.server.config.Container;
import io.peerlink.server.config.ServerConfig;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Finds the configuration that the arguments of {@code bin/peerlink-server} select. */
final class StartArguments {
    static final String JOIN = "--join";

    private static final List<String> ACCESS_CONTROL =
            List.of("PEERLINK_ACCESS_OPERATORS", "PEERLINK_ACCESS_OPERATORS_FILE", "PEERLINK_ACCESS_ISSUERS");

    private StartArguments() {}

    /**
     * Loads the configuration for {@code -c FILE [--join]}, {@code start [--join]} or {@code dev}.
     *
     * @return empty for any other arguments
     * @throws ConfigException listing every problem
     */
    static Optional<ServerConfig> configuration(List<String> arguments, Map<String, String> environment) {
        if (arguments.equals(List.of("dev"))) {
            return Optional.of(ConfigLoader.load(Optional.empty(), withDevelopmentDefaults(environment)));
        }
        boolean join = arguments.size() > 1 && arguments.getLast().equals(JOIN);
        List<String> rest = arguments.subList(0, arguments.size() - (join ? 1 : 0));
        if (rest.equals(List.of("start"))) {
            return Optional.of(ConfigLoader.load(defaultFile(environment), environment));
        }
        return rest.size() == 2 && rest.get(0).equals("-c")
                ? Optional.of(ConfigLoader.load(Optional.of(Path.of(rest.get(1))), environment))
                : Optional.empty();
    }

    /**
     * Returns the file of a command without {@code -c}: the mounted one in a container, or none if variables configure the router.
     *
     * @throws ConfigException if there is neither. A router whose file was not mounted must not start as a cluster of its own.
     */
    static Optional<Path> defaultFile(Map<String, String> environment) {
        Optional<Path> mounted = Container.mountedFile(environment);
        if (mounted.isEmpty() && !environment.containsKey("PEERLINK_ROUTERS")) {
            String file = Container.of(environment).isPresent() ? "mount " + Container.FILE : "pass -c FILE";
            throw new ConfigException(List.of("there is no configuration: " + file
                    + ", or set PEERLINK_ROUTERS and the other variables. To try PeerLink, pass the argument dev"));
        }
        return mounted;
    }

    private static Map<String, String> withDevelopmentDefaults(Map<String, String> given) {
        Map<String, String> environment = new HashMap<>(given);
        environment.putIfAbsent("PEERLINK_DEVELOPMENT", "true");
        if (Container.of(given).isEmpty()) {
            environment.putIfAbsent("PEERLINK_DATA_DIR", "data/dev");
            environment.putIfAbsent("PEERLINK_HTTP_PORT", "7481");
            environment.putIfAbsent("PEERLINK_WEB_PORT", "7421");
            return environment;
        }
        // A published port reaches only a router that listens beyond loopback.
        environment.putIfAbsent("PEERLINK_INSECURE", "true");
        // A router with operators or issuers keeps the default, which requires an invite.
        if (ACCESS_CONTROL.stream().noneMatch(given::containsKey)) {
            environment.putIfAbsent("PEERLINK_ACCESS_REGISTRATION", "open");
        }
        return environment;
    }
}
