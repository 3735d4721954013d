package io.peerlink.server;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.lang.management.MemoryUsage;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * Runs a full garbage collection while the router is idle, if the heap has grown enough since the last one.
 *
 * <p>Otherwise the collection would happen under load and pause the router for about 100 ms. JEP 346 applies the same
 * idea to G1.
 *
 * <p>The router is idle when it applies nothing but the leader's tick. The tick must have just arrived, which shows
 * that a leader has a majority and that nothing waits for a disk or an election. Queries do not count as load.
 *
 * <p>Call {@link #run} every {@value #PERIOD_MS} ms, from one thread at a time.
 */
final class IdleGcTrigger implements Runnable {
    static final long PERIOD_MS = 100;
    /** After a takeover most clients are back before. */
    private static final int IDLE_PERIODS = 5;

    private static final long GROWTH_MIN = 8L << 20;
    /** With more alive a collection might take so long that the others elect a leader. */
    private static final long LIVE_BYTES_MAX = 128L << 20;

    private final LongSupplier commands;
    private final BooleanSupplier worthwhile;
    private final Runnable collection;
    private long seen;
    private int idlePeriods;

    /** Of this process. */
    static IdleGcTrigger of(LongSupplier commands) {
        return new IdleGcTrigger(commands, IdleGcTrigger::hasGrown, System::gc);
    }

    /**
     * @param commands how many were applied so far
     * @param worthwhile asked in a pause
     */
    IdleGcTrigger(LongSupplier commands, BooleanSupplier worthwhile, Runnable collection) {
        this.commands = commands;
        this.worthwhile = worthwhile;
        this.collection = collection;
    }

    @Override
    public void run() {
        long now = commands.getAsLong();
        long applied = now - seen;
        seen = now;
        idlePeriods = applied <= 1 ? idlePeriods + 1 : 0;
        if (idlePeriods > IDLE_PERIODS && applied == 1 && worthwhile.getAsBoolean()) {
            collection.run();
        }
    }

    /** By half of what was alive then: the more is alive, the longer it takes. Not before the JVM has found a first one necessary. */
    private static boolean hasGrown() {
        for (MemoryPoolMXBean pool : ManagementFactory.getMemoryPoolMXBeans()) {
            MemoryUsage collected = pool.getCollectionUsage();
            // Of the heap's pools only that of the old can have a threshold.
            if (pool.getType() == MemoryType.HEAP && pool.isUsageThresholdSupported() && collected != null) {
                long liveBytes = collected.getUsed();
                return liveBytes > 0
                        && liveBytes <= LIVE_BYTES_MAX
                        && pool.getUsage().getUsed() - liveBytes > Math.max(GROWTH_MIN, liveBytes / 2);
            }
        }
        return false;
    }
}
