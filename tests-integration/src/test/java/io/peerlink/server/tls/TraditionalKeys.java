package io.peerlink.server.tls;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.interfaces.ECPrivateKey;
import java.util.Base64;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;

/** Encodes keys as cert-manager does by default: RSA in PKCS#1, and EC in SEC1. */
public final class TraditionalKeys {
    private TraditionalKeys() {}

    public static String pem(Path key) throws IOException, GeneralSecurityException {
        return pem(Credentials.key(Files.readString(key), key));
    }

    static String pem(PrivateKey key) throws IOException {
        return pem(key.getAlgorithm(), der(key));
    }

    static String pem(String algorithm, byte[] der) {
        return "-----BEGIN %1$s PRIVATE KEY-----\n%2$s\n-----END %1$s PRIVATE KEY-----\n"
                .formatted(algorithm, Base64.getMimeEncoder().encodeToString(der));
    }

    static byte[] der(PrivateKey key) throws IOException {
        PrivateKeyInfo info = PrivateKeyInfo.getInstance(key.getEncoded());
        return key instanceof ECPrivateKey ec
                ? new org.bouncycastle.asn1.sec.ECPrivateKey(
                                ec.getParams().getOrder().bitLength(),
                                ec.getS(),
                                info.getPrivateKeyAlgorithm().getParameters())
                        .getEncoded()
                : info.getPrivateKey().getOctets();
    }
}
