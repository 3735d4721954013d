package io.peerlink.server.cluster;

import com.google.protobuf.ByteString;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.StreamObserver;
import io.netty.handler.ssl.SslContext;
import io.peerlink.protocol.v1.ClusterGrpc;
import io.peerlink.protocol.v1.GetStateHashRequest;
import io.peerlink.protocol.v1.GetStateHashResponse;
import io.peerlink.protocol.v1.IntroduceRequest;
import io.peerlink.protocol.v1.IntroduceResponse;
import io.peerlink.protocol.v1.RouterIdentity;
import io.peerlink.server.config.ServerConfig.HostPort;
import io.peerlink.server.raft.HistoryCheck;
import io.peerlink.server.raft.RouterStatus.Member;
import io.peerlink.server.tls.RouterTls;
import io.peerlink.server.tls.TlsContexts;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;

/** A client for calls to another router's client port. Calls are rare, so each opens its own connection. */
public final class RouterClient {
    private static final long TIMEOUT_MS = 2_000;

    private final Optional<SslContext> ssl;

    /** @param tls the TLS credentials, or empty for plain text */
    public RouterClient(Optional<RouterTls> tls) {
        this.ssl = tls.map(TlsContexts::forCalls);
    }

    /**
     * Sends this router's identity to another router.
     *
     * @param address the host:port of the other router's client port
     * @return the response, completed on a network thread; fails after two seconds without one
     */
    public CompletableFuture<IntroduceResponse> introduce(String address, RouterIdentity self) {
        IntroduceRequest request = IntroduceRequest.newBuilder().setSelf(self).build();
        return call(address, (router, answer) -> router.introduce(request, answer));
    }

    /** Fetches another router's state hash after an entry, or empty if it does not have it. Completes like {@link #introduce}. */
    public CompletableFuture<Optional<ByteString>> stateHash(
            String clusterId, HistoryCheck history, Member router, long index) {
        return progress(clusterId, history, router, index)
                .thenApply(reply -> reply.map(GetStateHashResponse::getHash).filter(hash -> !hash.isEmpty()));
    }

    /** Fetches the index of the newest purge that another router has finished. Completes like {@link #introduce}. */
    public CompletableFuture<Long> purgedIndex(String clusterId, HistoryCheck history, Member router) {
        return progress(clusterId, history, router, 0)
                .thenApply(
                        reply -> reply.map(GetStateHashResponse::getPurgedIndex).orElse(0L));
    }

    /** Returns empty if an unrelated router responds at the member's address. */
    private CompletableFuture<Optional<GetStateHashResponse>> progress(
            String clusterId, HistoryCheck history, Member router, long index) {
        GetStateHashRequest request =
                GetStateHashRequest.newBuilder().setIndex(index).build();
        return this.<GetStateHashResponse>call(
                        router.clientAddress(), (stub, answer) -> stub.getStateHash(request, answer))
                .thenApply(response -> Optional.of(response)
                        .filter(reply -> reply.getRouterId().equals(router.id())
                                && reply.getClusterId().equals(clusterId)
                                && history.accepts(reply.getHistory().toByteArray(), router.clientAddress())));
    }

    private <T> CompletableFuture<T> call(
            String address, BiConsumer<ClusterGrpc.ClusterStub, StreamObserver<T>> invocation) {
        CompletableFuture<T> answer = new CompletableFuture<>();
        HostPort router = HostPort.of(address);
        NettyChannelBuilder builder = NettyChannelBuilder.forAddress(router.host(), router.port())
                .directExecutor()
                .disableRetry();
        ssl.ifPresentOrElse(builder::sslContext, builder::usePlaintext);
        ManagedChannel channel = builder.build();
        invocation.accept(
                ClusterGrpc.newStub(channel).withDeadlineAfter(TIMEOUT_MS, TimeUnit.MILLISECONDS),
                new StreamObserver<T>() {
                    @Override
                    public void onNext(T response) {
                        answer.complete(response);
                    }

                    @Override
                    public void onError(Throwable failure) {
                        answer.completeExceptionally(failure);
                        channel.shutdownNow();
                    }

                    @Override
                    public void onCompleted() {
                        // Has no effect if a response arrived.
                        answer.completeExceptionally(new IllegalStateException(address + " sent no response"));
                        channel.shutdownNow();
                    }
                });
        return answer;
    }
}
