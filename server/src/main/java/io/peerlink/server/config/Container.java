package io.peerlink.server.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The container image in which the router runs. The image announces itself with a variable.
 *
 * @param volume the directory that the image declares as its volume
 */
public record Container(Path volume) {
    static final String VARIABLE = "PEERLINK_CONTAINER_VOLUME";

    /** Where an operator mounts the configuration. */
    public static final Path FILE = Path.of("/etc/peerlink/router.conf");

    private static final Logger LOGGER = LoggerFactory.getLogger(Container.class);
    private static final String ORIGIN = "the image's defaults";
    private static final String DATA_DIR = "peerlink.data-dir";

    /** Returns empty outside the image. */
    public static Optional<Container> of(Map<String, String> environment) {
        return Optional.ofNullable(environment.get(VARIABLE))
                .filter(volume -> !volume.isEmpty())
                .map(volume -> new Container(Path.of(volume)));
    }

    /** Returns the mounted configuration file, if the router runs in the image and there is one. */
    public static Optional<Path> mountedFile(Map<String, String> environment) {
        return of(environment).map(_ -> FILE).filter(Files::exists);
    }

    private Path dataDir() {
        return volume.resolve("data");
    }

    /** Adds the image's defaults to the settings of a file. */
    Config complete(Config file, Map<String, String> environment) {
        Config defaults = ConfigFactory.parseMap(
                Map.of(
                        DATA_DIR,
                        dataDir().toString(),
                        "peerlink.bind-host",
                        "0.0.0.0",
                        "peerlink.web.port",
                        7421,
                        "peerlink.http.bind",
                        "0.0.0.0",
                        "peerlink.http.port",
                        7481),
                ORIGIN);
        Config completed = file.withFallback(defaults);
        return environment.containsKey("PEERLINK_DATA_DIR") || !holdsData()
                ? completed
                : defaults.withOnlyPath(DATA_DIR).withFallback(completed);
    }

    /** Images up to 0.5.0 ignored the file's {@code data-dir}. Following it now would start the router without its data. */
    private boolean holdsData() {
        String[] entries = dataDir().toFile().list();
        return entries != null && entries.length > 0;
    }

    /** Warns if the volume's data has overridden the file's {@code data-dir}. */
    void warnIfOverridden(Config file, Config effective) {
        boolean overridden = file.isResolved()
                && file.hasPath(DATA_DIR)
                && effective.getValue(DATA_DIR).origin().description().equals(ORIGIN)
                && !file.getValue(DATA_DIR).equals(effective.getValue(DATA_DIR));
        if (overridden) {
            LOGGER.warn(
                    "ignoring the file's data-dir, because {} already holds data; to use another directory, move the data there",
                    dataDir());
        }
    }
}
