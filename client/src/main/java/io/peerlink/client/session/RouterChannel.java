package io.peerlink.client.session;

import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A channel to one router, with two call options for slow links. Other channels ignore them. Thread-safe. */
final class RouterChannel extends ManagedChannel {
    /** Receives the activity of the connection that carries the call. */
    static final CallOptions.Key<Consumer<LinkActivity>> ACTIVITY = CallOptions.Key.create("activity");

    /** Selects a second connection, so that the call does not queue behind a large message. */
    static final CallOptions.Key<Boolean> BYPASS = CallOptions.Key.createWithDefault("bypass", false);

    private final Function<LinkActivity, ManagedChannel> connect;
    private final LinkActivity activity = new LinkActivity();
    private final ManagedChannel main;
    private @Nullable ManagedChannel bypass;

    RouterChannel(Function<LinkActivity, ManagedChannel> connect) {
        this.connect = connect;
        this.main = connect.apply(activity);
    }

    @Override
    public <Q, R> ClientCall<Q, R> newCall(MethodDescriptor<Q, R> method, CallOptions options) {
        Consumer<LinkActivity> observer = options.getOption(ACTIVITY);
        if (observer != null) {
            observer.accept(activity);
        }
        return (options.getOption(BYPASS) ? bypass() : main).newCall(method, options);
    }

    private synchronized ManagedChannel bypass() {
        if (bypass == null) {
            bypass = main.isShutdown() ? main : connect.apply(new LinkActivity());
        }
        return bypass;
    }

    @Override
    public String authority() {
        return main.authority();
    }

    @Override
    public void enterIdle() {
        main.enterIdle();
    }

    @Override
    public ManagedChannel shutdown() {
        return end(ManagedChannel::shutdown);
    }

    @Override
    public ManagedChannel shutdownNow() {
        return end(ManagedChannel::shutdownNow);
    }

    private synchronized ManagedChannel end(Consumer<ManagedChannel> how) {
        how.accept(main);
        if (bypass != null) {
            how.accept(bypass);
        }
        return this;
    }

    @Override
    public boolean isShutdown() {
        return main.isShutdown();
    }

    @Override
    public boolean isTerminated() {
        return main.isTerminated();
    }

    @Override
    public boolean awaitTermination(long timeout, TimeUnit unit) throws InterruptedException {
        return main.awaitTermination(timeout, unit);
    }
}
