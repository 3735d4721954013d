package io.peerlink.integration.torture.client;

import java.time.Duration;
import java.util.Random;
import java.util.concurrent.locks.LockSupport;

/** Sends a player's share of the run's rate, in the pauses between its other actions. It runs on the player's thread. */
final class RateSender {
    private static final long TICK_NANOS = Duration.ofMillis(50).toNanos();
    /** The sender makes up for a delay of at most this long, so that an outage does not end in a flood. */
    private static final long ARREARS_NANOS = Duration.ofSeconds(5).toNanos();

    private static final int TO_GROUP_ONE_IN = 50;

    private final Player player;
    private final int peers;
    private final int group;
    private final double rate;
    private final Random random;
    private long due = System.nanoTime();

    RateSender(Player player, ClientSettings settings, int group) {
        this.player = player;
        this.peers = settings.cast().peers();
        this.group = group;
        this.rate = settings.rateOf(player.number());
        this.random = new Random(settings.seed() * 1_000_033 + player.number());
    }

    /** Lets the time pass, and meanwhile sends the messages that fall due. */
    void sendFor(Duration time) {
        if (rate == 0) {
            LockSupport.parkNanos(time.toNanos());
            return;
        }
        long end = System.nanoTime() + time.toNanos();
        do {
            LockSupport.parkNanos(Math.min(TICK_NANOS, end - System.nanoTime()));
            long now = System.nanoTime();
            for (due = Math.max(due, now - ARREARS_NANOS); due < now; due += (long) Math.ceil(1e9 / rate)) {
                send();
            }
        } while (System.nanoTime() < end);
    }

    private void send() {
        if (random.nextInt(TO_GROUP_ONE_IN) == 0) {
            player.sendToGroup(group);
        } else {
            player.sendTo(random.nextInt(peers));
        }
    }
}
