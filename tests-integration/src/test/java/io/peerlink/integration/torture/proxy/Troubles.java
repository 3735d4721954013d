package io.peerlink.integration.torture.proxy;

import java.util.EnumMap;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;

/** A relay's active faults, and the counters of their effects. Only the relay's thread uses it. */
final class Troubles {
    private final Random random;
    private final Map<Direction, Long> delayNanos = new EnumMap<>(Direction.class);
    private long distanceNanos;
    private long holdNanosMax;
    private long lastBegun;
    private long delayed;
    private long overtaken;

    enum Direction {
        /** To the router. */
        UP,
        /** From the router. */
        DOWN
    }

    Troubles(long seed) {
        random = new Random(seed);
        calm();
    }

    /** Stops delaying bytes. */
    void calm() {
        holdNanosMax = 0;
        for (Direction direction : Direction.values()) {
            delay(direction, 0);
        }
    }

    void delay(Direction direction, long millis) {
        delayNanos.put(direction, TimeUnit.MILLISECONDS.toNanos(millis));
    }

    /** Adds a delay to each direction that {@link #calm} does not end. */
    void distance(long millis) {
        distanceNanos = TimeUnit.MILLISECONDS.toNanos(millis);
    }

    /** Delays the first bytes of each new connection by a random time, so that later connections overtake it. */
    void hold(long millisMax) {
        holdNanosMax = TimeUnit.MILLISECONDS.toNanos(millisMax);
    }

    long delayNanos(Direction direction) {
        return delayNanos.getOrDefault(direction, 0L);
    }

    long distanceNanos() {
        return distanceNanos;
    }

    /** How long a new connection's first bytes are held back. */
    long nextHoldNanos() {
        return holdNanosMax == 0 ? 0 : random.nextLong(holdNanosMax);
    }

    /** Returns a seeded random boolean. */
    boolean coin() {
        return random.nextBoolean();
    }

    /** Counts a write of delayed bytes. */
    void passedLate() {
        delayed++;
    }

    /** Records that a connection's first bytes reached the router. {@code number} is its position in order of arrival. */
    void begun(long number) {
        if (number < lastBegun) {
            overtaken++;
        }
        lastBegun = Math.max(lastBegun, number);
    }

    /** Returns the number of delayed writes. */
    long delayed() {
        return delayed;
    }

    /** Returns the number of connections that a later connection overtook. */
    long overtaken() {
        return overtaken;
    }
}
