package io.peerlink.cli.bench.load;

import java.time.Duration;

/**
 * The parameters of a load run.
 *
 * @param shape the traffic pattern
 * @param senders the number of sending sessions
 * @param receivers the number of receiving peers; a direct sender uses one, and a group contains all
 * @param idle additional peers that are connected but idle
 * @param away additional group members that are offline
 * @param ownConnections true if each client has a dedicated connection
 * @param inFlight the sends in flight per sender; ignored at a fixed rate
 * @param size the body size in bytes
 * @param rate total sends per second; 0 means limited only by {@code inFlight}
 * @param warmUp the duration of the warm-up
 * @param time the duration of the measurement
 * @param via how the clients reach the cluster
 */
record Workload(
        Shape shape,
        int senders,
        int receivers,
        int idle,
        int away,
        boolean ownConnections,
        int inFlight,
        int size,
        int rate,
        Duration warmUp,
        Duration time,
        Via via) {
    /** The traffic pattern and the event that is timed. */
    enum Shape {
        /** Direct messages, timed until the acknowledgement. Receivers subscribe after the run. */
        SEND,
        /** Like SEND, with defaults for measuring latency. */
        LATENCY,
        /** Direct messages, timed until delivery. The receiver confirms each one. */
        DELIVER,
        /** Messages to one group, timed until delivery to each member. Members confirm each one. */
        FANOUT;

        /** Whether receivers read while the load runs. */
        boolean receivesDuringRun() {
            return this == DELIVER || this == FANOUT;
        }
    }
}
