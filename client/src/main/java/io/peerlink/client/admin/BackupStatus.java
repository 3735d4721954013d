package io.peerlink.client.admin;

import java.time.Duration;
import java.util.Optional;

/**
 * A router's scheduled backups.
 *
 * @param age of the newest backup; empty if there is none
 * @param sharesDataDisk true if the backups are on the file system of the router's data
 */
public record BackupStatus(Optional<Duration> age, Duration interval, boolean sharesDataDisk) {}
