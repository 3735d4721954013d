package io.peerlink.server.doctor;

import io.peerlink.server.audit.AuditCheck;
import io.peerlink.server.backup.EmptyCommunity;
import io.peerlink.server.config.ExposureWarning;
import io.peerlink.server.config.OperatorList;
import io.peerlink.server.config.ServerConfig;
import io.peerlink.server.config.ServerConfig.HostPort;
import io.peerlink.server.disk.Descriptors;
import io.peerlink.server.doctor.Finding.Level;
import io.peerlink.server.edge.limits.DescriptorBudget;
import io.peerlink.server.identity.DataDirectory;
import io.peerlink.server.identity.StartRefusedException;
import io.peerlink.server.raft.DamagedDataException;
import io.peerlink.server.raft.storage.StoredData;
import io.peerlink.server.raft.storage.VoteRepair;
import io.peerlink.server.tls.Expiry;
import io.peerlink.server.tls.RouterTls;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/** Checks a router's prerequisites on this machine without starting it. It writes nothing except a temporary probe file. */
public final class Doctor {
    private static final int SYNC_PROBES = 30;
    private static final int PROBE_BYTES = 4096;
    private static final double SYNC_SLOW_MS = 10;
    private static final double SYNC_TOO_SLOW_MS = 200;
    /** Queued commands may use up to a quarter of the heap. With that share, three routers survived a minute of overload. */
    private static final int WAITING_SHARE = 4;

    private final ServerConfig config;
    private final List<Finding> findings = new ArrayList<>();

    private Doctor(ServerConfig config) {
        this.config = config;
    }

    /** Runs all checks and returns their findings in order. */
    public static List<Finding> examine(ServerConfig config) {
        Doctor doctor = new Doctor(config);
        doctor.java();
        doctor.descriptors();
        doctor.cluster();
        boolean running = doctor.isRunning();
        doctor.ports(running);
        doctor.certificates();
        doctor.operators();
        ExposureWarning.of(config)
                .forEach(warning -> doctor.add(Level.WARN, "access", warning.problem(), warning.advice()));
        doctor.findings.addAll(SignInCheck.examine(config));
        doctor.findings.addAll(MailCheck.examine(config));
        doctor.disk();
        doctor.findings.addAll(BackupCheck.examine(config, Instant.now()));
        doctor.audit();
        doctor.data(running);
        return List.copyOf(doctor.findings);
    }

    private void add(Level level, String what, String detail, String advice) {
        findings.add(new Finding(level, what, detail, advice));
    }

    private void java() {
        String detail = Runtime.version() + ", " + Runtime.getRuntime().availableProcessors() + " processors, heap "
                + Runtime.getRuntime().maxMemory() / 1_000_000 + " MB";
        findings.add(Finding.ok("java", detail));
        long waiting = config.raft().waitingBytes();
        if (waiting > Runtime.getRuntime().maxMemory() / WAITING_SHARE) {
            add(
                    Level.WARN,
                    "memory",
                    "raft.waiting-bytes allows " + waiting / 1_000_000
                            + " MB of queued commands, over a quarter of the heap",
                    "lower raft.waiting-bytes, or increase the heap (PEERLINK_MEMORY)");
        }
    }

    private void descriptors() {
        int needed = DescriptorBudget.needed(config);
        String detail = "the limit is " + Descriptors.limit() + ", and the configured connections can need " + needed;
        if (Descriptors.limit() < needed) {
            add(Level.WARN, "descriptors", detail, Descriptors.HINT + ", or the router serves fewer connections");
        } else {
            findings.add(Finding.ok("descriptors", detail));
        }
    }

    private void cluster() {
        int routers = config.voters().size();
        int listeners = config.routers().size() - routers;
        String detail = routers + (listeners == 0 ? " routers" : " voters and " + listeners + " listeners")
                + ", this one is " + config.routerId();
        if (routers % 2 == 0) {
            add(
                    Level.WARN,
                    "cluster",
                    detail,
                    "use an odd number of voters; one fewer tolerates the same number of failures");
        } else if (routers == 1) {
            add(Level.WARN, "cluster", detail, "a single voter tolerates no failures; three voters tolerate one");
        } else {
            findings.add(Finding.ok("cluster", detail));
        }
    }

    private boolean isRunning() {
        try {
            return StoredData.of(config).isInUse();
        } catch (IOException e) {
            add(
                    Level.FAIL,
                    "data",
                    "cannot read " + config.dataDir() + ": " + e.getMessage(),
                    "check its owner and permissions");
            return false;
        }
    }

    private void ports(boolean running) {
        HostPort client = config.self().client();
        port("client port", client, config.bindHost(client), running);
        HostPort raft = config.self().raft();
        port("raft port", raft, config.bindHost(raft), running);
        ServerConfig.Http http = config.http();
        if (http.port() > 0) {
            port("http port", new HostPort(http.bind(), http.port()), http.bind(), running);
        }
        if (config.web().port() > 0) {
            port("web port", new HostPort(client.host(), config.web().port()), config.bindHost(client), running);
        }
    }

    private void port(String what, HostPort address, String bindHost, boolean running) {
        try (ServerSocket socket = new ServerSocket()) {
            socket.setReuseAddress(true);
            socket.bind(new InetSocketAddress(bindHost, address.port()));
            findings.add(Finding.ok(what, address + " is free"));
        } catch (IOException e) {
            if (running) {
                findings.add(Finding.ok(what, address + " is in use by the running router"));
            } else {
                add(
                        Level.FAIL,
                        what,
                        address + ": " + e.getMessage(),
                        "stop the process that uses the port, or configure another port");
            }
        }
    }

    private void certificates() {
        try {
            String plain = config.listensBeyondLoopback() ? "none: insecure = true" : "none: loopback only";
            RouterTls.of(config)
                    .map(RouterTls::expiry)
                    .ifPresentOrElse(this::expiry, () -> findings.add(Finding.ok("tls", plain)));
        } catch (IOException e) {
            add(Level.FAIL, "tls", String.valueOf(e.getMessage()), "create new certificates with peerlink tls issue");
        }
    }

    private void expiry(Expiry expiry) {
        Instant now = Instant.now();
        if (expiry.isNear(now)) {
            add(now.isAfter(expiry.time()) ? Level.FAIL : Level.WARN, "tls", expiry.describe(), "renew it");
        } else {
            findings.add(Finding.ok("tls", "certificates and keys match; the earliest expiry is " + expiry.time()));
        }
    }

    private void operators() {
        OperatorList.fault(config)
                .ifPresentOrElse(
                        fault -> add(
                                Level.WARN,
                                "operators",
                                fault,
                                "fix the file; a router started now would load no operators from it"),
                        () -> findings.add(Finding.ok(
                                "operators",
                                config.access()
                                        .operatorsFile()
                                        .map(file -> file + " is valid")
                                        .orElse("access.operators-file is not set"))));
    }

    private void disk() {
        Path directory = config.dataDir();
        try {
            if (!Files.isDirectory(directory)) {
                findings.add(Finding.ok("disk", directory + " does not exist yet"));
                return;
            }
            long free = Files.getFileStore(directory).getUsableSpace();
            String detail = free / 1_000_000 + " MB free, disk-free-min is " + config.diskFreeMin() / 1_000_000 + " MB";
            if (free < config.diskFreeMin()) {
                add(
                        Level.FAIL,
                        "disk space",
                        detail,
                        "free up disk space: the router rejects new messages below disk-free-min");
            } else if (free < 4 * config.diskFreeMin()) {
                add(Level.WARN, "disk space", detail, "free up disk space soon");
            } else {
                findings.add(Finding.ok("disk space", detail));
            }
            sync(directory);
        } catch (IOException e) {
            add(
                    Level.FAIL,
                    "disk",
                    "cannot write to " + directory + ": " + e.getMessage(),
                    "check its owner and permissions");
        }
    }

    private void sync(Path directory) throws IOException {
        Path probe = Files.createTempFile(directory, "doctor", ".probe");
        double[] millis = new double[SYNC_PROBES];
        try (FileChannel channel = FileChannel.open(probe, StandardOpenOption.WRITE)) {
            for (int i = 0; i < SYNC_PROBES; i++) {
                channel.write(ByteBuffer.allocate(PROBE_BYTES));
                long begin = System.nanoTime();
                channel.force(false);
                millis[i] = (System.nanoTime() - begin) / 1e6;
            }
        } finally {
            Files.delete(probe);
        }
        Arrays.sort(millis);
        double median = millis[SYNC_PROBES / 2];
        String detail = String.format(
                Locale.ROOT,
                "4 KiB fsync takes %.2f ms (median), %.2f ms (worst of %d)",
                median,
                millis[SYNC_PROBES - 1],
                SYNC_PROBES);
        if (median > SYNC_TOO_SLOW_MS) {
            add(Level.FAIL, "disk sync", detail, "every message waits for an fsync; use a local SSD");
        } else if (median > SYNC_SLOW_MS) {
            add(Level.WARN, "disk sync", detail, "every message waits for an fsync; use a local SSD");
        } else {
            findings.add(Finding.ok("disk sync", detail));
        }
    }

    private void audit() {
        Path directory = config.dataDir();
        try {
            switch (AuditCheck.of(directory)) {
                case AuditCheck.Verdict.Empty _ -> findings.add(Finding.ok("audit log", "none yet"));
                case AuditCheck.Verdict.Intact intact ->
                    findings.add(Finding.ok(
                            "audit log",
                            "hash chain is intact: " + intact.lines() + " lines in " + intact.files() + " files"));
                case AuditCheck.Verdict.CutOff cutOff ->
                    add(
                            Level.WARN,
                            "audit log",
                            cutOff.file() + " ends in a truncated line after " + cutOff.lines() + " intact lines",
                            "a crash or a full disk causes this; the router records the truncation before its next entry");
                case AuditCheck.Verdict.Broken broken ->
                    add(
                            Level.FAIL,
                            "audit log",
                            broken.file() + ": " + broken.why(),
                            "the audit log was modified; compare all of its files with a copy");
            }
        } catch (IOException e) {
            add(
                    Level.FAIL,
                    "audit log",
                    "cannot be read in " + directory + ": " + e.getMessage(),
                    "check its owner and permissions");
        }
    }

    private void data(boolean running) {
        try {
            DataDirectory data = DataDirectory.open(config.dataDir(), config.clusterId(), config.routerId(), false);
            EmptyCommunity.refuseUnlessNew(config, data);
            findings.add(Finding.ok(
                    "identity",
                    data.isFresh()
                            ? "no data yet"
                            : "the data belongs to router " + config.routerId() + " of cluster " + config.clusterId()));
        } catch (StartRefusedException e) {
            add(Level.FAIL, "identity", String.valueOf(e.getMessage()), e.hint());
        } catch (UncheckedIOException e) {
            add(Level.FAIL, "identity", String.valueOf(e.getMessage()), "check its owner and permissions");
            return;
        }
        StoredData stored = StoredData.of(config);
        if (!stored.exists()) {
            findings.add(Finding.ok("log", "no data yet"));
        } else if (running) {
            add(Level.WARN, "log", "not checked: the router is running", "stop the router first");
        } else {
            stored(stored);
        }
    }

    private void stored(StoredData stored) {
        try {
            stored.interruptedInstall()
                    .ifPresent(found -> add(
                            Level.WARN, "checkpoints", found, "the router recovers automatically at the next start"));
            report("log", "all entries are intact", stored.logDamage());
            report("checkpoints", stored.checkpointCount() + ", all intact", stored.checkpointDamage());
            vote(stored);
        } catch (DamagedDataException e) {
            report("checkpoints", "", List.of(String.valueOf(e.getMessage())));
        } catch (UncheckedIOException e) {
            add(Level.FAIL, "log", String.valueOf(e.getMessage()), "check its owner and permissions");
        }
    }

    private void vote(StoredData stored) {
        String term = "the highest stored term is " + new VoteRepair(stored).highestTerm();
        stored.log()
                .voteDamage()
                .ifPresentOrElse(
                        damage -> add(Level.FAIL, "vote", damage + "; " + term, DamagedDataException.VOTE_HINT),
                        () -> findings.add(Finding.ok("vote", term)));
    }

    private void report(String what, String okDetail, List<String> damage) {
        if (damage.isEmpty()) {
            findings.add(Finding.ok(what, okDetail));
        }
        damage.forEach(each -> add(Level.FAIL, what, each, DamagedDataException.RECOVERY_HINT));
    }
}
