package io.peerlink.client.session;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.security.cert.CertificateException;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;

/**
 * Detects that a plaintext call failed because the router requires TLS.
 *
 * <p>A TLS-only router closes a plaintext connection without a response, and so does a router that has just died. To
 * tell them apart, this interceptor attempts a TLS handshake on a separate thread. Any certificate, valid or not,
 * proves that the router uses TLS. The failed call is held back until the probe ends, with a timeout of {@value
 * #TIMEOUT_MS} ms.
 *
 * <p>A client probes at most every 30 seconds, and never after a router has responded in plaintext. An overloaded
 * router also closes new connections, and probing would double their number.
 */
final class TlsProbe implements ClientInterceptor {
    private static final int TIMEOUT_MS = 1_000;
    /** gRPC's description of a connection that closed without an error before HTTP/2 started. */
    private static final String CONNECTION_CLOSED = "Network closed for unknown reason";

    private static final long INTERVAL_NANOS = 30_000_000_000L;

    private final String host;
    private final int port;
    private final Throttle throttle;

    /** Limits the probe rate across all connections of a client. Thread-safe. */
    static final class Throttle {
        private volatile boolean disabled;
        private final AtomicLong notBeforeNanos = new AtomicLong(System.nanoTime());

        private boolean tryAcquire() {
            long since = notBeforeNanos.get();
            long now = System.nanoTime();
            return !disabled && now - since >= 0 && notBeforeNanos.compareAndSet(since, now + INTERVAL_NANOS);
        }
    }

    TlsProbe(String host, int port, Throttle throttle) {
        this.host = host;
        this.port = port;
        this.throttle = throttle;
    }

    /** The cause attached to the status of a call to a router that requires TLS. */
    static final class TlsOnlyException extends IOException {
        private static final long serialVersionUID = 1L;
    }

    @Override
    public <Q, R> ClientCall<Q, R> interceptCall(MethodDescriptor<Q, R> method, CallOptions options, Channel next) {
        // A blocking call receives its callbacks only through its own executor.
        Executor executor = options.getExecutor() == null ? Runnable::run : options.getExecutor();
        return new SimpleForwardingClientCall<>(next.newCall(method, options)) {
            @Override
            public void start(Listener<R> listener, Metadata headers) {
                super.start(new ProbingListener<>(listener, executor), headers);
            }
        };
    }

    private final class ProbingListener<R> extends SimpleForwardingClientCallListener<R> {
        private final Executor executor;

        private ProbingListener(ClientCall.Listener<R> listener, Executor executor) {
            super(listener);
            this.executor = executor;
        }

        @Override
        public void onHeaders(Metadata headers) {
            throttle.disabled = true;
            delegate().onHeaders(headers);
        }

        @Override
        public void onClose(Status status, Metadata trailers) {
            if (!CONNECTION_CLOSED.equals(status.getDescription()) || !throttle.tryAcquire()) {
                delegate().onClose(status, trailers);
                return;
            }
            Thread probe = new Thread(
                    () -> {
                        Status found = usesTls() ? status.withCause(new TlsOnlyException()) : status;
                        executor.execute(() -> delegate().onClose(found, trailers));
                    },
                    "wants-tls");
            probe.setDaemon(true);
            probe.start();
        }
    }

    private boolean usesTls() {
        SSLSocketFactory factory = (SSLSocketFactory) SSLSocketFactory.getDefault();
        try (Socket plain = new Socket()) {
            plain.connect(new InetSocketAddress(host, port), TIMEOUT_MS);
            plain.setSoTimeout(TIMEOUT_MS);
            try (SSLSocket socket = (SSLSocket) factory.createSocket(plain, host, port, true)) {
                socket.startHandshake();
                return true;
            }
        } catch (IOException e) {
            return isAboutCertificate(e);
        }
    }

    private static boolean isAboutCertificate(Throwable failure) {
        Throwable cause = failure;
        while (cause != null && !(cause instanceof CertificateException)) {
            cause = cause.getCause();
        }
        return cause != null;
    }
}
