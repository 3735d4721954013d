package io.peerlink.benchmarks.comparison;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;

/** A cluster of three servers on loopback that the comparison measures. Not thread-safe. */
interface Contender extends AutoCloseable {
    int SHORT_HISTORY_SECONDS = 10;

    /** Creates a cluster in a directory. If {@code trims}, it keeps its history for {@link #SHORT_HISTORY_SECONDS}. */
    @FunctionalInterface
    interface Factory {
        Contender create(Path directory, boolean trims);
    }

    /** Starts the servers, and returns without waiting for them. */
    void start() throws IOException;

    /** Sends one message and returns when it is acknowledged. It retries through a start or a failover. */
    void send() throws InterruptedException;

    /** Returns the ways in which this system can run a load, by name. The best one counts. The usual way has an empty name. */
    default Map<String, Load> modes(Load load) {
        return Map.of("", load);
    }

    /** Returns a load generator that prints its results as JSON on its last line, with the field names of {@code peerlink bench}. */
    ProcessBuilder generator(Load load, int warmUpSeconds, int seconds);

    /** The process of the server that commits the messages of {@link #send}. */
    ProcessHandle leader();

    /** Kills the servers and deletes their data. */
    @Override
    void close();
}
