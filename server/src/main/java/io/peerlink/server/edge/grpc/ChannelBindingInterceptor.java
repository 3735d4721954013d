package io.peerlink.server.edge.grpc;

import com.google.protobuf.ByteString;
import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.cert.Certificate;
import java.security.cert.CertificateEncodingException;
import javax.net.ssl.SSLSession;

/**
 * Passes the hash of the connection's server certificate to the service, for channel binding.
 *
 * <p>Clients bind their proofs to this hash. A man in the middle presents a different certificate and so cannot relay a
 * proof. After a certificate reload, existing connections keep the old hash.
 */
final class ChannelBindingInterceptor implements ServerInterceptor {
    private static final Context.Key<ByteString> CONTEXT =
            Context.keyWithDefault("peerlink-certificate", ByteString.EMPTY);

    /** SHA-256 of the certificate that the call being handled was shown; empty without TLS. */
    static ByteString current() {
        return CONTEXT.get();
    }

    @Override
    public <ReqT, RespT> ServerCall.Listener<ReqT> interceptCall(
            ServerCall<ReqT, RespT> call, Metadata headers, ServerCallHandler<ReqT, RespT> next) {
        SSLSession session = call.getAttributes().get(Grpc.TRANSPORT_ATTR_SSL_SESSION);
        if (session == null) {
            return next.startCall(call, headers);
        }
        Certificate[] certificates = session.getLocalCertificates();
        if (certificates == null || certificates.length == 0) {
            call.close(Status.INTERNAL.withDescription("the TLS session has no server certificate"), new Metadata());
            return new ServerCall.Listener<>() {};
        }
        return Contexts.interceptCall(
                Context.current().withValue(CONTEXT, fingerprint(certificates[0])), call, headers, next);
    }

    private static ByteString fingerprint(Certificate certificate) {
        try {
            return ByteString.copyFrom(MessageDigest.getInstance("SHA-256").digest(certificate.getEncoded()));
        } catch (NoSuchAlgorithmException | CertificateEncodingException e) {
            throw new IllegalStateException("cannot encode the server certificate", e);
        }
    }
}
