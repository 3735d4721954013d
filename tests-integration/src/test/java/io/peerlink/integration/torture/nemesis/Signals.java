package io.peerlink.integration.torture.nemesis;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Sends signals to the run's processes, and reads their state from /proc. */
public final class Signals {
    private Signals() {}

    static void send(long pid, String signal) {
        try {
            int exit = new ProcessBuilder("kill", "-" + signal, String.valueOf(pid))
                    .inheritIO()
                    .start()
                    .waitFor();
            if (exit != 0) {
                throw new IllegalStateException("cannot send SIG" + signal + " to process " + pid);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Returns true for the exit statuses after SIGKILL and SIGTERM. */
    public static boolean explains(int exitStatus) {
        return exitStatus == 137 || exitStatus == 143;
    }

    /** Whether the process is stopped by SIGSTOP. */
    static boolean isStopped(long pid) {
        try {
            String stat = Files.readString(Path.of("/proc", String.valueOf(pid), "stat"));
            // The state follows the command name, which is in parentheses and may contain any character.
            // It is in lower case under strace.
            return stat.regionMatches(true, stat.lastIndexOf(')') + 1, " T", 0, 2);
        } catch (IOException e) {
            return false;
        }
    }

    static boolean hasProc() {
        return Files.isReadable(Path.of("/proc/self/stat"));
    }
}
