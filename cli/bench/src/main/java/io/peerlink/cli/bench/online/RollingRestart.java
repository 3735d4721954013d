package io.peerlink.cli.bench.online;

import io.peerlink.cli.error.CliException;
import io.peerlink.cli.error.ExitCode;
import io.peerlink.cli.local.LocalCluster;
import io.peerlink.cli.local.LocalRouter;
import io.peerlink.cli.local.Polling;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.time.Duration;

/** Restarts one router at a time, and waits for its readiness probe as an orchestrator does. */
final class RollingRestart {
    private static final Duration READY_LIMIT = Duration.ofMinutes(3);
    private static final Duration PROBE_INTERVAL = Duration.ofMillis(250);
    private static final int PROBE_TIMEOUT_MS = 2_000;

    private RollingRestart() {}

    static void run(LocalCluster cluster, LocalRouter last) throws InterruptedException {
        for (LocalRouter router : cluster.routers()) {
            if (!router.equals(last)) {
                restart(router);
            }
        }
        restart(last);
    }

    private static void restart(LocalRouter router) throws InterruptedException {
        router.stop();
        router.start();
        if (!Polling.atMost(READY_LIMIT, PROBE_INTERVAL, () -> !router.isRunning() || isReady(router))
                || !router.isRunning()) {
            throw new CliException(
                    ExitCode.FAILED,
                    "STUCK",
                    router.id() + " did not become ready after its restart",
                    "see " + router.log());
        }
    }

    private static boolean isReady(LocalRouter router) {
        try {
            HttpURLConnection probe = (HttpURLConnection) URI.create("http://" + router.httpAddress() + "/readyz")
                    .toURL()
                    .openConnection(Proxy.NO_PROXY);
            probe.setConnectTimeout(PROBE_TIMEOUT_MS);
            probe.setReadTimeout(PROBE_TIMEOUT_MS);
            try {
                return probe.getResponseCode() == HttpURLConnection.HTTP_OK;
            } finally {
                probe.disconnect();
            }
        } catch (IOException e) {
            return false;
        }
    }
}
