package io.peerlink.benchmarks.contention;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.Grpc;
import io.grpc.Status;
import io.grpc.stub.ClientCallStreamObserver;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.ClientResponseObserver;
import io.peerlink.client.identity.Fingerprint;
import io.peerlink.client.identity.Identity;
import io.peerlink.integration.support.Frames;
import io.peerlink.protocol.v1.Attached;
import io.peerlink.protocol.v1.ClientFrame;
import io.peerlink.protocol.v1.RouterFrame;
import io.peerlink.protocol.v1.RouterGrpc;

/**
 * A session stream without the SDK. It authenticates, registers its name if necessary, and passes on incoming frames. Callbacks run on the
 * channel's network thread. Sends from other threads must not overlap with them.
 */
final class RawPeer implements ClientResponseObserver<ClientFrame, RouterFrame> {
    private final Identity identity;
    private final Events events;
    private final ClientCall<ClientFrame, RouterFrame> call;
    private ClientCallStreamObserver<ClientFrame> out;
    private volatile boolean reading = true;
    /** The last error code from the router, reported as the reason when the stream ends. An error may also concern only one frame. */
    private String ended = "";

    /** Receives the stream's events. */
    interface Events {
        void attached(RawPeer peer, Attached attached);

        /** Called for each frame after Attached. */
        void frame(RawPeer peer, RouterFrame frame);

        /** Called when the connection can accept more frames. Spurious calls are possible. */
        default void ready(RawPeer peer) {}

        /** Called when the stream ends. {@code how} is the router's error code or the gRPC status. */
        void ended(String how);
    }

    @SuppressWarnings("NullAway.Init") // gRPC calls beforeStart before any other method
    private RawPeer(Channel channel, Identity identity, Events events) {
        this.identity = identity;
        this.events = events;
        this.call = channel.newCall(RouterGrpc.getSessionMethod(), CallOptions.DEFAULT);
    }

    /** Opens a stream and sends Hello. */
    static RawPeer open(Channel channel, Identity identity, Events events) {
        RawPeer peer = new RawPeer(channel, identity, events);
        ClientCalls.asyncBidiStreamingCall(peer.call, peer);
        peer.send(Frames.hello(identity.name()));
        return peer;
    }

    @Override
    public void beforeStart(ClientCallStreamObserver<ClientFrame> stream) {
        out = stream;
        stream.disableAutoRequestWithInitial(1);
        stream.setOnReadyHandler(() -> events.ready(this));
    }

    @Override
    public void onNext(RouterFrame frame) {
        switch (frame.getKindCase()) {
            case CHALLENGE -> {
                Fingerprint shown = Fingerprint.shownIn(call.getAttributes().get(Grpc.TRANSPORT_ATTR_SSL_SESSION));
                send(Frames.frame(Frames.attach(identity, frame.getChallenge(), shown.bytes())));
            }
            case ATTACHED -> events.attached(this, frame.getAttached());
            case ERROR -> ended = frame.getError().getCode().name();
            case GOING_AWAY -> ended = "GOING_AWAY";
            default -> events.frame(this, frame);
        }
        if (reading) {
            out.request(1);
        }
    }

    /** Stops reading from the connection. */
    void stopReading() {
        reading = false;
    }

    void send(ClientFrame frame) {
        out.onNext(frame);
    }

    boolean isReady() {
        return out.isReady();
    }

    /** Half-closes the stream. */
    void complete() {
        out.onCompleted();
    }

    @Override
    public void onError(Throwable failure) {
        events.ended(ended.isEmpty() ? Status.fromThrowable(failure).getCode().name() : ended);
    }

    @Override
    public void onCompleted() {
        events.ended(ended.isEmpty() ? "COMPLETED" : ended);
    }
}
