package io.peerlink.integration.soak.load;

import java.time.Duration;

/** Lets time pass, where the load needs a timer of the routers to fire. */
public final class Pause {
    private Pause() {}

    public static void of(Duration time) {
        try {
            Thread.sleep(Math.max(0, time.toMillis()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }
}
