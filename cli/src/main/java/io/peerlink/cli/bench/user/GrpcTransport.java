package io.peerlink.cli.bench.user;

import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Status;
import io.peerlink.client.RouterTrust;
import io.peerlink.client.session.Channels;
import io.peerlink.protocol.v1.ClientFrame;
import io.peerlink.protocol.v1.RouterFrame;
import io.peerlink.protocol.v1.RouterGrpc;
import java.util.concurrent.Executor;

/** Carries each session on its own gRPC connection. The SDK would need a thread for each session. */
final class GrpcTransport implements Transport {
    private final Executor loop;
    private final Channels channels;

    GrpcTransport(Executor loop, RouterTrust trust) {
        this.loop = loop;
        this.channels = new Channels(trust);
    }

    @Override
    public Link open(String address, Events events) {
        ManagedChannel channel = channels.open(address);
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
            public void close() {
                channel.shutdownNow();
            }
        };
    }
}
