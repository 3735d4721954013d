package io.peerlink.cli.bench.user;

import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Status;
import io.peerlink.client.RouterTrust;
import io.peerlink.client.session.Channels;
import io.peerlink.protocol.v1.ClientFrame;
import io.peerlink.protocol.v1.GetHistoryRequest;
import io.peerlink.protocol.v1.GetHistoryResponse;
import io.peerlink.protocol.v1.QueriesGrpc;
import io.peerlink.protocol.v1.RouterFrame;
import io.peerlink.protocol.v1.RouterGrpc;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/** Carries sessions on gRPC streams. The SDK would need a thread for each session. */
final class GrpcTransport implements Transport {
    private static final Metadata.Key<String> TOKEN =
            Metadata.Key.of("peerlink-session", Metadata.ASCII_STRING_MARSHALLER);
    private static final int PAGE_SIZE = 20;

    private final Executor loop;
    private final ConnectionFiller<ManagedChannel> channels;

    GrpcTransport(Executor loop, RouterTrust trust, int sessionsPerConnection) {
        this.loop = loop;
        this.channels =
                new ConnectionFiller<>(new Channels(trust)::open, ManagedChannel::shutdownNow, sessionsPerConnection);
    }

    @Override
    public Link open(String address, Events events) {
        ConnectionFiller<ManagedChannel>.Shared shared = channels.acquire(address);
        ManagedChannel channel = shared.channel;
        ClientCall<ClientFrame, RouterFrame> call = channel.newCall(RouterGrpc.getSessionMethod(), CallOptions.DEFAULT);
        call.start(
                new ClientCall.Listener<>() {
                    @Override
                    public void onMessage(RouterFrame frame) {
                        loop.execute(() -> events.received(frame));
                    }

                    @Override
                    public void onClose(Status status, Metadata trailers) {
                        loop.execute(() -> events.ended("the stream ended with " + status.getCode()
                                + (status.getCause() == null ? "" : ": " + status.getCause())));
                    }
                },
                new Metadata());
        // The subscription's credit bounds what the router sends.
        call.request(Integer.MAX_VALUE);
        // gRPC buffers frames until it has connected.
        loop.execute(events::opened);
        return new Link() {
            @Override
            public void send(ClientFrame frame) {
                call.sendMessage(frame);
            }

            @Override
            public void readHistory(String sessionToken, String conversation, Consumer<Optional<String>> done) {
                query(channel, sessionToken, conversation, done);
            }

            @Override
            public void close() {
                call.cancel("the user has left", null);
                shared.release();
            }
        };
    }

    private void query(
            ManagedChannel channel, String sessionToken, String conversation, Consumer<Optional<String>> done) {
        ClientCall<GetHistoryRequest, GetHistoryResponse> call =
                channel.newCall(QueriesGrpc.getGetHistoryMethod(), CallOptions.DEFAULT);
        Metadata headers = new Metadata();
        headers.put(TOKEN, sessionToken);
        call.start(
                new ClientCall.Listener<>() {
                    @Override
                    public void onClose(Status status, Metadata trailers) {
                        loop.execute(() -> done.accept(
                                status.isOk()
                                        ? Optional.empty()
                                        : Optional.of(status.getCode() + " " + status.getDescription())));
                    }
                },
                headers);
        call.request(1);
        call.sendMessage(GetHistoryRequest.newBuilder()
                .setConversation(conversation)
                .setPageSize(PAGE_SIZE)
                .build());
        call.halfClose();
    }
}
