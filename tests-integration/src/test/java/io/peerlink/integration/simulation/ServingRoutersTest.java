package io.peerlink.integration.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.peerlink.client.identity.Identity;
import io.peerlink.integration.torture.history.Names;
import io.peerlink.protocol.v1.Attach;
import io.peerlink.protocol.v1.ClientFrame;
import io.peerlink.protocol.v1.CreateQueue;
import io.peerlink.protocol.v1.CreateTokenRequest;
import io.peerlink.protocol.v1.ErrorCode;
import io.peerlink.protocol.v1.GetSelfRequest;
import io.peerlink.protocol.v1.Hello;
import io.peerlink.protocol.v1.JobAction;
import io.peerlink.protocol.v1.LeaseJobsRequest;
import io.peerlink.protocol.v1.RegisterRequest;
import io.peerlink.protocol.v1.Request;
import io.peerlink.protocol.v1.RouterFrame;
import io.peerlink.protocol.v1.Send;
import io.peerlink.protocol.v1.SettleJobsRequest;
import io.peerlink.protocol.v1.SubmitRequest;
import io.peerlink.server.edge.api.Operation;
import io.peerlink.server.edge.api.Operations;
import io.peerlink.server.edge.protocol.ErrorMapper;
import io.peerlink.server.edge.session.SessionCallbacks;
import io.peerlink.server.edge.session.SessionTransport;
import java.net.SocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks the invariants that have a time limit or need a rare order of events. Each scenario must also fail with its planted bug. */
final class ServingRoutersTest {
    private static final long MILLI = 1_000_000;
    private static final int SEEDS = 5;
    private static final Databases DATABASES = new Databases();
    private static final List<Identity> IDENTITIES = IntStream.range(0, 3)
            .mapToObj(peer -> Identity.generate(Names.peer(peer)))
            .toList();

    /** Three routers with one peer each. The first router leads. */
    private static final class Scene {
        private final Scheduler scheduler;
        private final Network network;
        private final Cluster cluster;
        private final List<VirtualPeer> peers = new ArrayList<>();

        Scene(long seed, @Nullable Bug bug) {
            RememberedSignatures.use();
            DATABASES.giveBack();
            scheduler = new Scheduler(seed, new Trace(null));
            network = new Network(scheduler, new Network.Conditions(MILLI, MILLI, 10, bug));
            cluster = new Cluster(
                    new Plan(3, 3, 0, 0, 0, Set.of(), 0, Duration.ofDays(1), network.conditions(), 0),
                    network,
                    DATABASES,
                    bug);
            cluster.raft().setSteady();
            cluster.raft().elect(replica(0));
            pass(2_000);
            VirtualPeer.Habits habits = new VirtualPeer.Habits(200, false, Integer.MAX_VALUE, 30_000, 1_500, 1_000);
            for (int i = 0; i < 3; i++) {
                peers.add(new VirtualPeer(
                        i,
                        IDENTITIES.get(i),
                        new VirtualPeer.World(
                                scheduler, network, List.of(replica(i).address()), event -> {}, habits, bug)));
            }
            peers.forEach(VirtualPeer::arrive);
            pass(1_500 + scheduler.random().nextInt(500));
            assertThat(cluster.routers()).extracting(VirtualRouter::sessions).containsOnly(1);
        }

        Replica replica(int number) {
            return cluster.replicas().get(number);
        }

        <Q extends Message, R extends Message> CompletableFuture<R> call(
                int router, Operation<Q, R> operation, Q request, String token) {
            return RoamingCaller.call(cluster.routers().get(router), operation, request, "", token);
        }

        <R> CompletableFuture<R> await(CompletableFuture<R> call) {
            for (int waited = 0; !call.isDone() && waited < 20_000; waited++) {
                pass(1);
            }
            assertThat(call).isDone();
            return call;
        }

        /** Returns the new peer's API token. */
        String register(int router, String name) {
            RegisterRequest request = RegisterRequest.newBuilder().setName(name).build();
            return await(call(router, Operations.REGISTER, request, "")).join().getToken();
        }

        void submit(int router, Request.Builder request, String token) {
            await(call(
                            router,
                            Operations.SUBMIT,
                            SubmitRequest.newBuilder().setRequest(request).build(),
                            token))
                    .join();
        }

        void pass(long millis) {
            long until = scheduler.now() + millis * MILLI;
            while (scheduler.step(until)) {
                // Run the next task.
            }
        }
    }

    @AfterAll
    static void closeDatabases() {
        DATABASES.close();
    }

    private static void holdsUnless(Bug bug, String invariant, Consumer<Scene> scenario) {
        for (int seed = 1; seed <= SEEDS; seed++) {
            Scene scene = new Scene(seed, null);
            scenario.accept(scene);
            assertThat(scene.scheduler.trace().complaint()).isEmpty();
        }
        assertThatThrownBy(() -> {
                    for (int seed = 1; seed <= SEEDS; seed++) {
                        scenario.accept(new Scene(seed, bug));
                    }
                })
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining(invariant);
    }

    @Test
    void electionUnderTwoSecondsEndsNoStream() {
        holdsUnless(Bug.NO_HOLDING, "I32", scene -> {
            scene.cluster.raft().deposeIfLeader(scene.replica(0));
            scene.peers.forEach(peer -> peer.send(Names.direct(peer.number(), 0), Names.peer(0), 40, 0, 0));
            scene.pass(1_400);
            scene.replica(0).lag(550 * MILLI, false);
            scene.cluster.raft().elect(scene.replica(1));
            scene.pass(6_000);

            assertThat(scene.peers)
                    .extracting(VirtualPeer::losses)
                    .as("I32 seamless elections")
                    .containsOnly(0);
            assertThat(scene.peers).allMatch(VirtualPeer::isSettled);
        });
    }

    @Test
    void routerThatIsCutOffEndsItsSessionsAndPresenceConverges() {
        holdsUnless(Bug.NEVER_STALE, "I33", scene -> {
            scene.peers.get(2).pause(15_000 * MILLI);
            scene.cluster.isolate(scene.replica(2), 12_000 * MILLI);
            scene.pass(3_250);
            assertThat(scene.cluster.routers())
                    .extracting(VirtualRouter::sessions)
                    .as("I33 stale routers")
                    .containsExactly(1, 1, 0);

            scene.pass(6_000);
            assertThat(scene.cluster.routers()).noneMatch(router -> router.seesOnline(Names.peer(2)));
            scene.pass(10_000);
            assertThat(scene.cluster.routers())
                    .allMatch(router -> router.seesOnline(Names.peer(2)) && router.seesOnline(Names.peer(0)));
        });
    }

    @Test
    void abandonedAttachThatCommitsLateDoesNotRefuseTheClient() {
        holdsUnless(Bug.LATE_ATTACH_IS_FATAL, VirtualPeer.NO_FALSE_REFUSAL, scene -> {
            scene.network.tunnels().silence("n3", "n1", 2_400 * MILLI);
            scene.network.reset(1);
            scene.pass(30_000);

            assertThat(scene.scheduler.trace().complaint()).isEmpty();
            assertThat(scene.peers).allMatch(VirtualPeer::isSettled);
        });
    }

    /** The workers of one queue. Each finishes its job at once, and asks for the next. */
    private static final class Workers {
        private final Scene scene;
        private final String token;
        private final int[] jobs;
        private long leases;

        /** @param routers the router of each worker */
        Workers(Scene scene, int... routers) {
            this.scene = scene;
            this.token = scene.register(0, "boss");
            this.jobs = new int[routers.length];
            scene.submit(
                    0,
                    Request.newBuilder().setCreateQueue(CreateQueue.newBuilder().setQueue("jobs")),
                    token);
            for (int worker = 0; worker < routers.length; worker++) {
                work(worker, routers[worker]);
            }
            scene.pass(500);
        }

        private void work(int worker, int router) {
            LeaseJobsRequest request = LeaseJobsRequest.newBuilder()
                    .setQueue("jobs")
                    .setLeaseId(++leases)
                    .setJobsMax(1)
                    .setWaitMs(60_000)
                    .build();
            scene.call(router, Operations.LEASE_JOBS, request, token).thenAccept(lease -> {
                jobs[worker] += lease.getJobsCount();
                SettleJobsRequest.Builder done =
                        SettleJobsRequest.newBuilder().setQueue("jobs").setLeaseId(lease.getLeaseId());
                lease.getJobsList()
                        .forEach(job -> done.addResultsBuilder()
                                .setAction(JobAction.JOB_CONFIRM)
                                .setFirstSequence(job.getMessages().getFirstSequence()));
                scene.call(router, Operations.SETTLE_JOBS, done.build(), token).thenRun(() -> work(worker, router));
            });
        }

        /** Sends a job, and returns the milliseconds until a worker has it. */
        int runOne() {
            int before = IntStream.of(jobs).sum();
            scene.submit(
                    0,
                    Request.newBuilder().setSend(Send.newBuilder().setTo("jobs").addBodies(ByteString.EMPTY)),
                    token);
            int waited = 0;
            for (; IntStream.of(jobs).sum() == before && waited < 5_000; waited++) {
                scene.pass(1);
            }
            return waited;
        }
    }

    @ParameterizedTest
    @Tag("extended")
    @CsvSource({"0 0 1 1 2 2, 250", "0 0 1 1 2 2, 0", "0 1 1 1 1 2, 40", "0 0 0 0 0 2, 0"})
    void idleWorkersOnAllRoutersShareJobsThatArriveSingly(String routers, int pauseMs) {
        for (int seed = 1; seed <= 3; seed++) {
            Scene scene = new Scene(seed, null);
            Workers workers = new Workers(
                    scene,
                    Stream.of(routers.split(" ")).mapToInt(Integer::parseInt).toArray());

            for (int job = 0; job < 90; job++) {
                workers.runOne();
                scene.pass(pauseMs);
            }

            assertThat(IntStream.of(workers.jobs))
                    .as("seed %d: %s", seed, Arrays.toString(workers.jobs))
                    .allMatch(jobs -> jobs >= 5 && jobs <= 30);
            assertThat(IntStream.of(workers.jobs).sum()).isEqualTo(90);
        }
    }

    @Test
    void theWorkersOfARouterThatIsCutOffDelayOnlyOneJob() {
        Scene scene = new Scene(1, null);
        Workers workers = new Workers(scene, 2, 2, 2, 1);

        scene.cluster.isolate(scene.replica(2), 12_000 * MILLI);
        List<Integer> delays =
                IntStream.range(0, 4).mapToObj(job -> workers.runOne()).toList();

        assertThat(delays).allMatch(millis -> millis < 500);
        assertThat(delays).filteredOn(millis -> millis > 200).hasSizeLessThan(2);
    }

    @Test
    void lastSeenTimesSurviveARollingRestart() {
        Scene scene = new Scene(1, null);
        scene.await(scene.call(1, Operations.GET_SELF, GetSelfRequest.getDefaultInstance(), scene.register(1, "gone")));
        scene.pass(6_000);
        long seenMs = scene.cluster.routers().get(1).lastSeenMs("gone");
        assertThat(seenMs).isPositive();

        for (int router : List.of(1, 2, 0)) {
            scene.cluster.restart(scene.replica(router));
            scene.pass(8_000);
            assertThat(scene.cluster.routers())
                    .extracting(each -> each.lastSeenMs("gone"))
                    .containsOnly(seenMs);
        }
    }

    @Test
    void aSessionTokenIsUnauthenticatedOnlyIfItsRouterSaysSo() {
        Scene scene = new Scene(1, null);
        String token = attach(scene, 2, "sam");
        Function<String, ErrorCode> result = presented -> codeOf(scene.await(RoamingCaller.call(
                scene.cluster.routers().get(1),
                Operations.GET_SELF,
                GetSelfRequest.getDefaultInstance(),
                presented,
                "")));
        assertThat(result.apply(token)).isEqualTo(ErrorCode.ERROR_CODE_UNSPECIFIED);
        assertThat(Stream.of("x.n1", "x.n2", "x.n9", "x", "").map(result)).containsOnly(ErrorCode.UNAUTHENTICATED);

        scene.network.tunnels().silence("n2", "n3", 10_000 * MILLI);
        assertThat(result.apply(token)).isEqualTo(ErrorCode.NOT_LEADER);
    }

    /** Returns the session token of a new peer. */
    private static String attach(Scene scene, int router, String name) {
        String apiToken = scene.register(router, name);
        VirtualProcess process = scene.cluster.routers().get(router).process();
        CompletableFuture<String> attached = new CompletableFuture<>();
        SessionCallbacks session = scene.cluster.routers().get(router).api().openSession(new SessionTransport() {
            @Override
            public void write(RouterFrame frame) {
                if (frame.hasAttached()) {
                    attached.complete(frame.getAttached().getSessionToken());
                }
            }

            @Override
            public void close() {}

            @Override
            public boolean isWritable() {
                return true;
            }

            @Override
            public void requestNext() {}

            @Override
            public Executor executor() {
                return task -> process.after(0, task);
            }

            @Override
            public @Nullable SocketAddress remoteAddress() {
                return null;
            }

            @Override
            public ByteString channelBinding() {
                return ByteString.EMPTY;
            }
        });
        session.onFrame(ClientFrame.newBuilder()
                .setHello(Hello.newBuilder().setProtocolVersion(1).setName(name).setRelayAtOnce(true))
                .build());
        session.onFrame(ClientFrame.newBuilder()
                .setAttach(Attach.newBuilder().setToken(apiToken))
                .build());
        return scene.await(attached).join();
    }

    @Test
    void aRouterThatIsCutOffEndsItsCallsWithItsSessions() {
        Scene scene = new Scene(1, null);
        String token = scene.register(2, "caller");
        scene.cluster.isolate(scene.replica(2), 12_000 * MILLI);
        scene.pass(2_000);
        CompletableFuture<?> read = scene.call(2, Operations.GET_SELF, GetSelfRequest.getDefaultInstance(), token);
        CompletableFuture<?> change = scene.call(
                2,
                Operations.REGISTER,
                RegisterRequest.newBuilder().setName("late").build(),
                "");
        CompletableFuture<?> unlogged =
                scene.call(2, Operations.CREATE_TOKEN, CreateTokenRequest.getDefaultInstance(), token);

        scene.pass(1_250);

        assertThat(codeOf(read)).isEqualTo(ErrorCode.NOT_LEADER);
        assertThat(codeOf(unlogged)).isEqualTo(ErrorCode.NOT_LEADER);
        assertThat(codeOf(change)).isEqualTo(ErrorCode.OUTCOME_UNKNOWN);
        scene.pass(12_000);
        assertThat(scene.await(scene.call(2, Operations.GET_SELF, GetSelfRequest.getDefaultInstance(), token)))
                .isCompleted();
    }

    @Test
    void callsWaitThroughALongElection() {
        Scene scene = new Scene(1, null);
        scene.cluster.raft().deposeIfLeader(scene.replica(0));
        CompletableFuture<?> change = scene.call(
                2,
                Operations.REGISTER,
                RegisterRequest.newBuilder().setName("patient").build(),
                "");

        scene.pass(4_500);
        scene.cluster.raft().elect(scene.replica(1));

        assertThat(scene.await(change)).isCompleted();
    }

    /** Returns the code of a call that has ended; unspecified if it succeeded. */
    private static ErrorCode codeOf(CompletableFuture<?> call) {
        assertThat(call).isDone();
        return call.handle((response, failure) -> failure == null
                        ? ErrorCode.ERROR_CODE_UNSPECIFIED
                        : ErrorMapper.error(failure).getCode())
                .join();
    }
}
