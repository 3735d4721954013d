package io.peerlink.client.identity;

import com.google.protobuf.ByteString;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.cert.Certificate;
import java.security.cert.CertificateEncodingException;
import java.util.HexFormat;
import java.util.regex.Pattern;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/**
 * The SHA-256 fingerprint of a certificate or public key.
 *
 * @param bytes the SHA-256 of the DER encoding; empty for {@link #NONE}
 */
public record Fingerprint(ByteString bytes) {
    private static final HexFormat HEX = HexFormat.ofDelimiter(":").withUpperCase();
    private static final Pattern TEXT = Pattern.compile("SHA256:[0-9A-F]{2}(:[0-9A-F]{2}){31}");

    /** The empty fingerprint of a connection without TLS. */
    public static final Fingerprint NONE = new Fingerprint(ByteString.EMPTY);

    /** Returns the fingerprint of a certificate. */
    public static Fingerprint of(Certificate certificate) {
        try {
            return of(certificate.getEncoded());
        } catch (CertificateEncodingException e) {
            throw new IllegalStateException("cannot encode the certificate", e);
        }
    }

    /** Returns the fingerprint of a DER-encoded certificate or public key. */
    public static Fingerprint of(byte[] encoded) {
        try {
            return new Fingerprint(
                    ByteString.copyFrom(MessageDigest.getInstance("SHA-256").digest(encoded)));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("this JDK does not support SHA-256", e);
        }
    }

    /**
     * Returns the fingerprint of the remote side's certificate, or {@link #NONE} if {@code session} is null.
     *
     * @throws IllegalStateException if the remote side presented no certificate
     */
    public static Fingerprint shownIn(@Nullable SSLSession session) {
        if (session == null) {
            return NONE;
        }
        try {
            return of(session.getPeerCertificates()[0]);
        } catch (SSLPeerUnverifiedException e) {
            throw new IllegalStateException("the router presented no certificate", e);
        }
    }

    /** Returns true if the text has the format that {@link #text} produces. */
    static boolean isText(String text) {
        return TEXT.matcher(text).matches();
    }

    /** Returns "SHA256:" followed by the colon-separated hex bytes, as OpenSSL prints them. */
    public String text() {
        return "SHA256:" + HEX.formatHex(bytes.toByteArray());
    }
}
