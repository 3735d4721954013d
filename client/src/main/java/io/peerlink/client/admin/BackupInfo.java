package io.peerlink.client.admin;

import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * Describes a backup. The same information is stored in the backup's {@code backup.json}.
 *
 * @param clusterId the id of the cluster that was backed up
 * @param routerId the router that took the backup
 * @param version that router's software version
 * @param tableFormat the version of the table layout
 * @param term the term of the last log entry in the backup
 * @param index the index of the last log entry in the backup
 * @param digest the SHA-256 of all tables, in hex
 * @param files the backup's files
 * @param takenAt the time of the backup
 */
public record BackupInfo(
        String clusterId,
        String routerId,
        String version,
        int tableFormat,
        long term,
        long index,
        String digest,
        List<File> files,
        Instant takenAt) {
    /** Copies the list. */
    public BackupInfo {
        files = List.copyOf(files);
    }

    /**
     * One file of a backup.
     *
     * @param name the file name, without a directory
     * @param sizeBytes the size in bytes
     * @param crc32c the CRC-32C of the contents
     */
    public record File(String name, long sizeBytes, int crc32c) {}

    /** Returns the total size of all files in bytes. */
    public long sizeBytes() {
        return files.stream().mapToLong(File::sizeBytes).sum();
    }

    /** Formats {@code backup.json}. Ids and names were validated on download, so they need no escaping. */
    String json() {
        String list = files.stream()
                .map(file -> String.format(
                        Locale.ROOT,
                        "    {\"name\": \"%s\", \"size\": %d, \"crc32c\": \"%08x\"}",
                        file.name(),
                        file.sizeBytes(),
                        file.crc32c()))
                .collect(Collectors.joining(",\n"));
        return String.format(
                Locale.ROOT,
                "{%n  \"backup_format\": 1,%n  \"cluster_id\": \"%s\",%n  \"router_id\": \"%s\",%n  \"version\": \"%s\",%n"
                        + "  \"taken_at\": \"%s\",%n  \"table_format\": %d,%n  \"term\": %d,%n  \"index\": %d,%n"
                        + "  \"digest\": \"%s\",%n  \"files\": [%n%s%n  ]%n}%n",
                clusterId,
                routerId,
                version,
                takenAt,
                tableFormat,
                term,
                index,
                digest,
                list);
    }
}
