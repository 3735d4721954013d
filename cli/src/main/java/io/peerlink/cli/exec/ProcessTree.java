package io.peerlink.cli.exec;

import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Stops a process together with its descendants. A process whose parent has already exited is not found. */
final class ProcessTree {
    private static final Duration GRACE = Duration.ofSeconds(2);
    private static final long POLL_MILLIS = 20;

    private ProcessTree() {}

    /** Sends SIGTERM, and SIGKILL to what is left after 2 seconds. Parents go first, so that a script starts no next command. */
    static void stop(Process root) throws InterruptedException {
        Set<ProcessHandle> tree = new LinkedHashSet<>(List.of(root.toHandle()));
        root.descendants().forEach(tree::add);
        tree.forEach(ProcessHandle::destroy);
        long deadline = System.nanoTime() + GRACE.toNanos();
        try {
            while (tree.stream().anyMatch(ProcessHandle::isAlive) && deadline - System.nanoTime() > 0) {
                Thread.sleep(POLL_MILLIS);
            }
        } finally {
            List.copyOf(tree).stream()
                    .filter(ProcessHandle::isAlive)
                    .flatMap(ProcessHandle::descendants)
                    .forEach(tree::add);
            tree.forEach(ProcessHandle::destroyForcibly);
        }
    }
}
