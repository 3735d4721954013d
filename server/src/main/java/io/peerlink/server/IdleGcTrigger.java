package io.peerlink.server;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.lang.management.MemoryUsage;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * Collects the whole heap in a pause of the load, if much has come to it since the last time: else that is done while messages
 * wait, and stops the router for a tenth of a second. (JEP 346 has the idea for G1.)
 *
 * <p>A pause is when nothing is applied but the leader's tick. That one must have come just now: then there is a leader, a majority
 * answers it, and nobody waits for a disk or for an election. Who only asks (history, states) is not looked at.
 *
 * <p>{@link #run} is to be called each {@value #PERIOD_MS} ms, by one thread at a time.
 */
final class IdleGcTrigger implements Runnable {
    static final long PERIOD_MS = 100;
    /** After a takeover most clients are back before. */
    private static final int QUIET_PERIODS = 5;

    private static final long GROWTH_MIN = 8L << 20;
    /** With more alive a collection might take so long that the others elect a leader. */
    private static final long ALIVE_MAX = 128L << 20;

    private final LongSupplier commands;
    private final BooleanSupplier worthwhile;
    private final Runnable collection;
    private long seen;
    private int quiet;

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
        quiet = applied <= 1 ? quiet + 1 : 0;
        if (quiet > QUIET_PERIODS && applied == 1 && worthwhile.getAsBoolean()) {
            collection.run();
        }
    }

    /** By half of what was alive then: the more is alive, the longer it takes. Not before the JVM has found a first one necessary. */
    private static boolean hasGrown() {
        for (MemoryPoolMXBean pool : ManagementFactory.getMemoryPoolMXBeans()) {
            MemoryUsage collected = pool.getCollectionUsage();
            // Of the heap's pools only that of the old can have a threshold.
            if (pool.getType() == MemoryType.HEAP && pool.isUsageThresholdSupported() && collected != null) {
                long alive = collected.getUsed();
                return alive > 0
                        && alive <= ALIVE_MAX
                        && pool.getUsage().getUsed() - alive > Math.max(GROWTH_MIN, alive / 2);
            }
        }
        return false;
    }
}
