package io.peerlink.integration.support;

import static io.peerlink.testing.Timeouts.LONG_PATIENCE;
import static io.peerlink.testing.Timeouts.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.peerlink.cli.error.CliException;
import io.peerlink.cli.local.ClusterInternals;
import io.peerlink.cli.local.LocalCluster;
import io.peerlink.cli.local.LocalRouter;
import io.peerlink.cli.local.OperatorEntry;
import io.peerlink.cli.local.RouterLauncher;
import io.peerlink.cli.local.RouterPlacement;
import io.peerlink.cli.tls.ClusterCertificates;
import io.peerlink.client.PeerLinkException;
import io.peerlink.client.RouterTrust;
import io.peerlink.client.admin.ClusterAdmin;
import io.peerlink.client.admin.RouterInfo;
import io.peerlink.client.identity.Identity;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.AfterTestExecutionCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.opentest4j.TestAbortedException;

/**
 * Runs a cluster for one test class, on free ports and in its own directory. The routers run in the test's JVM, each with its own metrics
 * and log file, unless the class or a test declares {@link RouterProcesses}:
 *
 * <pre>{@code
 * @RegisterExtension
 * static final TestCluster CLUSTER = TestCluster.ofThree().with("raft.checkpoint-entries = 100");
 *
 * @Test
 * void somethingHolds() {
 *     try (TestPeer alice = CLUSTER.peer("alice"); TestPeer bob = CLUSTER.peer("bob")) {
 *         CLUSTER.restartGracefully(CLUSTER.leader());
 *         ...
 *     }
 * }
 * }</pre>
 *
 * <p>The cluster starts before the first test. Before each later test, it resumes paused routers, restarts dead ones and waits until
 * all serve clients. After a failure in a test, its setup or its teardown, it reports the end of each router's log and keeps the directory. It
 * ends all routers after the class, and also when the JVM is stopped. Not thread-safe.
 */
public final class TestCluster
        implements Routers,
                BeforeAllCallback,
                BeforeEachCallback,
                AfterTestExecutionCallback,
                AfterEachCallback,
                AfterAllCallback {
    private static final Duration POLL = Duration.ofMillis(100);
    private static final Duration TRANSFER_LIMIT = Duration.ofSeconds(10);
    private static final List<String> HOSTS = List.of("127.0.0.1");
    private static final Duration VALID = Duration.ofDays(1);
    private static final int LOG_TAIL_LINES = 60;
    /** Timeouts that avoid spurious elections on a busy two-core machine. */
    private static final String CALM_ELECTIONS = "raft { election-timeout-min = 1s, election-timeout-max = 2s }\n";

    private final int size;
    private final StringBuilder config = new StringBuilder();
    private final Set<String> paused = new HashSet<>();
    private final Set<Throwable> failures = new HashSet<>();
    private @Nullable LocalCluster cluster;
    private @Nullable Thread onExit;
    private Map<String, String> environment = Map.of();
    private Optional<Identity> operator = Optional.empty();
    private int listeners;
    private int processes;
    private boolean manuallyStarted;
    private boolean tls;
    private boolean web;
    private @Nullable ClusterCertificates certificates;

    private TestCluster(int size, String config) {
        this.size = size;
        this.config.append(config);
    }

    /** Three routers with long election timeouts. */
    public static TestCluster ofThree() {
        return new TestCluster(3, CALM_ELECTIONS);
    }

    /** A single router. */
    public static TestCluster ofOne() {
        return new TestCluster(1, "");
    }

    /** Adds a line of HOCON under {@code peerlink}. */
    public TestCluster with(String line) {
        config.append(line).append('\n');
        return this;
    }

    /** Gives the cluster an id of its own. In one JVM, routers with the same id and cluster id share the metrics that Ratis supplies. */
    public TestCluster withOwnRatisMetrics() {
        return with("cluster-id = c" + UUID.randomUUID().toString().substring(0, 8));
    }

    /** Sets the routers' environment variables. */
    public TestCluster in(Map<String, String> variables) {
        environment = Map.copyOf(variables);
        return this;
    }

    /** Adds founding listeners after the voters. */
    public TestCluster withListeners(int count) {
        listeners = count;
        return this;
    }

    /** Enables TLS on all ports, with certificates generated for this cluster. */
    public TestCluster withTls() {
        tls = true;
        return this;
    }

    /** Enables the HTTP API on every router. */
    public TestCluster withWeb() {
        web = true;
        return this;
    }

    /** Lists an operator, whose key signs the fixture's status queries. */
    public TestCluster operatedBy(Identity who) {
        operator = Optional.of(who);
        return with("access { " + OperatorEntry.of(who) + " }");
    }

    /** Neither waits for the first start nor restarts routers before each test, for tests that control their routers' starts. */
    public TestCluster manuallyStarted() {
        manuallyStarted = true;
        return this;
    }

    @Override
    public void beforeAll(ExtensionContext context) throws IOException, GeneralSecurityException {
        Path directory =
                Distribution.scratch().resolve(context.getRequiredTestClass().getSimpleName());
        LocalCluster prepared;
        if (Files.exists(directory)) {
            LocalCluster.prepare(Distribution.home(), directory, size, "").delete();
        }
        processes = ProcessBudget.of(context.getRequiredTestClass());
        if (!allAreProcesses() && (processes > 1 || !environment.isEmpty())) {
            throw RouterInJvm.needsProcess("each router of this cluster");
        }
        String whole = config.toString();
        if (tls) {
            ClusterCertificates made = ClusterCertificates.create(directory.resolve("tls"));
            whole += ClusterCertificates.configuration(made.issue(HOSTS, VALID, false));
            certificates = made;
        }
        RouterPlacement place = new RouterPlacement(RouterPlacement.LOOPBACK.host(), List.of(), environment);
        prepared = LocalCluster.prepare(Distribution.home(), directory, place.times(size, listeners), whole)
                .trusting(trust());
        operator.ifPresent(identity -> ClusterInternals.operatedBy(identity, prepared));
        if (web) {
            prepared.withWeb();
        }
        prepared.routers().stream()
                .skip(processes)
                .forEach(router -> ClusterInternals.launchWith(router, RouterInJvm::start));
        cluster = prepared;
        Thread hook = new Thread(prepared::close, "kill-routers");
        Runtime.getRuntime().addShutdownHook(hook);
        onExit = hook;
        if (manuallyStarted) {
            prepared.start();
        } else {
            startAll();
        }
    }

    private boolean allAreProcesses() {
        return processes >= size + listeners;
    }

    private boolean isProcess(LocalRouter router) {
        return allAreProcesses() || routers().indexOf(router) < processes;
    }

    /** Restores a complete cluster after the previous test. */
    @Override
    public void beforeEach(ExtensionContext context) throws InterruptedException {
        int wanted = ProcessBudget.of(context.getRequiredTestMethod());
        if (wanted > 0) {
            if (wanted > 1 || processes > 0) {
                throw new IllegalStateException("a method can declare one router process, if its class declares none");
            }
            ProcessBudget.reserve(context, wanted);
            routers().get(0).stop();
            ClusterInternals.launchWith(routers().get(0), RouterLauncher.CHILD_PROCESS);
            processes = 1;
        }
        if (manuallyStarted) {
            return;
        }
        cluster().routers().stream().filter(this::isPaused).forEach(this::resume);
        startAll();
    }

    @Override
    public void afterTestExecution(ExtensionContext context) {
        reportFailure(context);
    }

    /** Covers the failures of setup and teardown, after which JUnit does not call {@link #afterTestExecution}. */
    @Override
    public void afterEach(ExtensionContext context) {
        reportFailure(context);
        if (processes > ProcessBudget.of(context.getRequiredTestClass())) {
            kill(routers().get(0));
            ClusterInternals.launchWith(routers().get(0), RouterInJvm::start);
            processes = 0;
        }
    }

    @Override
    public void afterAll(ExtensionContext context) {
        LocalCluster closing = cluster;
        if (closing == null) {
            return;
        }
        reportFailure(context);
        closing.routers().stream().filter(this::isPaused).forEach(this::resume);
        routers().stream().filter(this::isProcess).forEach(LocalRouter::kill);
        closing.stop();
        if (onExit != null) {
            Runtime.getRuntime().removeShutdownHook(onExit);
        }
        if (failures.isEmpty()) {
            closing.delete();
        }
    }

    /** Attaches the logs to a new failure, because Maven shows a failure on the console but writes the test's output to a file. */
    private void reportFailure(ExtensionContext context) {
        Throwable failure = context.getExecutionException().orElse(null);
        if (failure == null || failure instanceof TestAbortedException || !failures.add(failure)) {
            return;
        }
        for (LocalRouter router : routers()) {
            AssertionError log = new AssertionError(logTail(router));
            log.setStackTrace(new StackTraceElement[0]);
            failure.addSuppressed(log);
        }
    }

    private static String logTail(LocalRouter router) {
        try {
            List<String> lines = Files.readAllLines(router.log());
            return router.id() + (router.isRunning() ? "" : " (not running)") + ", " + router.log() + "\n"
                    + String.join("\n", lines.subList(Math.max(0, lines.size() - LOG_TAIL_LINES), lines.size()));
        } catch (IOException e) {
            return router.id() + " has no readable log: " + e;
        }
    }

    private LocalCluster cluster() {
        return Objects.requireNonNull(cluster, "register this with @RegisterExtension on a static field");
    }

    /** Returns the trust settings for clients of this cluster. */
    public RouterTrust trust() {
        return certificates == null ? RouterTrust.plainText() : RouterTrust.authority(authority());
    }

    /** Returns the CA certificate for TLS clients. */
    public Path authority() {
        return certificates().authority();
    }

    /** Returns the directory with the routers' certificates. */
    public Path shown() {
        return directory().resolve("tls").resolve(HOSTS.get(0));
    }

    /** Issues new router certificates from the same CAs. */
    public void renewCertificates() throws IOException, GeneralSecurityException {
        certificates().issue(HOSTS, VALID, true);
    }

    private ClusterCertificates certificates() {
        return Objects.requireNonNull(certificates, "withTls() was not asked for");
    }

    @Override
    public List<String> servers() {
        return cluster().servers();
    }

    public List<LocalRouter> routers() {
        return cluster().routers();
    }

    /** The directory with configuration, data and logs. */
    public Path directory() {
        return cluster().directory();
    }

    /** Waits for a ready leader, and returns it. If only one router is a process and it is running, it is made the leader first. */
    public LocalRouter leader() {
        if (processes > 0 && !allAreProcesses()) {
            LocalRouter process = routers().get(0);
            ClusterAdmin admin = new ClusterAdmin(servers(), TRANSFER_LIMIT, trust(), operator);
            await(process.id() + " leads")
                    .atMost(PATIENCE)
                    .pollDelay(Duration.ZERO)
                    .pollInterval(POLL)
                    .ignoreExceptionsInstanceOf(PeerLinkException.class)
                    .until(() -> !process.isRunning()
                            || isPaused(process)
                            || cluster().awaitLeader(PATIENCE).equals(process)
                            || admin.transferLeadership(Optional.of(process.id()))
                                    .equals(process.id()));
        }
        return cluster().awaitLeader(PATIENCE);
    }

    public boolean hasLeaderWithin(Duration limit) {
        try {
            cluster().awaitLeader(limit);
            return true;
        } catch (CliException e) {
            return false;
        }
    }

    /** Waits for a leader other than this router, and returns it. */
    public LocalRouter leaderOtherThan(LocalRouter former) {
        return await().atMost(PATIENCE)
                .pollInterval(POLL)
                .until(() -> cluster().leader().filter(leader -> !leader.id().equals(former.id())), Optional::isPresent)
                .orElseThrow();
    }

    /** Returns a running follower. It is never the router that a later {@link RouterProcesses} test makes the leader. */
    public LocalRouter follower() {
        LocalRouter leader = leader();
        return routers().stream()
                .skip(allAreProcesses() ? 0 : 1)
                .filter(router -> !router.id().equals(leader.id()) && router.isRunning() && !router.isListener())
                .findFirst()
                .orElseThrow();
    }

    /** Sends SIGKILL, and returns when the process has exited. */
    public void kill(LocalRouter router) {
        if (!isProcess(router)) {
            throw RouterInJvm.needsProcess("SIGKILL");
        }
        router.kill();
        paused.remove(router.id());
    }

    /** Sends SIGKILL to all routers at nearly the same time. */
    public void killAll() {
        cluster().routers().forEach(router -> signal(router, "KILL"));
        cluster().close();
    }

    /** Starts all stopped routers, and waits until all serve clients in the newest log format. */
    public void startAll() {
        Clusters.start(cluster());
        routers().forEach(this::awaitUp);
        leader();
    }

    /** Starts a dead router and waits until it answers. */
    public void start(LocalRouter router) {
        router.start();
        awaitUp(router);
    }

    /** Configures an additional router without starting it. */
    public LocalRouter prepareRouter(String id) {
        return ClusterInternals.prepareRouter(cluster(), id, RouterPlacement.LOOPBACK);
    }

    /** Configures an additional listener without starting it. */
    public LocalRouter prepareListener(String id) {
        return ClusterInternals.prepareRouter(cluster(), id, RouterPlacement.LOOPBACK.asListener(true));
    }

    /** Configures a replacement at the addresses of a stopped router, without starting it. */
    public LocalRouter prepareSuccessor(LocalRouter gone, String id) {
        return cluster().prepareSuccessor(gone, id);
    }

    /** Stops managing a router. */
    public void forget(LocalRouter router) {
        cluster().forget(router);
    }

    /** Stops a router as SIGTERM does, restarts it, and waits until it responds. */
    public void restartGracefully(LocalRouter router) {
        router.stop();
        start(router);
    }

    /** Sends SIGSTOP. The router's connections stay open, but it does not respond. */
    public void pause(LocalRouter router) {
        signal(router, "STOP");
        paused.add(router.id());
    }

    /** Sends SIGCONT. */
    public void resume(LocalRouter router) {
        signal(router, "CONT");
        paused.remove(router.id());
    }

    private boolean isPaused(LocalRouter router) {
        return paused.contains(router.id());
    }

    /** Sends the signal with this name, such as STOP. */
    public static void signal(LocalRouter router, String signal) {
        try {
            new ProcessBuilder("kill", "-" + signal, String.valueOf(router.pid()))
                    .inheritIO()
                    .start()
                    .waitFor();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void awaitUp(LocalRouter router) {
        await("router " + router.id() + " can elect")
                .atMost(PATIENCE)
                .pollInterval(POLL)
                .until(() -> cluster().canElect(router));
    }

    /** Returns a router's status. */
    public RouterInfo info(LocalRouter router) {
        return cluster().info(router).orElseThrow();
    }

    /** Returns a router's state digest, or empty if it does not respond. */
    public Optional<RouterInfo.StateDigest> digest(LocalRouter router) {
        return ClusterInternals.digest(cluster(), router).flatMap(RouterInfo::digest);
    }

    /** Returns a router's status, or empty if it does not respond. */
    public Optional<RouterInfo> find(LocalRouter router) {
        return cluster().info(router);
    }

    /** Waits until all running routers hold the same state; traffic must have ended. */
    public void awaitEqualDigests() {
        awaitEqual("digests", digest -> digest);
    }

    /**
     * Like {@link #awaitEqualDigests} for a large state, but compares only what peers can see. Full digests match only if no tick falls
     * between them. That can take several attempts, and an attempt with 100 MB takes 25 s on a busy machine.
     */
    public void awaitEqualContent() {
        awaitEqual("content digests", RouterInfo.StateDigest::content);
    }

    private void awaitEqual(String what, Function<RouterInfo.StateDigest, Object> part) {
        await("equal " + what).atMost(LONG_PATIENCE).pollInterval(POLL).untilAsserted(() -> {
            int running =
                    (int) routers().stream().filter(LocalRouter::isRunning).count();
            List<Object> digests = ClusterInternals.digests(cluster()).stream()
                    .flatMap(info -> info.digest().map(part).stream())
                    .toList();
            assertThat(digests).hasSize(running).allMatch(digest -> digest.equals(digests.get(0)));
        });
    }

    /** Resident memory of a router's process, in bytes. */
    public static long residentBytes(LocalRouter router) {
        try {
            return Files.readAllLines(Path.of("/proc", String.valueOf(router.pid()), "status")).stream()
                    .filter(line -> line.startsWith("VmRSS:"))
                    .map(line -> Long.parseLong(line.replaceAll("[^0-9]", "")) * 1024)
                    .findFirst()
                    .orElseThrow();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Attaches a new peer with its own ledger. */
    public TestPeer peer(String name) {
        return peer(name, new DeliveryLedger());
    }

    /** Attaches a new peer that records its sends and deliveries in the ledger. */
    public TestPeer peer(String name, DeliveryLedger ledger) {
        return new TestPeer(name, servers(), trust(), ledger);
    }
}
