package io.peerlink.cli.bench.user;

/**
 * Decides when to ping, and when a silent stream is dead, like the JavaScript client's {@code liveness.js}. It counts intervals and reads
 * no clock, so that a busy load generator does not take a router for frozen.
 */
final class Liveness {
    static final int INTERVAL_MS = 1_000;

    private static final int SILENCE_TIMEOUT_MS = 5_000;
    private static final int BUSY_PING_INTERVAL_MS = 20_000;
    private static final int IDLE_PING_INTERVAL_MAX_MS = 40_000;
    private static final int FACTOR_MAX = 64;
    private static final int PROMPT_INTERVALS_PER_HALVING = 60;

    enum Action {
        WAIT,
        PING,
        DEAD
    }

    private int factor = 1;
    private int silentMs;
    private int promptIntervals;
    private long sincePingMs;
    private boolean busy;
    private boolean awaitsPong;

    void heard(boolean pong) {
        silentMs = 0;
        awaitsPong = false;
        busy |= !pong;
    }

    /**
     * Advances by one interval.
     *
     * @param idlePingMs the router's ping interval for idle clients; 0 if it has none, or if a request awaits its outcome
     */
    Action tick(long idlePingMs) {
        promptIntervals = silentMs > INTERVAL_MS ? 0 : promptIntervals + 1;
        if (promptIntervals == PROMPT_INTERVALS_PER_HALVING) {
            promptIntervals = 0;
            factor = Math.max(1, factor / 2);
        }
        if (silentMs >= SILENCE_TIMEOUT_MS * factor) {
            factor = Math.min(FACTOR_MAX, factor * 2);
            return Action.DEAD;
        }
        sincePingMs += INTERVAL_MS;
        boolean resting = !awaitsPong && sincePingMs < Math.min(idlePingMs, IDLE_PING_INTERVAL_MAX_MS);
        if (!resting) {
            silentMs += INTERVAL_MS;
        }
        boolean skip = resting || (busy && sincePingMs < BUSY_PING_INTERVAL_MS);
        busy = false;
        if (skip) {
            return Action.WAIT;
        }
        sincePingMs = 0;
        awaitsPong = true;
        return Action.PING;
    }
}
