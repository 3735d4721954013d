package io.peerlink.server.replica;

/** Runs a task later, on another thread. */
@FunctionalInterface
interface Scheduler {
    void after(long millis, Runnable task);

    /** Rounds the delay up to whole milliseconds. */
    default void afterNanos(long nanos, Runnable task) {
        after((nanos + 999_999) / 1_000_000, task);
    }
}
