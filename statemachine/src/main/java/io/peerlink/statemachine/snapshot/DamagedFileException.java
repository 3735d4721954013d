package io.peerlink.statemachine.snapshot;

import java.nio.file.Path;

/** A file no longer has the bytes that were written to it. Unlike an I/O error, a retry cannot help. */
public final class DamagedFileException extends CheckpointException {
    public DamagedFileException(Path file, String finding) {
        super(file + " is damaged: " + finding);
    }
}
