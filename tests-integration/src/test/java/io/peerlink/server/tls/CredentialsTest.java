package io.peerlink.server.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.peerlink.cli.tls.ClusterCertificates;
import io.peerlink.server.config.ServerConfig.PemFiles;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests which certificate and key files from the command line a router accepts. */
final class CredentialsTest {
    private static final List<String> HOST = List.of("host.example.org", "10.0.0.1");

    @TempDir
    private Path directory;

    private ClusterCertificates cluster;
    private PemFiles files;

    @BeforeEach
    void make() throws IOException, GeneralSecurityException {
        cluster = ClusterCertificates.create(directory.resolve("tls"));
        Path host = cluster.issue(HOST, Duration.ofDays(1), false);
        files = new PemFiles(host.resolve("router.pem"), host.resolve("router.key"), host.resolve("ca.pem"));
    }

    /** Returns the serial number of the current certificate. */
    private static BigInteger serial(Credentials credentials) {
        String alias = credentials.identity().chooseEngineServerAlias("EC", null, null);
        return credentials.identity().getCertificateChain(alias)[0].getSerialNumber();
    }

    @ParameterizedTest
    @CsvSource({"RSA,2048,SHA256withRSA", "EC,256,SHA256withECDSA", "EC,521,SHA256withECDSA"})
    void readsPkcs1AndSec1KeysUnlessTruncated(String algorithm, int bits, String scheme) throws Exception {
        KeyPairGenerator generator = KeyPairGenerator.getInstance(algorithm);
        generator.initialize(bits);
        KeyPair pair = generator.generateKeyPair();

        Signature signature = Signature.getInstance(scheme);
        signature.initSign(Credentials.key(TraditionalKeys.pem(pair.getPrivate()), files.key()));
        byte[] signed = signature.sign();
        signature.initVerify(pair.getPublic());
        assertThat(signature.verify(signed)).isTrue();

        byte[] der = TraditionalKeys.der(pair.getPrivate());
        for (int length : new int[] {0, 1, 2, 5, der.length / 2, der.length - 1}) {
            String truncated = TraditionalKeys.pem(algorithm, Arrays.copyOf(der, length));
            assertThatThrownBy(() -> Credentials.key(truncated, files.key()))
                    .hasMessageContaining("no unencrypted RSA or EC key");
        }
    }

    @Test
    void reloadsMatchingFiles() throws IOException, GeneralSecurityException {
        Credentials credentials = Credentials.read(files, HOST.get(0));
        BigInteger first = serial(credentials);
        credentials.reload();
        assertThat(serial(credentials)).isEqualTo(first);

        cluster.issue(HOST, Duration.ofDays(2), true);
        credentials.reload();

        assertThat(serial(credentials)).isNotEqualTo(first);
    }

    @Test
    void keepsTheOldCertificateWhileTheFilesMismatch() throws IOException, GeneralSecurityException {
        Credentials credentials = Credentials.read(files, HOST.get(0));
        BigInteger first = serial(credentials);
        byte[] key = Files.readAllBytes(files.key());
        cluster.issue(HOST, Duration.ofDays(2), true);
        byte[] newKey = Files.readAllBytes(files.key());
        Files.write(files.key(), key);
        credentials.reload();
        assertThat(serial(credentials)).isEqualTo(first);

        Files.delete(files.key());
        credentials.reload();
        assertThat(serial(credentials)).isEqualTo(first);

        Files.write(files.key(), newKey);
        Files.setPosixFilePermissions(files.key(), PosixFilePermissions.fromString("rw-------"));
        credentials.reload();
        assertThat(serial(credentials)).isNotEqualTo(first);
    }

    @Test
    void doesNotReloadAWorldReadableKey() throws IOException, GeneralSecurityException {
        Credentials credentials = Credentials.read(files, HOST.get(0));
        BigInteger first = serial(credentials);
        cluster.issue(HOST, Duration.ofDays(2), true);
        Files.setPosixFilePermissions(files.key(), PosixFilePermissions.fromString("rw-r--r--"));
        credentials.reload();
        assertThat(serial(credentials)).isEqualTo(first);
        assertThatThrownBy(() -> Credentials.read(files, HOST.get(0)))
                .hasMessageContaining("is world-readable or world-writable (rw-r--r--)");

        Files.setPosixFilePermissions(files.key(), PosixFilePermissions.fromString("rw-r-----"));
        credentials.reload();
        assertThat(serial(credentials)).isNotEqualTo(first);
    }

    @Test
    void doesNotReloadACertificateForAnotherHost() throws IOException, GeneralSecurityException {
        Credentials credentials = Credentials.read(files, "10.0.0.1");
        BigInteger first = serial(credentials);
        Path other = cluster.issue(List.of("other.example.org"), Duration.ofDays(1), false);
        Files.copy(other.resolve("router.key"), files.key(), StandardCopyOption.REPLACE_EXISTING);
        Files.copy(other.resolve("router.pem"), files.certificate(), StandardCopyOption.REPLACE_EXISTING);
        credentials.reload();
        assertThat(serial(credentials)).isEqualTo(first);
        assertThat(serial(Credentials.read(files, "10.0.0.1")))
                .as("at startup there is no old certificate to keep")
                .isNotEqualTo(first);
    }

    @ParameterizedTest
    @CsvSource({
        "m1.example.org, true",
        "M1.Example.Org, true",
        "m2.example.org, false",
        "a.example.net, true",
        "example.net, false",
        "a.b.example.net, false",
        "n7.example.com, true",
        "m7.example.com, false",
        "10.0.0.1, true",
        "10.0.0.2, false",
        "::1, true",
        "::2, false"
    })
    void matchesHostNamesAsClientsDo(String host, boolean named) throws IOException, GeneralSecurityException {
        Path made = cluster.issue(
                List.of("m1.example.org", "*.example.net", "n*.example.com", "10.0.0.1", "::1"),
                Duration.ofDays(1),
                false);
        String pem = Files.readString(made.resolve("router.pem"));
        assertThat(HostnameMatcher.missing(Credentials.certificates(pem, made)[0], host)
                        .isEmpty())
                .isEqualTo(named);
    }

    @Test
    void refusesToStartWithMismatchedFiles() throws IOException, GeneralSecurityException {
        Path other = cluster.issue(List.of("other"), Duration.ofDays(1), false);
        assertThatThrownBy(() -> Credentials.read(
                        new PemFiles(files.certificate(), other.resolve("router.key"), files.authority()), HOST.get(0)))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("the key does not match the certificate");
        assertThatThrownBy(() -> Credentials.read(
                        new PemFiles(files.certificate(), files.certificate(), files.authority()), HOST.get(0)))
                .isInstanceOf(IOException.class);
        assertThatThrownBy(
                        () -> Credentials.read(new PemFiles(files.key(), files.key(), files.authority()), HOST.get(0)))
                .isInstanceOf(IOException.class);
        Path ended = cluster.issue(List.of("ended"), Duration.ofMinutes(-1), false);
        assertThatThrownBy(() -> Credentials.read(
                        new PemFiles(ended.resolve("router.pem"), ended.resolve("router.key"), files.authority()),
                        "ended"))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("NotAfter");
    }
}
