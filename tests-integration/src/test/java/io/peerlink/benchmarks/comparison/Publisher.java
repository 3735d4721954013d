package io.peerlink.benchmarks.comparison;

import io.nats.client.JetStream;
import java.util.function.Consumer;

/** Publishes to a JetStream stream, and reports each acknowledgement. Thread-safe. */
@FunctionalInterface
interface Publisher {
    /** @param onOutcome receives true if the stream acknowledged the message, and false if it failed */
    void publish(String subject, byte[] body, Consumer<Boolean> onOutcome);

    /** Returns a publisher that gets one acknowledgement for each message. */
    static Publisher asynchronous(JetStream stream) {
        return (subject, body, onOutcome) -> stream.publishAsync(subject, body)
                .whenComplete((acknowledged, failure) -> onOutcome.accept(failure == null));
    }
}
