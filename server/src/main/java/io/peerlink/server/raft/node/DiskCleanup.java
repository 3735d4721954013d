package io.peerlink.server.raft.node;

import io.peerlink.server.config.ServerConfig;
import io.peerlink.server.raft.replication.FollowerPositions;
import io.peerlink.server.raft.storage.DiskReserve;
import io.peerlink.server.raft.storage.LogRetention;
import io.peerlink.server.raft.storage.LogRetention.Indexes;
import io.peerlink.server.raft.storage.LogRetention.Segment;
import io.peerlink.server.raft.storage.PurgedSegments;
import io.peerlink.server.raft.storage.StoredData;
import io.peerlink.server.raft.storage.StoredLog;
import io.peerlink.server.raft.transport.RaftMembers;
import io.peerlink.statemachine.snapshot.Checkpoint;
import java.io.File;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.ratis.proto.RaftProtos.CommitInfoProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLog;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Purges the Raft log, and reclaims disk space while the router is idle or short of space. Reclaiming compacts deleted rows out of the
 * tables, replaces the checkpoints that still link the old files, and purges the log that no member needs. Checkpoint thread only.
 */
// Ratis workaround: blind-purge
final class DiskCleanup {
    private static final Logger LOGGER = LoggerFactory.getLogger(DiskCleanup.class);
    /** A router is idle when it has applied less than {@link #IDLE_BYTES} of commands in this time. */
    private static final Duration IDLE_TIME = Duration.ofSeconds(10);

    private static final long IDLE_BYTES = 64 << 10;
    /** Space is short this far above the reserve, so that cleanup begins before the leader refuses messages. */
    private static final long SHORT_MARGIN_BYTES = 128 << 20;

    private static final Duration PERIOD = Duration.ofSeconds(2);

    private final ReplicatedStateMachine stateMachine;
    private final Supplier<RaftServer.Division> division;
    private final FollowerPositions followers;
    private final DiskReserve reserve;
    private final LogRetention retention;
    private final StoredLog log;
    private final PurgedSegments purged;
    private final File dataDirectory;
    private final int checkpointsKept;
    private final FilePurge filePurge;

    private long lastRunNanos = System.nanoTime();
    private long checkpointAtLastRun;
    private long busyNanos = System.nanoTime();
    private long bytesWhenBusy;

    DiskCleanup(
            ReplicatedStateMachine stateMachine,
            Supplier<RaftServer.Division> division,
            FollowerPositions followers,
            DiskReserve reserve,
            ServerConfig config) {
        this.stateMachine = stateMachine;
        this.division = division;
        this.followers = followers;
        this.reserve = reserve;
        this.retention = LogRetention.of(config.raft());
        this.log = StoredData.of(config).log();
        this.purged = new PurgedSegments(log);
        this.dataDirectory = config.dataDir().toFile();
        this.checkpointsKept = config.raft().checkpointsKept();
        this.filePurge = new FilePurge(stateMachine, log, config.dataDir(), this::purgeUnlessNeeded);
    }

    /** See {@link FilePurge#purgedIndex}. */
    long purgedIndex() {
        return filePurge.purgedIndex();
    }

    /**
     * Does one step of a pending {@link FilePurge}, and one of reclaiming after each new checkpoint and every {@link #PERIOD}.
     *
     * @param deletion deletes a directory in the background
     * @return whether a new checkpoint would free space
     */
    boolean run(Consumer<Path> deletion) {
        purged.release(deletion);
        boolean needsCheckpoint = filePurge.run();
        return reclaim() || needsCheckpoint;
    }

    private boolean reclaim() {
        long now = System.nanoTime();
        long checkpoint = stateMachine.newestIndex();
        boolean periodic = now - lastRunNanos >= PERIOD.toNanos();
        if (!periodic && checkpoint == checkpointAtLastRun) {
            return false;
        }
        lastRunNanos = now;
        checkpointAtLastRun = checkpoint;
        stateMachine.storeUsage().ifPresent(use -> reserve.setTableBytes(use.tableBytes()));
        long free = dataDirectory.getUsableSpace();
        boolean shortOfSpace = free < reserve.bytes() + SHORT_MARGIN_BYTES;
        List<Segment> segments = log.closedSegments();
        if (!isIdle(now) && !shortOfSpace) {
            purge(segments, checkpoint, false, 0);
            stateMachine.adjustBlobCollection();
            return false;
        }
        List<Checkpoint> kept = Checkpoint.list(
                        stateMachine.getStateMachineStorage().directory())
                .stream()
                .limit(checkpointsKept)
                .toList();
        // Recovery falls back to an older checkpoint if the newest is damaged, and needs the log that follows it.
        long oldest = kept.isEmpty() ? 0 : kept.getLast().position().index();
        purge(segments, checkpoint, shortOfSpace, Math.min(oldest, committedByAll()));
        if (!periodic) {
            return false;
        }
        // Checkpoints release the input of one compaction before the next one begins.
        if (stateMachine.obsoleteTableBytes(kept) > LogRetention.RECLAIM_BYTES_MIN) {
            return true;
        }
        return !stateMachine.compactDeletedRows(free)
                && LogRetention.bytesFrom(segments, oldest) > LogRetention.RECLAIM_BYTES_MIN;
    }

    private boolean isIdle(long now) {
        long applied = stateMachine.bytesApplied();
        if (applied - bytesWhenBusy >= IDLE_BYTES) {
            bytesWhenBusy = applied;
            busyNanos = now;
        }
        return now - busyNanos >= IDLE_TIME.toNanos();
    }

    private void purge(List<Segment> segments, long checkpoint, boolean shortOfSpace, long reclaimable) {
        RaftLog raftLog = division.get().getRaftLog();
        long needed = followers.lowest(raftLog.getStartIndex());
        long index = retention.purgeIndex(
                segments,
                new Indexes(
                        raftLog.getNextIndex() - 1, checkpoint, shortOfSpace ? Long.MAX_VALUE : needed, reclaimable));
        if (index < 0) {
            return;
        }
        if (index > needed) {
            LOGGER.warn(
                    "purging the log up to entry {} although a follower is catching up from entry {}, because {};"
                            + " the follower will need another checkpoint",
                    index,
                    needed,
                    shortOfSpace
                            ? "the disk is almost full"
                            : "the log exceeds raft.catch-up-bytes or the heap's limit");
        }
        purgeUpTo(index);
    }

    private void purgeUnlessNeeded(long index) {
        if (index < followers.lowest(division.get().getRaftLog().getStartIndex())) {
            purgeUpTo(index);
        }
    }

    private void purgeUpTo(long index) {
        purged.hold(index + 1, stateMachine.getStateMachineStorage().temporary());
        // Ratis logs a failure itself.
        var _ = division.get().getRaftLog().purge(index);
    }

    /** Returns the lowest commit index of any member; 0 if that of one is unknown. */
    private long committedByAll() {
        RaftServer.Division member = division.get();
        Map<RaftPeerId, Long> commits = member.getCommitInfos().stream()
                .collect(Collectors.toMap(
                        info -> RaftPeerId.valueOf(info.getServer().getId()),
                        CommitInfoProto::getCommitIndex,
                        Math::max));
        return RaftMembers.all(member.getRaftConf()).stream()
                .mapToLong(peer -> commits.getOrDefault(peer.getId(), 0L))
                .min()
                .orElse(0);
    }
}
