package io.peerlink.server.metrics;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.peerlink.server.edge.relay.RelayObserver;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;

/** The calls and bytes that this router relays for its clients. */
final class RelayMeters implements RelayObserver {
    private final Map<CallResult, Counter> calls = new EnumMap<>(CallResult.class);
    private final Counter sent;
    private final Counter received;

    RelayMeters(MeterRegistry registry) {
        for (CallResult result : CallResult.values()) {
            calls.put(
                    result,
                    Counter.builder("peerlink.relay.calls")
                            .description(
                                    "Calls relayed to another router: answered, not_sent, interrupted, cancelled or overloaded")
                            .tag("result", result.name().toLowerCase(Locale.ROOT))
                            .register(registry));
        }
        this.sent = bytes(registry, "sent");
        this.received = bytes(registry, "received");
    }

    private static Counter bytes(MeterRegistry registry, String direction) {
        return Counter.builder("peerlink.relay.bytes")
                .description("Bytes sent to and received from other routers on behalf of this router's clients")
                .tag("direction", direction)
                .register(registry);
    }

    @Override
    public void called(CallResult result) {
        Objects.requireNonNull(calls.get(result)).increment();
    }

    @Override
    public void sent(int bytes) {
        sent.increment(bytes);
    }

    @Override
    public void received(int bytes) {
        received.increment(bytes);
    }
}
