package io.peerlink.server.edge.grpc;

import com.google.protobuf.MessageLite;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.peerlink.server.edge.auth.Principal;
import io.peerlink.server.edge.query.QueryHandler;
import io.peerlink.server.edge.session.Authenticator;
import io.peerlink.statemachine.StateView;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Function;

/** Authenticates the unary call that the current thread is handling, then passes it to a handler. */
record PeerCalls(Authenticator authenticator, QueryHandler queries) {
    <T> void handle(StreamObserver<T> response, Function<Principal, CompletableFuture<T>> handler) {
        UnaryCalls.respond(
                response,
                () -> authenticator
                        .authenticate(CredentialsInterceptor.current())
                        .thenCompose(handler));
    }

    <T extends MessageLite> void query(StreamObserver<T> response, BiFunction<Principal, StateView, T> query) {
        // gRPC accepts handlers only while the call starts, which is before the caller is known.
        CompletableFuture<Void> closed = new CompletableFuture<>();
        var call = (ServerCallStreamObserver<T>) response;
        call.setOnCloseHandler(() -> closed.complete(null));
        call.setOnCancelHandler(() -> closed.complete(null));
        handle(response, caller -> queries.run(caller.peer(), view -> query.apply(caller, view), closed::thenRun));
    }
}
