package io.peerlink.cli.command.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.cli.PeerLinkCli;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests which files {@code peerlink tls} writes and which it preserves. */
final class TlsCommandTest {
    private static final int CONFLICT = 4;
    private static final int NOT_FOUND = 3;
    private static final int USAGE = 2;

    @TempDir
    private Path scratch;

    private static X509Certificate certificate(Path file) throws IOException, GeneralSecurityException {
        try (InputStream in = Files.newInputStream(file)) {
            return (X509Certificate) CertificateFactory.getInstance("X.509").generateCertificate(in);
        }
    }

    private static List<String> names(Path file) throws IOException, GeneralSecurityException {
        return certificate(file).getSubjectAlternativeNames().stream()
                .map(name -> String.valueOf(name.get(1)))
                .toList();
    }

    private String directory() {
        return scratch.resolve("tls").toString();
    }

    @Test
    void certificatesNameTheirHostsAndAllowClientAndServerUse() throws IOException, GeneralSecurityException {
        assertThat(PeerLinkCli.execute("tls", "init", directory(), "m1.example.org,10.0.0.1,::1", "m2"))
                .isZero();
        Path host = scratch.resolve("tls/m1.example.org");

        for (List<String> pair : List.of(List.of("router.pem", "ca.pem"), List.of("raft.pem", "raft-ca.pem"))) {
            X509Certificate own = certificate(host.resolve(pair.get(0)));
            X509Certificate authority = certificate(host.resolve(pair.get(1)));
            own.verify(authority.getPublicKey());
            own.checkValidity();
            assertThat(authority.getBasicConstraints()).isZero();
            assertThat(own.getBasicConstraints()).isEqualTo(-1);
            assertThat(own.getExtendedKeyUsage()).containsExactlyInAnyOrder("1.3.6.1.5.5.7.3.1", "1.3.6.1.5.5.7.3.2");
            assertThat(names(host.resolve(pair.get(0))))
                    .containsExactly("m1.example.org", "10.0.0.1", "0:0:0:0:0:0:0:1");
            assertThat(authority).isEqualTo(certificate(scratch.resolve("tls").resolve(pair.get(1))));
        }
        assertThat(certificate(host.resolve("ca.pem"))).isNotEqualTo(certificate(host.resolve("raft-ca.pem")));
        assertThat(scratch.resolve("tls/m2/router.key")).exists();
        assertThat(host.resolve("ca.key")).doesNotExist();
        assertThat(host.resolve("raft-ca.key")).doesNotExist();
    }

    @Test
    void printedConfigurationUsesThePathsOnTheRouter() {
        PrintStream console = System.out;
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        System.setOut(new PrintStream(output, true, StandardCharsets.UTF_8));
        try {
            assertThat(PeerLinkCli.execute("tls", "init", directory(), "m1")).isZero();
        } finally {
            System.setOut(console);
        }

        assertThat(output.toString(StandardCharsets.UTF_8))
                .contains("copy " + scratch.resolve("tls/m1") + " there as /etc/peerlink,")
                .contains("certificate = \"/etc/peerlink/router.pem\"");
    }

    @Test
    void filesAreAccessibleOnlyToTheOwner() throws IOException {
        assertThat(PeerLinkCli.execute("tls", "init", directory(), "m1")).isZero();
        try (Stream<Path> tree = Files.walk(Path.of(directory()))) {
            for (Path path : tree.toList()) {
                assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(path)))
                        .as(path.toString())
                        .isEqualTo(Files.isDirectory(path) ? "rwx------" : "rw-------");
            }
        }
    }

    @Test
    void overwritesOnlyWithReplace() throws IOException {
        assertThat(PeerLinkCli.execute("tls", "issue", directory(), "m1")).isEqualTo(NOT_FOUND);
        assertThat(PeerLinkCli.execute("tls", "init", directory(), "m1")).isZero();
        byte[] authority = Files.readAllBytes(scratch.resolve("tls/ca.pem"));
        byte[] before = Files.readAllBytes(scratch.resolve("tls/m1/router.pem"));

        assertThat(PeerLinkCli.execute("tls", "init", directory(), "m2")).isEqualTo(CONFLICT);
        assertThat(PeerLinkCli.execute("tls", "issue", directory(), "m1")).isEqualTo(CONFLICT);
        assertThat(scratch.resolve("tls/m2")).doesNotExist();
        assertThat(Files.readAllBytes(scratch.resolve("tls/m1/router.pem"))).isEqualTo(before);
        assertThat(PeerLinkCli.execute("tls", "issue", directory(), "m2")).isZero();
        assertThat(PeerLinkCli.execute("tls", "issue", "--replace", directory(), "m1"))
                .isZero();
        assertThat(Files.readAllBytes(scratch.resolve("tls/m1/router.pem"))).isNotEqualTo(before);
        assertThat(Files.readAllBytes(scratch.resolve("tls/ca.pem"))).isEqualTo(authority);
    }

    @Test
    void renewedCertificatesKeepTheirHostNames() throws IOException, GeneralSecurityException {
        assertThat(PeerLinkCli.execute("tls", "init", directory(), "m1,10.0.0.1,::1"))
                .isZero();
        Path host = scratch.resolve("tls/m1");
        // Simulates a router that runs as another user in this group.
        Set<PosixFilePermission> permissions = PosixFilePermissions.fromString("rw-r-----");
        Files.setPosixFilePermissions(host.resolve("router.key"), permissions);

        assertThat(PeerLinkCli.execute("tls", "issue", "--replace", directory(), "m1"))
                .isZero();

        assertThat(Files.getPosixFilePermissions(host.resolve("router.key"))).isEqualTo(permissions);
        assertThat(names(host.resolve("router.pem"))).containsExactly("m1", "10.0.0.1", "0:0:0:0:0:0:0:1");
        assertThat(PeerLinkCli.execute("tls", "issue", "--replace", directory(), "m1,m1.example.org,::1"))
                .isZero();
        assertThat(names(host.resolve("raft.pem")))
                .containsExactly("m1", "m1.example.org", "0:0:0:0:0:0:0:1", "10.0.0.1");
    }

    @Test
    void invalidHostIsRejectedBeforeAnyFileIsWritten() {
        for (String name :
                List.of("", "../up", "a b", "m1,,m2", "-x-", "a/b", "..", "x,DNS:evil", "a:b", ":", ":1", ":::")) {
            assertThat(PeerLinkCli.execute("tls", "init", directory(), "m1", name))
                    .as(name)
                    .isEqualTo(USAGE);
        }
        assertThat(Path.of(directory())).doesNotExist();
    }

    @Test
    void rejectsAFileAsTheOutputDirectory() throws IOException {
        Files.writeString(Path.of(directory()), "");
        assertThat(PeerLinkCli.execute("tls", "init", directory(), "m1")).isEqualTo(USAGE);
    }
}
