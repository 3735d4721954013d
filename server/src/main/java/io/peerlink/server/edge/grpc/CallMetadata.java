package io.peerlink.server.edge.grpc;

import com.google.protobuf.ByteString;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.cert.Certificate;
import java.security.cert.CertificateEncodingException;
import java.util.Objects;
import javax.net.ssl.SSLSession;

/** Reads a client's credentials and channel binding from a gRPC call. */
final class CallMetadata {
    private static final Metadata.Key<String> SESSION =
            Metadata.Key.of("peerlink-session", Metadata.ASCII_STRING_MARSHALLER);
    private static final Metadata.Key<String> AUTHORIZATION =
            Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER);
    private static final Metadata.Key<byte[]> OPERATOR =
            Metadata.Key.of("peerlink-operator-bin", Metadata.BINARY_BYTE_MARSHALLER);
    private static final String BEARER = "Bearer ";

    private CallMetadata() {}

    static String sessionToken(Metadata headers) {
        return Objects.requireNonNullElse(headers.get(SESSION), "");
    }

    /** Returns the bearer token. Returns empty if the call has a session token, because a proxy may add its own authorization header. */
    static String bearerToken(Metadata headers) {
        String authorization = Objects.requireNonNullElse(headers.get(AUTHORIZATION), "");
        return sessionToken(headers).isEmpty() && authorization.regionMatches(true, 0, BEARER, 0, BEARER.length())
                ? authorization.substring(BEARER.length()).strip()
                : "";
    }

    static ByteString operatorProof(Metadata headers) {
        byte[] proof = headers.get(OPERATOR);
        return proof == null ? ByteString.EMPTY : ByteString.copyFrom(proof);
    }

    /**
     * Returns the SHA-256 hash of the connection's server certificate; empty without TLS.
     *
     * <p>Clients bind their proofs to this hash. A man in the middle presents a different certificate and so cannot
     * pass a proof on. After a certificate reload, existing connections keep the old hash.
     */
    static ByteString channelBinding(ServerCall<?, ?> call) {
        SSLSession session = call.getAttributes().get(Grpc.TRANSPORT_ATTR_SSL_SESSION);
        if (session == null) {
            return ByteString.EMPTY;
        }
        Certificate[] certificates = session.getLocalCertificates();
        if (certificates == null || certificates.length == 0) {
            throw new IllegalStateException("the TLS session has no server certificate");
        }
        try {
            return ByteString.copyFrom(MessageDigest.getInstance("SHA-256").digest(certificates[0].getEncoded()));
        } catch (NoSuchAlgorithmException | CertificateEncodingException e) {
            throw new IllegalStateException("cannot encode the server certificate", e);
        }
    }
}
