package io.peerlink.server.edge.grpc;

import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.peerlink.protocol.v1.ClientFrame;
import io.peerlink.protocol.v1.RouterFrame;
import io.peerlink.protocol.v1.RouterGrpc;
import io.peerlink.server.edge.protocol.FrameMapper;
import io.peerlink.server.edge.session.EdgeContext;
import io.peerlink.server.edge.session.PeerStream;

/** Connects each gRPC session call to a {@link PeerStream}. */
final class SessionService extends RouterGrpc.RouterImplBase {
    private final EdgeContext context;
    private final FrameMapper mapper;

    SessionService(EdgeContext context) {
        this.context = context;
        this.mapper = new FrameMapper(context.config(), context.freeSpace()::isLow);
    }

    @Override
    public StreamObserver<ClientFrame> session(StreamObserver<RouterFrame> responses) {
        var call = (ServerCallStreamObserver<RouterFrame>) responses;
        call.disableAutoRequest();
        PeerStream stream = new PeerStream(context, mapper, GrpcSessionTransport.current(call));
        call.setOnReadyHandler(stream::onWritable);
        call.setOnCancelHandler(stream::onClosed);
        // A call that the router ended, after Detach or with an error, is closed and not cancelled.
        call.setOnCloseHandler(stream::onClosed);
        return new StreamObserver<>() {
            @Override
            public void onNext(ClientFrame frame) {
                stream.onFrame(frame);
            }

            @Override
            public void onError(Throwable failure) {
                stream.onClosed();
            }

            @Override
            public void onCompleted() {
                stream.onHalfClose();
            }
        };
    }
}
