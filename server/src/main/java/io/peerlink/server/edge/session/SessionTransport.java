package io.peerlink.server.edge.session;

import com.google.protobuf.ByteString;
import io.peerlink.protocol.v1.RouterFrame;
import io.peerlink.server.edge.protocol.SharedFrame;
import java.net.SocketAddress;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * One client's frame stream, as a protocol adapter provides it to a {@link PeerStream}.
 *
 * <p>The core calls {@link #write}, {@link #close} and {@link #requestNext} from several threads, but never
 * concurrently. No method may block.
 */
public interface SessionTransport {
    /** Sends a frame. Does nothing if the client is gone. */
    void write(RouterFrame frame);

    /** Like {@link #write(RouterFrame)}. A transport whose encoding is expensive shares it. */
    default void write(SharedFrame shared) {
        write(shared.frame());
    }

    /** Ends the stream after the frames already written. Called at most once. */
    void close();

    /** Returns true if a frame would be sent without buffering. Any thread may call this. */
    boolean isWritable();

    /** Lets the adapter deliver one more frame to {@link SessionCallbacks#onFrame}. This is the inbound back-pressure. */
    void requestNext();

    /** Returns the serial executor on which the adapter delivers frames. The core handles outcomes on it too. */
    Executor executor();

    /** The client's address and port, which identify the connection; null if there is no socket. */
    @Nullable SocketAddress remoteAddress();

    /** Returns true if the client may be behind a proxy, so that a loopback address does not make it local. */
    default boolean isProxied() {
        return false;
    }

    /** Returns the SHA-256 hash of the certificate that the router presented on this connection; empty without TLS. */
    ByteString channelBinding();

    /** Returns false if the client may not expect the empty frames that hold its session during an election. Any thread may call this. */
    default boolean acceptsHeartbeats() {
        return true;
    }

    /** Returns false if the adapter itself is the client, and so cannot attach to another router. */
    default boolean isMovable() {
        return true;
    }
}
