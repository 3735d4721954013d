package io.peerlink.server.raft.node;

import io.peerlink.server.raft.storage.LogRetention.Segment;
import io.peerlink.server.raft.storage.StoredData;
import io.peerlink.server.raft.storage.StoredLog;
import io.peerlink.statemachine.snapshot.Checkpoint;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.LongConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Removes deleted content from this router's files while a purge is pending. It rewrites the tables, replaces every older checkpoint, and
 * purges the log through the request. The progress is not stored: a restart or a received checkpoint starts it again. Checkpoint thread only,
 * except for {@link #purgedIndex}.
 */
final class FilePurge {
    private static final Logger LOGGER = LoggerFactory.getLogger(FilePurge.class);
    /** Checkpoints keep the input files of the rewrite on disk, so they are replaced once they hold this much of it. */
    private static final long OBSOLETE_BYTES_MAX = 512 << 20;

    private final ReplicatedStateMachine stateMachine;
    private final StoredLog log;
    private final Path dataDirectory;
    private final LongConsumer purgeLog;
    private volatile Progress progress = new Progress(0, 0, 0, false);

    /**
     * @param opening identifies the database to which the progress applies
     * @param rewrittenAt the applied index when the tables were rewritten; 0 until then
     */
    private record Progress(long index, long opening, long rewrittenAt, boolean finished) {}

    /** @param purgeLog purges the log up to an index, unless a follower is catching up from there */
    FilePurge(ReplicatedStateMachine stateMachine, StoredLog log, Path dataDirectory, LongConsumer purgeLog) {
        this.stateMachine = stateMachine;
        this.log = log;
        this.dataDirectory = dataDirectory;
        this.purgeLog = purgeLog;
    }

    /** Returns the index of the newest purge that is finished here, or 0. Thread-safe. */
    long purgedIndex() {
        Progress now = progress;
        return now.finished() && now.opening() == stateMachine.openings() ? now.index() : 0;
    }

    /** Takes one step, and returns true if it needs a new checkpoint. */
    boolean run() {
        long opening = stateMachine.openings();
        long index = stateMachine.read(view -> view.erasures().purge().pendingIndex());
        if (index == 0 || index == purgedIndex()) {
            return false;
        }
        if (progress.index() != index || progress.opening() != opening) {
            LOGGER.info(
                    "purging what was deleted before log entry {}; this needs free disk space for a copy of the large message bodies",
                    index);
            progress = new Progress(index, opening, 0, false);
        }
        List<Checkpoint> checkpoints =
                Checkpoint.list(stateMachine.getStateMachineStorage().directory());
        if (progress.rewrittenAt() == 0) {
            if (stateMachine.obsoleteTableBytes(checkpoints) > OBSOLETE_BYTES_MAX) {
                return true;
            }
            if (stateMachine.purgeTables(index, dataDirectory.toFile().getUsableSpace())) {
                progress = new Progress(index, opening, stateMachine.appliedIndex(), false);
            }
            return false;
        }
        return removeOlderFiles(checkpoints);
    }

    private boolean removeOlderFiles(List<Checkpoint> checkpoints) {
        long index = progress.index();
        boolean inLog = log.firstIndex().orElse(Long.MAX_VALUE) <= index;
        OptionalLong segmentEnd = inLog
                ? log.closedSegments().stream()
                        .mapToLong(Segment::last)
                        .filter(last -> last >= index)
                        .findFirst()
                : OptionalLong.of(0);
        if (segmentEnd.isEmpty()) {
            return false;
        }
        // Recovery can fall back to the oldest checkpoint, which must therefore not need the purged log.
        long needed = Math.max(progress.rewrittenAt(), segmentEnd.getAsLong());
        if (checkpoints.isEmpty()
                || checkpoints.get(checkpoints.size() - 1).position().index() <= needed) {
            return true;
        }
        if (inLog) {
            purgeLog.accept(segmentEnd.getAsLong());
        } else if (stateMachine.getStateMachineStorage().hasNoTemporaryFiles()
                && StoredData.PINNED_CHECKPOINTS.stream()
                        .map(dataDirectory::resolve)
                        .noneMatch(Files::exists)) {
            progress = new Progress(index, progress.opening(), progress.rewrittenAt(), true);
        }
        return false;
    }
}
