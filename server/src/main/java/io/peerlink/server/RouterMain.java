package io.peerlink.server;

import io.peerlink.concurrent.Background;
import io.peerlink.server.config.ConfigException;
import io.peerlink.server.config.Container;
import io.peerlink.server.config.ServerConfig;
import io.peerlink.server.identity.StartRefusedException;
import io.peerlink.server.raft.DamagedDataException;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.bridge.SLF4JBridgeHandler;

/**
 * The entry point of {@code bin/peerlink-server}. {@code -c FILE} starts a router, and {@code --join} makes it wait to be added to an
 * existing cluster. {@code start} needs no file, and {@code dev} starts a single router for development. {@code restore} restores a backup.
 */
public final class RouterMain {
    private static final int EXIT_FAILED = 1;
    private static final int EXIT_USAGE = 2;
    private static final int EXIT_DAMAGED = 74;
    /** The exit code of a JVM that is terminated by SIGTERM. */
    private static final int EXIT_TERMINATED = 143;

    /** A graceful shutdown takes about 3 s on two cores, after the drain. The systemd unit in {@code ops} kills the process after 60 s. */
    private static final int STOP_SECONDS_MAX = 15;

    private static final List<String> HELP = List.of("-h", "--help", "help");
    private static final String USAGE = "usage: peerlink-server [--supervise] -c FILE [--join] | start [--join] | dev"
            + " | restore DIR [-c FILE] [--other-cluster] [--hold] | doctor [-c FILE] | config check [FILE]"
            + " | config show [-c FILE] [--origin] | repair-vote --term N [-c FILE] | optimize | health";
    /** The environment variable that holds the id of the process that started this router. */
    private static final String STARTED_BY = "PEERLINK_STARTED_BY";

    private static final Logger LOGGER = LoggerFactory.getLogger(RouterMain.class);

    private RouterMain() {}

    public static void main(String[] args) throws InterruptedException {
        SLF4JBridgeHandler.removeHandlersForRootLogger();
        SLF4JBridgeHandler.install();
        if (args.length > 0 && HELP.contains(args[0])) {
            System.out.println(USAGE);
            System.exit(0);
        }
        if (args.length > 0 && args[0].equals("restore")) {
            System.exit(RestoreMain.run(List.of(args).subList(1, args.length)));
        }
        if (args.length > 0 && args[0].equals("doctor")) {
            System.exit(DoctorMain.run(List.of(args).subList(1, args.length)));
        }
        if (args.length > 0 && args[0].equals("repair-vote")) {
            System.exit(RepairVoteMain.run(List.of(args).subList(1, args.length)));
        }
        if (args.length > 0 && args[0].equals("config")) {
            System.exit(ConfigMain.run(List.of(args).subList(1, args.length), System.getenv()));
        }
        ServerConfig config = configuration(args).orElse(null);
        if (config == null) {
            System.exit(EXIT_USAGE);
        } else {
            Optional.ofNullable(System.getenv(STARTED_BY)).map(Long::valueOf).ifPresent(RouterMain::exitWithProcess);
            run(config, List.of(args).contains(StartArguments.JOIN));
        }
    }

    /** Halts when the given process exits, so that a killed demo or benchmark leaves no routers behind. */
    private static void exitWithProcess(long parentPid) {
        ProcessHandle.of(parentPid)
                .map(ProcessHandle::onExit)
                .orElseGet(() -> CompletableFuture.completedFuture(null))
                .thenRun(() -> Runtime.getRuntime().halt(EXIT_FAILED));
    }

    /** Halts if shutdown takes too long, for example on a hung disk. Acknowledged data does not depend on a graceful shutdown. */
    private static void haltIfShutdownHangs(long seconds) {
        Background.after(seconds, TimeUnit.SECONDS).execute(() -> {
            LOGGER.warn("shutdown did not finish within {} s; halting", seconds);
            Runtime.getRuntime().halt(EXIT_TERMINATED);
        });
    }

    private static void run(ServerConfig config, boolean join) throws InterruptedException {
        HeapGrowthTrigger.install();
        CountDownLatch stopped = new CountDownLatch(1);
        try {
            PeerLinkServer server = PeerLinkServer.start(config, join);
            Runtime.getRuntime()
                    .addShutdownHook(new Thread(
                            () -> {
                                haltIfShutdownHangs(config.drain().toSeconds() + STOP_SECONDS_MAX);
                                server.handOver();
                                haltIfShutdownHangs(STOP_SECONDS_MAX);
                                server.close();
                                stopped.countDown();
                            },
                            "shutdown"));
            Optional<Container> container = Container.of(System.getenv());
            Optional<String> token = container
                    .filter(_ -> config.needsOperator())
                    .map(_ -> server.addLocalOperator(config.clusterId(), !isOpenForDevelopment(config)));
            container.ifPresent(found -> ContainerAccess.publish(found, config, token));
            if (!RouterLogging.JSON) {
                printAddresses(config, token.filter(_ -> isOpenForDevelopment(config)));
            }
        } catch (StartRefusedException e) {
            reportFailure("error: START_REFUSED " + e.getMessage());
            reportFailure("hint: " + e.hint());
            Runtime.getRuntime().halt(e.exitStatus());
        } catch (DamagedDataException e) {
            reportFailure("error: DAMAGED " + e.getMessage());
            reportFailure("hint: " + e.hint());
            Runtime.getRuntime().halt(EXIT_DAMAGED);
        } catch (IOException | RuntimeException e) {
            reportFailure("error: the router cannot start: " + describe(e));
            if (e instanceof AccessDeniedException || e.getCause() instanceof AccessDeniedException) {
                reportFailure(
                        "hint: permission denied; if the router previously ran as another user, such as root, restore"
                                + " the ownership of its data with chown -R");
            }
            // Ratis leaves threads behind when its start fails.
            Runtime.getRuntime().halt(EXIT_FAILED);
        }
        stopped.await();
    }

    /** Adds the root cause, because only that one names a full disk. */
    private static String describe(Throwable failure) {
        Throwable root = failure;
        while (root.getCause() != null) {
            root = root.getCause();
        }
        String message = String.valueOf(failure.getMessage());
        String cause = Objects.requireNonNullElse(root.getMessage(), "");
        return message.contains(cause) ? message : message + ": " + cause;
    }

    private static boolean isOpenForDevelopment(ServerConfig config) {
        return config.development()
                && !config.listsOperators()
                && config.routers().size() == 1;
    }

    private static void printAddresses(ServerConfig config, Optional<String> operatorToken) {
        System.out.println("router " + config.routerId() + " takes clients on "
                + config.self().client() + "; try: bin/peerlink --servers "
                + config.self().client()
                + config.tls()
                        .map(tls -> " --ca " + tls.clients().authority())
                        .orElse(config.listensBeyondLoopback() ? " --insecure" : "")
                + " shell --id alice");
        if (config.web().port() > 0) {
            System.out.println("HTTP API: " + config.webUrl() + "/v1");
            System.out.println("Console: " + config.webUrl() + "/");
            operatorToken.ifPresent(
                    token -> System.out.println("Console as an operator: " + config.webUrl() + "/#operator=" + token));
        }
        System.out.flush();
    }

    private static Optional<ServerConfig> configuration(String[] args) {
        try {
            Optional<ServerConfig> config = StartArguments.configuration(List.of(args), System.getenv());
            if (config.isEmpty()) {
                reportFailure("error: " + USAGE);
            }
            return config;
        } catch (ConfigException e) {
            printProblems(e, RouterMain::reportFailure);
        }
        return Optional.empty();
    }

    /** Prints each problem on a separate line. */
    static void printProblems(ConfigException refusal, Consumer<String> out) {
        refusal.problems().forEach(problem -> out.accept("error: CONFIG " + problem));
        out.accept("hint: conf/peerlink.conf documents every key");
    }

    /** Reports a startup failure on standard error, or through the logger if the log format is JSON. */
    private static void reportFailure(String line) {
        if (RouterLogging.JSON) {
            LOGGER.error("{}", line);
        } else {
            System.err.println(line);
        }
    }
}
