package io.peerlink.server.edge.api;

import io.peerlink.protocol.v1.BackupRequest;
import io.peerlink.server.edge.admin.BackupStream;
import java.util.concurrent.CompletableFuture;

/** The streaming backup call, which only the gRPC adapter offers. Thread-safe; does not throw or block. */
public interface BackupApi {
    /** The full gRPC method name, which an operator's proof signs. */
    String METHOD = "peerlink.v1.Administration/Backup";

    /** Streams a backup to the sink. The future completes when all parts are sent or the client has gone. */
    CompletableFuture<Void> backup(BackupRequest request, CallContext caller, BackupStream.Sink sink);
}
