package io.peerlink.statemachine;

/**
 * The router's memory: the total that the start script passes on from {@code PEERLINK_MEMORY} or the memory limit, and the heap. The sizes of
 * caches and queues never affect the replicated state.
 */
public final class MemoryBudget {
    private static final long DEFAULT_MIB = 1536;
    private static final long MIB = Long.getLong("peerlink.memory.mib", DEFAULT_MIB);
    private static final long HEAP_MIB = Runtime.getRuntime().maxMemory() >> 20;

    /** The direct memory that the start script gives to the client ports. Not positive if they have no part of their own. */
    private static final long CLIENT_BUFFER_BYTES = Long.getLong("io.netty.maxDirectMemory", 0);

    /** The heap in which caches and queues have their full size: {@code -Xmx256m} without a survivor space. */
    private static final long FULL_HEAP_MIB = 224;

    /** The heap that a router needs for everything else, including the young generation. */
    private static final long BASE_HEAP_MIB = 64;

    /** A queue of 64 MiB must still hold several of the largest messages. */
    private static final int SHRINK_FACTOR_MAX = 8;

    private MemoryBudget() {}

    /** Scales a size that suits the default memory to this router's memory. */
    public static long scale(long size) {
        return size * MIB / DEFAULT_MIB;
    }

    /** Like {@link #scale}, for a buffer that gains nothing from more than its usual size. */
    public static long shrink(long usual) {
        return Math.min(usual, scale(usual));
    }

    /** Like {@link #scale}, for a cache in the heap. */
    public static long scaleInHeap(long size) {
        return fit(scale(size), size, HEAP_MIB);
    }

    /** Returns the size of a queue in the heap, which is smaller than usual in a small heap. */
    public static long fit(long usual) {
        return fit(usual, usual, HEAP_MIB);
    }

    /** Like {@link #fit(long)}, for a configured size. A size that already fits stays as it is. */
    public static long fit(long wanted, long usual) {
        return fit(wanted, usual, HEAP_MIB);
    }

    /** Caps a limit on the client ports' buffers, so that it applies before their direct memory runs out. */
    public static long fitInClientBuffers(long wanted) {
        return CLIENT_BUFFER_BYTES > 0 ? Math.min(wanted, CLIENT_BUFFER_BYTES / 4 * 3) : wanted;
    }

    static long fit(long wanted, long usual, long heapMib) {
        if (heapMib >= FULL_HEAP_MIB) {
            return wanted;
        }
        long share = usual * (heapMib - BASE_HEAP_MIB) / (FULL_HEAP_MIB - BASE_HEAP_MIB);
        return Math.min(wanted, Math.max(share, usual / SHRINK_FACTOR_MAX));
    }
}
