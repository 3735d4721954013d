package io.peerlink.client;

import com.google.protobuf.ByteString;
import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.Grpc;
import io.grpc.HandlerRegistry;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.ServerMethodDefinition;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.ServerCalls;
import io.grpc.stub.StreamObserver;
import io.peerlink.protocol.v1.AccountsGrpc;
import io.peerlink.protocol.v1.ClientFrame;
import io.peerlink.protocol.v1.ClusterGrpc;
import io.peerlink.protocol.v1.Error;
import io.peerlink.protocol.v1.GetHistoryRequest;
import io.peerlink.protocol.v1.GetHistoryResponse;
import io.peerlink.protocol.v1.GetPeerKeysRequest;
import io.peerlink.protocol.v1.GetPeerKeysResponse;
import io.peerlink.protocol.v1.GetRouterRequest;
import io.peerlink.protocol.v1.GetRouterResponse;
import io.peerlink.protocol.v1.ListGroupsRequest;
import io.peerlink.protocol.v1.ListGroupsResponse;
import io.peerlink.protocol.v1.PublishKeys;
import io.peerlink.protocol.v1.QueriesGrpc;
import io.peerlink.protocol.v1.RotateKeyRequest;
import io.peerlink.protocol.v1.RotateKeyResponse;
import io.peerlink.protocol.v1.RouterGrpc;
import io.peerlink.protocol.v1.RouterRole;
import io.peerlink.schema.RequestFormats;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A scripted router on a real socket. A test may change its flags at any time. */
final class FakeRouter implements AutoCloseable {
    private static final Context.Key<String> TOKEN = Context.key("token");

    final FakeCluster cluster;
    final String id;
    final List<ClientFrame> frames = new CopyOnWriteArrayList<>();
    final List<FakeStream> streams = new CopyOnWriteArrayList<>();
    /** The remote addresses of the connections on which calls arrived. */
    final Set<String> connections = ConcurrentHashMap.newKeySet();

    final List<String> queryTokens = new CopyOnWriteArrayList<>();
    final List<String> keyLookups = new CopyOnWriteArrayList<>();
    final RouterGrpc.RouterImplBase service;
    volatile boolean leader = true;
    /** If set, the router receives frames but never responds, like a suspended process with open sockets. */
    volatile boolean frozen;
    /** If set, the router executes requests but sends no outcomes. */
    volatile boolean mute;
    /** If set, the router drops requests without executing them. */
    volatile boolean ignoresRequests;

    /** If set, the router sends an undecided Challenge, and delays its response to Attach until {@link #decide}. */
    volatile boolean undecided;

    /** Key lookups do not respond until this future completes. */
    volatile CompletableFuture<Void> keyLookupGate = CompletableFuture.completedFuture(null);

    volatile String leaderAddress = "";
    volatile String clusterId = FakeCluster.ID;
    volatile long term = 1;
    volatile long epoch = 1_766_000_000_000L;
    volatile int supportedFormat = RequestFormats.NEWEST;
    volatile int unsettledMax = 10_000;
    volatile int bodyBytesMax = 1 << 18;
    volatile List<String> addresses = List.of();
    volatile Function<ClientFrame, @Nullable Error> refusal = frame -> null;
    volatile Function<GetHistoryRequest, GetHistoryResponse> history =
            request -> GetHistoryResponse.getDefaultInstance();

    private final Map<String, ServerMethodDefinition<?, ?>> scripted = new ConcurrentHashMap<>();
    private final Server server;

    FakeRouter(FakeCluster cluster, String id) {
        this.cluster = cluster;
        this.id = id;
        this.service = new RouterGrpc.RouterImplBase() {
            @Override
            public StreamObserver<ClientFrame> session(StreamObserver<io.peerlink.protocol.v1.RouterFrame> responses) {
                FakeStream stream = new FakeStream(FakeRouter.this, responses);
                streams.add(stream);
                return stream;
            }
        };
        try {
            this.server = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                    .directExecutor()
                    .addService(service)
                    .addService(queries())
                    .addService(clusterService())
                    .addService(accounts())
                    .fallbackHandlerRegistry(new HandlerRegistry() {
                        @Override
                        public @Nullable ServerMethodDefinition<?, ?> lookupMethod(
                                String name, @Nullable String authority) {
                            return scripted.get(name);
                        }
                    })
                    .intercept(new SessionTokenInterceptor())
                    .build()
                    .start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Serves a unary method of another service. The script returns null to leave a call unanswered, or throws its status. */
    <Q, R> void serve(MethodDescriptor<Q, R> method, Function<Q, @Nullable R> script) {
        scripted.put(
                method.getFullMethodName(),
                ServerMethodDefinition.create(method, ServerCalls.asyncUnaryCall((request, answer) -> {
                    try {
                        R response = script.apply(request);
                        if (response != null) {
                            answer.onNext(response);
                            answer.onCompleted();
                        }
                    } catch (StatusRuntimeException e) {
                        answer.onError(e);
                    }
                })));
    }

    String address() {
        return "127.0.0.1:" + server.getPort();
    }

    FakeRouter follows(FakeRouter other) {
        leader = false;
        leaderAddress = other.address();
        return this;
    }

    void leads(long newTerm) {
        term = newTerm;
        leaderAddress = "";
        leader = true;
    }

    /** Ends the undecided state, and responds to the waiting Attach frames. */
    void decide() {
        undecided = false;
        streams.forEach(FakeStream::decided);
    }

    /** Fails all streams without a GoingAway frame. */
    void breakStreams() {
        // A client may reconnect before the last stream has failed, and its new stream must stay in the list.
        List<FakeStream> broken = List.copyOf(streams);
        streams.removeAll(broken);
        broken.forEach(stream -> stream.fail(Status.UNAVAILABLE.withDescription("broken by the test")));
    }

    /** Pushes new inbox entries to the subscribers. */
    void pump() {
        streams.forEach(FakeStream::pump);
    }

    List<ClientFrame> frames(ClientFrame.KindCase kind) {
        return frames.stream().filter(frame -> frame.getKindCase() == kind).toList();
    }

    ByteString nonce() {
        return ByteString.copyFrom(new byte[32]);
    }

    private QueriesGrpc.QueriesImplBase queries() {
        return new QueriesGrpc.QueriesImplBase() {
            @Override
            public void listGroups(ListGroupsRequest request, StreamObserver<ListGroupsResponse> answer) {
                String token = String.valueOf(TOKEN.get());
                queryTokens.add(token);
                if (frozen) {
                    return;
                }
                if (!leader) {
                    answer.onError(Status.FAILED_PRECONDITION.asRuntimeException());
                } else if (streams.stream().noneMatch(stream -> stream.token().equals(token))) {
                    answer.onError(Status.UNAUTHENTICATED.asRuntimeException());
                } else {
                    answer.onNext(ListGroupsResponse.newBuilder()
                            .addGroups("team-of-" + id)
                            .build());
                    answer.onCompleted();
                }
            }

            @Override
            public void getHistory(GetHistoryRequest request, StreamObserver<GetHistoryResponse> answer) {
                answer.onNext(history.apply(request));
                answer.onCompleted();
            }

            @Override
            public void getPeerKeys(GetPeerKeysRequest request, StreamObserver<GetPeerKeysResponse> answer) {
                keyLookups.add(request.getPeer());
                keyLookupGate.thenRun(() -> {
                    PublishKeys published =
                            cluster.published.getOrDefault(request.getPeer(), PublishKeys.getDefaultInstance());
                    answer.onNext(GetPeerKeysResponse.newBuilder()
                            .setIdentityKey(cluster.keys.getOrDefault(request.getPeer(), ByteString.EMPTY))
                            .setEncryptionKey(published.getEncryptionKey())
                            .setSignature(published.getSignature())
                            .build());
                    answer.onCompleted();
                });
            }
        };
    }

    /** Returns a service that rotates keys but never responds. */
    private AccountsGrpc.AccountsImplBase accounts() {
        return new AccountsGrpc.AccountsImplBase() {
            @Override
            public void rotateKey(RotateKeyRequest request, StreamObserver<RotateKeyResponse> answer) {
                cluster.keys.replaceAll(
                        (peer, key) -> key.equals(request.getOldPublicKey()) ? request.getNewPublicKey() : key);
            }
        };
    }

    private ClusterGrpc.ClusterImplBase clusterService() {
        return new ClusterGrpc.ClusterImplBase() {
            @Override
            public void getRouter(GetRouterRequest request, StreamObserver<GetRouterResponse> answer) {
                if (!frozen) {
                    answer.onNext(GetRouterResponse.newBuilder()
                            .setRouterId(id)
                            .setRole(leader ? RouterRole.LEADER : RouterRole.FOLLOWER)
                            .setTerm(term)
                            .setReady(leader)
                            .build());
                    answer.onCompleted();
                }
            }
        };
    }

    @Override
    public void close() {
        server.shutdownNow();
    }

    private final class SessionTokenInterceptor implements ServerInterceptor {
        @Override
        public <Q, R> ServerCall.Listener<Q> interceptCall(
                ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
            connections.add(String.valueOf(call.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR)));
            String token = headers.get(Metadata.Key.of("peerlink-session", Metadata.ASCII_STRING_MARSHALLER));
            return Contexts.interceptCall(
                    Context.current().withValue(TOKEN, token == null ? "" : token), call, headers, next);
        }
    }
}
