package io.peerlink.client.session;

import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/**
 * Records the last failure of each endpoint, so that a "no leader" error can say why. Thread-safe. Keeps at most
 * {@value #ADDRESSES_MAX} addresses.
 */
final class EndpointErrors {
    private static final int ADDRESSES_MAX = 64;
    /** A search retries more often than this. An older failure is shown with its age. */
    private static final long RECENT_SECONDS = 5;

    private final Map<String, Failure> last = new ConcurrentSkipListMap<>();
    private final LongSupplier nanoTime;

    private record Failure(String description, long nanos) {}

    EndpointErrors(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    void record(String address, String description) {
        if (last.size() < ADDRESSES_MAX || last.containsKey(address)) {
            last.put(address, new Failure(description, nanoTime.getAsLong()));
        }
    }

    /** Formats all failures for an error message. */
    String text() {
        return last.isEmpty()
                ? "no server has responded yet"
                : last.entrySet().stream()
                        .map(entry -> entry.getKey() + ": " + text(entry.getValue()))
                        .collect(Collectors.joining("; "));
    }

    private String text(Failure failure) {
        long seconds = TimeUnit.NANOSECONDS.toSeconds(nanoTime.getAsLong() - failure.nanos());
        return failure.description() + (seconds > RECENT_SECONDS ? " (" + seconds + " s ago)" : "");
    }
}
