package io.peerlink.server.edge.admin;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.peerlink.protocol.v1.BackupFile;
import io.peerlink.protocol.v1.BackupHeader;
import io.peerlink.protocol.v1.BackupPart;
import io.peerlink.protocol.v1.ErrorCode;
import io.peerlink.server.backup.PinnedCheckpoint;
import io.peerlink.server.config.ServerConfig;
import io.peerlink.server.edge.protocol.RouterException;
import io.peerlink.statemachine.StateDigest;
import io.peerlink.statemachine.snapshot.Checkpoint;
import io.peerlink.statemachine.snapshot.DamagedFileException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Sends one backup to an operator: a header, then the files of a checkpoint in bounded parts. It runs on its own
 * thread, which blocks while the client is slow.
 */
public final class BackupStream {
    private static final int PIECE_BYTES = 256 * 1024;

    private final ServerConfig config;
    private final Sink sink;

    /** The transport of a backup. */
    public interface Sink {
        /** Blocks until the client can take the part, then sends it. Returns false if the client has gone. */
        boolean send(BackupPart part) throws InterruptedException;
    }

    BackupStream(ServerConfig config, Sink sink) {
        this.config = config;
        this.sink = sink;
    }

    /** Sends the checkpoint. Returns early if the client has gone. */
    void send(Checkpoint newest) throws IOException, InterruptedException {
        try (PinnedCheckpoint pinned = PinnedCheckpoint.pin(config.dataDir(), newest)) {
            Checkpoint checkpoint = pinned.checkpoint();
            verify(checkpoint);
            List<Checkpoint.Content> contents = checkpoint.contents();
            if (!sink.send(BackupPart.newBuilder()
                    .setHeader(header(checkpoint, contents, pinned.digest()))
                    .build())) {
                return;
            }
            for (Checkpoint.Content content : contents) {
                if (!send(checkpoint.directory().resolve(content.name()))) {
                    return;
                }
            }
        }
    }

    private void verify(Checkpoint checkpoint) {
        try {
            checkpoint.verify();
        } catch (DamagedFileException e) {
            throw new RouterException(
                    ErrorCode.INTERNAL,
                    "on router " + config.routerId() + ", " + e.getMessage(),
                    "take the backup from another router with --from, and replace this one: peerlink cluster help replace");
        }
    }

    private BackupHeader header(Checkpoint checkpoint, List<Checkpoint.Content> contents, StateDigest digest) {
        BackupHeader.Builder header = BackupHeader.newBuilder()
                .setClusterId(config.clusterId())
                .setRouterId(config.routerId())
                .setVersion(String.valueOf(BackupStream.class.getPackage().getImplementationVersion()))
                .setFormat(checkpoint.format())
                .setTerm(checkpoint.position().term())
                .setIndex(checkpoint.position().index())
                .setDigest(digest.all())
                .setTakenAtMs(System.currentTimeMillis());
        contents.forEach(content -> header.addFiles(BackupFile.newBuilder()
                .setName(content.name())
                .setSizeBytes(content.sizeBytes())
                .setCrc32C(content.crc32c())));
        return header.build();
    }

    private boolean send(Path file) throws IOException, InterruptedException {
        try (InputStream in = Files.newInputStream(file)) {
            while (true) {
                byte[] piece = in.readNBytes(PIECE_BYTES);
                if (piece.length == 0) {
                    return true;
                }

                ByteString bytes = UnsafeByteOperations.unsafeWrap(piece);
                if (!sink.send(BackupPart.newBuilder().setContent(bytes).build())) {
                    return false;
                }
            }
        }
    }
}
