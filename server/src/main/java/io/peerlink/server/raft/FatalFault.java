package io.peerlink.server.raft;

import io.peerlink.server.disk.Descriptors;
import io.peerlink.server.identity.StartRefusedException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A fault that halts the router. A router that cannot follow the log must not keep running, and the supervisor restarts it. No acknowledged
 * data is lost, because it is in the log. Each fault has its own exit status for scripts. A JVM that runs out of memory exits with status
 * 3.
 */
public enum FatalFault {
    /** This router is not a member, was removed, or has the id of a different router. */
    NOT_WELCOME(4),
    /** An entry cannot be applied, because of a disk fault, a bug, or a command from a newer version. */
    CANNOT_APPLY(70),
    /** Ratis closed the log, for example after a process pause of a minute. */
    LOG_CLOSED(71),
    /**
     * The log cannot be written, because an fsync failed or the disk is full. The write is never retried, because the kernel may have
     * dropped the data.
     */
    LOG_NOT_WRITTEN(72),
    /** This router's state differs from the majority's. A restart does not fix it. */
    DIVERGED(StartRefusedException.DIVERGED),
    /** A file of the checkpoint is damaged. The next start fails with the same status. */
    DAMAGED(74);

    private static final Logger LOGGER = LoggerFactory.getLogger(FatalFault.class);

    private final int exitStatus;

    FatalFault(int exitStatus) {
        this.exitStatus = exitStatus;
    }

    /** Logs the reason as the last line and halts the JVM at once, without shutdown hooks. */
    public void halt(String reason, Throwable cause) {
        if (this != NOT_WELCOME) {
            // Removal from the cluster is not a failure, so it needs no stack trace.
            LOGGER.error("router halts", cause);
        }
        boolean ofFiles = this == CANNOT_APPLY || this == LOG_NOT_WRITTEN;
        String advice =
                ofFiles && Descriptors.isShortage(cause) ? "; no file descriptor is free: " + Descriptors.HINT : "";
        LOGGER.error("router halts with exit status {} ({}): {}{}", exitStatus, name(), reason, advice);
        Runtime.getRuntime().halt(exitStatus);
    }
}
