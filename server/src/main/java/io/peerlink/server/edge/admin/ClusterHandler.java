package io.peerlink.server.edge.admin;

import com.google.protobuf.ByteString;
import io.peerlink.protocol.v1.GetLeaderResponse;
import io.peerlink.protocol.v1.GetRouterRequest;
import io.peerlink.protocol.v1.GetRouterResponse;
import io.peerlink.protocol.v1.GetStateHashRequest;
import io.peerlink.protocol.v1.GetStateHashResponse;
import io.peerlink.protocol.v1.IntroduceRequest;
import io.peerlink.protocol.v1.IntroduceResponse;
import io.peerlink.protocol.v1.RouterAddress;
import io.peerlink.protocol.v1.RouterIdentity;
import io.peerlink.protocol.v1.RouterRole;
import io.peerlink.protocol.v1.ScheduledBackupStatus;
import io.peerlink.server.backup.ScheduledBackups;
import io.peerlink.server.cluster.RouterIdentityVerifier;
import io.peerlink.server.identity.DataDirectory;
import io.peerlink.server.raft.EpochLog;
import io.peerlink.server.raft.RouterStatus;
import io.peerlink.server.raft.RouterStatus.Member;
import io.peerlink.statemachine.Formats;
import io.peerlink.statemachine.StateDigest;
import io.peerlink.statemachine.StateView;
import java.io.File;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Reports this router's role, status and state hash. Leaders and followers both answer. Any thread may call these
 * methods.
 */
public final class ClusterHandler {
    private final AdminContext context;
    private final ClusterAccess cluster;
    private final OperatorGate gate;
    /** A digest reads the whole state, so only one runs at a time, on a thread that attaches and queries do not use. */
    private final ThreadPoolExecutor digests = new ThreadPoolExecutor(
            0, 1, 1, TimeUnit.SECONDS, new SynchronousQueue<>(), task -> new Thread(task, "digest"));

    private final long startedAtNanos = System.nanoTime();

    public ClusterHandler(AdminContext context, ClusterAccess cluster, OperatorGate gate) {
        this.context = context;
        this.cluster = cluster;
        this.gate = gate;
    }

    public CompletableFuture<GetLeaderResponse> getLeader() {
        return runOn(this::leader, context.work());
    }

    private GetLeaderResponse leader() {
        RouterStatus now = cluster.status().get();
        return GetLeaderResponse.newBuilder()
                .setRouterId(context.config().routerId())
                .setReady(context.leadership().isLeading())
                .setLeaderId(now.leaderId().orElse(""))
                .setLeaderAddress(now.leaderAddress().orElse(""))
                .build();
    }

    /**
     * Returns this router's status. Only operators may call this, because the status would help an attacker. Only a digest request is
     * audited.
     */
    public CompletableFuture<GetRouterResponse> getRouter(OperatorCall<GetRouterRequest> call) {
        return runOn(() -> describe(call), context.work()).thenCompose(Function.identity());
    }

    private CompletableFuture<GetRouterResponse> describe(OperatorCall<GetRouterRequest> call) {
        GetRouterRequest request = call.request();
        if (request.getWithDigest()) {
            return gate.admitReader(call, digests, _ -> CompletableFuture.completedFuture(describe(request)));
        }
        boolean readOnly = gate.requireOperator(call).readOnly();
        return CompletableFuture.completedFuture(
                describe(request).toBuilder().setReadOnly(readOnly).build());
    }

    public CompletableFuture<GetStateHashResponse> getStateHash(GetStateHashRequest request) {
        return runOn(() -> hashAfter(request.getIndex()), context.work());
    }

    private GetStateHashResponse hashAfter(long index) {
        ByteString hash = cluster.reads().read(view -> view.runningHash(index)).orElse(ByteString.EMPTY);
        return GetStateHashResponse.newBuilder()
                .setHash(hash)
                .setHistory(ByteString.copyFrom(cluster.history().stampFor("")))
                .setPurgedIndex(cluster.purges().purgedIndex())
                .setRouterId(context.config().routerId())
                .setClusterId(context.config().clusterId())
                .build();
    }

    private static <T> CompletableFuture<T> runOn(Supplier<T> answer, Executor executor) {
        try {
            return CompletableFuture.supplyAsync(answer, executor);
        } catch (RejectedExecutionException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    private GetRouterResponse describe(GetRouterRequest request) {
        RouterStatus now = cluster.status().get();
        File disk = context.config().dataDir().toFile();
        GetRouterResponse.Builder answer = GetRouterResponse.newBuilder()
                .setRouterId(context.config().routerId())
                .setClusterId(context.config().clusterId())
                .setVersion(String.valueOf(ClusterHandler.class.getPackage().getImplementationVersion()))
                .setRole(role(now.role()))
                .setTerm(now.term())
                .setLeaderId(now.leaderId().orElse(""))
                .setLeaderAddress(now.leaderAddress().orElse(""))
                .setCommitIndex(Math.max(0, now.commitIndex()))
                .setAppliedIndex(Math.max(0, now.appliedIndex()))
                .setCheckpointIndex(now.checkpointIndex())
                .setSessions(context.sessions().size())
                .setReady(context.leadership().isLeading())
                .setUptimeMs((System.nanoTime() - startedAtNanos) / 1_000_000)
                .setDiskFreeBytes(disk.getUsableSpace())
                .setDiskTotalBytes(disk.getTotalSpace())
                .setClockMs(System.currentTimeMillis())
                .setClusterClockAheadMs(context.clock().aheadMs())
                .setClusterFormat(context.format().inForce())
                .setSupportedFormat(Formats.NEWEST);
        now.members().forEach(member -> answer.addRouters(address(member)));
        cluster.unsetRetentions()
                .values()
                .forEach((key, value) ->
                        answer.addUnsetRetentionsBuilder().setKey(key).setValue(value));
        answer.addAllNotificationFailures(cluster.notifier().failures());
        cluster.backups().map(ClusterHandler::status).ifPresent(answer::setBackups);
        if (request.getWithLoad()) {
            answer.setLoad(load(cluster.load().get()));
        }
        if (request.getWithDigest()) {
            StateDigest digest = cluster.reads().read(StateView::digest);
            answer.setDigest(digest.all())
                    .setContentDigest(digest.content())
                    .setDigestIndex(digest.position().index());
        }
        return answer.build();
    }

    private static ScheduledBackupStatus status(ScheduledBackups backups) {
        ScheduledBackupStatus.Builder status = ScheduledBackupStatus.newBuilder()
                .setIntervalMs(TimeUnit.SECONDS.toMillis(backups.intervalSeconds()))
                .setSharesDataDisk(backups.sharesDataDisk());
        double ageSeconds = backups.ageSeconds();
        if (Double.isFinite(ageSeconds)) {
            status.setAgeMs(TimeUnit.SECONDS.toMillis((long) ageSeconds));
        }
        return status.build();
    }

    private static io.peerlink.protocol.v1.RouterLoad load(RouterLoad load) {
        return io.peerlink.protocol.v1.RouterLoad.newBuilder()
                .setRequests(load.requests())
                .setDeliveries(load.deliveries())
                .setBacklog(load.backlog())
                .setCommitP99Us(load.commitP99Micros())
                .setResidentBytes(load.residentBytes())
                .build();
    }

    static RouterAddress address(Member member) {
        return RouterAddress.newBuilder()
                .setRouterId(member.id())
                .setClientAddress(member.clientAddress())
                .setRaftAddress(member.raftAddress())
                .setListener(member.listener())
                .build();
    }

    public CompletableFuture<IntroduceResponse> introduce(IntroduceRequest request) {
        return runOn(() -> introduction(request.getSelf()), context.work());
    }

    private IntroduceResponse introduction(RouterIdentity caller) {
        String id = caller.getRaftId();
        DataDirectory data = cluster.data();
        RouterStatus now = cluster.status().get();
        boolean member = now.members().stream().anyMatch(known -> known.raftId().equals(id));
        // The caller is unauthenticated, so its identity is not recorded. This router learns identities by calling the
        // others itself.
        IntroduceResponse.Builder response = IntroduceResponse.newBuilder();
        EpochLog.epochOf(cluster.reads(), data.owner().restoredIndex()).ifPresent(response::setEpoch);
        return response.setSelf(RouterIdentityVerifier.self(context.config(), data.owner()))
                .setKnownIncarnation(data.directoryIdOf(id).orElse(""))
                .setMember(member)
                .setHasEntries(now.commitIndex() >= 0)
                .setClockMs(System.currentTimeMillis())
                .setSupportedFormat(Formats.NEWEST)
                .build();
    }

    private static RouterRole role(RouterStatus.Role role) {
        return switch (role) {
            case LEADER -> RouterRole.LEADER;
            case FOLLOWER -> RouterRole.FOLLOWER;
            case CANDIDATE -> RouterRole.CANDIDATE;
            case LISTENER -> RouterRole.LISTENER;
            case STARTING -> RouterRole.STARTING;
        };
    }
}
