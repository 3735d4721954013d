package io.peerlink.client.session;

import java.time.Duration;

/**
 * Computes how long a leader search waits for each step of a handshake.
 *
 * <p>After a failover, thousands of clients attach at once, and a router can take seconds to respond. A client that gives up then wastes
 * the router's work and adds a connection and a signature to its backlog. The timeouts therefore grow with the delay that the client has
 * observed. They keep their base values for a router that responded promptly. Immutable.
 */
final class HandshakeTimeouts {
    private static final long CHALLENGE_NANOS_MIN = 2_000_000_000L;
    private static final long ATTACH_NANOS_MIN = 3_000_000_000L;

    /** A connect that began during a partition retransmits its SYN with growing backoff, so a new connection is eventually faster. */
    private static final int DOUBLINGS_MAX = 2;

    /** An Attach needs a signature check and a commit, so it takes longer than a Hello on a busy router. */
    private static final int ATTACH_TO_HELLO_RATIO = 4;

    private final long ackNanos;
    private final long connectNanos;

    HandshakeTimeouts(Duration ackTimeout, Duration connectTimeout) {
        this.ackNanos = ackTimeout.toNanos();
        this.connectNanos = connectTimeout.toNanos();
    }

    /** Returns the timeout for connecting and receiving the Challenge, after {@code failures} failed attempts at the same address. */
    long challengeNanos(int failures) {
        return Math.min(connectNanos, Math.max(ackNanos, CHALLENGE_NANOS_MIN) << Math.min(failures, DOUBLINGS_MAX));
    }

    /** Returns how long an Attach may be pending before the search contacts other routers, given how long the Challenge took. */
    long slowAttachNanos(long challengeDelayNanos) {
        return Math.max(ackNanos / 2, ATTACH_TO_HELLO_RATIO * challengeDelayNanos);
    }

    /** Returns the timeout for the response to an Attach, given how long the Challenge took. */
    long attachNanos(long challengeDelayNanos) {
        return Math.max(Math.max(2 * ackNanos, ATTACH_NANOS_MIN), 2 * slowAttachNanos(challengeDelayNanos));
    }
}
