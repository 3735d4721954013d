package io.peerlink.cli.bench.online;

import com.sun.management.UnixOperatingSystemMXBean;
import io.peerlink.cli.bench.support.BenchCluster;
import io.peerlink.cli.bench.support.BenchEnvironment;
import io.peerlink.cli.bench.support.NamedServers;
import io.peerlink.cli.bench.support.SyncLatency;
import io.peerlink.cli.bench.user.Protocol;
import io.peerlink.cli.error.CliException;
import io.peerlink.cli.error.ExitCode;
import io.peerlink.cli.local.LocalCluster;
import io.peerlink.cli.local.LocalRouter;
import io.peerlink.cli.options.CommonOptions;
import io.peerlink.cli.output.OutputFormat;
import io.peerlink.cli.output.Printer;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code peerlink bench online}. */
@Command(
        name = "online",
        header = "Measure what many connected users notice of a fault.",
        description = {
            "Starts a temporary cluster of three voters and attaches users, each with a JWT and its own connection. They",
            "idle, chat at a fixed rate, and keep chatting through a fault. Reports disconnections, delivery delays,",
            "and each router's CPU time, memory and longest GC pause. Exits with 1 if a send failed, a user did not",
            "return, or an acknowledged message was lost, duplicated or reordered."
        })
public final class OnlineCommand implements Callable<Integer> {
    private static final int USERS_MAX = 1_000_000;
    private static final int RATE_MAX = 20_000;
    private static final int LISTENERS_MAX = 6;

    /** As in the Java SDK. */
    private static final int SHARING_MAX = 50;
    /** The generator keeps a record of every message. */
    private static final int MESSAGES_MAX = 2_000_000;

    private static final int SPARE_DESCRIPTORS = 500;
    private static final Duration PHASE_MAX = Duration.ofHours(1);
    private static final Duration START_LIMIT = Duration.ofMinutes(2);

    /** All users share one address, so the limits per address are lifted. */
    private static final String CONFIG = """
            connections { per-address = 1000000, unattached-per-address = 1000000 }
            connections { new-per-second = 0, unattached-per-minute = 0 }
            """;

    @Option(
            names = "--users",
            paramLabel = "N",
            defaultValue = "1000",
            description = "number of online users (default: ${DEFAULT-VALUE})")
    private int users;

    @Option(
            names = "--via",
            paramLabel = "PROTOCOL",
            defaultValue = "websocket",
            description = "websocket or grpc (default: ${DEFAULT-VALUE})")
    private Protocol via = Protocol.WEBSOCKET;

    @Option(names = "--followers-only", description = "spread the users over the followers instead of all routers")
    private boolean followersOnly;

    @Option(names = "--listeners", paramLabel = "N", description = "add this many listeners, and put all users on them")
    private int listeners;

    @Option(
            names = "--sessions-per-connection",
            paramLabel = "N",
            defaultValue = "1",
            description = "users that share one gRPC connection (default: ${DEFAULT-VALUE})")
    private int sessionsPerConnection;

    @Option(
            names = "--group-size",
            paramLabel = "N",
            description = "divide the users into groups of N, and send each message to the sender's group")
    private int groupSize;

    @Option(
            names = "--queries",
            paramLabel = "N",
            description = "pages of group history that the users read per second, until the fault")
    private int queries;

    @Option(
            names = "--announce",
            paramLabel = "N",
            description = "at the end, send one message to an announcement group of N users")
    private int announce;

    @Option(
            names = "--rate",
            paramLabel = "N",
            defaultValue = "200",
            description = "messages per second, of all users together (default: ${DEFAULT-VALUE})")
    private int rate;

    @Option(
            names = "--fault",
            paramLabel = "FAULT",
            defaultValue = "kill",
            description =
                    "none; transfer, kill or freeze (the leader); restart (all routers in turn); or storm (all users"
                            + " are on one router, lose their connections at once, and return) (default: ${DEFAULT-VALUE})")
    private Fault fault = Fault.KILL;

    @Option(
            names = "--storm-users",
            paramLabel = "N",
            description = "users that lose their connections in a storm, while the others stay (default: all)")
    private @Nullable Integer stormUsers;

    @Option(
            names = "--warmup",
            paramLabel = "TIME",
            defaultValue = "60s",
            description = "unmeasured load after the users have attached (default: ${DEFAULT-VALUE})")
    private Duration warmUp = Duration.ZERO;

    @Option(
            names = "--idle",
            paramLabel = "TIME",
            defaultValue = "10s",
            description = "time without messages (default: ${DEFAULT-VALUE})")
    private Duration idleTime = Duration.ZERO;

    @Option(
            names = "--duration",
            paramLabel = "TIME",
            defaultValue = "20s",
            description = "time under load before the fault (default: ${DEFAULT-VALUE})")
    private Duration loadTime = Duration.ZERO;

    @Option(
            names = "--fault-duration",
            paramLabel = "TIME",
            defaultValue = "20s",
            description = "time under load from the start of the fault (default: ${DEFAULT-VALUE})")
    private Duration faultTime = Duration.ZERO;

    @Option(names = "--distribution", paramLabel = "DIR", description = "run the routers of another distribution")
    private @Nullable Path distribution;

    @Option(
            names = "--router-config",
            paramLabel = "HOCON",
            description = "further settings of each router, such as raft.batch-commands=500")
    private String routerConfig = "";

    @Option(names = "--router-java-options", paramLabel = "OPTIONS", description = "further JVM options of each router")
    private String routerJavaOptions = "";

    @Option(names = "--json", description = "print the results as a JSON object on the last line")
    private boolean json;

    @Option(names = "--no-progress", description = "do not print each phase on standard error")
    private boolean quiet;

    @Option(names = "--keep", description = "keep the temporary directory with data and logs")
    private boolean keep;

    @Spec
    private @Nullable CommandSpec spec;

    @Override
    public Integer call() throws IOException, InterruptedException {
        NamedServers.refuse(Objects.requireNonNull(spec));
        OnlinePlan plan = plan();
        checkDescriptors();
        CommonOptions options = CommonOptions.of(spec);
        String javaOptions = String.join(
                " ", System.getenv().getOrDefault("PEERLINK_JAVA_OPTS", ""), routerJavaOptions, GcPauses.JAVA_OPTION);
        try (BenchCluster cluster = new BenchCluster(
                home(), Map.of("PEERLINK_JAVA_OPTS", javaOptions), listeners, CONFIG, keep, options.asksForTls())) {
            BenchEnvironment environment = BenchEnvironment.here(
                    spec.root().version()[0],
                    options.asksForTls(),
                    Optional.of(SyncLatency.measure(cluster.directory())));
            OnlineResult result = run(cluster, plan);
            boolean onlyJson = options.format() == OutputFormat.JSON;
            if (!onlyJson) {
                Printer printer = new Printer(OutputFormat.TABLE, true, options.theme(), System.out::println);
                printer.note(environment.line());
                new OnlineReport(plan, result).print(printer);
            }
            if (json || onlyJson) {
                System.out.println(new OnlineFigures(plan, result).toJson(environment));
            }
            if (!result.good()) {
                return ExitCode.FAILED.number();
            }
            cluster.markSuccessful();
            return ExitCode.OK.number();
        }
    }

    private OnlineResult run(BenchCluster cluster, OnlinePlan plan) throws IOException, InterruptedException {
        JwtIssuer issuer = new JwtIssuer();
        cluster.configure(issuer.install(cluster.directory()) + routerConfig);
        if (via == Protocol.WEBSOCKET) {
            cluster.routers().withWeb();
        }
        start(cluster);
        try (OnlineBench bench = new OnlineBench(cluster, issuer, plan, this::printPhase)) {
            return bench.run();
        }
    }

    /** Reports a router's own error, because the options may have given it an invalid setting. */
    private static void start(BenchCluster cluster) throws IOException, InterruptedException {
        try {
            cluster.start(START_LIMIT);
        } catch (CliException e) {
            for (LocalRouter router : cluster.routers().routers()) {
                if (!router.isRunning()) {
                    throw new CliException(
                            ExitCode.UNAVAILABLE,
                            "UNAVAILABLE",
                            router.id() + " did not start: " + errorOf(router),
                            "see " + router.log());
                }
            }
            throw e;
        }
    }

    private static String errorOf(LocalRouter router) throws IOException {
        return new String(Files.readAllBytes(router.log()), StandardCharsets.UTF_8)
                .lines()
                .filter(line -> line.startsWith("error: ") || line.startsWith("Unrecognized "))
                .map(line -> line.replaceFirst("^error: ", ""))
                .findFirst()
                .orElse("exit status " + router.exitStatus());
    }

    private void printPhase(PhaseMeter.Span span) {
        if (!quiet) {
            System.err.printf(
                    Locale.ROOT,
                    "%s: %.1f s, %d disconnections%n",
                    span.phase().label(),
                    span.seconds(),
                    span.disconnections());
        }
    }

    private OnlinePlan plan() {
        require(users >= 2 && users <= USERS_MAX, "--users must be 2 to " + USERS_MAX, "");
        require(rate >= 1 && rate <= RATE_MAX, "--rate must be 1 to " + RATE_MAX, "");
        checkShape();
        checkPhase("--warmup", warmUp, 0);
        checkPhase("--idle", idleTime, 0);
        checkPhase("--duration", loadTime, 1);
        checkPhase("--fault-duration", faultTime, 1);
        long messages = (long) Math.max(1, groupSize - 1)
                * rate
                * warmUp.plus(loadTime)
                        .plus(fault == Fault.NONE ? Duration.ZERO : faultTime)
                        .toSeconds();
        require(
                messages <= MESSAGES_MAX,
                "the run would send " + messages + " messages, but the limit is " + MESSAGES_MAX,
                "lower --rate or shorten the phases");
        return new OnlinePlan(
                users,
                via,
                followersOnly,
                rate,
                fault,
                warmUp,
                idleTime,
                loadTime,
                faultTime,
                listeners,
                sessionsPerConnection,
                groupSize,
                queries,
                announce,
                Objects.requireNonNullElse(stormUsers, users));
    }

    private void checkShape() {
        require(listeners >= 0 && listeners <= LISTENERS_MAX, "--listeners must be 0 to " + LISTENERS_MAX, "");
        require(
                sessionsPerConnection >= 1 && sessionsPerConnection <= SHARING_MAX,
                "--sessions-per-connection must be 1 to " + SHARING_MAX,
                "");
        require(
                groupSize == 0 || (groupSize >= 2 && users % groupSize == 0),
                "--group-size must be at least 2 and divide --users",
                "");
        require(announce == 0 || (announce >= 2 && announce <= users), "--announce must be 2 to --users", "");
        if (stormUsers != null) {
            require(fault == Fault.STORM, "--storm-users needs --fault storm", "");
            require(stormUsers >= 1 && stormUsers <= users, "--storm-users must be 1 to --users", "");
        }
        require(queries >= 0 && queries <= RATE_MAX, "--queries must be 0 to " + RATE_MAX, "");
        require(queries == 0 || groupSize > 0, "--queries needs --group-size", "");
        require(
                via == Protocol.GRPC || (sessionsPerConnection == 1 && queries == 0),
                "--sessions-per-connection and --queries need --via grpc",
                "");
    }

    private static void checkPhase(String option, Duration time, int secondsMin) {
        require(
                time.toSeconds() >= secondsMin && time.compareTo(PHASE_MAX) <= 0,
                option + " must be " + secondsMin + "s to 1h",
                "");
    }

    /** The routers inherit the limit. The extra quarter covers abandoned connections that are not closed yet. */
    private void checkDescriptors() {
        if (ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean system) {
            int connections = users / sessionsPerConnection;
            int needed = connections + connections / 4 + SPARE_DESCRIPTORS;
            long limit = system.getMaxFileDescriptorCount();
            require(
                    limit < 0 || limit >= needed,
                    users + " users need " + needed + " file descriptors, but the limit is " + limit,
                    "raise it with ulimit -n, lower --users, or use --sessions-per-connection");
        }
    }

    private Path home() {
        if (distribution == null) {
            return LocalCluster.home();
        }
        require(
                Files.isExecutable(distribution.resolve("bin/peerlink-server"))
                        && Files.isDirectory(distribution.resolve("lib")),
                "--distribution " + distribution + " must contain bin/peerlink-server and lib",
                "pass an unpacked release, or bin/target/dist of a checkout");
        return distribution.toAbsolutePath();
    }

    private static void require(boolean condition, String message, String hint) {
        if (!condition) {
            throw new CliException(ExitCode.USAGE, "USAGE", message, hint);
        }
    }
}
