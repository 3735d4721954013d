package io.peerlink.server.raft.node;

import io.peerlink.server.config.ServerConfig;
import io.peerlink.server.raft.MembershipOutcome;
import io.peerlink.server.raft.storage.GradualDeletion;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes a checkpoint after a configured number of entries or bytes, whichever comes first. Either can make the replay after a restart slow.
 *
 * <p>A dedicated thread writes the checkpoint while entries continue to be applied. It also retires old checkpoints and runs {@link
 * DiskCleanup}.
 */
final class CheckpointSchedule implements AutoCloseable {
    private static final Logger LOGGER = LoggerFactory.getLogger(CheckpointSchedule.class);
    private static final long PERIOD_MS = 200;

    private final ReplicatedStateMachine stateMachine;
    private final Membership membership;
    private final ServerConfig.Raft limits;
    private final CheckpointStagger stagger;
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor(task -> {
        Thread created = new Thread(task, "checkpoint");
        created.setDaemon(true);
        return created;
    });
    private final GradualDeletion deletion = new GradualDeletion();
    private final DiskCleanup cleanup;
    /** The most recent checkpoint request. Confined to the checkpoint thread. */
    private CompletableFuture<?> running = CompletableFuture.completedFuture("none");

    CheckpointSchedule(
            ReplicatedStateMachine stateMachine, Membership membership, DiskCleanup cleanup, ServerConfig config) {
        this.stateMachine = stateMachine;
        this.membership = membership;
        this.limits = config.raft();
        this.cleanup = cleanup;
        this.stagger = CheckpointStagger.of(
                config.routerId(),
                config.routers().stream().map(ServerConfig.RouterAddress::id).toList(),
                limits.checkpointEntries());
    }

    void start() {
        thread.scheduleWithFixedDelay(this::checkpointIfDue, PERIOD_MS, PERIOD_MS, TimeUnit.MILLISECONDS);
    }

    private void checkpointIfDue() {
        try {
            stateMachine.getStateMachineStorage().retireOldCheckpoints(deletion::begin);
            stateMachine.getStateMachineStorage().retireFailedTransfers(deletion::begin);
            boolean freesSpace = cleanUp() && stateMachine.appliedIndex() > stateMachine.newestIndex();
            if (running.isDone() && (freesSpace || isDue())) {
                stateMachine.prepareCheckpoint();
                running = membership.takeCheckpoint().thenAccept(CheckpointSchedule::logFailure);
            }
        } catch (RuntimeException e) {
            // The next run retries. If the disk has failed, applying the next entry halts the process.
            if (!thread.isShutdown()) {
                LOGGER.warn("failed to take a checkpoint or to remove an old one; will retry", e);
            }
        }
    }

    /** Runs the cleanup and logs its failures, which must not prevent checkpoints. */
    private boolean cleanUp() {
        try {
            return cleanup.run(deletion::begin);
        } catch (RuntimeException e) {
            if (!thread.isShutdown()) {
                LOGGER.warn("disk cleanup failed and will be retried", e);
            }
            return false;
        }
    }

    private static void logFailure(MembershipOutcome outcome) {
        if (!(outcome instanceof MembershipOutcome.Done)) {
            LOGGER.warn("checkpoint not taken: {}", outcome);
        }
    }

    private boolean isDue() {
        return stagger.isDue(stateMachine.newestIndex(), stateMachine.appliedIndex())
                || stateMachine.bytesSinceCheckpoint() >= limits.checkpointBytes();
    }

    @Override
    public void close() {
        thread.shutdownNow();
        deletion.close();
    }
}
