package io.peerlink.server.edge.session;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.github.bucket4j.TimeMeter;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.peerlink.log.v1.Batch;
import io.peerlink.protocol.v1.Error;
import io.peerlink.protocol.v1.RouterFrame;
import io.peerlink.server.config.ConfigLoader;
import io.peerlink.server.config.ServerConfig;
import io.peerlink.server.dispatch.Dispatcher;
import io.peerlink.server.edge.auth.ApiTokens;
import io.peerlink.server.edge.auth.JwtIssuers;
import io.peerlink.server.edge.limits.AttachRateLimiter;
import io.peerlink.server.edge.limits.ClientLimits;
import io.peerlink.server.edge.limits.ConnectionLimiter;
import io.peerlink.server.edge.limits.DescriptorBudget;
import io.peerlink.server.edge.limits.FreeSpace;
import io.peerlink.server.edge.limits.InboundBufferLimiter;
import io.peerlink.server.edge.limits.PeerQuotas;
import io.peerlink.server.edge.limits.TrustedProxies;
import io.peerlink.server.edge.protocol.FrameMapper;
import io.peerlink.server.edge.signal.Signals;
import io.peerlink.server.edge.unary.UnaryAdmission;
import io.peerlink.server.edge.unary.WritePath;
import io.peerlink.server.format.ClusterFormat;
import io.peerlink.server.metrics.EdgeMeters;
import io.peerlink.server.raft.CommandLog;
import io.peerlink.server.raft.CommandLog.AppendResult;
import io.peerlink.server.raft.LinearizableReads;
import io.peerlink.server.submit.CommandBatcher;
import io.peerlink.statemachine.Formats;
import io.peerlink.statemachine.Outcome;
import io.peerlink.statemachine.StateView;
import io.peerlink.statemachine.StateView.PeerKeysView;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;

/** A fixture with one client stream, on a router whose log and deliveries the test controls. */
public abstract class EdgeFixture {
    final SimpleMeterRegistry meters = new SimpleMeterRegistry();
    private final ScheduledExecutorService threads = Executors.newSingleThreadScheduledExecutor();
    final HeldLog log = new HeldLog();
    final ServerConfig config = ConfigLoader.load(
            Optional.empty(),
            Map.of(
                    "PEERLINK_LIMITS_SESSIONS",
                    "1",
                    "PEERLINK_LIMITS_SENDS_PER_SECOND",
                    "100",
                    "PEERLINK_LIMITS_DELIVERIES_PER_SECOND",
                    "500",
                    "PEERLINK_LIMITS_REGISTRATIONS_PER_SECOND",
                    "1",
                    "PEERLINK_LIMITS_SESSIONS_PER_SECOND",
                    "1"));
    /** The clock of the rate limiters. */
    final HandClock clock = new HandClock();
    /** The registered peers, as a stub of the applied state. */
    final Registered registered = new Registered();
    /** The cluster clock. */
    volatile InstantSource time = InstantSource.system();
    /** Appends an entry only when the test calls appendNext. */
    final CommandBatcher batcher = new CommandBatcher(log, config.raft(), () -> time.instant(), threads);

    final AtomicReference<Optional<String>> otherLeader = new AtomicReference<>(Optional.empty());
    final LeaderGate leadership = new LeaderGate(otherLeader::get, () -> 0L);
    final RecordedTransport client = new RecordedTransport();
    final FrameMapper mapper = new FrameMapper(config, () -> false, () -> 0);
    final AtomicInteger appliedFormat = new AtomicInteger(Formats.NEWEST);
    final ClusterFormat format = new ClusterFormat(appliedFormat::get);
    final EdgeContext context = new EdgeContext(
            config,
            config::retention,
            batcher::clockMs,
            batcher,
            noDeliveries(),
            leadership,
            format,
            () -> List.of("n4:7401"),
            new SessionRegistry("n1", config.limits(), new Random(1)),
            token -> CompletableFuture.completedFuture(Optional.empty()),
            new Placement(),
            new Signals(new NoReads(), Runnable::run, batcher::clockMs, Set.of()),
            new ApiTokens(registered, List.of(), (_, _) -> {}),
            JwtIssuers.none(registered),
            new ClientLimits(
                    new PeerQuotas(config.limits(), clock),
                    new ConnectionLimiter(config.connections()),
                    DescriptorBudget.of(config),
                    new AttachRateLimiter(config.limits(), registered, clock),
                    new InboundBufferLimiter(0),
                    new TrustedProxies(List.of())),
            new FreeSpace(Path.of("."), 0),
            new EdgeMeters(meters),
            Runnable::run,
            Runnable::run,
            threads,
            threads,
            new Random(1));

    final WritePath writes = new WritePath(
            mapper,
            new UnaryAdmission(config.limits(), format, batcher, context.limits(), context.observer(), mapper),
            batcher);
    final JwtLogin jwts = new JwtLogin(
            context.issuers(),
            context.clock(),
            writes,
            leadership,
            config.access().registration(),
            Runnable::run);

    private static Dispatcher noDeliveries() {
        Dispatcher dispatcher = new Dispatcher(new NoReads(), Executors.newSingleThreadExecutor());
        dispatcher.close();
        return dispatcher;
    }

    @AfterEach
    void stopThreads() {
        threads.shutdownNow();
    }

    /** Waits until the outcomes of all applied entries have been delivered. */
    void awaitReplies() throws Exception {
        threads.submit(() -> {}).get();
    }

    List<Error> errors() {
        return client.sent.stream()
                .filter(RouterFrame::hasError)
                .map(RouterFrame::getError)
                .toList();
    }

    /** A clock that advances only when the test moves it. */
    public static final class HandClock implements TimeMeter {
        private final AtomicLong nanos = new AtomicLong();

        public void advance(Duration by) {
            nanos.addAndGet(by.toNanos());
        }

        @Override
        public long currentTimeNanos() {
            return nanos.get();
        }

        @Override
        public boolean isWallClockBased() {
            return false;
        }
    }

    /** A log that holds one entry until the test applies it. */
    static final class HeldLog implements CommandLog {
        private Batch batch = Batch.getDefaultInstance();
        private CompletableFuture<AppendResult> result = new CompletableFuture<>();

        @Override
        public CompletableFuture<AppendResult> append(Batch appended) {
            batch = appended;
            result = new CompletableFuture<>();
            return result;
        }

        /** Returns the last appended batch. */
        Batch batch() {
            return batch;
        }

        /** Applies the last entry with these outcomes. */
        void answer(Outcome... outcomes) {
            result.complete(new AppendResult.Applied(List.of(outcomes), CompletableFuture.completedFuture(null)));
        }
    }

    /** A state that supports only the lookup of peers' keys. */
    static final class Registered implements LinearizableReads {
        final Map<String, ByteString> keys = new HashMap<>();

        @Override
        public CompletableFuture<Void> awaitReadIndex() {
            throw new AssertionError("what is applied is enough");
        }

        @Override
        public <T> T read(Function<StateView, T> query) {
            return query.apply((StateView) Proxy.newProxyInstance(
                    StateView.class.getClassLoader(), new Class<?>[] {StateView.class}, (view, method, arguments) -> {
                        assertThat(method.getName()).isEqualTo("peerKeys");
                        return Optional.ofNullable(keys.get(arguments[0]))
                                .map(key -> new PeerKeysView(key, ByteString.EMPTY, ByteString.EMPTY));
                    }));
        }
    }

    static final class NoReads implements LinearizableReads {
        @Override
        public CompletableFuture<Void> awaitReadIndex() {
            throw new AssertionError("nothing is read");
        }

        @Override
        public <T> T read(Function<StateView, T> query) {
            throw new AssertionError("nothing is read");
        }
    }
}
