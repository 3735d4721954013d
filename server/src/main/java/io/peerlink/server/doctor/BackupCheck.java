package io.peerlink.server.doctor;

import io.peerlink.server.backup.BackupStore;
import io.peerlink.server.config.ServerConfig;
import io.peerlink.server.doctor.Finding.Level;
import io.peerlink.text.BackupAdvice;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Checks the age of the scheduled backups, and their disk. */
final class BackupCheck {
    private static final String WHAT = "backups";

    private BackupCheck() {}

    static List<Finding> examine(ServerConfig config, Instant now) {
        Optional<Path> directory = config.backups().dir();
        if (directory.isEmpty()) {
            return List.of(Finding.ok(WHAT, "backups.dir is not set"));
        }
        BackupStore store = new BackupStore(directory.get(), config);
        List<Finding> findings = new ArrayList<>();
        try {
            Optional<Duration> age = store.times().stream()
                    .filter(time -> !time.isAfter(now))
                    .findFirst()
                    .map(time -> Duration.between(time, now));
            String detail = BackupAdvice.describe(age);
            findings.add(
                    age.filter(time -> !BackupAdvice.isOverdue(
                                            time, config.backups().interval()))
                                    .isPresent()
                            ? Finding.ok(WHAT, detail)
                            : new Finding(
                                    Level.WARN,
                                    WHAT,
                                    detail,
                                    "a running router takes one at once, or logs why it cannot"));
            if (store.sharesDataDisk()) {
                findings.add(new Finding(
                        Level.WARN, "backup disk", BackupAdvice.SHARED_DISK, BackupAdvice.SHARED_DISK_ADVICE));
            }
        } catch (IOException e) {
            findings.add(
                    new Finding(Level.WARN, WHAT, String.valueOf(e.getMessage()), "the router can take no backup"));
        }
        return List.copyOf(findings);
    }
}
