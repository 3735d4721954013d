package io.peerlink.statemachine.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rocksdb.FlushOptions;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

@Tag("extended")
final class BlobFilesTest {
    private static final long MOVED_BYTES_MAX = 4 << 20;
    private static final int ROW_BYTES = 10_000;

    @TempDir
    private Path directory;

    private int rows;

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aCompactionStaysWithinItsBoundIfTheFilesDifferInSize(boolean largeFilesFirst) throws RocksDBException {
        try (Options options = new Options()
                        .setCreateIfMissing(true)
                        .setDisableAutoCompactions(true)
                        .setEnableBlobFiles(true);
                RocksDB db = RocksDB.open(options, directory.toString())) {
            writeFiles(db, 16, largeFilesFirst ? 100 : 2);
            writeFiles(db, 16, largeFilesFirst ? 2 : 100);
            for (int row = 0; row < rows; row += 3) {
                db.delete(key(row));
            }
            db.compactRange();
            BlobFiles blobs = new BlobFiles(db, db.getDefaultColumnFamily(), MOVED_BYTES_MAX);
            assertThat(blobs.adjustCollection()).isTrue();
            long estimate = blobs.movedBytesMax();
            List<File> before = blobFiles();

            new DeletedRowCompaction(db, db.getDefaultColumnFamily(), blobs, Long.MAX_VALUE)
                    .compactNext(Long.MAX_VALUE);

            long written = blobFiles().stream()
                    .filter(file -> !before.contains(file))
                    .mapToLong(File::length)
                    .sum();
            assertThat(written).isPositive().isLessThanOrEqualTo(estimate);
            assertThat(estimate).isLessThanOrEqualTo(MOVED_BYTES_MAX);
        }
    }

    private void writeFiles(RocksDB db, int files, int rowsPerFile) throws RocksDBException {
        try (FlushOptions flush = new FlushOptions()) {
            for (int file = 0; file < files; file++) {
                for (int row = 0; row < rowsPerFile; row++) {
                    db.put(key(rows++), new byte[ROW_BYTES]);
                }
                db.flush(flush);
            }
        }
    }

    private List<File> blobFiles() {
        return List.of(Objects.requireNonNull(directory.toFile().listFiles((parent, name) -> name.endsWith(".blob"))));
    }

    private static byte[] key(int row) {
        return ByteBuffer.allocate(Integer.BYTES).putInt(row).array();
    }
}
