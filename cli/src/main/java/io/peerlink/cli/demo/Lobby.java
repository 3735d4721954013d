package io.peerlink.cli.demo;

import io.peerlink.client.IncomingMessage;
import io.peerlink.client.MessageId;
import io.peerlink.client.OutgoingMessage;
import io.peerlink.client.PeerLinkClient;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;

/** The public group {@code lobby} with the bots that post in it, and the offline peer that collects their build reports. */
final class Lobby {
    private static final String GROUP = "lobby";
    private static final String OFFLINE_PEER = "archiver";
    private static final Duration BUILD_INTERVAL = Duration.ofSeconds(25);

    /** Bounds the offline peer's backlog at about 24 reports. */
    private static final Duration REPORT_TTL = Duration.ofMinutes(10);

    private static final int INITIAL_BUILDS = 4;
    private static final List<String> SERVICES = List.of("storefront", "checkout", "search", "image-api");

    private final PeerLinkClient buildBot;
    private final PeerLinkClient deployBot;
    private final PeerLinkClient monitor;
    private int build = 1_040;

    private Lobby(Script script) {
        buildBot = member(script, "build-bot", "Build bot", "Posts the results of simulated builds.", "ci");
        deployBot = member(script, "deploy-bot", "Deploy bot", "Announces simulated deployments.", "ci");
        monitor = member(
                script,
                "monitor",
                "Cluster monitor",
                "Reports router failures and leader changes in this cluster.",
                "ops");
    }

    static Lobby start(Script script) {
        script.register(
                        OFFLINE_PEER,
                        "Archiver",
                        "Stores build reports. It is offline, so its messages wait.",
                        "service",
                        "ci")
                .close();
        Lobby lobby = new Lobby(script);
        lobby.monitor.createGroup(GROUP).join();
        lobby.buildBot.joinGroup(GROUP).join();
        lobby.deployBot.joinGroup(GROUP).join();
        for (int count = 0; count < INITIAL_BUILDS; count++) {
            lobby.reportBuild();
        }
        script.repeat("builds", BUILD_INTERVAL, lobby::reportBuild);
        return lobby;
    }

    private static PeerLinkClient member(
            Script script, String name, String displayName, String description, String tag) {
        PeerLinkClient client = script.register(name, displayName, description, "bot", tag);
        client.subscribe(IncomingMessage::markRead);
        return client;
    }

    /** Posts as the monitor without waiting for the outcome. */
    void alert(String text) {
        monitor.sendAsync(OutgoingMessage.text(GROUP, text));
    }

    private void reportBuild() {
        build++;
        String service = SERVICES.get(build % SERVICES.size());
        boolean passed = build % 7 != 0;
        int seconds = ThreadLocalRandom.current().nextInt(40, 200);
        String report = "Build " + build + " of " + service
                + (passed ? " passed in " + seconds + " s." : " failed: 2 integration tests timed out.");
        MessageId posted = buildBot.send(OutgoingMessage.text(GROUP, report)).id();
        buildBot.send(OutgoingMessage.text(OFFLINE_PEER, report)
                .withHeader("service", service)
                .withTtl(REPORT_TTL));
        if (passed && build % 3 == 0) {
            deployBot.send(OutgoingMessage.text(GROUP, "Deployed build " + build + " of " + service + " to staging.")
                    .inReplyTo(posted));
        }
    }
}
