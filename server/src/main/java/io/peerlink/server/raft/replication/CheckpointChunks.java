package io.peerlink.server.raft.replication;

import io.peerlink.statemachine.LogPosition;
import io.peerlink.statemachine.snapshot.Checkpoint;
import io.peerlink.statemachine.snapshot.DamagedFileException;
import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.UUID;
import java.util.zip.CRC32C;
import org.apache.ratis.proto.RaftProtos.FileChunkProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto.SnapshotChunkProto;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.FileChunkReader;
import org.apache.ratis.server.storage.FileInfo;
import org.apache.ratis.server.storage.RaftStorageDirectory;
import org.jspecify.annotations.Nullable;

/**
 * Reads a checkpoint as the chunks of one transfer, and compares each file with the manifest before it returns the file's last chunk.
 * Ratis' own digest covers whatever bytes were read, so a follower would replace its good checkpoints with a damaged one.
 */
// Ratis workaround: unverified-snapshot
final class CheckpointChunks implements Closeable {
    /** Each chunk is on the heap at both ends. One must arrive within {@link CheckpointSender#STALL_MAX}, which sets the slowest link. */
    private static final int CHUNK_BYTES = 1 << 20;

    private final Path directory;
    private final ArrayDeque<Checkpoint.Content> files;
    private final SnapshotChunkProto.Builder chunk;
    private final CRC32C crc = new CRC32C();
    private @Nullable FileChunkReader reader;
    private int chunks;

    CheckpointChunks(Checkpoint checkpoint) {
        this.directory = checkpoint.directory();
        this.files = new ArrayDeque<>(checkpoint.contents());
        LogPosition position = checkpoint.position();
        this.chunk = SnapshotChunkProto.newBuilder()
                .setRequestId(UUID.randomUUID().toString())
                .setTermIndex(
                        TermIndex.valueOf(position.term(), position.index()).toProto())
                .setTotalSize(
                        files.stream().mapToLong(Checkpoint.Content::sizeBytes).sum());
    }

    boolean hasNext() {
        return !files.isEmpty();
    }

    /** @throws DamagedFileException if a file differs from the manifest, is missing or cannot be read */
    SnapshotChunkProto next() throws IOException {
        Checkpoint.Content expected = files.element();
        Path file = directory.resolve(expected.name());
        FileChunkProto piece = read(file);
        crc.update(piece.getData().asReadOnlyByteBuffer());
        if (piece.getDone()) {
            if (piece.getOffset() + piece.getData().size() != expected.sizeBytes()
                    || (int) crc.getValue() != expected.crc32c()) {
                throw damaged(file, "wrong size or checksum");
            }
            close();
            crc.reset();
            files.remove();
        }
        return chunk.setRequestIndex(chunks++)
                .clearFileChunks()
                .addFileChunks(piece)
                .setDone(files.isEmpty())
                .build();
    }

    private FileChunkProto read(Path file) throws IOException {
        FileChunkReader opened = reader == null ? open(file) : reader;
        reader = opened;
        try {
            return opened.readFileChunk(CHUNK_BYTES);
        } catch (ClosedChannelException e) {
            // Ratis has interrupted the appender.
            throw e;
        } catch (IOException e) {
            throw damaged(file, "it cannot be read (" + e + ")");
        }
    }

    /** A file that exists may fail to open for a transient reason, such as a lack of file descriptors. */
    private FileChunkReader open(Path file) throws IOException {
        Path onReceiver = Path.of(RaftStorageDirectory.STATE_MACHINE_DIR_NAME)
                .resolve(directory.getFileName())
                .resolve(file.getFileName());
        try {
            return FileChunkReader.newInstance(new FileInfo(file, null), onReceiver);
        } catch (NoSuchFileException e) {
            throw damaged(file, "it is missing");
        }
    }

    /** A pause of this process can outlast the lease on the checkpoint, so a finding counts only while the checkpoint exists. */
    private DamagedFileException damaged(Path file, String finding) throws IOException {
        if (!Files.isDirectory(directory)) {
            throw new IOException(directory + " was retired during the transfer");
        }
        return new DamagedFileException(file, finding);
    }

    @Override
    public void close() throws IOException {
        FileChunkReader opened = reader;
        reader = null;
        if (opened != null) {
            opened.close();
        }
    }
}
