package io.peerlink.client.session;

import com.google.protobuf.Any;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.rpc.ErrorInfo;
import io.grpc.Status;
import io.grpc.netty.shaded.io.netty.handler.ssl.NotSslRecordException;
import io.grpc.protobuf.StatusProto;
import io.peerlink.client.ErrorCode;
import io.peerlink.client.PeerLinkException;
import io.peerlink.protocol.v1.Error;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.Optional;

/** Converts protocol errors and gRPC statuses to {@link PeerLinkException}s. */
public final class ErrorMapper {
    private static final String DOMAIN = "peerlink";

    private ErrorMapper() {}

    /** Converts an error from the session stream. */
    public static PeerLinkException of(Error error) {
        return new PeerLinkException(
                code(error.getCode().name()),
                error.getMessage(),
                error.getHint(),
                error.getRetryable(),
                Duration.ofMillis(error.getRetryAfterMs()),
                null);
    }

    /** Converts the failure of a stream or a unary call. */
    public static PeerLinkException of(Throwable failure) {
        if (failure instanceof PeerLinkException known) {
            return known;
        }
        com.google.rpc.Status details = StatusProto.fromThrowable(failure);
        if (details != null) {
            for (Any detail : details.getDetailsList()) {
                if (detail.is(ErrorInfo.class)) {
                    return of(details.getMessage(), detail, failure);
                }
            }
        }
        Optional<PeerLinkException> distrust = distrust(failure);
        if (distrust.isPresent()) {
            return distrust.get();
        }
        Status status = Status.fromThrowable(failure);
        String message = status.getCode() + (status.getDescription() == null ? "" : ": " + status.getDescription());
        return switch (status.getCode()) {
            case UNAVAILABLE, DEADLINE_EXCEEDED, CANCELLED, ABORTED ->
                new PeerLinkException(ErrorCode.UNAVAILABLE, message, "", true, failure);
            case RESOURCE_EXHAUSTED ->
                new PeerLinkException(ErrorCode.OVERLOADED, message, "Try again later.", true, failure);
            case UNAUTHENTICATED ->
                new PeerLinkException(
                        ErrorCode.UNAUTHENTICATED,
                        message,
                        "Check the credential, and any proxy in front of the routers.",
                        true,
                        failure);
            case PERMISSION_DENIED ->
                new PeerLinkException(
                        ErrorCode.NOT_PERMITTED,
                        message,
                        "Check the credential, and any proxy in front of the routers.",
                        false,
                        failure);
            case UNIMPLEMENTED ->
                new PeerLinkException(
                        ErrorCode.PROTOCOL_VIOLATION,
                        message,
                        "Check that the address is the client port of a PeerLink router.",
                        false,
                        failure);
            case OK,
                    UNKNOWN,
                    INVALID_ARGUMENT,
                    NOT_FOUND,
                    ALREADY_EXISTS,
                    FAILED_PRECONDITION,
                    OUT_OF_RANGE,
                    INTERNAL,
                    DATA_LOSS -> new PeerLinkException(ErrorCode.INTERNAL, message, "", false, failure);
        };
    }

    /** Like {@link #of(Throwable)}, but adds the router's address to the message of a TLS error. */
    public static PeerLinkException of(String address, Throwable failure) {
        PeerLinkException error = of(failure);
        return error.code().isDistrust()
                ? distrust(error.code(), address + ": " + error.getMessage(), error.hint(), error)
                : error;
    }

    /** Extracts a TLS failure, which gRPC reports only as the cause of an UNAVAILABLE status. */
    private static Optional<PeerLinkException> distrust(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            String message = String.valueOf(cause.getMessage());
            if (cause instanceof UntrustedRouterException other) {
                return Optional.of(distrust(ErrorCode.UNTRUSTED_ROUTER, message, other.hint(), failure));
            }
            if (cause instanceof CertificateException) {
                return Optional.of(distrust(
                        ErrorCode.UNTRUSTED_ROUTER,
                        "the router's certificate is not trusted: " + message,
                        "Check that the CA file belongs to this cluster and that the certificate names this host.",
                        failure));
            }
            if (cause instanceof NotSslRecordException) {
                return Optional.of(distrust(
                        ErrorCode.TLS_MISMATCH,
                        "the server does not use TLS",
                        "Check that this is a router's client port. If the router has no TLS, connect without it.",
                        failure));
            }
            if (cause instanceof TlsProbe.TlsOnlyException) {
                return Optional.of(distrust(
                        ErrorCode.TLS_MISMATCH,
                        "the server requires TLS",
                        "Enable TLS with --ca FILE or --tls, or in Java with ClientBuilder.trust.",
                        failure));
            }
        }
        return Optional.empty();
    }

    private static PeerLinkException distrust(ErrorCode code, String message, String hint, Throwable failure) {
        return new PeerLinkException(code, message, hint, false, failure);
    }

    private static PeerLinkException of(String message, Any detail, Throwable failure) {
        try {
            ErrorInfo info = detail.unpack(ErrorInfo.class);
            if (info.getDomain().equals(DOMAIN)) {
                // The router prefixes the code for generic gRPC tools. Strip it, because the exception has its own code
                // field.
                String prefix = info.getReason() + ": ";
                return new PeerLinkException(
                        code(info.getReason()),
                        message.startsWith(prefix) ? message.substring(prefix.length()) : message,
                        info.getMetadataOrDefault("hint", ""),
                        info.getMetadataOrDefault("retryable", "false").equals("true"),
                        retryAfter(info),
                        failure);
            }
        } catch (InvalidProtocolBufferException e) {
            failure.addSuppressed(e);
        }
        return new PeerLinkException(ErrorCode.INTERNAL, message, "", false, failure);
    }

    private static Duration retryAfter(ErrorInfo info) {
        try {
            return Duration.ofMillis(Long.parseLong(info.getMetadataOrDefault("retry_after_ms", "0")));
        } catch (NumberFormatException e) {
            return Duration.ZERO;
        }
    }

    private static ErrorCode code(String name) {
        try {
            return ErrorCode.valueOf(name);
        } catch (IllegalArgumentException e) {
            // The code comes from a newer router.
            return ErrorCode.UNKNOWN;
        }
    }
}
