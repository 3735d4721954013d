package io.peerlink.integration.soak;

import java.util.Comparator;

/** A kind of quantity that the soak test samples on each router. */
enum Gauge {
    /** Bytes that survive a full collection. */
    HEAP("live heap", 3 << 20),
    /** Live instances of one class of the server. They reveal a leak long before the heap's total does. */
    OBJECTS("objects of", 30),
    /** Resident anonymous memory outside the heap, without the JIT compiler's code cache. */
    NATIVE("native memory", 16 << 20),
    THREADS("threads", 8),
    DESCRIPTORS("descriptors", 30),
    METRIC_SERIES("metric series", 100),
    /** Rows of one table, or tasks of one type. */
    ROWS("rows in", 100),
    /** Bytes in the data directory. Hard links to one file count once. */
    DISK("disk", 6 << 20),
    FILES("files", 200);

    private final String label;
    private final long noise;

    Gauge(String label, long noise) {
        this.label = label;
        this.noise = noise;
    }

    /** Returns the growth that a run tolerates, whatever its length. */
    long noise() {
        return noise;
    }

    /** The gauge's only series. */
    Series series() {
        return new Series(this, "");
    }

    Series of(String subject) {
        return new Series(this, subject);
    }

    /** @param subject the class or the table, or empty */
    record Series(Gauge gauge, String subject) implements Comparable<Series> {
        @Override
        public int compareTo(Series other) {
            return Comparator.comparing(Series::gauge)
                    .thenComparing(Series::subject)
                    .compare(this, other);
        }

        @Override
        public String toString() {
            return (gauge.label + " " + subject).strip();
        }
    }
}
