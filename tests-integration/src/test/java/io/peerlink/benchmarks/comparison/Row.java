package io.peerlink.benchmarks.comparison;

import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The rows of the comparison, in the order in which they run. */
enum Row {
    START("Start to first acknowledged send", "s", null),
    COLD("Sends in the first 15 s after a start", "/s", Load.rate("send")),
    PACED("Send to receive at 2,000/s, p99", "ms", new Load("deliver", List.of("--rate", "2000"), "p99_us")),
    LONE("One send at a time, p50", "ms", new Load("latency", List.of(), "p50_us")),
    CONNECTIONS(
            "64 connections, one send in flight each",
            "/s",
            Load.rate("send", "--senders", "64", "--in-flight", "1", "--own-connections")),
    WARM("Sends, 1,000 in flight", "/s", Load.rate("send")),
    DELIVERED("Delivered and confirmed", "/s", Load.rate("deliver", "--own-connections")),
    JOBS("Jobs confirmed by 8 workers", "/s", Load.rate("queue")),
    LARGE("Sends of 1 KiB, 1,000 in flight", "/s", Load.rate("send", "--size", "1024")),
    FAILOVER("Gap when the leader is killed", "s", null),
    MESH("Mesh of 100 peers, trimming", "/s", Load.rate("mesh")),
    MESH_PACED("Mesh at 1,000/s, trimming, p99", "ms", new Load("mesh", List.of("--rate", "1000"), "p99_us")),
    /** Unconfirmed messages are never trimmed, but every pass over the history examines their conversations. */
    SCATTER("Scatter to 2,000 offline peers, trimming", "/s", Load.rate("scatter"));

    private static final int COLD_SECONDS = 15;

    final String title;
    final String unit;

    @SuppressWarnings("ImmutableEnumChecker") // A Load holds an immutable list.
    private final @Nullable Load load;

    Row(String title, String unit, @Nullable Load load) {
        this.title = title;
        this.unit = unit;
        this.load = load;
    }

    /** Returns the row's workload. {@link #START} and {@link #FAILOVER} have none. */
    Load load() {
        return Objects.requireNonNull(load, title);
    }

    /** Returns true if the row needs a cluster that keeps its history for only {@link Contender#SHORT_HISTORY_SECONDS}. */
    boolean trims() {
        return compareTo(FAILOVER) > 0;
    }

    /** The mesh needs longer, because its generator has much code to compile, and trimming starts only after the retention. */
    int warmUpSeconds(int usual) {
        if (this == COLD) {
            return 0;
        }
        return load().workload().equals("mesh") ? usual + Contender.SHORT_HISTORY_SECONDS : usual;
    }

    int seconds(int usual) {
        return this == COLD ? COLD_SECONDS : usual;
    }

    boolean higherIsBetter() {
        return unit.equals("/s");
    }

    String format(double value) {
        return higherIsBetter()
                ? String.format(Locale.ROOT, "%,.0f/s", value)
                : String.format(Locale.ROOT, value < 10 ? "%.2f %s" : "%.0f %s", value, unit);
    }
}
