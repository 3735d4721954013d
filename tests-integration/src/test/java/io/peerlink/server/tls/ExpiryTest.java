package io.peerlink.server.tls;

import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.server.config.ConfigLoader;
import io.peerlink.server.config.ServerConfig;
import io.peerlink.server.doctor.Doctor;
import io.peerlink.server.doctor.Finding;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Base64;
import java.util.Date;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests which expiry a router reports. {@code a<b:7} is a certificate for a, signed by b, that lasts 7 days. */
final class ExpiryTest {
    private final Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);
    private final Map<String, KeyPair> keys = new HashMap<>();

    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            leaf<mid:365 mid<root:7                | root<root:900             | 7   | WARN
            leaf<mid:365 mid<root:400              | root<root:9               | 9   | WARN
            leaf<mid:365                           | mid<root:8 root<root:900  | 8   | WARN
            leaf<mid:365 mid<root:-1               | root<root:900             | -1  | FAIL
            leaf<mid:5 mid<root:7                  | root<root:900             | 5   | WARN
            leaf<root:365                          | old<old:2 root<root:900   | 365 | OK
            leaf<root:365                          | root<root:2 root<root:900 | 365 | OK
            leaf<mid:365 mid<root:400 root<old:-9  | root<root:900 old<old:-9  | 365 | OK
            leaf<mid:365 mid<top:400 top<mid:500   | other<other:3             | 365 | OK
            """)
    void theEarliestCertificateOfTheBestPathCounts(String chain, String authorities, int days, Finding.Level level)
            throws Exception {
        Map<String, String> settings = new HashMap<>(
                Map.of("PEERLINK_DATA_DIR", directory.resolve("data").toString()));
        String key =
                write("leaf.key", pem("PRIVATE KEY", keyOf("leaf").getPrivate().getEncoded()));
        for (String port : new String[] {"PEERLINK_TLS_", "PEERLINK_TLS_RAFT_"}) {
            settings.put(port + "CERTIFICATE", write("chain.pem", certificates(chain)));
            settings.put(port + "CA", write("ca.pem", certificates(authorities)));
            settings.put(port + "KEY", key);
        }
        ServerConfig config = ConfigLoader.load(Optional.empty(), settings);
        Instant expiry = now.plus(Duration.ofDays(days));

        RouterTls tls = RouterTls.of(config).orElseThrow();

        assertThat(tls.clients().validUntil()).isEqualTo(expiry);
        assertThat(tls.raft().validUntil()).isEqualTo(expiry);
        assertThat(Doctor.examine(config))
                .filteredOn(finding -> finding.line().contains(expiry.toString()))
                .extracting(Finding::level)
                .containsExactly(level);
    }

    private String certificates(String list) throws Exception {
        StringBuilder text = new StringBuilder();
        for (String certificate : list.split(" ", -1)) {
            String[] parts = certificate.split("[<:]", -1);
            byte[] der = new JcaX509v3CertificateBuilder(
                            new X500Name("CN=" + parts[1]),
                            BigInteger.ONE,
                            Date.from(now.minus(Duration.ofDays(30))),
                            Date.from(now.plus(Duration.ofDays(Integer.parseInt(parts[2])))),
                            new X500Name("CN=" + parts[0]),
                            keyOf(parts[0]).getPublic())
                    .build(new JcaContentSignerBuilder("SHA256withECDSA")
                            .build(keyOf(parts[1]).getPrivate()))
                    .getEncoded();
            text.append(pem("CERTIFICATE", der));
        }
        return text.toString();
    }

    private KeyPair keyOf(String name) throws GeneralSecurityException {
        if (!keys.containsKey(name)) {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
            generator.initialize(256);
            keys.put(name, generator.generateKeyPair());
        }
        return keys.get(name);
    }

    private static String pem(String type, byte[] der) {
        return "-----BEGIN " + type + "-----\n" + Base64.getMimeEncoder().encodeToString(der) + "\n-----END " + type
                + "-----\n";
    }

    private String write(String name, String text) throws IOException {
        Path file = Files.writeString(directory.resolve(name), text);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
        return file.toString();
    }
}
