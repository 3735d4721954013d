package io.peerlink.integration.torture.nemesis;

import io.peerlink.cli.local.LocalRouter;
import io.peerlink.client.OutgoingMessage;
import io.peerlink.client.PeerLinkClient;
import io.peerlink.client.identity.Identity;
import io.peerlink.integration.torture.environment.Environment.Need;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;

/** Limits the bandwidth towards a follower, and then writes several seconds of it at once. The follower may restart, and must catch up. */
final class NarrowLink implements Fault {
    private static final Identity WRITER = Identity.generate("narrow-link");
    private static final int BODY_BYTES = 100_000;

    private String host = "";
    private boolean caughtUp;

    @Override
    public String name() {
        return "narrow-link";
    }

    @Override
    public Optional<Need> needs() {
        return Optional.of(Need.NETWORK);
    }

    @Override
    public Optional<String> obstacle(Stage stage) {
        return Fault.super.obstacle(stage).or(() -> LaggingFollower.obstacle(stage));
    }

    @Override
    public void inject(Stage stage, Random random) {
        caughtUp = false;
        int bytesPerSecond = 400_000 + random.nextInt(600_000);
        int missedSeconds = 5 + random.nextInt(5);
        LocalRouter victim = stage.someFollower(random);
        host = NetworkFault.host(victim);
        stage.ground().network().narrow(host, bytesPerSecond / 125);
        write(stage, bytesPerSecond * missedSeconds / BODY_BYTES);
        long missed = Waiting.value(
                        "the leader tells its commit index",
                        Stage.RECOVERY_LIMIT,
                        () -> stage.cluster().info(stage.leader()))
                .log()
                .committed();
        if (random.nextBoolean()) {
            victim.kill();
            victim.start();
            Members.awaitAnswer(stage, victim);
        }
        Waiting.until(
                victim.id() + " catches up over a narrow link",
                Stage.RECOVERY_LIMIT.multipliedBy(2),
                () -> stage.cluster()
                        .info(victim)
                        .filter(info -> info.log().applied() >= missed)
                        .isPresent());
        caughtUp = true;
    }

    /** Fills the log but not the state, because the recipient does not exist. Only the leader's link carries the requests. */
    private static void write(Stage stage, int bodies) {
        try (PeerLinkClient writer = PeerLinkClient.builder()
                .servers(List.of(stage.leader().clientAddress()))
                .identity(WRITER)
                .connectTimeout(Stage.RECOVERY_LIMIT)
                .build()
                .connect()) {
            for (int i = 0; i < bodies; i++) {
                writer.sendAsync(OutgoingMessage.bytes("nobody", new byte[BODY_BYTES], "application/octet-stream"))
                        .handle((sent, refusal) -> null)
                        .join();
            }
        }
    }

    @Override
    public boolean verify(Stage stage) {
        return caughtUp && stage.ground().network().delayedTowards(host) > 0;
    }

    @Override
    public Duration hold(Random random) {
        return Duration.ofMillis(random.nextInt(5_000));
    }

    @Override
    public void heal(Stage stage) {
        stage.ground().network().widen(host);
    }
}
