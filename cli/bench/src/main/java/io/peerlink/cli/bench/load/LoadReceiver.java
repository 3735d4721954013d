package io.peerlink.cli.bench.load;

import io.peerlink.client.IncomingMessage;
import io.peerlink.client.PeerLinkClient;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/** A peer that receives and confirms messages. It detects duplicates and reordering. */
final class LoadReceiver implements AutoCloseable {
    private final PeerLinkClient client;
    private final LoadMeter deliveries;
    /** The next expected number of each sender. Only the handler writes it, one message at a time. */
    private final Map<String, Long> nextNumbers = new ConcurrentHashMap<>();

    private final AtomicLong delivered = new AtomicLong();
    private final AtomicLong doubled = new AtomicLong();

    LoadReceiver(PeerLinkClient client, LoadMeter deliveries) {
        this.client = client;
        this.deliveries = deliveries;
    }

    void subscribe() {
        client.subscribe(this::onMessage);
    }

    /** Subscribes, and runs {@code received} after each message is counted. */
    void subscribe(Runnable received) {
        client.subscribe(message -> {
            onMessage(message);
            received.run();
        });
    }

    private void onMessage(IncomingMessage message) {
        LoadBody body = LoadBody.of(message.body());
        deliveries.add(body.dueNanos());
        delivered.incrementAndGet();
        long expected = nextNumbers.getOrDefault(message.from(), 0L);
        if (body.number() < expected) {
            doubled.incrementAndGet();
        } else {
            nextNumbers.put(message.from(), body.number() + 1);
        }
    }

    long delivered() {
        return delivered.get();
    }

    /** Returns the number of duplicate or reordered messages. */
    long doubled() {
        return doubled.get();
    }

    /** Waits until every received message is confirmed. */
    boolean drain(Duration limit) {
        return client.drain(limit);
    }

    PeerLinkClient client() {
        return client;
    }

    @Override
    public void close() {
        client.close();
    }
}
