package io.peerlink.cli.bench.user;

/** Runs delayed tasks on the users' thread. */
interface Timers {
    void after(long delayMs, Runnable task);
}
