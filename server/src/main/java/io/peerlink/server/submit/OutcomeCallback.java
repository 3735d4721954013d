package io.peerlink.server.submit;

import io.peerlink.statemachine.Outcome;
import java.util.Optional;
import java.util.concurrent.Executor;

/** Receives the result of one command exactly once, on its {@link #executor}. It must not block. */
public interface OutcomeCallback {
    /** Runs the callback on the calling thread. */
    Executor DIRECT = Runnable::run;

    /**
     * Returns the executor for the callbacks. The default is the replies thread. Listeners with the same executor are called in one task,
     * in log order. A session uses its connection's event loop, so that the outcomes of an entry are flushed together.
     */
    default Executor executor() {
        return DIRECT;
    }

    /** Called with the outcome once the command is durable on a majority of routers. */
    void onOutcome(Outcome outcome);

    /**
     * Called if this router cannot determine whether the command will be applied.
     *
     * @param leaderAddress the leader's client address, if known
     */
    void onUnknown(String reason, Optional<String> leaderAddress);
}
