package io.peerlink.server.edge.protocol;

import io.peerlink.protocol.v1.RouterFrame;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/** A frame for many sessions. Each kind of transport encodes it once. Thread-safe. */
public final class SharedFrame {
    private final RouterFrame frame;
    private final Map<Class<?>, String> texts = new ConcurrentHashMap<>(2);

    public SharedFrame(RouterFrame frame) {
        this.frame = frame;
    }

    public RouterFrame frame() {
        return frame;
    }

    /** Returns the frame as text. Only the first call for each class of transport runs the encoder. */
    public String text(Class<?> transport, Function<RouterFrame, String> encoder) {
        return texts.computeIfAbsent(transport, any -> encoder.apply(frame));
    }
}
