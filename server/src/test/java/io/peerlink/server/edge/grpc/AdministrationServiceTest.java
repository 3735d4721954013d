package io.peerlink.server.edge.grpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.rpc.ErrorInfo;
import io.grpc.Status;
import io.grpc.protobuf.StatusProto;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.peerlink.log.v1.Batch;
import io.peerlink.protocol.v1.BackupPart;
import io.peerlink.protocol.v1.BackupRequest;
import io.peerlink.protocol.v1.CreateInviteRequest;
import io.peerlink.protocol.v1.CreateInviteResponse;
import io.peerlink.protocol.v1.DrainSessionsRequest;
import io.peerlink.protocol.v1.DrainSessionsResponse;
import io.peerlink.server.audit.AuditLog;
import io.peerlink.server.cluster.RouterClient;
import io.peerlink.server.config.ConfigLoader;
import io.peerlink.server.config.OperatorList;
import io.peerlink.server.config.ServerConfig;
import io.peerlink.server.config.UnsetRetentions;
import io.peerlink.server.dispatch.Dispatcher;
import io.peerlink.server.edge.admin.ClusterAccess;
import io.peerlink.server.edge.admin.RouterLoad;
import io.peerlink.server.edge.api.CallContext;
import io.peerlink.server.edge.api.LocalApi;
import io.peerlink.server.edge.api.Operations;
import io.peerlink.server.edge.auth.ApiTokens;
import io.peerlink.server.edge.auth.JwtIssuers;
import io.peerlink.server.edge.limits.ClientLimits;
import io.peerlink.server.edge.limits.FreeSpace;
import io.peerlink.server.edge.notification.Notifier;
import io.peerlink.server.edge.protocol.ContactChanges;
import io.peerlink.server.edge.session.EdgeContext;
import io.peerlink.server.edge.session.LeaderGate;
import io.peerlink.server.edge.session.Placement;
import io.peerlink.server.edge.session.SessionRegistry;
import io.peerlink.server.edge.session.Statuses;
import io.peerlink.server.edge.signal.Signals;
import io.peerlink.server.edge.web.WebhookClient;
import io.peerlink.server.edge.webhook.GuardedPoster;
import io.peerlink.server.edge.webhook.HostResolver;
import io.peerlink.server.edge.webhook.WebhookDispatcher;
import io.peerlink.server.edge.webhook.WebhookSender;
import io.peerlink.server.format.ClusterFormat;
import io.peerlink.server.identity.DataDirectory;
import io.peerlink.server.metrics.EdgeMeters;
import io.peerlink.server.purge.PurgeCoordinator;
import io.peerlink.server.raft.CommandLog;
import io.peerlink.server.raft.LinearizableReads;
import io.peerlink.server.raft.LogUnavailableException;
import io.peerlink.server.raft.NotLeaderException;
import io.peerlink.server.raft.RouterStatus;
import io.peerlink.server.raft.Stubs;
import io.peerlink.server.raft.node.FakeMembership;
import io.peerlink.server.submit.CommandBatcher;
import io.peerlink.statemachine.Formats;
import io.peerlink.statemachine.LogPosition;
import io.peerlink.statemachine.StateView;
import io.peerlink.statemachine.engine.StateMachine;
import io.peerlink.statemachine.snapshot.Checkpoint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests backups, drains, and invites that could never be used. Everything before the streaming runs on the test's thread, so any step that has not
 * happened when the call returns is waiting for the read index.
 */
final class AdministrationServiceTest {
    private static final LogPosition POSITION = new LogPosition(3, 7);

    @TempDir
    private Path directory;

    private final Placement placement = new Placement();
    private final Proof proof = new Proof();
    private final AtomicInteger checkpoints = new AtomicInteger();
    private final List<BackupPart> sent = new CopyOnWriteArrayList<>();
    private final CallContext operator = new CallContext(
            "", "", ByteString.EMPTY, null, false, ByteString.EMPTY, peer -> {}, new CompletableFuture<>());
    private CompletableFuture<Void> ended = new CompletableFuture<>();
    private final LeaderGate leadership = new LeaderGate(() -> Optional.of("10.0.0.2:7401"), () -> 0L);
    private final ScheduledExecutorService threads = Executors.newSingleThreadScheduledExecutor();

    @BeforeEach
    void lead() {
        leadership.gained(3);
    }

    @AfterEach
    void stopThreads() {
        threads.shutdownNow();
    }

    @Test
    void aBackupWaitsForTheReadIndex() throws IOException {
        backup(false);

        assertThat(proof.requests).hasValue(1);
        assertThat(checkpoints)
                .as("an older checkpoint may lack what was acknowledged since")
                .hasValue(0);
        assertThat(sent).isEmpty();
        proof.answer.complete(null);
        assertThat(checkpoints).hasValue(1);
        await().untilAsserted(() -> assertThat(ended).isCompleted());
        assertThat(sent.get(0).getHeader().getIndex()).isEqualTo(POSITION.index());
    }

    @Test
    void deposedLeaderRedirectsToNewLeader() throws Exception {
        backup(false);

        proof.answer.completeExceptionally(new NotLeaderException(Optional.of("10.0.0.2:7401")));

        assertRefused(Status.Code.UNAVAILABLE, "NOT_LEADER", "connect to the leader");
        assertThat(info().getMetadataMap()).containsEntry("leader_address", "10.0.0.2:7401");
    }

    @Test
    void leaderWithoutQuorumReturnsRetryableError() throws Exception {
        backup(false);

        proof.answer.completeExceptionally(new LogUnavailableException("no majority"));

        assertRefused(Status.Code.UNAVAILABLE, "SHUTTING_DOWN", "try again");
    }

    @Test
    void followerRefusesWithoutRequestingReadIndex() throws Exception {
        leadership.lost();
        backup(false);

        assertThat(proof.requests).hasValue(0);
        assertRefused(Status.Code.UNAVAILABLE, "NOT_LEADER", "connect to the leader");
    }

    @Test
    void backupThatMayLagSkipsReadIndex() throws IOException {
        leadership.lost();
        backup(true);

        assertThat(checkpoints).hasValue(1);
        await().untilAsserted(() -> assertThat(ended).isCompleted());
        assertThat(proof.requests).hasValue(0);
    }

    private void assertRefused(Status.Code status, String code, String hint) throws Exception {
        assertThat(checkpoints).hasValue(0);
        assertThat(sent).isEmpty();
        assertThat(Status.fromThrowable(failure(ended)).getCode()).isEqualTo(status);
        assertThat(info().getReason()).isEqualTo(code);
        assertThat(info().getMetadataMap()).containsEntry("hint", hint).containsEntry("retryable", "true");
    }

    private ErrorInfo info() throws InvalidProtocolBufferException {
        com.google.rpc.Status error = StatusProto.fromThrowable(failure(ended));
        assertThat(error).isNotNull();
        return error.getDetails(0).unpack(ErrorInfo.class);
    }

    @Test
    void refusesInviteIfRegistrationIsClosed() throws Exception {
        CreateInviteRequest request = CreateInviteRequest.newBuilder()
                .setCodeHash(ByteString.copyFrom(new byte[32]))
                .setTtlMs(Duration.ofDays(1).toMillis())
                .build();

        CompletableFuture<CreateInviteResponse> call =
                administration("access.registration = closed").call(Operations.CREATE_INVITE, request, operator);

        com.google.rpc.Status error = StatusProto.fromThrowable(failure(call));
        assertThat(error).isNotNull();
        assertThat(error.getDetails(0).unpack(ErrorInfo.class).getReason()).isEqualTo("REGISTRATION_CLOSED");
    }

    @Test
    void followerValidatesAndAuditsADrain() throws IOException {
        leadership.lost();
        LocalApi api = administration("");
        assertThat(failure(drain(api, 7))).hasMessageContaining("no other router accepts sessions");
        placement.update(Statuses.voter(0), List.of(Statuses.voter(0)));
        assertThat(failure(drain(api, 0))).hasMessageContaining("at least 1");
        assertThat(failure(drain(api, -1))).hasMessageContaining("at least 1");

        assertThat(drain(api, 7))
                .isCompletedWithValue(
                        DrainSessionsResponse.newBuilder().setRouterId("n1").build());
        assertThat(Files.readString(directory.resolve("audit.log")))
                .contains("CHANGE_REFUSED", "BAD_REQUEST")
                .contains("\"call\":\"DrainSessions\",\"what\":\"sessions=7\",\"result\":\"done\"");
    }

    private CompletableFuture<DrainSessionsResponse> drain(LocalApi api, int sessions) {
        return api.call(
                Operations.DRAIN_SESSIONS,
                DrainSessionsRequest.newBuilder().setSessions(sessions).build(),
                operator);
    }

    private void backup(boolean mayLag) throws IOException {
        ended = administration("")
                .backup(BackupRequest.newBuilder().setMayLag(mayLag).build(), operator, sent::add);
    }

    /** The status with which the gRPC adapter ends the failed call. */
    private static Throwable failure(CompletableFuture<?> call) {
        assertThat(call).isCompletedExceptionally();
        return call.handle((result, failure) -> GrpcErrors.status(failure)).join();
    }

    private LocalApi administration(String more) throws IOException {
        Path file = Files.writeString(directory.resolve("n1.conf"), """
                peerlink {
                  cluster-id = acme
                  router-id = n1
                  data-dir = "%s/data"
                  routers = [{ id = n1, client = "127.0.0.1:1", raft = "127.0.0.1:11" }]
                  %s
                }
                """.formatted(directory, more));
        ServerConfig config = ConfigLoader.load(Optional.of(file), Map.of());
        DataDirectory data = DataDirectory.open(config.dataDir(), "acme", "n1", false);
        data.claim();
        Checkpoint newest;
        try (StateMachine machine = StateMachine.open(directory.resolve("live"), null)) {
            machine.apply(
                    POSITION, Batch.newBuilder().setFormat(Formats.BASELINE).build());
            newest = machine.checkpoint(directory.resolve("checkpoints"), POSITION);
        }
        AuditLog audit =
                AuditLog.open(directory, new AuditLog.Limits(1_000_000, 0), InstantSource.system(), new SameThread());
        EdgeContext context = context(config);
        PurgeCoordinator purges = new PurgeCoordinator(
                new PurgeCoordinator.Members(
                        config.routerId(),
                        AdministrationServiceTest::status,
                        () -> 0,
                        member -> CompletableFuture.completedFuture(0L),
                        0),
                proof,
                context.batcher(),
                context.work());
        WebhookDispatcher webhooks = new WebhookDispatcher(
                config.webhooks(),
                new WebhookSender(config.webhooks(), HostResolver.system(), new WebhookClient(), () -> 0),
                proof,
                context.batcher(),
                () -> 0);
        webhooks.close();
        ClusterAccess cluster = new ClusterAccess(
                proof,
                AdministrationServiceTest::status,
                FakeMembership.makingCheckpoints(checkpoints::incrementAndGet),
                data,
                Stubs.history("n1"),
                () -> Optional.of(newest),
                () -> new RouterLoad(0, 0, 0, 0, 0),
                new RouterClient(Optional.empty()),
                OperatorList.of(config),
                audit,
                purges,
                webhooks,
                new Notifier(
                        config,
                        GuardedPoster.forPushes(List.of(), HostResolver.system(), new WebhookClient()),
                        proof,
                        new ContactChanges(context.batcher()),
                        context.clock(),
                        context.random(),
                        context.work()),
                new UnsetRetentions(),
                Optional.empty());
        return new LocalApi(context, cluster);
    }

    private EdgeContext context(ServerConfig config) {
        CommandLog log = batch -> new CompletableFuture<>();
        return new EdgeContext(
                config,
                config::retention,
                System::currentTimeMillis,
                new CommandBatcher(log, config.raft(), InstantSource.system(), threads),
                new Dispatcher(proof, threads),
                leadership,
                new ClusterFormat(() -> Formats.NEWEST),
                List::of,
                new SessionRegistry("n1", config.limits(), new Random(1)),
                token -> CompletableFuture.completedFuture(Optional.empty()),
                placement,
                new Signals(proof, threads, System::currentTimeMillis, Set.of()),
                new ApiTokens(proof, List.of(), (_, _) -> {}),
                JwtIssuers.none(proof),
                ClientLimits.of(config, proof),
                new FreeSpace(directory, 0),
                new EdgeMeters(new SimpleMeterRegistry()),
                Runnable::run,
                Runnable::run,
                threads,
                threads,
                new Random(1));
    }

    private static RouterStatus status() {
        throw new AssertionError("a backup asks for nothing of the sort");
    }

    /** Confirms the read index only when the test completes it. */
    private static final class Proof implements LinearizableReads {
        private final CompletableFuture<Void> answer = new CompletableFuture<>();
        private final AtomicInteger requests = new AtomicInteger();

        @Override
        public CompletableFuture<Void> awaitReadIndex() {
            requests.incrementAndGet();
            return answer;
        }

        @Override
        public <T> T read(Function<StateView, T> query) {
            throw new AssertionError("a backup reads a checkpoint");
        }
    }

    /** Runs tasks on the calling thread. */
    private static final class SameThread extends AbstractExecutorService {
        @Override
        public void execute(Runnable task) {
            task.run();
        }

        @Override
        public void shutdown() {}

        @Override
        public List<Runnable> shutdownNow() {
            return List.of();
        }

        @Override
        public boolean isShutdown() {
            return false;
        }

        @Override
        public boolean isTerminated() {
            return true;
        }

        @Override
        public boolean awaitTermination(long timeout, TimeUnit unit) {
            return true;
        }
    }
}
