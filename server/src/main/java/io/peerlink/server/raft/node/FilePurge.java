package io.peerlink.server.raft.node;

import io.peerlink.server.raft.storage.FinishedPurge;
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
 * purges the log through the request. Only the end is stored, so a restart starts an unfinished purge again, as does a received
 * checkpoint. Checkpoint thread only, except for {@link #purgedIndex}.
 */
final class FilePurge {
    private static final Logger LOGGER = LoggerFactory.getLogger(FilePurge.class);
    /** Checkpoints keep the input files of the rewrite on disk, so they are replaced once they hold this much of it. */
    private static final long OBSOLETE_BYTES_MAX = 512 << 20;

    private final ReplicatedStateMachine stateMachine;
    private final StoredLog log;
    private final Path dataDirectory;
    private final LongConsumer purgeLog;
    private final FinishedPurge finished;
    private Progress progress = new Progress(0, 0, 0);

    /**
     * @param received the number of received checkpoints, which identifies the database to which the progress applies
     * @param rewrittenAt the applied index when the tables were rewritten; 0 until then
     */
    private record Progress(long index, long received, long rewrittenAt) {}

    /** @param purgeLog purges the log up to an index, unless a follower is catching up from there */
    FilePurge(ReplicatedStateMachine stateMachine, StoredLog log, Path dataDirectory, LongConsumer purgeLog) {
        this.stateMachine = stateMachine;
        this.finished = stateMachine.finishedPurge();
        this.log = log;
        this.dataDirectory = dataDirectory;
        this.purgeLog = purgeLog;
    }

    /** Returns the index of the newest purge that is finished here, or 0. Thread-safe. */
    long purgedIndex() {
        return finished.index();
    }

    /** Takes one step, and returns true if it needs a new checkpoint. */
    boolean run() {
        long received = finished.receivedCheckpoints();
        long index = stateMachine.read(view -> view.erasures().purge().pendingIndex());
        if (index == 0 || index == purgedIndex()) {
            return false;
        }
        if (progress.index() != index || progress.received() != received) {
            LOGGER.info(
                    "purging what was deleted before log entry {}; this needs free disk space for a copy of the large message bodies",
                    index);
            progress = new Progress(index, received, 0);
        }
        List<Checkpoint> checkpoints =
                Checkpoint.list(stateMachine.getStateMachineStorage().directory());
        if (progress.rewrittenAt() == 0) {
            if (stateMachine.obsoleteTableBytes(checkpoints) > OBSOLETE_BYTES_MAX) {
                return true;
            }
            if (stateMachine.purgeTables(index, dataDirectory.toFile().getUsableSpace())) {
                progress = new Progress(index, received, stateMachine.appliedIndex());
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
        if (checkpoints.isEmpty() || checkpoints.getLast().position().index() <= needed) {
            return true;
        }
        if (inLog) {
            purgeLog.accept(segmentEnd.getAsLong());
        } else if (stateMachine.getStateMachineStorage().hasNoTemporaryFiles()
                && StoredData.PINNED_CHECKPOINTS.stream()
                        .map(dataDirectory::resolve)
                        .noneMatch(Files::exists)) {
            finished.record(index, progress.received());
        }
        return false;
    }
}
