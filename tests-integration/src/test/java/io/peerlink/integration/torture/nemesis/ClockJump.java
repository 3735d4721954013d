package io.peerlink.integration.torture.nemesis;

import io.peerlink.cli.local.LocalRouter;
import io.peerlink.integration.torture.environment.Clocks;
import io.peerlink.integration.torture.environment.Environment.Need;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Random;
import org.jspecify.annotations.Nullable;

/**
 * Shifts the leader's wall clock forward or back by minutes or weeks, changes the leader, and resets the clock. The shift can exceed every
 * TTL and retention period. Nothing may expire or be trimmed early, because the other clocks are correct.
 */
final class ClockJump implements Fault {
    private static final int MINUTES_PER_MONTH = 31 * 24 * 60;
    /** Allows for the latency of the status query. */
    private static final Duration TOLERANCE = Duration.ofSeconds(30);

    private @Nullable LogMark before;
    private Duration jump = Duration.ZERO;

    @Override
    public String name() {
        return "clock-jump";
    }

    @Override
    public Optional<Need> needs() {
        return Optional.of(Need.CLOCKS);
    }

    @Override
    public void inject(Stage stage, Random random) {
        LocalRouter chosen = stage.leader();
        // Half of the shifts exceed every message's TTL. The other half have a random size.
        long minutes = random.nextBoolean()
                ? MINUTES_PER_MONTH + random.nextInt(MINUTES_PER_MONTH)
                : (long) Math.pow(MINUTES_PER_MONTH, random.nextDouble());
        jump = Duration.ofMinutes(random.nextBoolean() ? minutes : -minutes);
        before = LogMark.now(chosen);
        Clocks.set(chosen.place().environment(), jump);
    }

    /** Checks that the leader reports the shifted time. */
    @Override
    public boolean verify(Stage stage) {
        LogMark mark = before;
        return mark != null
                && mark.isFollowedBy("the clock is off by " + jump.toMillis() + " ms")
                && stage.cluster()
                        .info(mark.router())
                        .filter(info -> isOff(Duration.between(Instant.now(), info.clock())))
                        .isPresent();
    }

    private boolean isOff(Duration seen) {
        return seen.minus(jump).abs().compareTo(TOLERANCE) < 0;
    }

    @Override
    public Duration hold(Random random) {
        return Duration.ofMillis(1_000 + random.nextInt(4_000));
    }

    @Override
    public void heal(Stage stage) {
        LogMark mark = before;
        if (mark == null) {
            return;
        }
        if (stage.followerObstacle().isEmpty()) {
            Members.retryUntilDone(stage.cluster().servers(), admin -> admin.transferLeadership(Optional.empty()));
        }
        Clocks.set(mark.router().place().environment(), Duration.ZERO);
    }
}
