package io.peerlink.server.edge.session;

import io.peerlink.protocol.v1.Error;
import io.peerlink.protocol.v1.GoingAway;
import io.peerlink.protocol.v1.Outcomes;
import io.peerlink.protocol.v1.Ping;
import io.peerlink.protocol.v1.Pong;
import io.peerlink.protocol.v1.RouterFrame;
import io.peerlink.server.edge.protocol.SharedFrame;
import java.util.Optional;
import java.util.concurrent.Executor;

/**
 * Serializes access to one {@link SessionTransport}.
 *
 * <p>Outcomes, deliveries and errors come from different threads. The lock is held only while a frame is handed to the
 * transport, which never blocks.
 */
final class FrameWriter {
    private final SessionTransport transport;
    private boolean ended;
    private boolean readPending;

    FrameWriter(SessionTransport transport) {
        this.transport = transport;
    }

    /** Frames written by one task on this executor are flushed together. */
    Executor eventLoop() {
        return transport.executor();
    }

    /** Sends a frame, unless the stream has ended. */
    synchronized void write(RouterFrame frame) {
        if (!ended) {
            transport.write(frame);
        }
    }

    synchronized void write(SharedFrame frame) {
        if (!ended) {
            transport.write(frame);
        }
    }

    /** Sends an empty {@code Outcomes} frame, which every client counts as progress. */
    void heartbeat() {
        write(RouterFrame.newBuilder()
                .setOutcomes(Outcomes.getDefaultInstance())
                .build());
    }

    void pong(Ping ping, int idlePingMs) {
        write(RouterFrame.newBuilder()
                .setPong(Pong.newBuilder().setNonce(ping.getNonce()).setIdlePingMs(idlePingMs))
                .build());
    }

    /** Asks the client to reconnect, to the leader if one is known, and ends the stream. */
    synchronized void goAway(String reason, Optional<String> leaderAddress) {
        write(RouterFrame.newBuilder()
                .setGoingAway(GoingAway.newBuilder().setReason(reason).setLeaderAddress(leaderAddress.orElse("")))
                .build());
        end();
    }

    /** Sends an error and ends the stream. */
    synchronized void end(Error error) {
        write(RouterFrame.newBuilder().setError(error).build());
        end();
    }

    /** Ends the stream. Idempotent. */
    synchronized void end() {
        if (!ended) {
            ended = true;
            transport.close();
        }
    }

    /**
     * Requests the next frame once the transport is writable. A client that does not read its responses is not read
     * from, so responses cannot pile up.
     */
    synchronized void requestNext() {
        if (transport.isWritable()) {
            transport.requestNext();
        } else {
            readPending = true;
        }
    }

    synchronized void onWritable() {
        if (readPending) {
            readPending = false;
            transport.requestNext();
        }
    }

    boolean isWritable() {
        return transport.isWritable();
    }

    boolean acceptsHeartbeats() {
        return transport.acceptsHeartbeats();
    }
}
