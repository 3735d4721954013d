package io.peerlink.cli.bench.load;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;

/** A peer that sends the load. Thread-safe. */
final class LoadSender implements AutoCloseable {
    private final SendChannel channel;
    private final int size;
    private final LoadMeter acknowledgements;
    private final AtomicLong acknowledged = new AtomicLong();
    private final AtomicLong errors = new AtomicLong();
    private final AtomicLong unsettled = new AtomicLong();
    private long number;
    private volatile boolean stopped;

    LoadSender(SendChannel channel, int size, LoadMeter acknowledgements) {
        this.channel = channel;
        this.size = size;
        this.acknowledgements = acknowledgements;
    }

    /** Keeps this many sends in flight until {@link #stop}. */
    void keepInFlight(int sends) {
        for (int i = 0; i < sends; i++) {
            next();
        }
    }

    private void next() {
        if (!stopped) {
            send(System.nanoTime()).whenComplete((receipt, failure) -> next());
        }
    }

    /**
     * Sends one message. Its latency counts from the scheduled time.
     *
     * @return a future that completes with the outcome, and never fails
     */
    CompletableFuture<Boolean> send(long dueNanos) {
        unsettled.incrementAndGet();
        return submit(dueNanos).handle((receipt, failure) -> {
            if (failure == null) {
                acknowledged.incrementAndGet();
                acknowledgements.add(dueNanos);
            } else {
                errors.incrementAndGet();
                stopped = true;
            }
            unsettled.decrementAndGet();
            return failure == null;
        });
    }

    /** Synchronized so that messages are sent in the order of their numbers. */
    private synchronized CompletableFuture<?> submit(long dueNanos) {
        return channel.send(new LoadBody(number++, dueNanos).bytes(size));
    }

    void stop() {
        stopped = true;
    }

    long acknowledged() {
        return acknowledged.get();
    }

    long errors() {
        return errors.get();
    }

    long unsettled() {
        return unsettled.get();
    }

    @Override
    public void close() {
        channel.close();
    }
}
