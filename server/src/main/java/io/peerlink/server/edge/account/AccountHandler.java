package io.peerlink.server.edge.account;

import com.google.protobuf.ByteString;
import io.peerlink.protocol.v1.ErrorCode;
import io.peerlink.protocol.v1.RotateKeyRequest;
import io.peerlink.protocol.v1.RotateKeyResponse;
import io.peerlink.server.edge.auth.Principal;
import io.peerlink.server.edge.auth.Signatures;
import io.peerlink.server.edge.protocol.AccessChanges;
import io.peerlink.server.edge.protocol.RouterException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;

/** Serves the changes that peers make to their own accounts. Thread-safe. */
public final class AccountHandler {
    private static final ByteString PURPOSE = ByteString.copyFromUtf8("peerlink-rotate-v1");

    private final String clusterId;
    private final Executor work;
    private final AccessChanges changes;

    public AccountHandler(String clusterId, AccessChanges changes, Executor work) {
        this.clusterId = clusterId;
        this.work = work;
        this.changes = changes;
    }

    /** Replaces the caller's identity key and ends the peer's other sessions. The signatures cover the session token. */
    public CompletableFuture<RotateKeyResponse> rotateKey(Principal session, String token, RotateKeyRequest request) {
        if (!session.isKey()) {
            throw new RouterException(
                    ErrorCode.NOT_PERMITTED, "a token cannot rotate the key", "attach with the current key");
        }
        String peer = session.peer();
        try {
            return CompletableFuture.runAsync(() -> check(peer, token, request), work)
                    .thenCompose(good -> changes.rotate(peer, session.incarnation(), request))
                    .thenApply(changed -> RotateKeyResponse.getDefaultInstance());
        } catch (RejectedExecutionException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    private void check(String peer, String token, RotateKeyRequest request) {
        byte[] signed = Signatures.fields(
                PURPOSE,
                ByteString.copyFromUtf8(clusterId),
                ByteString.copyFromUtf8(peer),
                ByteString.copyFromUtf8(token),
                request.getOldPublicKey(),
                request.getNewPublicKey());
        requireValid(Signatures.fault(request.getOldPublicKey(), signed, request.getOldSignature()), "old");
        requireValid(Signatures.fault(request.getNewPublicKey(), signed, request.getNewSignature()), "new");
    }

    private static void requireValid(Optional<ErrorCode> fault, String which) {
        fault.ifPresent(code -> {
            throw new RouterException(
                    code,
                    code == ErrorCode.BAD_KEY
                            ? "the " + which + " key is not an Ed25519 public key"
                            : "the " + which + " key's signature does not match",
                    "see RotateKeyRequest in account.proto for what to sign");
        });
    }
}
