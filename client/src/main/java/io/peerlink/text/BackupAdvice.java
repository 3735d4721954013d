package io.peerlink.text;

import java.time.Duration;
import java.util.Optional;

/** What both forms of {@code peerlink doctor} say about scheduled backups. */
public final class BackupAdvice {
    public static final String SHARED_DISK = "backups.dir is on the disk of data-dir";
    public static final String SHARED_DISK_ADVICE =
            "one disk failure loses both; copy the backups to another machine, or choose another disk";

    private BackupAdvice() {}

    /** Allows half an interval for a backup's duration, and for another router to stand in. */
    public static boolean isOverdue(Duration age, Duration interval) {
        return age.compareTo(interval.plus(interval.dividedBy(2))) > 0;
    }

    /** @param age of the newest backup; empty if there is none */
    public static String describe(Optional<Duration> age) {
        return age.map(time -> "the newest is " + time.toHours() + " h " + time.toMinutesPart() + " min old")
                .orElse("backups.dir has none");
    }
}
