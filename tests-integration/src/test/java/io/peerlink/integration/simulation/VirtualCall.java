package io.peerlink.integration.simulation;

import io.grpc.Attributes;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerMethodDefinition;
import io.grpc.Status;
import io.peerlink.protocol.v1.ErrorCode;
import io.peerlink.protocol.v1.RouterFrame;
import io.peerlink.server.edge.protocol.ErrorMapper;
import org.jspecify.annotations.Nullable;

/**
 * Both ends of one call. The gRPC stubs are real, and the transport is simulated. Messages are passed by reference, which is safe because
 * they are immutable.
 */
final class VirtualCall<Q, R> {
    private static final long HALF_OPEN_NANOS = 20_000_000_000L;

    private final VirtualConnection connection;
    private final MethodDescriptor<Q, R> method;
    private final ClientSide clientSide = new ClientSide();
    private final ServerSide serverSide = new ServerSide();
    private final Pipe toServer;
    private final Pipe toClient;
    private ClientCall.@Nullable Listener<R> clientListener;
    private ServerCall.@Nullable Listener<Q> serverListener;
    private @Nullable VirtualProcess router;
    private boolean clientOver;
    private boolean serverOver;
    private boolean serverCancelled;

    VirtualCall(VirtualConnection connection, MethodDescriptor<Q, R> method) {
        this.connection = connection;
        this.method = method;
        String name = connection.client().name() + " " + connection.address();
        toServer = new Pipe(connection, name + " up", new Pipe.End() {
            @Override
            public VirtualProcess receiver() {
                return router == null ? connection.client() : router;
            }

            @Override
            public void readyAgain() {
                atClient(listener -> listener.onReady());
            }
        });
        toClient = new Pipe(connection, name + " down", new Pipe.End() {
            @Override
            public VirtualProcess receiver() {
                return connection.client();
            }

            @Override
            public void readyAgain() {
                atServer(listener -> listener.onReady());
            }
        });
    }

    ClientCall<Q, R> clientSide() {
        return clientSide;
    }

    private Scheduler scheduler() {
        return connection.network().scheduler();
    }

    private interface ToClient<R> {
        void deliverTo(ClientCall.Listener<R> listener);
    }

    private interface ToServer<Q> {
        void deliverTo(ServerCall.Listener<Q> listener);
    }

    private void sendToClient(ToClient<R> event) {
        if (!clientOver && clientListener != null) {
            event.deliverTo(clientListener);
        }
    }

    private void atClient(ToClient<R> event) {
        connection.client().at(scheduler().now(), () -> sendToClient(event));
    }

    private void sendToServer(ToServer<Q> event) {
        if (!serverOver && !serverCancelled && serverListener != null) {
            event.deliverTo(serverListener);
        }
    }

    private void atServer(ToServer<Q> event) {
        if (router != null) {
            router.at(scheduler().now(), () -> sendToServer(event));
        }
    }

    private void connect(Metadata headers) {
        router = connection.router();
        if (router == null) {
            long refusal = Math.max(connection.silentUntil(), scheduler().now())
                    + connection.network().latency();
            scheduler().at(refusal, () -> endClient(Status.UNAVAILABLE.withDescription("connection refused")));
            return;
        }
        toServer.send(false, () -> begin(headers));
    }

    private void begin(Metadata headers) {
        ServerMethodDefinition<?, ?> found =
                connection.network().method(connection.address(), method.getFullMethodName());
        if (found == null) {
            serverSide.close(Status.UNIMPLEMENTED, new Metadata());
            return;
        }
        @SuppressWarnings("unchecked") // The method of this name has these types.
        ServerMethodDefinition<Q, R> definition = (ServerMethodDefinition<Q, R>) found;
        serverListener = definition.getServerCallHandler().startCall(serverSide, headers);
        atServer(listener -> listener.onReady());
    }

    private void endClient(Status status) {
        endClient(status, new Metadata());
    }

    private void endClient(Status status, Metadata trailers) {
        connection.client().at(scheduler().now(), () -> {
            if (!clientOver) {
                clientOver = true;
                toClient.cut();
                if (clientListener != null) {
                    clientListener.onClose(status, trailers);
                }
            }
        });
    }

    private void cancelServer() {
        toServer.cut();
        if (router != null) {
            router.at(scheduler().now(), () -> {
                if (!serverOver && !serverCancelled) {
                    serverCancelled = true;
                    if (serverListener != null) {
                        serverListener.onCancel();
                    }
                }
            });
        }
    }

    /** Cancels the call from the client side. */
    void cancel(Status status) {
        if (!clientOver) {
            // The cancellation follows the frames already sent, as on a TCP stream.
            toServer.send(false, this::cancelServer);
            endClient(status);
        }
    }

    /** Breaks the connection. Frames in flight are lost, and each side is notified no earlier than the given time. */
    void lose(long notBefore) {
        toServer.cut();
        toClient.cut();
        scheduler().at(notice(notBefore), this::cancelServer);
        scheduler().at(notice(notBefore), () -> endClient(Status.UNAVAILABLE.withDescription("connection reset")));
    }

    /** Returns when one side notices the break. It is usually soon, but sometimes the connection stays half-open for a long time. */
    private long notice(long notBefore) {
        long late = scheduler().oneIn(5) ? scheduler().upTo(HALF_OPEN_NANOS) : 0;
        return Math.max(notBefore, scheduler().now()) + connection.network().latency() + late;
    }

    /** The call as the SDK's stub sees it. */
    private final class ClientSide extends ClientCall<Q, R> {
        private boolean started;

        @Override
        public void start(Listener<R> listener, Metadata headers) {
            clientListener = listener;
            started = true;
            connect(headers);
            atClient(ready -> ready.onReady());
        }

        @Override
        public void request(int messages) {
            toClient.ask(messages);
        }

        @Override
        public void cancel(@Nullable String message, @Nullable Throwable cause) {
            VirtualCall.this.cancel(Status.CANCELLED.withDescription(message));
        }

        @Override
        public void halfClose() {
            toServer.send(false, () -> sendToServer(listener -> listener.onHalfClose()));
        }

        @Override
        public void sendMessage(Q message) {
            toServer.send(true, () -> sendToServer(listener -> listener.onMessage(message)));
        }

        @Override
        public boolean isReady() {
            return started && !clientOver && toServer.isReady();
        }
    }

    /** The call as the router's service sees it. */
    private final class ServerSide extends ServerCall<Q, R> {
        @Override
        public void request(int messages) {
            toServer.ask(messages);
        }

        @Override
        public void sendHeaders(Metadata headers) {
            // The client does not read response headers.
        }

        @Override
        public void sendMessage(R message) {
            R sent = seenThroughBug(message);
            if (!serverOver && !serverCancelled && sent != null) {
                toClient.send(true, () -> sendToClient(listener -> listener.onMessage(sent)));
            }
        }

        @SuppressWarnings("unchecked") // A frame replaces a frame.
        private @Nullable R seenThroughBug(R message) {
            Bug bug = connection.network().conditions().bug();
            if (!(message instanceof RouterFrame frame)) {
                return message;
            }
            if (bug == Bug.LATE_ATTACH_IS_FATAL
                    && frame.getGoingAway().getReason().contains("resumed on another router")) {
                return (R) RouterFrame.newBuilder()
                        .setError(ErrorMapper.error(ErrorCode.SESSION_REPLACED, "replaced", ""))
                        .build();
            }
            return bug == Bug.NO_HOLDING
                            && frame.hasOutcomes()
                            && frame.getOutcomes().getSerializedSize() == 0
                    ? null
                    : message;
        }

        @Override
        public void close(Status status, Metadata trailers) {
            if (serverOver || serverCancelled) {
                return;
            }
            toClient.send(false, () -> endClient(status, trailers));
            if (router != null) {
                router.after(connection.network().latency(), () -> {
                    if (!serverCancelled) {
                        serverOver = true;
                        toServer.cut();
                        if (serverListener != null) {
                            serverListener.onComplete();
                        }
                    }
                });
            }
        }

        @Override
        public boolean isCancelled() {
            return serverCancelled;
        }

        @Override
        public boolean isReady() {
            return !serverOver && !serverCancelled && toClient.isReady();
        }

        @Override
        public MethodDescriptor<Q, R> getMethodDescriptor() {
            return method;
        }

        @Override
        public Attributes getAttributes() {
            return Attributes.EMPTY;
        }
    }
}
