package io.peerlink.cli.tls;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.PKCS8EncodedKeySpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Date;
import java.util.List;
import java.util.Objects;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x500.X500NameBuilder;
import org.bouncycastle.asn1.x500.style.BCStyle;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.util.IPAddress;

/** A certificate authority. It uses P-256 keys, which every TLS library supports. */
final class Authority {
    private static final Duration CA_VALIDITY = Duration.ofDays(3650);
    /** Routers' clocks may be behind this machine's. */
    private static final Duration BACKDATING = Duration.ofHours(1);

    private static final int SERIAL_BITS = 127;
    private static final SecureRandom RANDOM = new SecureRandom();

    private final X500Name name;
    private final PrivateKey key;
    private final X509Certificate certificate;

    private Authority(X500Name name, PrivateKey key, X509Certificate certificate) {
        this.name = name;
        this.key = key;
        this.certificate = certificate;
    }

    /** A certificate and its key. */
    record Issued(X509Certificate certificate, PrivateKey key) {}

    /**
     * Creates a CA.
     *
     * @param purpose becomes part of its name
     */
    static Authority create(String purpose) throws IOException, GeneralSecurityException {
        KeyPair keys = newKeys();
        X500Name name = name("PeerLink " + purpose + " CA " + new BigInteger(64, RANDOM).toString(36));
        X509v3CertificateBuilder builder = builder(name, CA_VALIDITY, name, keys.getPublic())
                .addExtension(Extension.basicConstraints, true, new BasicConstraints(0))
                .addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign | KeyUsage.cRLSign));
        return new Authority(name, keys.getPrivate(), sign(builder, keys.getPrivate()));
    }

    /** Loads a CA from its certificate and key files. */
    static Authority read(Path certificateFile, Path keyFile) throws IOException, GeneralSecurityException {
        X509Certificate certificate = certificate(certificateFile);
        PrivateKey key = KeyFactory.getInstance("EC")
                .generatePrivate(new PKCS8EncodedKeySpec(PemFile.read(keyFile, PemFile.KEY)));
        X500Name name =
                X500Name.getInstance(certificate.getSubjectX500Principal().getEncoded());
        return new Authority(name, key, certificate);
    }

    private static X509Certificate certificate(Path file) throws IOException, GeneralSecurityException {
        byte[] der = PemFile.read(file, PemFile.CERTIFICATE);
        return (X509Certificate)
                CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(der));
    }

    /** The names and addresses in a certificate. */
    static List<String> hosts(Path certificateFile) throws IOException, GeneralSecurityException {
        Collection<List<?>> names = certificate(certificateFile).getSubjectAlternativeNames();
        return Objects.requireNonNullElse(names, List.<List<?>>of()).stream()
                .map(name -> String.valueOf(name.get(1)))
                .toList();
    }

    /** Returns the CA's own certificate and key. */
    Issued own() {
        return new Issued(certificate, key);
    }

    /**
     * Issues a host certificate that is valid for both server and client authentication.
     *
     * @param hosts names and addresses of one host; duplicates are ignored
     */
    Issued issue(List<String> hosts, Duration validity) throws IOException, GeneralSecurityException {
        KeyPair keys = newKeys();
        GeneralName[] names = hosts.stream()
                .map(host ->
                        new GeneralName(IPAddress.isValid(host) ? GeneralName.iPAddress : GeneralName.dNSName, host))
                .distinct()
                .toArray(GeneralName[]::new);
        KeyPurposeId[] both = {KeyPurposeId.id_kp_serverAuth, KeyPurposeId.id_kp_clientAuth};
        X509v3CertificateBuilder builder = builder(name, validity, name(hosts.get(0)), keys.getPublic())
                .addExtension(Extension.basicConstraints, true, new BasicConstraints(false))
                .addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.digitalSignature))
                .addExtension(Extension.extendedKeyUsage, false, new ExtendedKeyUsage(both))
                .addExtension(Extension.subjectAlternativeName, false, new GeneralNames(names))
                .addExtension(
                        Extension.authorityKeyIdentifier,
                        false,
                        new JcaX509ExtensionUtils().createAuthorityKeyIdentifier(certificate.getPublicKey()));
        return new Issued(sign(builder, key), keys.getPrivate());
    }

    private static X509v3CertificateBuilder builder(X500Name issuer, Duration validity, X500Name subject, PublicKey key)
            throws IOException, GeneralSecurityException {
        Instant now = Instant.now();
        return new JcaX509v3CertificateBuilder(
                        issuer,
                        new BigInteger(SERIAL_BITS, RANDOM),
                        Date.from(now.minus(BACKDATING)),
                        Date.from(now.plus(validity)),
                        subject,
                        key)
                .addExtension(
                        Extension.subjectKeyIdentifier,
                        false,
                        new JcaX509ExtensionUtils().createSubjectKeyIdentifier(key));
    }

    private static X509Certificate sign(X509v3CertificateBuilder builder, PrivateKey key)
            throws GeneralSecurityException {
        try {
            return new JcaX509CertificateConverter()
                    .getCertificate(builder.build(new JcaContentSignerBuilder("SHA256withECDSA").build(key)));
        } catch (OperatorCreationException e) {
            throw new IllegalStateException("this JDK does not support ECDSA signatures", e);
        }
    }

    private static KeyPair newKeys() throws GeneralSecurityException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(new ECGenParameterSpec("secp256r1"), RANDOM);
        return generator.generateKeyPair();
    }

    private static X500Name name(String commonName) {
        return new X500NameBuilder(BCStyle.INSTANCE)
                .addRDN(BCStyle.CN, commonName)
                .build();
    }
}
