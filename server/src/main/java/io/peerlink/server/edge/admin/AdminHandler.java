package io.peerlink.server.edge.admin;

import io.peerlink.protocol.v1.AssignPeerRequest;
import io.peerlink.protocol.v1.AssignPeerResponse;
import io.peerlink.protocol.v1.BackupRequest;
import io.peerlink.protocol.v1.ChangeMembersRequest;
import io.peerlink.protocol.v1.ChangeMembersResponse;
import io.peerlink.protocol.v1.CreateCheckpointRequest;
import io.peerlink.protocol.v1.CreateCheckpointResponse;
import io.peerlink.protocol.v1.CreateInviteRequest;
import io.peerlink.protocol.v1.CreateInviteResponse;
import io.peerlink.protocol.v1.DrainSessionsRequest;
import io.peerlink.protocol.v1.DrainSessionsResponse;
import io.peerlink.protocol.v1.ErrorCode;
import io.peerlink.protocol.v1.FreeNameRequest;
import io.peerlink.protocol.v1.FreeNameResponse;
import io.peerlink.protocol.v1.GetChallengeResponse;
import io.peerlink.protocol.v1.ListInvitesRequest;
import io.peerlink.protocol.v1.ListInvitesResponse;
import io.peerlink.protocol.v1.LockPeerRequest;
import io.peerlink.protocol.v1.LockPeerResponse;
import io.peerlink.protocol.v1.RevokeInviteRequest;
import io.peerlink.protocol.v1.RevokeInviteResponse;
import io.peerlink.protocol.v1.TransferLeadershipRequest;
import io.peerlink.protocol.v1.TransferLeadershipResponse;
import io.peerlink.server.config.ServerConfig.Operator;
import io.peerlink.server.edge.protocol.AccessChanges;
import io.peerlink.server.edge.protocol.ErrorMapper;
import io.peerlink.server.edge.protocol.RouterException;
import io.peerlink.server.edge.unary.UnaryAdmission;
import io.peerlink.server.raft.MembershipOutcome;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The administrative operations of a running cluster.
 *
 * <p>Every operation passes the {@link OperatorGate} on a work thread, because verifying a signature and waiting for
 * Ratis' locks must not happen on an event loop. Any thread may call these methods.
 */
public final class AdminHandler {
    private static final Logger LOGGER = LoggerFactory.getLogger(AdminHandler.class);

    private final AdminContext context;
    private final ClusterAccess cluster;
    private final OperatorGate gate;
    private final AccessAdministration access;
    private final MembershipAdministration members;
    /** Runs one backup at a time, because each pins a checkpoint on disk and reads it twice. */
    private final ThreadPoolExecutor backups =
            new ThreadPoolExecutor(0, 1, 1, TimeUnit.SECONDS, new SynchronousQueue<>(), AdminHandler::backupThread);

    public AdminHandler(AdminContext context, ClusterAccess cluster, OperatorGate gate, AccessChanges changes) {
        this.context = context;
        this.cluster = cluster;
        this.gate = gate;
        this.access = new AccessAdministration(context, cluster.reads(), changes);
        this.members = new MembershipAdministration(context.config(), context.format(), cluster, context.work());
    }

    public GetChallengeResponse challenge() {
        return gate.challenge();
    }

    /** See {@link OperatorGate#admitForRelay}. */
    public CompletableFuture<OperatorGate.RelayAdmission> admitForRelay(OperatorCall<?> call) {
        try {
            return CompletableFuture.supplyAsync(() -> gate.admitForRelay(call), context.work());
        } catch (RejectedExecutionException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    public CompletableFuture<CreateInviteResponse> createInvite(OperatorCall<CreateInviteRequest> call) {
        return onLeader(call, operator -> access.createInvite(call.request(), operator));
    }

    public CompletableFuture<ListInvitesResponse> listInvites(OperatorCall<ListInvitesRequest> call) {
        return onLeader(call, operator -> access.listInvites(call.request()));
    }

    public CompletableFuture<RevokeInviteResponse> revokeInvite(OperatorCall<RevokeInviteRequest> call) {
        return onLeader(call, operator -> access.revokeInvite(call.request()));
    }

    public CompletableFuture<LockPeerResponse> lockPeer(OperatorCall<LockPeerRequest> call) {
        return onLeader(call, operator -> access.lockPeer(call.request(), operator));
    }

    public CompletableFuture<FreeNameResponse> freeName(OperatorCall<FreeNameRequest> call) {
        return onLeader(call, operator -> access.freeName(call.request()));
    }

    public CompletableFuture<AssignPeerResponse> assignPeer(OperatorCall<AssignPeerRequest> call) {
        return onLeader(call, operator -> access.assignPeer(call.request()));
    }

    public CompletableFuture<ChangeMembersResponse> changeMembers(OperatorCall<ChangeMembersRequest> call) {
        return onLeader(call, operator -> context.format().whileMembersChange(() -> members.change(call.request())));
    }

    public CompletableFuture<TransferLeadershipResponse> transferLeadership(
            OperatorCall<TransferLeadershipRequest> call) {
        Optional<String> to = Optional.of(call.request().getRouterId()).filter(id -> !id.isEmpty());
        return onLeader(
                call,
                operator -> cluster.membership()
                        .transfer(to)
                        .thenApply(outcome -> TransferLeadershipResponse.newBuilder()
                                .setLeaderId(ErrorMapper.requireDone(outcome))
                                .build()));
    }

    /** Takes a checkpoint on this router, which need not be the leader. */
    public CompletableFuture<CreateCheckpointResponse> createCheckpoint(OperatorCall<CreateCheckpointRequest> call) {
        return asOperator(
                call,
                operator -> cluster.membership()
                        .checkpoint()
                        .thenApply(outcome -> CreateCheckpointResponse.newBuilder()
                                .setRouterId(ErrorMapper.requireDone(outcome))
                                .setIndex(cluster.status().get().checkpointIndex())
                                .build()));
    }

    /** Starts to end sessions on this router, which need not be the leader. */
    public CompletableFuture<DrainSessionsResponse> drainSessions(OperatorCall<DrainSessionsRequest> call) {
        return asOperator(call, operator -> {
            UnaryAdmission.requireFormat(context.format(), call.format());
            int sessions = context.drain().shed(call.request().getSessions());
            LOGGER.info("ending {} sessions at the request of operator {}", sessions, operator);
            return CompletableFuture.completedFuture(DrainSessionsResponse.newBuilder()
                    .setRouterId(context.config().routerId())
                    .setSessions(sessions)
                    .build());
        });
    }

    /** Takes a checkpoint and streams it. The future completes when all parts are sent or the client has gone. */
    public CompletableFuture<Void> backup(OperatorCall<BackupRequest> call, BackupStream.Sink sink) {
        return asOperator(
                        call,
                        operator -> checkpointFor(call.request())
                                .thenAccept(ErrorMapper::requireDone)
                                .thenRunAsync(() -> send(new BackupStream(context.config(), sink)), backups))
                .whenComplete((done, failure) -> {
                    // Refusals are not logged, because any client can cause them.
                    if (failure != null && ErrorMapper.error(failure).getCode() == ErrorCode.INTERNAL) {
                        LOGGER.warn("backup failed", failure);
                    }
                });
    }

    /**
     * Unless the backup may lag, the checkpoint must hold everything acknowledged before the call, so a deposed leader
     * must not take it. It is requested only after the read index is confirmed, because Ratis merges a request into one
     * that is in progress.
     */
    private CompletableFuture<MembershipOutcome> checkpointFor(BackupRequest request) {
        if (request.getMayLag()) {
            return cluster.membership().checkpoint();
        }
        context.leadership().requireLeading();
        return cluster.reads()
                .awaitReadIndex()
                .thenComposeAsync(proven -> cluster.membership().checkpoint(), context.work());
    }

    private void send(BackupStream stream) {
        try {
            stream.send(cluster.newestCheckpoint()
                    .get()
                    .orElseThrow(() -> new RouterException(
                            ErrorCode.CHANGE_REFUSED, "there is nothing to back up yet", "try again in a moment")));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new RejectedExecutionException("the router is stopping", e);
        }
    }

    private static Thread backupThread(Runnable task) {
        Thread thread = new Thread(task, "backup");
        // A router that stops does not wait for an operator.
        thread.setDaemon(true);
        return thread;
    }

    /** Runs a read on the leader without auditing it, because consoles repeat it every second. */
    public <T> CompletableFuture<T> onLeaderUnaudited(
            OperatorCall<?> call, Function<String, CompletableFuture<T>> task) {
        return readAs(call, operator -> task.apply(operator.name()));
    }

    /** Like {@link #onLeaderUnaudited}, for a read whose result depends on the operator's role. */
    public <T> CompletableFuture<T> readAs(OperatorCall<?> call, Function<Operator, CompletableFuture<T>> task) {
        return CompletableFuture.supplyAsync(() -> gate.requireAndAuditDenial(call), context.work())
                .thenCompose(operator -> {
                    requireReadyFor(call);
                    return task.apply(operator);
                });
    }

    /** Runs and audits a task, which gets the operator's name. A follower refuses it, because its view may be stale. */
    public <T> CompletableFuture<T> onLeader(OperatorCall<?> call, Function<String, CompletableFuture<T>> task) {
        return asOperator(call, operator -> {
            requireReadyFor(call);
            return task.apply(operator);
        });
    }

    private void requireReadyFor(OperatorCall<?> call) {
        context.leadership().requireLeading();
        UnaryAdmission.requireFormat(context.format(), call.format());
    }

    private <T> CompletableFuture<T> asOperator(OperatorCall<?> call, Function<String, CompletableFuture<T>> task) {
        try {
            return CompletableFuture.supplyAsync(() -> gate.admit(call, context.work(), task), context.work())
                    .thenCompose(started -> started);
        } catch (RejectedExecutionException e) {
            return CompletableFuture.failedFuture(e);
        }
    }
}
