package io.peerlink.server.edge.protocol;

import com.google.protobuf.ByteString;
import io.peerlink.log.v1.AssignPeer;
import io.peerlink.log.v1.Command;
import io.peerlink.log.v1.CreateInvite;
import io.peerlink.log.v1.FreeName;
import io.peerlink.log.v1.LockPeer;
import io.peerlink.log.v1.RevokeInvite;
import io.peerlink.log.v1.RotateKey;
import io.peerlink.protocol.v1.RotateKeyRequest;
import io.peerlink.server.submit.CommandBatcher;
import io.peerlink.statemachine.Outcome;
import java.util.concurrent.CompletableFuture;

/**
 * Builds and submits the commands of unary calls that change access: key rotation, invites, locks and name ownership. The futures complete
 * on the replies thread, which must not be blocked, and fail with the error for the client. Thread-safe.
 */
public final class AccessChanges {
    private final CommandBatcher batcher;

    public AccessChanges(CommandBatcher batcher) {
        this.batcher = batcher;
    }

    /**
     * An invite.
     *
     * @param name the only name that it can register; empty for any free name
     * @param operator the operator who creates it
     */
    public record Invite(ByteString hash, String name, long ttlMs, String operator) {}

    /** Rotates a peer's key. {@code incarnation} identifies the requesting session. */
    public CompletableFuture<Outcome.AccessChanged> rotate(String peer, long incarnation, RotateKeyRequest request) {
        return submit(
                peer,
                Command.newBuilder()
                        .setRotateKey(RotateKey.newBuilder()
                                .setPeer(peer)
                                .setOldPublicKey(request.getOldPublicKey())
                                .setNewPublicKey(request.getNewPublicKey())
                                .setIncarnation(incarnation)));
    }

    public CompletableFuture<Outcome.AccessChanged> create(Invite invite) {
        return submit(
                CommandBatcher.ROUTER,
                Command.newBuilder()
                        .setCreateInvite(CreateInvite.newBuilder()
                                .setInvite(invite.hash())
                                .setName(invite.name())
                                .setTtlMs(invite.ttlMs())
                                .setOperator(invite.operator())));
    }

    public CompletableFuture<Outcome.AccessChanged> revoke(ByteString hash) {
        return submit(
                CommandBatcher.ROUTER,
                Command.newBuilder().setRevokeInvite(RevokeInvite.newBuilder().setInvite(hash)));
    }

    /** Locks a peer. The invite names the peer and lets it recover the name. */
    public CompletableFuture<Outcome.AccessChanged> lock(Invite invite) {
        return submit(
                CommandBatcher.ROUTER,
                Command.newBuilder()
                        .setLockPeer(LockPeer.newBuilder()
                                .setPeer(invite.name())
                                .setInvite(invite.hash())
                                .setTtlMs(invite.ttlMs())
                                .setOperator(invite.operator())));
    }

    /** Frees a name, with as many commands as its rows need. */
    public CompletableFuture<Void> free(String name) {
        Command command = Command.newBuilder()
                .setFreeName(FreeName.newBuilder().setName(name))
                .build();
        return new CommandFuture<>(Outcome.NameFreed.class, ErrorMapper::error, "the request is safe to repeat")
                .submit(batcher, CommandBatcher.ROUTER, command)
                .thenCompose(freed -> freed.done() ? CompletableFuture.completedFuture(null) : free(name));
    }

    public CompletableFuture<Outcome.AccessChanged> assign(String peer, String issuer, ByteString subjectHash) {
        return submit(
                CommandBatcher.ROUTER,
                Command.newBuilder()
                        .setAssignPeer(AssignPeer.newBuilder()
                                .setPeer(peer)
                                .setIssuer(issuer)
                                .setSubject(subjectHash)));
    }

    private CompletableFuture<Outcome.AccessChanged> submit(String source, Command.Builder command) {
        return new CommandFuture<>(Outcome.AccessChanged.class, ErrorMapper::error, "the request is safe to repeat")
                .submit(batcher, source, command.build());
    }
}
