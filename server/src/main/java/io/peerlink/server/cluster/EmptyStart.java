package io.peerlink.server.cluster;

import io.grpc.HandlerRegistry;
import io.grpc.InsecureServerCredentials;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerMethodDefinition;
import io.grpc.Status;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.ServerCalls;
import io.grpc.stub.StreamObserver;
import io.peerlink.protocol.v1.ClusterGrpc;
import io.peerlink.protocol.v1.IntroduceRequest;
import io.peerlink.protocol.v1.IntroduceResponse;
import io.peerlink.protocol.v1.RouterIdentity;
import io.peerlink.server.config.ServerConfig;
import io.peerlink.server.config.ServerConfig.HostPort;
import io.peerlink.server.config.ServerConfig.RouterAddress;
import io.peerlink.server.identity.DataDirectory;
import io.peerlink.server.tls.RouterTls;
import io.peerlink.server.tls.TlsContexts;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides whether a router without data founds a cluster or joins a running one ({@code join-when-empty}).
 *
 * <p>It founds a cluster only after every other router has answered and none has met its id. An unreachable router could be the last
 * one that holds the data. Routers that are deciding at the same time answer each other with an identity that has no directory id.
 */
public final class EmptyStart {
    private static final Logger LOGGER = LoggerFactory.getLogger(EmptyStart.class);
    private static final long POLL_MS = 250;
    private static final int REQUEST_BYTES_MAX = 4_096;
    private static final Status STARTING =
            Status.UNAVAILABLE.withDescription("this router is waiting for the other routers");

    private final ServerConfig config;
    private final DataDirectory data;
    private final RouterClient client;
    private final Optional<RouterTls> tls;
    private final RouterIdentity undecided;

    /** @param data an unclaimed directory */
    public EmptyStart(ServerConfig config, DataDirectory data, RouterClient client, Optional<RouterTls> tls) {
        this.config = config;
        this.data = data;
        this.client = client;
        this.tls = tls;
        this.undecided = RouterIdentityVerifier.self(config, data.owner()).toBuilder()
                .clearIncarnation()
                .build();
    }

    /** Blocks until the other routers' answers permit a decision, and returns the directory with the resulting identity. */
    public DataDirectory decide() throws IOException {
        Server answering = listen();
        try {
            return isClusterRunning() ? data.asSuccessor() : data;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while waiting for the other routers");
        } finally {
            stop(answering);
        }
    }

    private boolean isClusterRunning() throws InterruptedException {
        List<String> logged = List.of();
        while (true) {
            Map<RouterAddress, CompletableFuture<IntroduceResponse>> answers = new LinkedHashMap<>();
            config.routers().stream()
                    .filter(router -> !router.id().equals(config.routerId()))
                    .forEach(router ->
                            answers.put(router, client.introduce(router.client().toString(), undecided)));
            List<String> silent = new ArrayList<>();
            for (Map.Entry<RouterAddress, CompletableFuture<IntroduceResponse>> asked : answers.entrySet()) {
                IntroduceResponse answer =
                        asked.getValue().exceptionally(unreachable -> null).join();
                if (answer == null || !isFrom(asked.getKey(), answer.getSelf())) {
                    silent.add(asked.getKey().id() + " at " + asked.getKey().client());
                } else if (excludesFounder(answer)) {
                    return true;
                }
            }
            if (silent.isEmpty()) {
                return false;
            }
            if (!silent.equals(logged)) {
                logged = silent;
                LOGGER.info("the data directory is empty; waiting to hear from {}", String.join(", ", silent));
            }
            tls.ifPresent(RouterTls::reload);
            Thread.sleep(POLL_MS);
        }
    }

    private boolean isFrom(RouterAddress router, RouterIdentity identity) {
        return identity.getClusterId().equals(config.clusterId())
                && identity.getRouterId().equals(router.id());
    }

    /** Returns true if the other router has met this id, has a cluster without it, or did not found its cluster. */
    private boolean excludesFounder(IntroduceResponse answer) {
        return !answer.getKnownIncarnation().isEmpty()
                || (answer.getHasEntries() && !answer.getMember())
                || !answer.getSelf().getOrigin().equals(undecided.getOrigin());
    }

    private Server listen() throws IOException {
        HostPort address = config.self().client();
        return NettyServerBuilder.forAddress(
                        new InetSocketAddress(config.bindHost(address), address.port()),
                        tls.map(credentials -> TlsContexts.forClients(credentials, Runnable::run))
                                .orElseGet(InsecureServerCredentials::create))
                .directExecutor()
                .maxInboundMessageSize(REQUEST_BYTES_MAX)
                .maxConcurrentCallsPerConnection(config.connections().calls())
                .maxConnectionAge(1, TimeUnit.SECONDS)
                .maxConnectionAgeGrace(1, TimeUnit.SECONDS)
                .fallbackHandlerRegistry(new Calls())
                .build()
                .start();
    }

    private static void stop(Server server) {
        try {
            server.shutdownNow().awaitTermination();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Answers introductions. Every other call gets UNAVAILABLE, so that clients try another router. */
    private final class Calls extends HandlerRegistry {
        @Override
        public ServerMethodDefinition<?, ?> lookupMethod(String name, @Nullable String authority) {
            MethodDescriptor<IntroduceRequest, IntroduceResponse> method = ClusterGrpc.getIntroduceMethod();
            if (name.equals(method.getFullMethodName())) {
                return ServerMethodDefinition.create(method, ServerCalls.asyncUnaryCall(this::introduce));
            }
            return ServerMethodDefinition.create(method, (call, headers) -> {
                call.close(STARTING, new Metadata());
                return new ServerCall.Listener<>() {};
            });
        }

        private void introduce(IntroduceRequest request, StreamObserver<IntroduceResponse> response) {
            // A running router would record the answer as this router's identity.
            if (request.getSelf().getIncarnation().isEmpty()) {
                response.onNext(
                        IntroduceResponse.newBuilder().setSelf(undecided).build());
                response.onCompleted();
            } else {
                response.onError(STARTING.asException());
            }
        }
    }
}
