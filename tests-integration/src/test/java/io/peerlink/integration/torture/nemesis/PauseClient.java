package io.peerlink.integration.torture.nemesis;

import io.peerlink.integration.torture.client.TortureQueue;
import java.time.Duration;
import java.util.Optional;
import java.util.Random;

/** Pauses a client process with SIGSTOP while its worker runs a job, and resumes it after the lease has timed out. */
final class PauseClient implements Fault {
    private long pid;

    @Override
    public String name() {
        return "pause-client";
    }

    @Override
    public Optional<String> obstacle(Stage stage) {
        return Signals.hasProc() ? Optional.empty() : Optional.of("there is no /proc to see its state in");
    }

    @Override
    public void inject(Stage stage, Random random) {
        pid = stage.clients().someWithJob(random).pid();
        Signals.send(pid, "STOP");
    }

    @Override
    public boolean verify(Stage stage) {
        return Signals.isStopped(pid);
    }

    @Override
    public Duration hold(Random random) {
        return TortureQueue.LEASE.plusMillis(1_000 + random.nextInt(3_000));
    }

    @Override
    public void heal(Stage stage) {
        Signals.send(pid, "CONT");
    }
}
