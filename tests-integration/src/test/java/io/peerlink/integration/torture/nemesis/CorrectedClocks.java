package io.peerlink.integration.torture.nemesis;

import io.peerlink.client.OutgoingMessage;
import io.peerlink.client.PeerLinkClient;
import io.peerlink.client.Schedule;
import io.peerlink.client.identity.Identity;
import io.peerlink.integration.torture.environment.Clocks;
import io.peerlink.integration.torture.environment.Environment.Need;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Random;

/** Sets all routers' clocks ahead until the cluster clock has followed them, and then corrects them. Delays must still end afterwards. */
final class CorrectedClocks implements Fault {
    private static final Identity PROBE = Identity.generate("clock-probe");
    /** A jump exceeds the harness's time limits, but no ordinary message's TTL. */
    private static final int MINUTES_MIN = 10;

    private static final int MINUTES_SPREAD = 8 * 60;
    /** Longer than the routers need to notice the correction. */
    private static final Duration DELAY = Duration.ofSeconds(10);

    private static final Duration DELAY_LIMIT = Duration.ofSeconds(30);

    private Instant jumpedTo = Instant.EPOCH;

    @Override
    public String name() {
        return "clocks-corrected";
    }

    @Override
    public Optional<Need> needs() {
        return Optional.of(Need.CLOCKS);
    }

    @Override
    public void inject(Stage stage, Random random) {
        // The cluster clock can still be ahead from an earlier jump.
        jumpedTo = clusterTime(stage).plus(Duration.ofMinutes(MINUTES_MIN + random.nextInt(MINUTES_SPREAD)));
        setAll(stage, Duration.between(Instant.now(), jumpedTo));
    }

    @Override
    public boolean verify(Stage stage) {
        return clusterTime(stage).isAfter(jumpedTo);
    }

    @Override
    public Duration hold(Random random) {
        return Duration.ofMillis(1_000 + random.nextInt(4_000));
    }

    @Override
    public void heal(Stage stage) {
        setAll(stage, Duration.ZERO);
        stage.restoreCluster();
        try (PeerLinkClient probe = connect(stage)) {
            long id = schedule(probe).id();
            Waiting.until("a delay ends after the clocks were corrected", stage.scaled(DELAY_LIMIT), () -> {
                Waiting.pass(Duration.ofSeconds(1));
                return probe.schedules().get(id).join().state() == Schedule.State.SENT;
            });
        }
    }

    private static void setAll(Stage stage, Duration ahead) {
        stage.cluster().routers().forEach(router -> Clocks.set(router.place().environment(), ahead));
    }

    private static Instant clusterTime(Stage stage) {
        try (PeerLinkClient probe = connect(stage)) {
            return schedule(probe).dueAt().minus(DELAY);
        }
    }

    private static Schedule schedule(PeerLinkClient probe) {
        return probe.schedules()
                .sendAfter(OutgoingMessage.text(PROBE.name(), "due"), DELAY)
                .join();
    }

    private static PeerLinkClient connect(Stage stage) {
        return PeerLinkClient.builder()
                .servers(stage.cluster().servers())
                .identity(PROBE)
                .connectTimeout(Stage.RECOVERY_LIMIT)
                .build()
                .connect();
    }
}
