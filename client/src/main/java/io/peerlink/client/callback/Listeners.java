package io.peerlink.client.callback;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Calls error listeners, whose failures must not stop a subscription or a worker. */
public final class Listeners {
    private static final Logger LOGGER = LoggerFactory.getLogger(Listeners.class);

    private Listeners() {}

    /** Makes the call, and logs whatever it throws. */
    public static void call(Runnable listener) {
        try {
            listener.run();
        } catch (Throwable e) {
            try {
                LOGGER.warn("an error listener threw an exception", e);
            } catch (Throwable unprintable) {
                LOGGER.warn("an error listener threw {}", e.getClass().getName());
            }
        }
    }
}
