package io.peerlink.statemachine.store;

import java.lang.reflect.Constructor;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.CompactRangeOptions;
import org.rocksdb.CompactRangeOptions.BottommostLevelCompaction;
import org.rocksdb.MutableDBOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/**
 * Replaces RocksDB's MANIFEST with one that lists only the live files. A MANIFEST keeps the first and the last key of every file that it
 * has listed, and a key can be a peer's text, such as a tag or a part of its display name.
 */
final class ManifestRewrite {
    /** RocksDB's default for the growth of a MANIFEST beyond its compacted size. */
    private static final int GROWTH_PERCENT = 500;

    private ManifestRewrite() {}

    /**
     * RocksDB has no call for this. It starts a new MANIFEST at the first change after the old one has reached its limit.
     *
     * @param small a table that has a row, and that is cheap to compact
     */
    static void run(RocksDB db, ColumnFamilyHandle small) throws RocksDBException {
        db.setDBOptions(limits(1, 0));
        try (CompactRangeOptions change =
                new CompactRangeOptions().setBottommostLevelCompaction(BottommostLevelCompaction.kForce)) {
            db.compactRange(small, null, null, change);
        } finally {
            db.setDBOptions(limits(RocksSettings.MANIFEST_BYTES_MAX, GROWTH_PERCENT));
        }
    }

    /** RocksDB can change both options while it runs, but the Java builder does not know them. */
    private static MutableDBOptions limits(long bytes, int growthPercent) {
        try {
            Constructor<MutableDBOptions> options =
                    MutableDBOptions.class.getDeclaredConstructor(String[].class, String[].class);
            options.setAccessible(true);
            return options.newInstance(
                    new String[] {"max_manifest_file_size", "max_manifest_space_amp_pct"},
                    new String[] {Long.toString(bytes), Integer.toString(growthPercent)});
        } catch (ReflectiveOperationException e) {
            throw new StoreException("this version of RocksDB cannot change the limit of its MANIFEST", e);
        }
    }
}
