package io.peerlink.server;

import io.peerlink.server.config.Container;
import io.peerlink.server.config.ServerConfig;
import io.peerlink.server.config.ServerConfig.HostPort;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tells the command line and the health check in a router's container how to reach it. {@code bin/container.sh} reads the file. */
final class ContainerAccess {
    private static final Logger LOGGER = LoggerFactory.getLogger(ContainerAccess.class);
    private static final String FILE = ".router";
    private static final Set<String> WILDCARDS = Set.of("0.0.0.0", "::", "[::]");

    private ContainerAccess() {}

    /** Writes the file, which only the router's user can read. A failure does not stop the router. */
    static void publish(Container container, ServerConfig config, Optional<String> operatorToken) {
        HostPort client = config.self().client();
        // A certificate names the advertised host.
        HostPort server = config.tls().isPresent() ? client : local(config.bindHost(client), client.port());
        List<String> lines = List.of(
                "server=" + server,
                "ca="
                        + config.tls()
                                .map(tls -> tls.clients()
                                        .authority()
                                        .toAbsolutePath()
                                        .toString())
                                .orElse(""),
                "token=" + operatorToken.orElse(""),
                "probe=" + local(config.http().bind(), config.http().port()));
        try {
            Path temporary = Files.createTempFile(container.volume(), FILE, "");
            try {
                Files.move(
                        Files.write(temporary, lines),
                        container.volume().resolve(FILE),
                        StandardCopyOption.ATOMIC_MOVE);
            } finally {
                Files.deleteIfExists(temporary);
            }
        } catch (IOException e) {
            LOGGER.warn(
                    "cannot write to {}, so commands in this container need --servers: {}",
                    container.volume(),
                    e.toString());
        }
    }

    private static HostPort local(String bindHost, int port) {
        return new HostPort(WILDCARDS.contains(bindHost) ? "127.0.0.1" : bindHost.replaceAll("[\\[\\]]", ""), port);
    }
}
