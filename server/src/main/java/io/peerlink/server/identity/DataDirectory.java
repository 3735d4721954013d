package io.peerlink.server.identity;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * The identity stored in a router's data directory. {@code router.properties} is created with the directory. It holds the cluster id, the
 * router id and a random directory id, which a recreated directory cannot reproduce. {@code known-routers.properties} records the
 * directory ids of the other routers. Thread-safe.
 */
public final class DataDirectory {
    /** The advice for a router whose state has diverged. */
    public static final String REPLACE =
            "move the data directory aside, keep it for the bug report, and replace this router:"
                    + " peerlink cluster help replace";

    private static final String ORIGIN_NEW = "new";
    private static final String ORIGIN_JOINED = "joined";
    private static final String ORIGIN_BACKUP = "backup-";
    private static final String USED = "used";
    private static final String DIVERGED = "diverged";
    private static final String OWN_FILE = "router.properties";
    private static final String OTHERS_FILE = "known-routers.properties";
    private static final String LOG = "raft";
    private static final String RESTORING = "restoring";
    /** Exists in the root of every ext4 volume. */
    private static final String LOST_AND_FOUND = "lost+found";

    /** The files and directories that a restore creates. */
    private static final Set<String> RESTORE_FILES = Set.of(RESTORING, OWN_FILE, OWN_FILE + ".tmp", LOG);

    private final PropertiesFile own;
    private final PropertiesFile others;
    private final Owner owner;
    private final boolean fresh;

    /** Replaced as a whole, so that readers never wait for the disk. */
    private volatile SortedMap<String, String> known;

    /**
     * The identity of a data directory.
     *
     * @param directoryId a random id, generated when the directory is created
     * @param origin how the directory was initialized: {@code new}, {@code joined}, or the name of the restored backup
     * @param raftId see {@link RaftIds}
     */
    public record Owner(String clusterId, String routerId, String directoryId, String origin, String raftId) {
        /** Creates an identity whose Raft id is its router id. */
        public Owner(String clusterId, String routerId, String directoryId, String origin) {
            this(clusterId, routerId, directoryId, origin, routerId);
        }

        /** Returns true if the router first started with {@code --join}, to be added by an existing cluster's leader. */
        public boolean joined() {
            return origin.equals(ORIGIN_JOINED);
        }

        public boolean restored() {
            return origin.startsWith(ORIGIN_BACKUP);
        }

        /** Returns the origin of a directory that was restored from a backup at this log index. */
        public static String restoredUpTo(long index, String digest) {
            return ORIGIN_BACKUP + index + "-" + digest;
        }

        /** Returns the log index of the restored backup, or 0 if the directory was not restored. */
        public long restoredIndex() {
            return restored()
                    ? Long.parseLong(
                            origin.substring(ORIGIN_BACKUP.length(), origin.indexOf('-', ORIGIN_BACKUP.length())))
                    : 0;
        }
    }

    private DataDirectory(PropertiesFile own, PropertiesFile others, Owner owner, boolean fresh) {
        this.own = own;
        this.others = others;
        this.owner = owner;
        this.fresh = fresh;
        this.known = others.read();
    }

    /**
     * Inspects a data directory without writing to it.
     *
     * @param join whether the router is started to be added to an existing cluster; an existing directory must have been initialized that
     *     way
     * @throws StartRefusedException if the directory belongs to another cluster or router, holds an unfinished restore, has lost its log,
     *     or is marked as diverged
     * @throws UncheckedIOException if this user cannot read it
     */
    public static DataDirectory open(Path directory, String clusterId, String routerId, boolean join) {
        if (Files.exists(restoring(directory))) {
            throw new StartRefusedException(
                    "the restore into " + directory + " did not finish",
                    "run the restore again, or delete the directory: peerlink cluster help restore");
        }
        PropertiesFile own = new PropertiesFile(directory.resolve(OWN_FILE));
        PropertiesFile others = new PropertiesFile(directory.resolve(OTHERS_FILE));
        boolean log = hasLog(directory);
        if (!own.exists()) {
            // Older versions wrote no identity file, so an existing log is assumed to belong to this router.
            Owner owner =
                    new Owner(clusterId, routerId, UUID.randomUUID().toString(), join ? ORIGIN_JOINED : ORIGIN_NEW);
            return new DataDirectory(own, others, owner, !log);
        }
        Map<String, String> values = own.read();
        Owner owner = owner(values);
        if (!owner.clusterId().equals(clusterId) || !owner.routerId().equals(routerId)) {
            throw new StartRefusedException(
                    directory + " holds the data of router " + owner.routerId() + " of cluster " + owner.clusterId()
                            + ", not of " + routerId + " of " + clusterId,
                    "correct router-id, cluster-id or data-dir");
        }
        if (join && !owner.joined()) {
            throw new StartRefusedException(
                    directory + " was not initialized with --join",
                    "start an existing member without --join; a new member needs an empty data directory");
        }
        String diverged = values.get(DIVERGED);
        if (diverged != null) {
            throw new StartRefusedException(diverged, REPLACE, StartRefusedException.DIVERGED);
        }
        if (!log && values.containsKey(USED)) {
            throw new StartRefusedException(
                    "the log of " + routerId + " is missing from " + directory,
                    "check that the disk is mounted; if the data is lost, replace the router: peerlink cluster help replace");
        }
        // The directory stays fresh until it has a log, so that a retried start is checked with the other routers
        // again.
        return new DataDirectory(own, others, owner, !log);
    }

    /** Returns the identity recorded in a directory, if any. */
    public static Optional<Owner> ownerOf(Path directory) {
        PropertiesFile own = new PropertiesFile(directory.resolve(OWN_FILE));
        return own.exists() ? Optional.of(owner(own.read())) : Optional.empty();
    }

    private static Owner owner(Map<String, String> values) {
        return new Owner(
                values.getOrDefault("cluster-id", ""),
                values.getOrDefault("router-id", ""),
                values.getOrDefault("incarnation", ""),
                values.getOrDefault("origin", ORIGIN_NEW),
                values.getOrDefault("raft-id", values.getOrDefault("router-id", "")));
    }

    /** Returns the staging directory of a restore. A restore creates it first and deletes it last. */
    public static Path restoring(Path directory) {
        return directory.resolve(RESTORING);
    }

    /** Returns true if the directory contains only the leftovers of an unfinished restore. */
    public static boolean isHalfRestored(Path directory) {
        List<String> names = contents(directory);
        return names.contains(RESTORING) && RESTORE_FILES.containsAll(names);
    }

    /** Returns the names of a directory's entries, or an empty list if it does not exist. */
    public static List<String> contents(Path directory) {
        return list(directory).stream()
                .map(path -> path.getFileName().toString())
                .toList();
    }

    /** Returns the directory of the Raft log and the checkpoints. */
    public static Path log(Path directory) {
        return directory.resolve(LOG);
    }

    private static boolean hasLog(Path directory) {
        return list(log(directory)).stream()
                .filter(Files::isDirectory)
                .anyMatch(group -> !list(group.resolve("current")).isEmpty());
    }

    /** Lists a directory. A missing directory counts as empty, but an unreadable one is an error. */
    private static List<Path> list(Path directory) {
        if (Files.notExists(directory)) {
            return List.of();
        }
        try (Stream<Path> found = Files.list(directory)) {
            return found.filter(path -> !path.endsWith(LOST_AND_FOUND)).toList();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot list " + directory, e);
        }
    }

    /** Writes the identity of a directory that is being restored. Afterwards, a missing log counts as data loss. */
    public static void claimRestored(Path directory, Owner owner) {
        new DataDirectory(
                        new PropertiesFile(directory.resolve(OWN_FILE)),
                        new PropertiesFile(directory.resolve(OTHERS_FILE)),
                        owner,
                        true)
                .markUsed();
    }

    public Owner owner() {
        return owner;
    }

    /** Returns true if the directory had no log: the router has never run, or has lost its disk. */
    public boolean isFresh() {
        return fresh;
    }

    /** Returns true if the directory has neither a log nor an identity, so that no other router can have met it. */
    public boolean isUnclaimed() {
        return fresh && !own.exists();
    }

    /** Returns this unclaimed directory with the identity of a router that joins under a Raft id of its own. */
    public DataDirectory asSuccessor() {
        String raftId = RaftIds.generate(owner.routerId(), owner.directoryId());
        return new DataDirectory(
                own,
                others,
                new Owner(owner.clusterId(), owner.routerId(), owner.directoryId(), ORIGIN_JOINED, raftId),
                fresh);
    }

    /** Writes the identity file, unless it exists. */
    public void claim() {
        if (!own.exists()) {
            own.write(values());
        }
    }

    /** Records that the directory has a log. Afterwards, a missing log counts as data loss. */
    public void markUsed() {
        SortedMap<String, String> values = values();
        values.put(USED, "true");
        if (!own.read().equals(values)) {
            own.write(values);
        }
    }

    /**
     * Marks the directory as diverged, which prevents further starts. Otherwise a supervisor would restart the router, and it could vote
     * and become leader.
     */
    public void markDiverged(String why) {
        SortedMap<String, String> values = values();
        values.put(DIVERGED, why);
        own.write(values);
    }

    private SortedMap<String, String> values() {
        return new TreeMap<>(Map.of(
                "cluster-id",
                owner.clusterId(),
                "router-id",
                owner.routerId(),
                "incarnation",
                owner.directoryId(),
                "origin",
                owner.origin(),
                "raft-id",
                owner.raftId()));
    }

    /** Returns the first directory id that was recorded for another router. */
    public Optional<String> directoryIdOf(String raftId) {
        return Optional.ofNullable(known.get(raftId));
    }

    /** Returns the Raft ids of all routers that this one has met. */
    public List<String> knownRaftIds() {
        return List.copyOf(known.keySet());
    }

    /**
     * Records another router's directory id permanently, because a Raft id must not be reused after its disk is lost.
     *
     * @return true if the router is new or its directory id matches the recorded one
     */
    public synchronized boolean recordDirectoryId(String raftId, String directoryId) {
        String before = known.get(raftId);
        if (before == null) {
            SortedMap<String, String> next = new TreeMap<>(known);
            next.put(raftId, directoryId);
            others.write(next);
            known = next;
        }
        return before == null || before.equals(directoryId);
    }
}
