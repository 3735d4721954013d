package io.peerlink.server.edge.grpc;

import com.google.protobuf.Message;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerServiceDefinition;
import io.grpc.ServiceDescriptor;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.ServerCalls;
import io.grpc.stub.StreamObserver;
import io.peerlink.protocol.v1.AccountsGrpc;
import io.peerlink.protocol.v1.AdministrationGrpc;
import io.peerlink.protocol.v1.BackEndsGrpc;
import io.peerlink.protocol.v1.BackupPart;
import io.peerlink.protocol.v1.BackupRequest;
import io.peerlink.protocol.v1.BackupsGrpc;
import io.peerlink.protocol.v1.ChatGrpc;
import io.peerlink.protocol.v1.ClientFrame;
import io.peerlink.protocol.v1.ClusterGrpc;
import io.peerlink.protocol.v1.GroupsGrpc;
import io.peerlink.protocol.v1.InspectionGrpc;
import io.peerlink.protocol.v1.NotificationsGrpc;
import io.peerlink.protocol.v1.OutboxGrpc;
import io.peerlink.protocol.v1.QueriesGrpc;
import io.peerlink.protocol.v1.QueuesGrpc;
import io.peerlink.protocol.v1.RouterFrame;
import io.peerlink.protocol.v1.RouterGrpc;
import io.peerlink.protocol.v1.SearchGrpc;
import io.peerlink.protocol.v1.SignInsGrpc;
import io.peerlink.protocol.v1.WebhooksGrpc;
import io.peerlink.server.config.ServerConfig;
import io.peerlink.server.edge.api.BackupApi;
import io.peerlink.server.edge.api.CallContext;
import io.peerlink.server.edge.api.ClientApi;
import io.peerlink.server.edge.api.Operation;
import io.peerlink.server.edge.api.Operations;
import io.peerlink.server.edge.api.ProxySigns;
import io.peerlink.server.edge.limits.ConnectionLimiter;
import io.peerlink.server.edge.session.SessionCallbacks;
import java.net.SocketAddress;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Serves a {@link ClientApi} as gRPC services, without a port. The simulation serves them over its own network. */
public final class GrpcServices {
    private final ServerConfig config;
    private final ClientApi api;
    private final BackupApi backups;
    private final ConnectionLimiter connections;

    public GrpcServices(ServerConfig config, ClientApi api, BackupApi backups, ConnectionLimiter connections) {
        this.config = config;
        this.api = api;
        this.backups = backups;
        this.connections = connections;
    }

    /** Returns every service of the public protocol. Throws if a unary method has no {@link Operation}. */
    public List<ServerServiceDefinition> definitions() {
        return Stream.of(
                        RouterGrpc.getServiceDescriptor(),
                        QueriesGrpc.getServiceDescriptor(),
                        QueuesGrpc.getServiceDescriptor(),
                        ChatGrpc.getServiceDescriptor(),
                        SearchGrpc.getServiceDescriptor(),
                        SignInsGrpc.getServiceDescriptor(),
                        OutboxGrpc.getServiceDescriptor(),
                        GroupsGrpc.getServiceDescriptor(),
                        BackEndsGrpc.getServiceDescriptor(),
                        WebhooksGrpc.getServiceDescriptor(),
                        NotificationsGrpc.getServiceDescriptor(),
                        AccountsGrpc.getServiceDescriptor(),
                        ClusterGrpc.getServiceDescriptor(),
                        AdministrationGrpc.getServiceDescriptor(),
                        BackupsGrpc.getServiceDescriptor(),
                        InspectionGrpc.getServiceDescriptor())
                .map(this::define)
                .toList();
    }

    private ServerServiceDefinition define(ServiceDescriptor descriptor) {
        ServerServiceDefinition.Builder service = ServerServiceDefinition.builder(descriptor);
        for (MethodDescriptor<?, ?> method : descriptor.getMethods()) {
            String name = method.getFullMethodName();
            if (name.equals(RouterGrpc.getSessionMethod().getFullMethodName())) {
                service.addMethod(RouterGrpc.getSessionMethod(), this::startSession);
            } else if (name.equals(BackupApi.METHOD)) {
                service.addMethod(AdministrationGrpc.getBackupMethod(), this::startBackup);
            } else {
                addUnary(
                        service,
                        method,
                        Operations.named(name)
                                .orElseThrow(() -> new IllegalStateException(name + " is missing from Operations")));
            }
        }
        return service.build();
    }

    @SuppressWarnings("unchecked") // The method and the operation have the same name, and so the same types.
    private <Q extends Message, R extends Message> void addUnary(
            ServerServiceDefinition.Builder service, MethodDescriptor<?, ?> method, Operation<Q, R> operation) {
        service.addMethod(
                (MethodDescriptor<Q, R>) method,
                (call, headers) -> ServerCalls.<Q, R>asyncUnaryCall(
                                (request, response) -> unary(operation, request, context(call, headers), response))
                        .startCall(call, headers));
    }

    private <Q extends Message, R extends Message> void unary(
            Operation<Q, R> operation, Q request, CallContext caller, StreamObserver<R> response) {
        var call = (ServerCallStreamObserver<R>) response;
        call.setOnCloseHandler(() -> caller.closed().complete(null));
        call.setOnCancelHandler(() -> caller.closed().complete(null));
        api.call(operation, request, caller).whenComplete((result, failure) -> {
            if (failure != null) {
                response.onError(GrpcErrors.status(failure));
            } else {
                response.onNext(result);
                response.onCompleted();
            }
        });
    }

    private ServerCall.Listener<BackupRequest> startBackup(
            ServerCall<BackupRequest, BackupPart> call, Metadata headers) {
        return ServerCalls.<BackupRequest, BackupPart>asyncServerStreamingCall(
                        (request, response) -> backup(request, context(call, headers), response))
                .startCall(call, headers);
    }

    private void backup(BackupRequest request, CallContext caller, StreamObserver<BackupPart> response) {
        GrpcBackupSink sink = new GrpcBackupSink((ServerCallStreamObserver<BackupPart>) response, caller.closed());
        backups.backup(request, caller, sink).whenComplete((done, failure) -> {
            if (failure != null) {
                response.onError(GrpcErrors.status(failure));
            } else {
                response.onCompleted();
            }
        });
    }

    private ServerCall.Listener<ClientFrame> startSession(ServerCall<ClientFrame, RouterFrame> call, Metadata headers) {
        return ServerCalls.<ClientFrame, RouterFrame>asyncBidiStreamingCall(
                        responses -> session(call, headers, (ServerCallStreamObserver<RouterFrame>) responses))
                .startCall(call, headers);
    }

    private StreamObserver<ClientFrame> session(
            ServerCall<?, ?> call, Metadata headers, ServerCallStreamObserver<RouterFrame> responses) {
        responses.disableAutoRequest();
        SessionCallbacks session = api.openSession(GrpcSessionTransport.current(
                responses, remote(call), isProxied(call, headers), CallMetadata.channelBinding(call)));
        responses.setOnReadyHandler(session::onWritable);
        responses.setOnCancelHandler(session::onClosed);
        // A call that the router ended, after Detach or with an error, is closed and not cancelled.
        responses.setOnCloseHandler(session::onClosed);
        return new StreamObserver<>() {
            @Override
            public void onNext(ClientFrame frame) {
                session.onFrame(frame);
            }

            @Override
            public void onError(Throwable failure) {
                session.onClosed();
            }

            @Override
            public void onCompleted() {
                session.onHalfClose();
            }
        };
    }

    private CallContext context(ServerCall<?, ?> call, Metadata headers) {
        SocketAddress remote = remote(call);
        return new CallContext(
                CallMetadata.sessionToken(headers),
                CallMetadata.bearerToken(headers),
                CallMetadata.operatorProof(headers),
                remote,
                isProxied(call, headers),
                CallMetadata.channelBinding(call),
                peer -> connections.attached(remote, peer),
                new CompletableFuture<>());
    }

    private boolean isProxied(ServerCall<?, ?> call, Metadata headers) {
        String authority = call.getAuthority();
        return ProxySigns.inHeaders(headers.keys()) || (authority != null && ProxySigns.inAuthority(config, authority));
    }

    private @Nullable SocketAddress remote(ServerCall<?, ?> call) {
        SocketAddress remote = call.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR);
        return remote == null ? null : connections.clientAddress(remote);
    }
}
