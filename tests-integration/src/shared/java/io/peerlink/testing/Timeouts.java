package io.peerlink.testing;

import java.time.Duration;

/**
 * How long the tests of every module wait for something that must happen. {@code -Dpeerlink.patience=3} triples both limits, for a slow
 * machine. A test that asserts promptness states its own limit instead.
 */
public final class Timeouts {
    private static final double FACTOR = factor(System.getProperty("peerlink.patience", "1"));

    /** The limit of one step, such as a call, an election or a command. It is also Awaitility's default. */
    public static final Duration PATIENCE = scaled(Duration.ofMinutes(1));

    /** The limit of a whole job, such as a test suite in another language or a large transfer. */
    public static final Duration LONG_PATIENCE = scaled(Duration.ofMinutes(5));

    private Timeouts() {}

    private static double factor(String text) {
        if (!text.matches("[0-9]+(\\.[0-9]+)?") || Double.parseDouble(text) == 0) {
            throw new IllegalArgumentException("peerlink.patience must be a positive number, not " + text);
        }
        return Double.parseDouble(text);
    }

    private static Duration scaled(Duration usual) {
        return Duration.ofMillis(Math.round(usual.toMillis() * FACTOR));
    }
}
