package io.peerlink.integration.support;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.concurrent.atomic.AtomicReference;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/** Computes a certificate's SHA-256, to which a client's attach proof is bound. */
public final class ServerCertificate {
    private static final int LIMIT_MS = 10_000;

    private ServerCertificate() {}

    /** Returns the hash of the certificate that a port presents. Fails if it presents none. */
    public static ByteString at(String address) {
        return at(address, "TLSv1.3");
    }

    /** Like {@link #at(String)}, offering only this TLS version. */
    public static ByteString at(String address, String version) {
        int colon = address.lastIndexOf(':');
        RecordingTrustManager curious = new RecordingTrustManager();
        try {
            String host = address.substring(0, colon);
            int port = Integer.parseInt(address.substring(colon + 1));
            try (SSLSocket socket = (SSLSocket) socketFactory(curious).createSocket(host, port)) {
                socket.setSoTimeout(LIMIT_MS);
                socket.setEnabledProtocols(new String[] {version});
                socket.startHandshake();
            }
        } catch (IOException e) {
            if (curious.seen.get() == null) {
                throw new UncheckedIOException(address + " showed nothing", e);
            }
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
        return hash(curious.seen.get());
    }

    /** Returns a socket factory that trusts every certificate. */
    public static SSLSocketFactory trustingAll() throws GeneralSecurityException {
        return socketFactory(new RecordingTrustManager());
    }

    private static SSLSocketFactory socketFactory(RecordingTrustManager curious) throws GeneralSecurityException {
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, new TrustManager[] {curious}, null);
        return context.getSocketFactory();
    }

    /** Returns the hash of the first certificate in a PEM file. */
    public static ByteString in(Path file) {
        try (var in = Files.newInputStream(file)) {
            return hash(CertificateFactory.getInstance("X.509").generateCertificate(in));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    private static ByteString hash(@Nullable Certificate certificate) {
        try {
            return certificate == null
                    ? ByteString.EMPTY
                    : ByteString.copyFrom(MessageDigest.getInstance("SHA-256").digest(certificate.getEncoded()));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Trusts every certificate, and records the last one. */
    private static final class RecordingTrustManager extends X509ExtendedTrustManager {
        private final AtomicReference<@Nullable X509Certificate> seen = new AtomicReference<>();

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String authType) {
            seen.set(chain[0]);
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String authType, Socket socket) {
            seen.set(chain[0]);
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String authType, javax.net.ssl.SSLEngine engine) {
            seen.set(chain[0]);
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String authType) {}

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String authType, Socket socket) {}

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String authType, javax.net.ssl.SSLEngine engine) {}

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
        }
    }
}
