package io.peerlink.server.raft.snapshot;

import io.peerlink.server.disk.Descriptors;
import io.peerlink.server.raft.DamagedDataException;
import io.peerlink.server.raft.FatalFault;
import io.peerlink.server.raft.Halt;
import io.peerlink.statemachine.snapshot.Checkpoint;
import io.peerlink.statemachine.snapshot.CheckpointException;
import io.peerlink.statemachine.snapshot.CheckpointFiles;
import io.peerlink.statemachine.snapshot.DamagedFileException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Verifies the checkpoint from which a router starts: a bounded part before the start, and the rest in the background. The router serves no
 * damaged row meanwhile, because RocksDB checks every block that it reads. After any finding, a marker file makes each start verify
 * everything first, until one passes.
 */
public final class CheckpointVerifier implements AutoCloseable {
    private static final Logger LOGGER = LoggerFactory.getLogger(CheckpointVerifier.class);
    private static final long BYTES_BEFORE_START = 256 << 20;
    /** Leaves nine tenths of the disk's time to the log. */
    private static final int PAUSE_FACTOR = 9;

    private final Path marker;
    private final Halt halt;
    private final long bytesBeforeStart;
    private final ExecutorService thread;

    public CheckpointVerifier(Path dataDirectory, Halt halt) {
        this(dataDirectory, halt, BYTES_BEFORE_START, Executors.newSingleThreadExecutor(task -> {
            Thread created = new Thread(task, "verification");
            created.setDaemon(true);
            return created;
        }));
    }

    CheckpointVerifier(Path dataDirectory, Halt halt, long bytesBeforeStart, ExecutorService thread) {
        this.marker = dataDirectory.resolve("verify-at-start");
        this.halt = halt;
        this.bytesBeforeStart = bytesBeforeStart;
        this.thread = thread;
    }

    /** @throws CheckpointException if the part that precedes the start is damaged */
    public void verifyAtStart(Checkpoint checkpoint) {
        List<Checkpoint.Content> unread =
                checkpoint.verifyUpTo(Files.exists(marker) ? Long.MAX_VALUE : bytesBeforeStart);
        CheckpointFiles.delete(marker);
        if (!unread.isEmpty()) {
            Path checkpoints = Objects.requireNonNull(checkpoint.directory().getParent());
            thread.execute(() -> verifyRest(checkpoints, unread));
        }
    }

    /** Makes the next start verify every file first. Thread-safe. */
    public void suspectDamage() {
        try {
            Files.write(marker, new byte[0]);
        } catch (IOException e) {
            LOGGER.warn("cannot write {}; the next start will verify large checkpoints in the background", marker, e);
        }
    }

    /** Halts the router, because a file of a published checkpoint is damaged. Thread-safe. */
    public void haltDamaged(CheckpointException finding) {
        suspectDamage();
        halt.halt(FatalFault.DAMAGED, finding.getMessage() + "; " + DamagedDataException.RECOVERY_HINT, finding);
    }

    private void verifyRest(Path checkpoints, List<Checkpoint.Content> files) {
        try {
            for (Checkpoint.Content file : files) {
                boolean done;
                do {
                    long start = System.nanoTime();
                    done = verifyIfInUse(checkpoints, file);
                    TimeUnit.NANOSECONDS.sleep(PAUSE_FACTOR * (System.nanoTime() - start));
                } while (!done);
            }
            LOGGER.info("verified the remaining {} table files of the checkpoint", files.size());
        } catch (InterruptedException e) {
            LOGGER.debug("the next start repeats the verification");
        } catch (CheckpointException e) {
            // An interrupt fails the read.
            if (!Thread.currentThread().isInterrupted()) {
                haltDamaged(e);
            }
        }
    }

    /**
     * Reads the file through the newest checkpoint, which lacks it only if the database no longer needs it.
     *
     * @return false if that checkpoint was retired or replaced meanwhile, or no file descriptor was free
     */
    private static boolean verifyIfInUse(Path checkpoints, Checkpoint.Content file) {
        Checkpoint newest = null;
        try {
            newest = Checkpoint.list(checkpoints).stream().findFirst().orElse(null);
            if (newest != null && newest.tables().contains(file)) {
                newest.verifyFile(file);
            }
            return newest != null;
        } catch (CheckpointException e) {
            boolean postponed = !(e instanceof DamagedFileException) && Descriptors.isShortage(e);
            if (!postponed && newest != null && Files.isDirectory(newest.directory())) {
                throw e;
            }
            return false;
        }
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
