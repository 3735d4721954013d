package io.peerlink.statemachine.store;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;

/**
 * A row key with a cached hash code, because apply looks up most rows several times. The bytes must not change. Keys sort in RocksDB's
 * order.
 */
final class RowKey implements Comparable<RowKey> {
    private static final VarHandle LONGS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    /** 2^64 over the golden ratio, as in Fibonacci hashing (Knuth, The Art of Computer Programming, 6.4). */
    private static final long SPREAD = 0x9E37_79B9_7F4A_7C15L;

    private final byte[] bytes;
    private final int hash;

    RowKey(byte[] bytes) {
        this.bytes = bytes;
        this.hash = hash(bytes);
    }

    byte[] bytes() {
        return bytes;
    }

    /** Hashes eight bytes at a time. {@link Arrays#hashCode(byte[])} processes single bytes, and keys are 20 to 100 bytes long. */
    private static int hash(byte[] bytes) {
        long hash = bytes.length;
        int at = 0;
        for (; at <= bytes.length - Long.BYTES; at += Long.BYTES) {
            hash = mix(hash, (long) LONGS.get(bytes, at));
        }
        for (; at < bytes.length; at++) {
            hash = mix(hash, bytes[at]);
        }
        return spread(hash);
    }

    /**
     * Mixes the bits, so that keys that differ only in a trailing number spread over all buckets. This is Stafford's variant 4 of the
     * MurmurHash3 finalizer, as in {@link java.util.SplittableRandom}.
     */
    private static int spread(long hash) {
        long half = (hash ^ (hash >>> 33)) * 0x62A9_D9ED_7997_05F5L;
        return (int) (((half ^ (half >>> 28)) * 0xCB24_D0A5_C88C_35B3L) >>> Integer.SIZE);
    }

    private static long mix(long hash, long next) {
        long mixed = (hash ^ next) * SPREAD;
        return mixed ^ (mixed >>> Integer.SIZE);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof RowKey key && hash == key.hash && Arrays.equals(bytes, key.bytes);
    }

    @Override
    public int hashCode() {
        return hash;
    }

    /** Comparable keys also keep a hash table fast if an attacker chooses keys with colliding hashes. */
    @Override
    public int compareTo(RowKey other) {
        return Arrays.compareUnsigned(bytes, other.bytes);
    }
}
