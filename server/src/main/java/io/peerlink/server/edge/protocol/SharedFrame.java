package io.peerlink.server.edge.protocol;

import io.peerlink.protocol.v1.RouterFrame;
import io.peerlink.protocol.v1.Signal;
import io.peerlink.statemachine.BodyLimit;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/** A frame for many sessions. Each kind of transport encodes it once. Thread-safe. */
public final class SharedFrame {
    private final RouterFrame frame;
    private final Map<Class<?>, String> texts = new ConcurrentHashMap<>(2);
    private final Map<BodyLimit, SharedFrame> limited = new ConcurrentHashMap<>(2);

    public SharedFrame(RouterFrame frame) {
        this.frame = frame;
    }

    public RouterFrame frame() {
        return frame;
    }

    /** Returns the frame as text. Only the first call for each class of transport runs the encoder. */
    public String text(Class<?> transport, Function<RouterFrame, String> encoder) {
        return texts.computeIfAbsent(transport, _ -> encoder.apply(frame));
    }

    /** Returns the frame without the bodies that the limit omits. Sessions with the same limit share the result. */
    public SharedFrame within(BodyLimit limit) {
        Signal signal = frame.getSignal();
        // No body is larger than its signal, unless it was cut.
        boolean mayOmit = signal.getUpdated().getBrief() || signal.getSerializedSize() > limit.bytesMax();
        if (!(signal.hasPosted() || signal.hasSent() || signal.hasUpdated()) || !mayOmit) {
            return this;
        }
        return limited.computeIfAbsent(limit, _ -> {
            Signal rest = BodyLimits.apply(limit, signal);
            return rest.equals(signal)
                    ? this
                    : new SharedFrame(frame.toBuilder().setSignal(rest).build());
        });
    }
}
