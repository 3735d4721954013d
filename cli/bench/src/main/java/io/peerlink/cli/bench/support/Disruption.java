package io.peerlink.cli.bench.support;

import io.peerlink.cli.error.CliException;
import io.peerlink.cli.error.ExitCode;
import io.peerlink.cli.local.LocalRouter;
import io.peerlink.client.admin.ClusterAdmin;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** A fault that is injected into the leader, and reverted after the failover. */
public enum Disruption {
    /** SIGKILL: the process exits and its ports close. */
    KILL {
        @Override
        public void inject(LocalRouter leader) {
            leader.kill();
        }

        @Override
        public void heal(LocalRouter router) {
            router.start();
        }
    },
    /** SIGSTOP: the process stops responding, but its connections stay open. It resumes after the failover. */
    PAUSE {
        @Override
        public void inject(LocalRouter leader) throws InterruptedException {
            signal("STOP", leader);
        }

        @Override
        public void heal(LocalRouter router) throws InterruptedException {
            signal("CONT", router);
        }
    },
    /** An operator transfers the leadership, and the router keeps running. */
    TRANSFER {
        @Override
        public void inject(LocalRouter leader) {
            new ClusterAdmin(List.of(leader.clientAddress()), TRANSFER_LIMIT).transferLeadership(Optional.empty());
        }

        @Override
        public void heal(LocalRouter router) {
            // Nothing was broken.
        }
    },
    /** SIGTERM, as for a planned restart: the leader transfers its leadership first. */
    RESTART {
        @Override
        public void inject(LocalRouter leader) {
            leader.stop();
        }

        @Override
        public void heal(LocalRouter router) {
            router.start();
        }
    };

    private static final Duration TRANSFER_LIMIT = Duration.ofSeconds(10);

    public abstract void inject(LocalRouter leader) throws InterruptedException;

    public abstract void heal(LocalRouter router) throws InterruptedException;

    private static void signal(String name, LocalRouter router) throws InterruptedException {
        try {
            Process kill = new ProcessBuilder("kill", "-" + name, String.valueOf(router.pid()))
                    .inheritIO()
                    .start();
            if (kill.waitFor() != 0) {
                throw new CliException(ExitCode.FAILED, "SIGNAL", "kill -" + name + " failed", "");
            }
        } catch (IOException e) {
            throw new CliException(ExitCode.FAILED, "SIGNAL", "cannot run kill: " + e.getMessage(), "");
        }
    }
}
