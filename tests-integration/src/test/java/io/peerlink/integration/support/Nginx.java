package io.peerlink.integration.support;

import io.peerlink.net.LocalPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** A real nginx on a free loopback port. The test is skipped if nginx is not installed; see {@link Tools}. */
public final class Nginx implements AutoCloseable {
    private static final String MAIN = """
            daemon off;
            master_process off;
            pid nginx.pid;
            error_log stderr;
            events {}
            http {
              access_log off;
              client_body_temp_path body;
              proxy_temp_path proxy;
              fastcgi_temp_path fastcgi;
              uwsgi_temp_path uwsgi;
              scgi_temp_path scgi;
              include site.conf;
            }
            """;

    private final int port = LocalPorts.reserve();
    private final Process process;

    /**
     * @param directory for the configuration, the log and temporary files
     * @param site directives of the {@code http} block, in which {@code @LISTEN@} stands for the address to listen on
     */
    public Nginx(Path directory, String site) throws IOException {
        Path prefix =
                Files.createDirectories(directory.resolve("nginx-" + port)).toAbsolutePath();
        Files.writeString(prefix.resolve("site.conf"), site.replace("@LISTEN@", address()));
        Path main = Files.writeString(prefix.resolve("nginx.conf"), MAIN);
        this.process = ProxyProcess.start(
                prefix.resolve("nginx.log"), List.of(port), "nginx", "-p", prefix + "/", "-c", main.toString());
    }

    /** Returns the listening address as host:port. */
    public String address() {
        return "127.0.0.1:" + port;
    }

    @Override
    public void close() {
        process.destroyForcibly();
    }
}
