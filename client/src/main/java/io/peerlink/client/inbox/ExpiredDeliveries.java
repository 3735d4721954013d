package io.peerlink.client.inbox;

import io.peerlink.protocol.v1.InboxRange;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Detects prefetched messages whose time to live has passed, and asks the routers to end them as EXPIRED.
 *
 * <p>A skipped message may be confirmed only after that request succeeded; otherwise its sender could see DELIVERED. One request is in
 * flight at a time. The time is the leader's last reported clock plus the elapsed monotonic time, so the local wall clock does not matter.
 * Guarded by itself; the inbox's credit bounds the entries.
 */
final class ExpiredDeliveries {
    /** See {@code ExpireDeliveries} in the protocol. */
    private static final int ENTRIES_PER_REQUEST_MAX = 1_000;

    private static final Duration RETRY = Duration.ofMillis(200);

    private record Clock(long leaderMs, long atNanos) {}

    private final InboxHost host;
    private final Consumer<InboxEntry> confirm;
    private final ArrayDeque<InboxEntry> skipped = new ArrayDeque<>();
    private volatile Clock clock = new Clock(0, 0);
    private volatile int outstanding;
    private boolean inFlight;
    private CompletableFuture<Void> nextBatch = new CompletableFuture<>();
    private CompletableFuture<Void> newestBatch = CompletableFuture.completedFuture(null);

    /** @param confirm receives each skipped entry once the routers have marked it EXPIRED */
    ExpiredDeliveries(InboxHost host, Consumer<InboxEntry> confirm) {
        this.host = host;
        this.confirm = confirm;
    }

    /** Records {@code Deliveries.clock_ms}, which is 0 while the routers do not support the expiry request. */
    void noteClock(long leaderMs) {
        if (leaderMs != 0) {
            clock = new Clock(leaderMs, host.nanoTime());
        }
    }

    boolean isOverdue(InboxEntry entry) {
        Clock known = clock;
        long expiresAtMs = entry.messages().getExpiresAtMs();
        return known.leaderMs() != 0
                && expiresAtMs != 0
                && expiresAtMs <= known.leaderMs() + TimeUnit.NANOSECONDS.toMillis(host.nanoTime() - known.atNanos());
    }

    /** Returns true if the routers have ended every skipped message. */
    boolean isEmpty() {
        return outstanding == 0;
    }

    /** Completes when the messages skipped so far are confirmed. */
    synchronized CompletableFuture<Void> settled() {
        return newestBatch;
    }

    void skip(InboxEntry entry) {
        synchronized (this) {
            skipped.add(entry);
            outstanding = outstanding + 1;
            newestBatch = nextBatch;
            if (inFlight) {
                return;
            }
            inFlight = true;
        }
        startBatch();
    }

    private void startBatch() {
        List<InboxEntry> batch;
        CompletableFuture<Void> done;
        synchronized (this) {
            inFlight = !skipped.isEmpty();
            if (!inFlight) {
                return;
            }
            batch = List.copyOf(skipped);
            skipped.clear();
            done = nextBatch;
            nextBatch = new CompletableFuture<>();
        }
        request(batch, done);
    }

    private void request(List<InboxEntry> batch, CompletableFuture<Void> done) {
        List<InboxEntry> part = batch.subList(0, Math.min(batch.size(), ENTRIES_PER_REQUEST_MAX));
        host.expire(ranges(part)).whenComplete((nothing, failure) -> {
            if (failure != null) {
                host.after(RETRY, () -> request(batch, done));
                return;
            }
            part.forEach(confirm);
            synchronized (this) {
                outstanding = outstanding - part.size();
            }
            if (part.size() < batch.size()) {
                request(batch.subList(part.size(), batch.size()), done);
            } else {
                done.complete(null);
                startBatch();
            }
        });
    }

    private static List<InboxRange> ranges(List<InboxEntry> entries) {
        List<InboxRange> ranges = new ArrayList<>();
        for (InboxEntry entry : entries) {
            int newest = ranges.size() - 1;
            boolean adjacent = newest >= 0 && ranges.get(newest).getLast() + 1 == entry.sequence();
            long first = adjacent ? ranges.remove(newest).getFirst() : entry.sequence();
            ranges.add(InboxRange.newBuilder()
                    .setFirst(first)
                    .setLast(entry.sequence())
                    .build());
        }
        return ranges;
    }
}
