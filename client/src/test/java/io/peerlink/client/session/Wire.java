package io.peerlink.client.session;

import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A fake channel without a network connection. The test acts as the router. */
final class Wire extends ManagedChannel {
    final List<Call> calls = new ArrayList<>();
    private boolean shutdown;

    @Override
    public ManagedChannel shutdown() {
        shutdown = true;
        return this;
    }

    @Override
    public ManagedChannel shutdownNow() {
        return shutdown();
    }

    @Override
    public boolean isShutdown() {
        return shutdown;
    }

    @Override
    public boolean isTerminated() {
        return shutdown;
    }

    @Override
    public boolean awaitTermination(long timeout, TimeUnit unit) {
        return shutdown;
    }

    @Override
    public String authority() {
        return "127.0.0.1:7401";
    }

    @Override
    @SuppressWarnings("unchecked") // The test supplies messages of the method's types.
    public <Q, R> ClientCall<Q, R> newCall(MethodDescriptor<Q, R> method, CallOptions options) {
        Call call = new Call();
        calls.add(call);
        return (ClientCall<Q, R>) call;
    }

    /** A call that discards all sent messages. */
    static final class Call extends ClientCall<Object, Object> {
        @Nullable Listener<Object> listener;

        boolean cancelled;

        @Override
        public void start(Listener<Object> responses, Metadata headers) {
            listener = responses;
        }

        @Override
        public void request(int messages) {}

        @Override
        public void cancel(@Nullable String message, @Nullable Throwable cause) {
            cancelled = true;
        }

        @Override
        public void halfClose() {}

        @Override
        public void sendMessage(Object message) {}
    }
}
