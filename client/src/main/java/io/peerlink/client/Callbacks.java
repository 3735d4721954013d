package io.peerlink.client;

import io.peerlink.client.callback.CallbackThreads;
import io.peerlink.client.callback.SerialExecutor;
import io.peerlink.client.inbox.ReceiptBook;
import io.peerlink.client.session.SessionListener;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the application's callbacks on three serial executors, called lanes: completions, deliveries and notices. Separate lanes let a
 * handler wait for a send, and a listener wait for either. Query responses are unordered and use no shared lane. Thread-safe.
 */
final class Callbacks implements SessionListener {
    private static final Logger LOGGER = LoggerFactory.getLogger(PeerLinkClient.class);

    /** The default executor, shared by all clients in the JVM. */
    private static final Executor SHARED = new CallbackThreads();

    private final Executor executor;
    private final SerialExecutor completions;
    private final SerialExecutor deliveries;
    private final SerialExecutor notices;
    private final ConnectionListener connections;
    private final ErrorListener errors;
    private final ReceiptBook receipts;

    Callbacks(
            @Nullable Executor executor,
            @Nullable ConnectionListener connectionListener,
            @Nullable ErrorListener errorListener,
            ReceiptBook receipts) {
        this.executor = executor != null ? executor : SHARED;
        completions = new SerialExecutor(this.executor);
        deliveries = new SerialExecutor(this.executor);
        notices = new SerialExecutor(this.executor);
        connections = connectionListener != null ? connectionListener : Callbacks::log;
        errors = errorListener != null ? errorListener : new LoggedErrors();
        this.receipts = receipts;
    }

    SerialExecutor completions() {
        return completions;
    }

    SerialExecutor deliveries() {
        return deliveries;
    }

    SerialExecutor notices() {
        return notices;
    }

    /** Returns a new ordered queue of callbacks. */
    SerialExecutor newLane() {
        return new SerialExecutor(executor);
    }

    /**
     * Returns the executor for query responses. Each response gets its own lane, because a callback on any other lane may be waiting for
     * it.
     */
    Executor answers() {
        return task -> new SerialExecutor(executor).execute(task);
    }

    ErrorListener errors() {
        return errors;
    }

    @Override
    public void onEvent(ConnectionEvent event) {
        notices.execute(() -> {
            if (event instanceof ConnectionEvent.Refused refused) {
                receipts.close(refused.error());
            }
            connections.onEvent(event);
        });
    }

    private static void log(ConnectionEvent event) {
        if (event instanceof ConnectionEvent.Refused refused) {
            LOGGER.warn(
                    "the router rejected this client permanently; it can no longer send or receive: {}",
                    refused.error().getMessage());
        } else {
            LOGGER.debug("{}", event);
        }
    }

    @Override
    public void onError(PeerLinkException error) {
        notices.execute(() -> errors.failed(error));
    }

    private static final class LoggedErrors implements ErrorListener {
        @Override
        public void handlerFailed(IncomingMessage message, Throwable error) {
            LOGGER.warn("message handler failed on {}, attempt {}", message.id(), message.attempt(), error);
        }

        @Override
        public void deliveryGap(DeliveryGap gap) {
            LoggerFactory.getLogger(DeliveryGap.class).warn("{}", gap.message());
        }

        @Override
        public void failed(PeerLinkException error) {
            LOGGER.warn("{}", error.getMessage(), error);
        }
    }
}
