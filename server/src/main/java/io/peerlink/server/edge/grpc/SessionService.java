package io.peerlink.server.edge.grpc;

import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.peerlink.protocol.v1.ClientFrame;
import io.peerlink.protocol.v1.RouterFrame;
import io.peerlink.protocol.v1.RouterGrpc;
import io.peerlink.protocol.v1.SubmitRequest;
import io.peerlink.protocol.v1.SubmitResponse;
import io.peerlink.server.edge.protocol.FrameMapper;
import io.peerlink.server.edge.session.EdgeContext;
import io.peerlink.server.edge.session.PeerStream;
import io.peerlink.server.edge.session.SubmitHandler;

/** Connects each gRPC session call to a {@link PeerStream}, and each single request to the {@link SubmitHandler}. */
final class SessionService extends RouterGrpc.RouterImplBase {
    private final EdgeContext context;
    private final FrameMapper mapper;
    private final PeerCalls calls;
    private final SubmitHandler submissions;

    SessionService(EdgeContext context, FrameMapper mapper, PeerCalls calls) {
        this.context = context;
        this.mapper = mapper;
        this.calls = calls;
        this.submissions = new SubmitHandler(context, mapper);
    }

    @Override
    public void submit(SubmitRequest request, StreamObserver<SubmitResponse> response) {
        calls.handle(response, caller -> submissions.submit(caller, request));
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
