package io.peerlink.cli.command.cluster;

import io.peerlink.cli.command.cluster.ClusterScanner.ScanResult;
import io.peerlink.cli.error.ExitCode;
import io.peerlink.cli.local.LocalCluster;
import io.peerlink.cli.options.CommonOptions;
import io.peerlink.cli.output.OutputFormat;
import io.peerlink.cli.output.Table;
import io.peerlink.client.PeerLinkException;
import io.peerlink.client.admin.BackupStatus;
import io.peerlink.client.admin.ClusterClient;
import io.peerlink.client.admin.RouterInfo;
import io.peerlink.text.BackupAdvice;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code peerlink doctor}. */
@Command(
        name = "doctor",
        header = "Diagnose a running cluster, or check a machine before starting a router.",
        description = {
            "Without -c, queries every router and compares versions, clocks, log positions, disks and backups. With -c,",
            "checks Java, ports, disk space, fsync latency, configuration, backups, log and checkpoints here; the router",
            "must be stopped. Each check reports ok, warn or fail, with advice. Exits with 1 if a check fails."
        })
public final class DoctorCommand implements Callable<Integer> {
    private static final long LAG_MAX = 20_000;
    private static final long FREE_MIN_BYTES = 1_000_000_000;
    private static final Duration SKEW_WARN = Duration.ofMillis(500);
    private static final Duration SKEW_FAIL = Duration.ofSeconds(30);
    private static final Duration CLUSTER_CLOCK_WARN = Duration.ofSeconds(10);
    private static final String OK = "ok";
    private static final String WARN = "warn";
    private static final String FAIL = "fail";
    private static final Pattern FINDING = Pattern.compile("(ok|warn|fail) {2,4}(\\S.*?) {2,}(.*?)(?: {2}-> (.*))?");

    @Spec
    private @Nullable CommandSpec spec;

    @Option(
            names = {"-c", "--config"},
            paramLabel = "FILE",
            description = "check this machine for the router with this configuration")
    private @Nullable Path config;

    private final List<List<Object>> findings = new ArrayList<>();

    @Override
    public Integer call() throws IOException, InterruptedException {
        CommonOptions options = CommonOptions.of(Objects.requireNonNull(spec));
        if (config != null) {
            return checkThisMachine(config, options);
        }
        try (ClusterClient cluster = options.operators().cluster()) {
            examine(cluster, ClusterScanner.of(cluster::router, options.servers()));
        }
        options.printer().print(new Table(List.of("level", "check", "router", "detail", "advice"), findings));
        return findings.stream().anyMatch(row -> row.get(0).equals(FAIL))
                ? ExitCode.FAILED.number()
                : ExitCode.OK.number();
    }

    /** Runs {@code peerlink-server doctor}, which prints one line for each finding. */
    private int checkThisMachine(Path file, CommonOptions options) throws IOException, InterruptedException {
        ProcessBuilder router = new ProcessBuilder(
                        LocalCluster.home().resolve("bin/peerlink-server").toString(), "doctor", "-c", file.toString())
                .inheritIO();
        if (options.format() != OutputFormat.JSON) {
            return router.start().waitFor();
        }
        Process process = router.redirectOutput(ProcessBuilder.Redirect.PIPE).start();
        try (BufferedReader lines = process.inputReader()) {
            lines.lines().forEach(line -> finding(line).ifPresentOrElse(findings::add, () -> System.err.println(line)));
        }
        options.printer().print(new Table(List.of("level", "check", "detail", "advice"), findings));
        return process.waitFor();
    }

    /** Parses a finding into level, check, detail and advice. Returns empty for any other line, such as a log line. */
    static Optional<List<Object>> finding(String line) {
        Matcher found = FINDING.matcher(line);
        return found.matches()
                ? Optional.of(List.of(
                        found.group(1), found.group(2), found.group(3), Objects.requireNonNullElse(found.group(4), "")))
                : Optional.empty();
    }

    private void examine(ClusterClient cluster, List<ScanResult> results) {
        Optional<RouterInfo> leader = ClusterScanner.leader(results);
        leader.ifPresentOrElse(
                found -> add(OK, "leader", found.routerId(), "term " + found.term(), ""),
                () -> add(
                        FAIL,
                        "leader",
                        Table.NOT_KNOWN,
                        "no router is the leader",
                        "a majority of the voters must be running and connected; see their logs"));
        Set<String> clusters = new HashSet<>();
        Set<String> versions = new HashSet<>();
        for (ScanResult result : results) {
            if (result.info().isEmpty()) {
                String id = result.routerId().isEmpty() ? result.address() : result.routerId();
                add(
                        FAIL,
                        "up",
                        id,
                        "does not answer: " + result.failure(),
                        result.requiresOperator()
                                ? "the router does not list the --operator key; see access.operators-file"
                                : "start the router, or replace it if its disk is lost");
                continue;
            }
            RouterInfo router = result.info().get();
            clusters.add(router.clusterId());
            versions.add(router.version());
            add(OK, "up", router.routerId(), "for " + router.uptime().toSeconds() + " s", "");
            leader.ifPresent(leading -> lag(router, leading));
            disk(router);
            clock(cluster, result.route(), router.routerId());
            retentions(cluster, result.route(), router.routerId());
            backups(cluster, result.route(), router.routerId());
            notifications(cluster, result.route(), router.routerId());
        }
        leader.ifPresent(leading -> voters(leading.routers(), results));
        same("cluster", clusters, FAIL, "--servers must name routers of one cluster");
        same("version", versions, WARN, "expected during an upgrade; upgrade the remaining routers");
    }

    /** Listeners make a cluster look more redundant than it is, so this check counts the voters. */
    private void voters(List<RouterInfo.RouterAddress> members, List<ScanResult> results) {
        List<String> voters = members.stream()
                .filter(member -> !member.listener())
                .map(RouterInfo.RouterAddress::routerId)
                .toList();
        if (voters.size() < members.size()) {
            long up = results.stream()
                    .filter(result -> result.info().isPresent() && voters.contains(result.routerId()))
                    .count();
            boolean redundant = 2 * (up - 1) > voters.size();
            add(
                    redundant ? OK : WARN,
                    "voters",
                    "all",
                    up + " of " + voters.size() + " voters answer",
                    redundant ? "" : "one more failed voter stops the cluster, because listeners do not vote");
        }
    }

    private void same(String check, Set<String> values, String level, String advice) {
        if (values.size() <= 1) {
            add(OK, check, "all", String.join(", ", values), "");
        } else {
            add(level, check, "all", String.join(", ", values), advice);
        }
    }

    private void lag(RouterInfo router, RouterInfo leader) {
        long lag = Math.max(0, leader.log().committed() - router.log().applied());
        String detail = lag + " entries behind the leader";
        if (lag > LAG_MAX) {
            add(
                    WARN,
                    "lag",
                    router.routerId(),
                    detail,
                    "the router is catching up, or its disk or network is too slow");
        } else {
            add(OK, "lag", router.routerId(), detail, "");
        }
    }

    private void disk(RouterInfo router) {
        String detail = router.disk().free() / 1_000_000 + " MB free of "
                + router.disk().total() / 1_000_000 + " MB";
        if (router.disk().free() < FREE_MIN_BYTES) {
            add(
                    WARN,
                    "disk",
                    router.routerId(),
                    detail,
                    "free up disk space: the router rejects new messages below disk-free-min");
        } else {
            add(OK, "disk", router.routerId(), detail, "");
        }
    }

    /** Compares a router's clock with this machine's. The call's duration is the measurement uncertainty. */
    private void clock(ClusterClient cluster, String address, String routerId) {
        Instant before;
        Instant routerTime;
        try {
            clusterClock(routerId, cluster.clusterClockAhead(address));
            before = Instant.now();
            routerTime = cluster.router(address).clock();
        } catch (PeerLinkException e) {
            // The router responded to the previous query, so this is only a warning.
            add(
                    WARN,
                    "clock",
                    routerId,
                    "does not answer: " + e.code(),
                    "try again; if this persists, the router is overloaded or has just stopped: see its log");
            return;
        }
        Instant after = Instant.now();
        Duration ahead = Duration.between(after, routerTime);
        Duration behind = Duration.between(routerTime, before);
        Duration skew = ahead.compareTo(behind) > 0 ? ahead : behind;
        if (skew.isNegative()) {
            add(OK, "clock", routerId, "as here", "");
        } else {
            String level = skew.compareTo(SKEW_FAIL) > 0 ? FAIL : skew.compareTo(SKEW_WARN) > 0 ? WARN : OK;
            add(
                    level,
                    "clock",
                    routerId,
                    skew.toMillis() + " ms " + (ahead.compareTo(behind) > 0 ? "ahead of" : "behind") + " this machine",
                    level.equals(OK)
                            ? ""
                            : "synchronize the clocks: timestamps and expiry follow the majority of routers");
        }
    }

    private void retentions(ClusterClient cluster, String address, String routerId) {
        try {
            cluster.unsetRetentions(address)
                    .forEach((key, value) -> add(
                            WARN,
                            "retention",
                            routerId,
                            key + " is not set, so its recorded value of " + value + " stays in force",
                            "set " + key + " = " + value + " on this router, or the value that you want now"));
        } catch (PeerLinkException e) {
            add(WARN, "retention", routerId, "does not answer: " + e.code(), "try again");
        }
    }

    private void notifications(ClusterClient cluster, String address, String routerId) {
        try {
            cluster.notificationFailures(address)
                    .forEach(
                            failure -> add(
                                    WARN,
                                    "notifications",
                                    routerId,
                                    failure,
                                    "check that this router can connect to other hosts; peerlink config check tests the relay"));
        } catch (PeerLinkException e) {
            add(WARN, "notifications", routerId, "does not answer: " + e.code(), "try again");
        }
    }

    private void backups(ClusterClient cluster, String address, String routerId) {
        try {
            cluster.backups(address)
                    .ifPresentOrElse(
                            status -> backups(status, routerId),
                            () -> add(OK, "backups", routerId, "backups.dir is not set", ""));
        } catch (PeerLinkException e) {
            add(WARN, "backups", routerId, "does not answer: " + e.code(), "try again");
        }
    }

    private void backups(BackupStatus status, String routerId) {
        boolean recent = status.age()
                .filter(age -> !BackupAdvice.isOverdue(age, status.interval()))
                .isPresent();
        add(
                recent ? OK : WARN,
                "backups",
                routerId,
                BackupAdvice.describe(status.age()),
                recent ? "" : "a backup is due; if none appears, the router's log has the cause");
        if (status.sharesDataDisk()) {
            add(WARN, "backup disk", routerId, BackupAdvice.SHARED_DISK, BackupAdvice.SHARED_DISK_ADVICE);
        }
    }

    private void clusterClock(String routerId, Duration ahead) {
        if (ahead.compareTo(CLUSTER_CLOCK_WARN) > 0) {
            add(
                    WARN,
                    "cluster clock",
                    routerId,
                    ahead.toSeconds() + " s ahead of real time",
                    "clocks were set back; the gap closes by 12 minutes per hour, and durations take 25% longer until then");
        }
    }

    private void add(String level, String check, Object router, String detail, String advice) {
        findings.add(List.of(level, check, router, detail, advice));
    }
}
