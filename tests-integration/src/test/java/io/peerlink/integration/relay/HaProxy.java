package io.peerlink.integration.relay;

import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.cli.local.LocalRouter;
import io.peerlink.cli.tls.ClusterCertificates;
import io.peerlink.integration.support.Distribution;
import io.peerlink.integration.support.ProxyProcess;
import io.peerlink.integration.support.TestCluster;
import io.peerlink.net.LocalPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;

/** A real HAProxy on loopback that runs {@code ops/haproxy.cfg} in front of a test cluster. */
final class HaProxy implements AutoCloseable {
    private static final Pattern BIND = Pattern.compile("bind :([0-9]+)");

    /** The free port that replaces each port of the file. */
    private final Map<Integer, Integer> ports = new HashMap<>();

    private final Path authority;
    private final Process process;

    HaProxy(TestCluster cluster) throws IOException, GeneralSecurityException {
        Path directory = cluster.directory().resolve("haproxy");
        ClusterCertificates certificates = ClusterCertificates.create(directory);
        Path issued = certificates.issue(List.of("127.0.0.1"), Duration.ofDays(1), false);
        Path certificate = Files.writeString(
                directory.resolve("public.pem"),
                Files.readString(issued.resolve("router.pem")) + Files.readString(issued.resolve("router.key")));
        this.authority = certificates.authority();

        String config = Files.readString(Distribution.checkout().resolve("ops/haproxy.cfg"))
                .replace("/etc/haproxy/public.pem", certificate.toString())
                .replace("/etc/haproxy/ca.pem", cluster.authority().toString());
        for (LocalRouter router : cluster.routers()) {
            String host = "m" + router.id().substring(1) + ".example.org";
            String check = " check port "
                    + router.httpAddress().substring(router.httpAddress().indexOf(':') + 1);
            config = config.replace(host + ":7401 check port 7481", router.clientAddress() + check)
                    .replace(host + ":7421 check port 7481", router.webAddress() + check);
        }
        config = BIND.matcher(config).replaceAll(bind -> {
            int port = LocalPorts.reserve();
            ports.put(Integer.parseInt(bind.group(1)), port);
            return "bind 127.0.0.1:" + port;
        });
        assertThat(config).doesNotContain("example.org");

        Path file = Files.writeString(directory.resolve("haproxy.cfg"), config);
        this.process = ProxyProcess.start(
                directory.resolve("haproxy.log"), ports.values(), "haproxy", "-db", "-n", "200", "-f", file.toString());
    }

    /** The address of the frontend that has this port in the file. */
    String address(int port) {
        return "127.0.0.1:" + Objects.requireNonNull(ports.get(port));
    }

    /** The CA of the certificate with which it terminates TLS. The routers' certificates come from another CA. */
    Path authority() {
        return authority;
    }

    @Override
    public void close() {
        process.destroyForcibly();
    }
}
