package io.peerlink.server.disk;

import com.google.common.base.Throwables;
import com.sun.management.UnixOperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.util.regex.Pattern;

/** The file descriptors of this process. */
public final class Descriptors {
    public static final String HINT = "raise the limit on open files (ulimit -n, or LimitNOFILE in systemd)";

    /** With fewer free descriptors, a failure to open a file says nothing about the disk. */
    private static final int FREE_MIN = 8;

    /** The messages of glibc and musl, and the JDK's own message for ENFILE and EMFILE. */
    private static final Pattern SHORTAGE =
            Pattern.compile("Too many open files|No file descriptors available|^errno: 2[34] ");

    private Descriptors() {}

    /** Returns how many descriptors the process may have, or {@link Integer#MAX_VALUE} if the platform does not say. */
    public static int limit() {
        long limit = ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix
                ? unix.getMaxFileDescriptorCount()
                : 0;
        return limit > 0 && limit < Integer.MAX_VALUE ? (int) limit : Integer.MAX_VALUE;
    }

    /** Counts the open descriptors, which takes time in proportion to their number. */
    public static int open() {
        try {
            return ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix
                    ? (int) unix.getOpenFileDescriptorCount()
                    : 0;
        } catch (InternalError e) {
            // The JDK needs a descriptor for the count, and a mounted /proc.
            return namesShortage(e) ? limit() : 0;
        }
    }

    /** Returns true if a lack of descriptors can explain a failure. The C library translates its messages, so this method also counts. */
    public static boolean isShortage(Throwable failure) {
        return namesShortage(failure) || limit() - open() < FREE_MIN;
    }

    private static boolean namesShortage(Throwable failure) {
        return Throwables.getCausalChain(failure).stream()
                .map(cause -> String.valueOf(cause.getMessage()))
                .anyMatch(SHORTAGE.asPredicate());
    }
}
