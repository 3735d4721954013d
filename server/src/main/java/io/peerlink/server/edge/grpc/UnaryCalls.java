package io.peerlink.server.edge.grpc;

import io.grpc.stub.StreamObserver;
import io.peerlink.server.edge.protocol.RouterException;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** Connects unary gRPC calls to the handlers of the core. */
final class UnaryCalls {
    private UnaryCalls() {}

    /** Runs the handler and ends the call with its result, or with its failure as the status. */
    static <T> void respond(StreamObserver<T> response, Supplier<CompletableFuture<T>> handler) {
        CompletableFuture<T> result;
        try {
            result = handler.get();
        } catch (RouterException e) {
            result = CompletableFuture.failedFuture(e);
        }
        result.whenComplete((answer, failure) -> {
            if (failure != null) {
                response.onError(GrpcErrors.status(failure));
            } else {
                response.onNext(answer);
                response.onCompleted();
            }
        });
    }
}
