package io.peerlink.statemachine.store;

/**
 * The calls that reached RocksDB since the database was opened, from all threads. Reads that a cache or the write buffer served are not
 * counted.
 *
 * @param seeks the iterators that were opened
 */
public record StoreOperations(long gets, long seeks, long puts, long deletes) {
    public static final StoreOperations NONE = new StoreOperations(0, 0, 0, 0);

    public StoreOperations plus(StoreOperations other) {
        return new StoreOperations(gets + other.gets, seeks + other.seeks, puts + other.puts, deletes + other.deletes);
    }

    public StoreOperations minus(StoreOperations other) {
        return new StoreOperations(gets - other.gets, seeks - other.seeks, puts - other.puts, deletes - other.deletes);
    }
}
