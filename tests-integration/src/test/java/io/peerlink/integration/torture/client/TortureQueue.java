package io.peerlink.integration.torture.client;

import io.peerlink.client.ClientBuilder;
import io.peerlink.client.PeerLinkClient;
import io.peerlink.client.QueueOptions;
import io.peerlink.client.identity.Identity;
import io.peerlink.integration.torture.history.JobEvents;
import java.time.Duration;

/** The settings that the producer and the workers of a run's queue share. */
public final class TortureQueue {
    /** Short enough that pauses and slow failovers outlast it. */
    public static final Duration LEASE = Duration.ofSeconds(2);

    static final String NAME = "jobs";
    static final QueueOptions OPTIONS = new QueueOptions(JobEvents.ATTEMPTS_MAX, LEASE, Duration.ofMillis(50), false);

    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private TortureQueue() {}

    static ClientBuilder client(ClientSettings settings, String peer) {
        return PeerLinkClient.builder()
                .servers(settings.servers())
                .identity(Identity.loadOrCreate(settings.directory(), peer))
                .connectTimeout(TIMEOUT)
                .requestTimeout(TIMEOUT)
                .connectionListener(event -> {})
                .agent("torture");
    }
}
