package io.peerlink.server.backup;

import io.peerlink.server.config.ServerConfig;
import io.peerlink.server.config.UnsetRetentions;
import io.peerlink.statemachine.snapshot.Checkpoint;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes a backup of this router's state whenever the directory has none from the current interval. The directory is the only record,
 * so the schedule survives restarts, and a router stands in for another that shares the directory. It also takes a backup
 * on {@link #request}.
 *
 * <p>Run it periodically on a thread of its own, because it blocks during a backup. The other methods are thread-safe.
 */
public final class ScheduledBackups implements Runnable {
    private static final Logger LOGGER = LoggerFactory.getLogger(ScheduledBackups.class);

    /** Each router is due a twentieth of the interval after the previous one in {@code routers}, or this long if that is less. */
    private static final Duration STAGGER_MAX = Duration.ofMinutes(30);

    private static final int STAGGERS_PER_INTERVAL = 20;
    /** Another router's unfinished backup counts as abandoned if it gains no file for this fraction of the interval. */
    private static final int PATIENCES_PER_INTERVAL = 8;

    private static final Duration RETRY_MAX = Duration.ofMinutes(10);
    private static final Duration CLOCK_SKEW = Duration.ofMinutes(1);

    private final ServerConfig.Backups schedule;
    private final BackupStore store;
    private final KeptBackups kept;
    private final Source source;
    private final InstantSource clock;
    private final Duration stagger;
    private final AtomicLong failures = new AtomicLong();
    private volatile @Nullable Instant newest;
    private volatile int foreign;
    private volatile boolean sharesDataDisk;
    /** The highest log index for which a backup was requested. */
    private final AtomicLong requestedIndex = new AtomicLong();
    /** The requested index at the time of the last failure. */
    private volatile long failedIndex;

    private volatile Finished finished = new Finished(0, "");
    private boolean started;
    private boolean keepIsRecorded;
    private Instant retryAt = Instant.MIN;

    /**
     * The router to back up.
     *
     * @param epoch identifies the history of the router's state; empty until that history has an entry
     * @param current returns true if the router follows a leader and has caught up; otherwise its state could be arbitrarily old
     * @param checkpoint takes a checkpoint of everything that the router has applied
     * @param reserveBytes the disk space that a backup must leave free
     */
    public record Source(
            Supplier<OptionalLong> epoch,
            BooleanSupplier current,
            Supplier<Checkpoint> checkpoint,
            LongSupplier reserveBytes) {}

    /** @param backup the name of a backup that includes the requested index, once there is one */
    public record Progress(Optional<String> backup, boolean failed) {}

    private record Finished(long index, String name) {}

    public ScheduledBackups(
            ServerConfig config, Path directory, Source source, UnsetRetentions unset, InstantSource clock) {
        this.schedule = config.backups();
        this.store = new BackupStore(directory, config);
        this.kept = new KeptBackups(directory, config, unset);
        this.source = source;
        this.clock = clock;
        this.stagger = Collections.min(List.of(STAGGER_MAX, schedule.interval().dividedBy(STAGGERS_PER_INTERVAL)))
                .multipliedBy(config.routers().indexOf(config.self()));
    }

    /** Asks for a backup that includes this log index, and returns at once. A repeat reports the progress. */
    public Progress request(long index) {
        requestedIndex.accumulateAndGet(index, Math::max);
        Finished last = finished;
        return last.index() >= index
                ? new Progress(Optional.of(last.name()), false)
                : new Progress(Optional.empty(), failedIndex >= index);
    }

    @Override
    public void run() {
        Instant now = clock.instant();
        long requested = requestedIndex.get();
        if (requested == failedIndex
                && now.isBefore(retryAt)
                && !now.plus(RETRY_MAX).isBefore(retryAt)) {
            return;
        }
        try {
            if (!started) {
                store.deletePartial();
                started = true;
            }
            OptionalLong epoch = source.epoch().get();
            if (epoch.isPresent()) {
                takeIfDue(epoch.getAsLong(), now, requested);
                recordKeep();
            }
        } catch (IOException | RuntimeException e) {
            if (Thread.currentThread().isInterrupted()) {
                return;
            }
            failures.incrementAndGet();
            failedIndex = requested;
            Duration pause = Collections.min(List.of(RETRY_MAX, schedule.interval()));
            retryAt = clock.instant().plus(pause);
            LOGGER.error("the scheduled backup failed, and is retried in {} s: {}", pause.toSeconds(), describe(e));
        }
    }

    /** The first backup may be a whole interval away. */
    private void recordKeep() throws IOException {
        if (!keepIsRecorded) {
            kept.count();
            keepIsRecorded = true;
        }
    }

    private void takeIfDue(long epoch, Instant now, long requested) throws IOException {
        // Look before the listing, so that a backup that completes in between is not missed by both.
        boolean inProgress = store.isAnotherInProgress(now, schedule.interval().dividedBy(PATIENCES_PER_INTERVAL));
        BackupStore.Listing listing = store.list(epoch);
        if (listing.foreign().size() > foreign) {
            LOGGER.warn(
                    "backups.dir has {} backups that are unreadable or belong to another history of this cluster, and"
                            + " that are never pruned; the newest is {}. If the cluster has lost its data, restore it."
                            + " Otherwise move or delete them",
                    listing.foreign().size(),
                    store.pathOf(listing.foreign().get(0)));
        }
        foreign = listing.foreign().size();
        Optional<Instant> last = listing.own().stream()
                .filter(time -> time.isBefore(now.plus(CLOCK_SKEW)))
                .findFirst();
        newest = last.orElse(null);
        sharesDataDisk = store.sharesDataDisk();
        if (last.isPresent() && finished.index() < requested) {
            finish(store.pathOf(last.get()));
        }
        if ((finished.index() < requested || last.map(time -> isDue(time, now)).orElse(true))
                && !inProgress
                && source.current().getAsBoolean()) {
            take(epoch, now);
        }
    }

    private void finish(Path backup) {
        finished = new Finished(BackupDirectory.read(backup).position().index(), String.valueOf(backup.getFileName()));
    }

    private static String describe(Exception failure) {
        return failure.getCause() == null ? failure.toString() : failure.getMessage() + ": " + failure.getCause();
    }

    private boolean isDue(Instant last, Instant now) {
        return intervalOf(now.minus(stagger)) > intervalOf(last);
    }

    private long intervalOf(Instant time) {
        return Math.floorDiv(
                time.minus(schedule.offset()).getEpochSecond(),
                schedule.interval().toSeconds());
    }

    private void take(long epoch, Instant now) throws IOException {
        Path backup =
                store.add(source.checkpoint().get(), now, source.reserveBytes().getAsLong());
        newest = now;
        finish(backup);
        LOGGER.info(
                "wrote and verified the backup {} in {} s",
                backup,
                Duration.between(now, clock.instant()).toSeconds());
        store.prune(epoch, now, kept.count(), this::intervalOf);
    }

    /** Returns the age of this history's newest backup in the directory, which is infinite if there is none. */
    public double ageSeconds() {
        Instant time = newest;
        return time == null
                ? Double.POSITIVE_INFINITY
                : Math.max(0, Duration.between(time, clock.instant()).toSeconds());
    }

    /** Returns the number of backups in the directory that belong to another history, or whose history cannot be read. */
    public int foreign() {
        return foreign;
    }

    public boolean sharesDataDisk() {
        return sharesDataDisk;
    }

    public long intervalSeconds() {
        return schedule.interval().toSeconds();
    }

    /** Returns the number of failed attempts since startup. */
    public long failures() {
        return failures.get();
    }
}
