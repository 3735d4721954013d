package io.peerlink.server.raft.snapshot;

import io.peerlink.statemachine.LogPosition;
import io.peerlink.statemachine.snapshot.Checkpoint;
import io.peerlink.statemachine.snapshot.CheckpointException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import java.util.zip.CRC32C;
import org.apache.ratis.proto.RaftProtos.FileChunkProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto.SnapshotChunkProto;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;
import org.jspecify.annotations.Nullable;

/**
 * Compares a received checkpoint with its manifest before Ratis replaces this router's own checkpoints with it. It computes the checksums
 * while the chunks arrive, because Ratis holds the server's lock during the installation.
 */
// Ratis workaround: unverified-install
public final class IncomingCheckpoint implements ServerInterceptor {
    /** The transfer whose chunk Ratis is handling on this thread. */
    private static final ThreadLocal<Transfer> CURRENT = new ThreadLocal<>();

    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
        ServerCall.Listener<Q> ratis = next.startCall(call, headers);
        if (!"installSnapshot".equals(call.getMethodDescriptor().getBareMethodName())) {
            return ratis;
        }
        Transfer transfer = new Transfer();
        return new SimpleForwardingServerCallListener<>(ratis) {
            @Override
            public void onMessage(Q message) {
                transfer.add(((InstallSnapshotRequestProto) message).getSnapshotChunk());
                CURRENT.set(transfer);
                try {
                    super.onMessage(message);
                } finally {
                    CURRENT.remove();
                }
            }
        };
    }

    /**
     * Verifies the transfer that Ratis is about to install on this thread. It reads only the manifest.
     *
     * @param temporary the directory of Ratis' incoming transfers
     * @throws CheckpointException if a file is missing or damaged
     */
    public static void verify(Path temporary) {
        Transfer transfer = CURRENT.get();
        if (transfer != null) {
            transfer.verify(temporary);
        }
    }

    private static final class Transfer {
        private final Set<Checkpoint.Content> received = new HashSet<>();
        private final CRC32C crc = new CRC32C();
        private String requestId = "";
        private @Nullable LogPosition position;

        void add(SnapshotChunkProto chunk) {
            requestId = chunk.getRequestId();
            position = new LogPosition(
                    chunk.getTermIndex().getTerm(), chunk.getTermIndex().getIndex());
            for (FileChunkProto piece : chunk.getFileChunksList()) {
                crc.update(piece.getData().asReadOnlyByteBuffer());
                if (piece.getDone()) {
                    String name =
                            piece.getFilename().substring(piece.getFilename().lastIndexOf('/') + 1);
                    received.add(new Checkpoint.Content(
                            name, piece.getOffset() + piece.getData().size(), (int) crc.getValue()));
                    crc.reset();
                }
            }
        }

        void verify(Path temporary) {
            Path directory = temporary.resolve("snapshot-" + requestId);
            Checkpoint checkpoint = Checkpoint.list(directory).stream()
                    .filter(found -> found.position().equals(position))
                    .findFirst()
                    .orElseThrow(() -> new CheckpointException("the received checkpoint has no manifest"));
            for (Checkpoint.Content expected : checkpoint.contents()) {
                if (!received.contains(expected)) {
                    throw new CheckpointException("refusing the leader's checkpoint, whose file " + expected.name()
                            + " is missing or damaged; run peerlink-server doctor on the leader");
                }
            }
        }
    }
}
