package io.peerlink.statemachine;

/** The router's memory, which the start script passes on from {@code PEERLINK_MEMORY}. Cache sizes never affect the replicated state. */
public final class MemoryBudget {
    private static final long DEFAULT_MIB = 1536;
    private static final long MIB = Math.max(DEFAULT_MIB, Long.getLong("peerlink.memory.mib", DEFAULT_MIB));

    private MemoryBudget() {}

    /** Scales a size that suits the default memory to this router's memory. */
    public static long scale(long size) {
        return size * MIB / DEFAULT_MIB;
    }
}
