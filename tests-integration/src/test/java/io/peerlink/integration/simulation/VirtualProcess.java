package io.peerlink.integration.simulation;

import java.util.function.BooleanSupplier;

/** A simulated router or client process. It can be paused as by SIGSTOP, or killed permanently. */
final class VirtualProcess {
    private static final long LOOP_NANOS = 40_000;

    private final Scheduler scheduler;
    private final String name;
    private Runnable afterwards = () -> {};
    private boolean dead;
    private long pausedUntil;

    VirtualProcess(Scheduler scheduler, String name) {
        this.scheduler = scheduler;
        this.name = name;
    }

    String name() {
        return name;
    }

    boolean isDead() {
        return dead;
    }

    Scheduler scheduler() {
        return scheduler;
    }

    /** Returns a single-threaded executor that runs tasks in the order of their times. */
    VirtualThread thread(String role) {
        return new VirtualThread(this, name + " " + role, true, VirtualThread.STALL_NANOS, false);
    }

    /** Like {@link #thread}, for a session of the SDK. */
    VirtualThread sessionThread() {
        return new VirtualThread(this, name + " session", true, VirtualThread.STALL_NANOS, true);
    }

    /** Returns an unbounded thread pool. */
    VirtualThread pool(String role) {
        return new VirtualThread(this, name + " " + role, false, VirtualThread.STALL_NANOS, false);
    }

    /** Like {@link #pool}, but without scheduling stalls. Its tasks therefore record an event before any consequence of that event. */
    VirtualThread promptPool(String role) {
        return new VirtualThread(this, name + " " + role, false, 0, false);
    }

    /** Simulates a worker thread's loop. {@code step} runs soon after any task of this process, and repeats while it returns true. */
    void loop(BooleanSupplier step) {
        afterwards = new Loop(step)::plan;
    }

    private final class Loop {
        private final BooleanSupplier step;
        private boolean planned;

        private Loop(BooleanSupplier step) {
            this.step = step;
        }

        private void plan() {
            if (!planned) {
                planned = true;
                scheduler.after(scheduler.upTo(LOOP_NANOS), this::take);
            }
        }

        private void take() {
            if (pausedUntil > scheduler.now()) {
                scheduler.at(pausedUntil, this::take);
                return;
            }
            planned = false;
            if (!dead && step.getAsBoolean()) {
                plan();
            }
        }
    }

    void pause(long nanos) {
        pausedUntil = Math.max(pausedUntil, scheduler.now() + nanos);
    }

    boolean isPaused() {
        return pausedUntil > scheduler.now();
    }

    void kill() {
        dead = true;
    }

    /** Runs a task at this time, or when the process resumes from a pause. */
    void at(long nanos, Runnable task) {
        scheduler.at(nanos, () -> run(task));
    }

    void after(long nanos, Runnable task) {
        at(scheduler.now() + nanos, task);
    }

    private void run(Runnable task) {
        if (dead) {
            return;
        }
        if (pausedUntil > scheduler.now()) {
            scheduler.at(pausedUntil, () -> run(task));
            return;
        }
        task.run();
        afterwards.run();
    }
}
