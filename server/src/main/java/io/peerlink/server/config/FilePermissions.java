package io.peerlink.server.config;

import com.sun.security.auth.module.UnixSystem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Collections;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;

/** Checks the owner and permissions of files that grant access or contain secrets. Stateless. */
public final class FilePermissions {
    private static final long ROOT = 0;
    /** The procfs entry of this process, on Linux. */
    private static final Path PROCESS = Path.of("/proc/self");

    private static final Set<PosixFilePermission> WRITING =
            EnumSet.of(PosixFilePermission.GROUP_WRITE, PosixFilePermission.OTHERS_WRITE);
    private static final Set<PosixFilePermission> WORLD_ACCESS =
            EnumSet.of(PosixFilePermission.OTHERS_READ, PosixFilePermission.OTHERS_WRITE);

    private FilePermissions() {}

    /**
     * Returns the reason why a file cannot be trusted. The result is empty if only root and this process's user can write the file, or if
     * the file system has no Unix permissions.
     */
    static Optional<String> fault(Path file) throws IOException {
        if (!file.getFileSystem().supportedFileAttributeViews().contains("unix")) {
            return Optional.empty();
        }
        return fault(Files.getPosixFilePermissions(file), owner(file), self());
    }

    /**
     * Returns a problem if a key file is world-readable or world-writable. Group access is allowed, because orchestrators use it to provide
     * secrets. The result is empty if the file system has no POSIX permissions.
     */
    public static Optional<String> exposure(Path key) throws IOException {
        if (!key.getFileSystem().supportedFileAttributeViews().contains("posix")) {
            return Optional.empty();
        }
        Set<PosixFilePermission> permissions = Files.getPosixFilePermissions(key);
        return Collections.disjoint(permissions, WORLD_ACCESS)
                ? Optional.empty()
                : Optional.of("is world-readable or world-writable (" + PosixFilePermissions.toString(permissions)
                        + "); run chmod o-rw");
    }

    /** Returns the uid of this process. JDK 17's {@link UnixSystem} returns 0 for a user without a passwd entry, as in containers. */
    private static long self() throws IOException {
        return Files.exists(PROCESS) ? owner(PROCESS) : new UnixSystem().getUid();
    }

    private static long owner(Path file) throws IOException {
        return ((Integer) Files.getAttribute(file, "unix:uid")).longValue();
    }

    /**
     * See {@link #fault(Path)}.
     *
     * @param owner the uid of the file's owner
     * @param self the uid of this process
     */
    static Optional<String> fault(Set<PosixFilePermission> permissions, long owner, long self) {
        if (!Collections.disjoint(permissions, WRITING)) {
            return Optional.of("the file is writable by group or others (" + PosixFilePermissions.toString(permissions)
                    + "); run chmod go-w");
        }
        return owner == ROOT || owner == self
                ? Optional.empty()
                : Optional.of("the file is owned by user " + owner + "; only root and the router's own user (" + self
                        + ") may own it; run chown");
    }
}
