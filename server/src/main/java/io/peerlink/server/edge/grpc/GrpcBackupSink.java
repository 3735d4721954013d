package io.peerlink.server.edge.grpc;

import io.grpc.stub.ServerCallStreamObserver;
import io.peerlink.protocol.v1.BackupPart;
import io.peerlink.protocol.v1.ErrorCode;
import io.peerlink.server.edge.admin.BackupStream;
import io.peerlink.server.edge.protocol.RouterException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/** Sends the parts of a backup on a gRPC stream, each only when the stream is writable. */
final class GrpcBackupSink implements BackupStream.Sink {
    private static final long TIMEOUT_SECONDS = 60;

    private final ServerCallStreamObserver<BackupPart> call;
    /** Released when the stream becomes writable or is cancelled. */
    private final Semaphore wakeUps = new Semaphore(0);

    /** Must be created while the call starts, because gRPC accepts handlers only then. */
    GrpcBackupSink(ServerCallStreamObserver<BackupPart> call, CompletableFuture<Void> closed) {
        this.call = call;
        call.setOnReadyHandler(wakeUps::release);
        call.setOnCloseHandler(() -> closed.complete(null));
        call.setOnCancelHandler(() -> closed.complete(null));
        closed.thenRun(wakeUps::release);
    }

    @Override
    public boolean send(BackupPart part) throws InterruptedException {
        while (!call.isReady() && !call.isCancelled()) {
            if (!wakeUps.tryAcquire(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
                throw new RouterException(
                        ErrorCode.OVERLOADED,
                        "the client read no backup data for " + TIMEOUT_SECONDS + " s",
                        "try again");
            }
        }
        if (call.isCancelled()) {
            return false;
        }
        call.onNext(part);
        return true;
    }
}
