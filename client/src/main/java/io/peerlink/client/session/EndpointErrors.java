package io.peerlink.client.session;

import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/**
 * What each router last said or did instead of leading, for whoever must find out why there is no leader. Thread-safe. Bound:
 * {@value #ADDRESSES_MAX} addresses.
 */
final class EndpointErrors {
    private static final int ADDRESSES_MAX = 64;
    /** A search asks more often than that; what is older tells that a router no longer answers, or that nobody asks it. */
    private static final long RECENT_SECONDS = 5;

    private final Map<String, Setback> last = new ConcurrentSkipListMap<>();
    private final LongSupplier nanoTime;

    private record Setback(String what, long nanos) {}

    /**
     * @param nanoTime as {@link System#nanoTime}
     */
    EndpointErrors(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    void note(String address, String what) {
        if (last.size() < ADDRESSES_MAX || last.containsKey(address)) {
            last.put(address, new Setback(what, nanoTime.getAsLong()));
        }
    }

    /** For people. */
    String text() {
        return last.isEmpty()
                ? "no server has responded yet"
                : last.entrySet().stream()
                        .map(entry -> entry.getKey() + ": " + text(entry.getValue()))
                        .collect(Collectors.joining("; "));
    }

    private String text(Setback setback) {
        long seconds = TimeUnit.NANOSECONDS.toSeconds(nanoTime.getAsLong() - setback.nanos());
        return setback.what() + (seconds > RECENT_SECONDS ? " (" + seconds + " s ago)" : "");
    }
}
