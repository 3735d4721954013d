package io.peerlink.server.edge.admin;

import com.google.protobuf.ByteString;
import io.peerlink.protocol.v1.AssignPeerRequest;
import io.peerlink.protocol.v1.AssignPeerResponse;
import io.peerlink.protocol.v1.CreateInviteRequest;
import io.peerlink.protocol.v1.CreateInviteResponse;
import io.peerlink.protocol.v1.ErrorCode;
import io.peerlink.protocol.v1.FreeNameRequest;
import io.peerlink.protocol.v1.FreeNameResponse;
import io.peerlink.protocol.v1.Invite;
import io.peerlink.protocol.v1.ListInvitesRequest;
import io.peerlink.protocol.v1.ListInvitesResponse;
import io.peerlink.protocol.v1.LockPeerRequest;
import io.peerlink.protocol.v1.LockPeerResponse;
import io.peerlink.protocol.v1.RevokeInviteRequest;
import io.peerlink.protocol.v1.RevokeInviteResponse;
import io.peerlink.server.config.Issuer;
import io.peerlink.server.config.ServerConfig.Registration;
import io.peerlink.server.edge.auth.JwtIssuers;
import io.peerlink.server.edge.protocol.AccessChanges;
import io.peerlink.server.edge.protocol.ErrorMapper;
import io.peerlink.server.edge.protocol.Names;
import io.peerlink.server.edge.protocol.RouterException;
import io.peerlink.server.edge.protocol.Subjects;
import io.peerlink.server.raft.LinearizableReads;
import io.peerlink.statemachine.Rejection;
import io.peerlink.statemachine.StateView.InviteView;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Creates, lists and revokes invites, locks peers, and recovers names. Runs on the work threads of the leader. */
final class AccessAdministration {
    private static final int INVITES_MAX = 10_000;
    private static final long TTL_MIN_MS = Duration.ofMinutes(1).toMillis();
    private static final long TTL_MAX_MS = Duration.ofDays(365).toMillis();

    private final AdminContext context;
    private final LinearizableReads reads;
    private final AccessChanges changes;

    AccessAdministration(AdminContext context, LinearizableReads reads, AccessChanges changes) {
        this.context = context;
        this.reads = reads;
        this.changes = changes;
    }

    CompletableFuture<CreateInviteResponse> createInvite(CreateInviteRequest request, String operator) {
        if (context.config().registration() == Registration.CLOSED) {
            throw new RouterException(
                    ErrorCode.REGISTRATION_CLOSED,
                    "access.registration is closed, so no peer could use the invite",
                    "set it to invite on all routers first");
        }
        long ttlMs = ttl(request.getTtlMs());
        String name = request.getName().isEmpty() ? "" : name(request.getName());
        return changes.create(new AccessChanges.Invite(hash(request.getCodeHash()), name, ttlMs, operator))
                .thenApply(done -> CreateInviteResponse.newBuilder()
                        .setExpiresAtMs(done.atMs() + ttlMs)
                        .build());
    }

    CompletableFuture<RevokeInviteResponse> revokeInvite(RevokeInviteRequest request) {
        return changes.revoke(hash(request.getCodeHash())).thenApply(done -> RevokeInviteResponse.getDefaultInstance());
    }

    CompletableFuture<LockPeerResponse> lockPeer(LockPeerRequest request, String operator) {
        long ttlMs = ttl(request.getTtlMs());
        String peer = name(request.getPeer());
        return changes.lock(new AccessChanges.Invite(hash(request.getCodeHash()), peer, ttlMs, operator))
                .thenApply(done -> LockPeerResponse.newBuilder()
                        .setExpiresAtMs(done.atMs() + ttlMs)
                        .build());
    }

    CompletableFuture<FreeNameResponse> freeName(FreeNameRequest request) {
        String name = name(request.getName());
        return changes.free(name).thenApply(done -> FreeNameResponse.getDefaultInstance());
    }

    CompletableFuture<AssignPeerResponse> assignPeer(AssignPeerRequest request) {
        String peer = name(request.getPeer());
        List<String> issuers =
                context.config().access().issuers().stream().map(Issuer::name).toList();
        if (!issuers.contains(request.getIssuer())) {
            throw new RouterException(
                    ErrorCode.BAD_REQUEST,
                    "no issuer is named \"" + ErrorMapper.printable(request.getIssuer()) + "\"",
                    issuers.isEmpty() ? "add it to access.issuers" : "use one of: " + String.join(", ", issuers));
        }
        ByteString subject =
                request.getSubject().isEmpty() ? ByteString.EMPTY : JwtIssuers.hashSubject(request.getSubject());
        Subjects.requireIntact(
                request.getSubject(),
                () -> reads.read(view -> view.jwtOwner(peer))
                        .filter(owner -> owner.subject().equals(subject))
                        .isPresent());
        return changes.assign(peer, request.getIssuer(), subject)
                .thenApply(done -> AssignPeerResponse.getDefaultInstance());
    }

    CompletableFuture<ListInvitesResponse> listInvites(ListInvitesRequest request) {
        ByteString after = request.getAfterCodeHash().isEmpty() ? ByteString.EMPTY : hash(request.getAfterCodeHash());
        long requested = Integer.toUnsignedLong(request.getPageSize());
        int max = requested == 0 ? INVITES_MAX : (int) Math.min(requested, INVITES_MAX);
        return reads.awaitReadIndex().thenApplyAsync(proven -> page(after, max), context.work());
    }

    private ListInvitesResponse page(ByteString after, int max) {
        ListInvitesResponse.Builder answer = ListInvitesResponse.newBuilder();
        List<InviteView> invites = reads.read(view -> view.invites(after, max + 1));
        answer.setMore(invites.size() > max);
        for (InviteView invite : invites.subList(0, Math.min(max, invites.size()))) {
            answer.addInvites(Invite.newBuilder()
                    .setCodeHash(invite.hash())
                    .setName(invite.name())
                    .setCreatedAtMs(invite.createdAtMs())
                    .setExpiresAtMs(invite.expiresAtMs())
                    .setOperator(invite.operator())
                    .setUnlocks(invite.unlocks()));
        }
        return answer.build();
    }

    private static long ttl(long ttlMs) {
        if (ttlMs < TTL_MIN_MS || ttlMs > TTL_MAX_MS) {
            throw new RouterException(
                    ErrorCode.BAD_TTL,
                    "the lifetime of an invite must be between 1 minute and 365 days",
                    "choose a lifetime in that range");
        }
        return ttlMs;
    }

    private static ByteString hash(ByteString given) {
        if (given.size() != 32) {
            throw new RouterException(ErrorCode.BAD_REQUEST, "code_hash must be a SHA-256 hash", "hash the code");
        }
        return given;
    }

    private static String name(String given) {
        return Names.canonical(given).orElseThrow(() -> new RouterException(ErrorMapper.error(Rejection.BAD_NAME)));
    }
}
