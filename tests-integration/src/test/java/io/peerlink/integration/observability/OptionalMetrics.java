package io.peerlink.integration.observability;

import io.peerlink.client.QueueOptions;
import io.peerlink.integration.support.Distribution;
import io.peerlink.integration.support.TestCluster;
import io.peerlink.integration.support.TestPeer;

/** Makes routers export the metrics that exist only with a queue, a webhook or scheduled backups. */
final class OptionalMetrics {
    /** The webhook's inbox stays empty, so the router never connects to it. */
    private static final String ORIGIN = "http://127.0.0.1:9";

    /** The directory is missing, so the routers report that they have no backup. */
    static final String CONFIG = "webhooks.allow = [\"" + ORIGIN + "\"], backups.dir = \""
            + Distribution.scratch().resolve("missing") + "\"";

    private OptionalMetrics() {}

    static void create(TestCluster cluster) {
        try (TestPeer owner = cluster.peer("exported")) {
            owner.client()
                    .queue("exported-jobs")
                    .create(QueueOptions.defaults())
                    .join();
            owner.client().webhook().deliverTo(ORIGIN).join();
        }
    }
}
