package io.peerlink.integration.torture.nemesis;

import java.time.Duration;
import java.util.Random;
import org.jspecify.annotations.Nullable;

/**
 * Kills a client process at an arbitrary point, for example before a confirmation or an outcome. It restarts with its keys and durable
 * cursors.
 */
final class KillClient implements Fault {
    private @Nullable ControlledProcess victim;
    private long pid;

    @Override
    public String name() {
        return "kill-client";
    }

    @Override
    public void inject(Stage stage, Random random) {
        ControlledProcess chosen = stage.clients().someWithJob(random);
        victim = chosen;
        pid = chosen.pid();
        stage.clients().kill(chosen);
    }

    @Override
    public boolean verify(Stage stage) {
        return ProcessHandle.of(pid).filter(ProcessHandle::isAlive).isEmpty();
    }

    @Override
    public Duration hold(Random random) {
        return Duration.ofMillis(random.nextInt(2_000));
    }

    @Override
    public void heal(Stage stage) {
        if (victim != null) {
            victim.start();
            victim.awaitReady();
            victim.send("go", 0);
        }
    }
}
