package io.peerlink.integration.torture.nemesis;

import io.peerlink.integration.torture.environment.Environment.Need;
import java.time.Duration;
import java.util.Optional;
import java.util.Random;

/**
 * One kind of fault. The nemesis calls {@link #inject}, polls {@link #verify}, waits for {@link #hold} and calls {@link #heal}. The cluster
 * must then be available again. A fault never overlaps itself, so an implementation may keep its victim in a field.
 */
public interface Fault {
    /** Returns the name used in {@code --faults}. */
    String name();

    /** Returns the facility that must be set up before the routers start. */
    default Optional<Need> needs() {
        return Optional.empty();
    }

    /** Returns the reason why the fault is unavailable, such as missing privileges, a missing tool or too few routers. */
    default Optional<String> obstacle(Stage stage) {
        return needs().flatMap(stage.ground()::obstacle);
    }

    /** Injects the fault. {@code random} selects the victim. */
    void inject(Stage stage, Random random);

    /** Returns true if the fault's effect is observable. The nemesis polls it after the injection, up to a timeout. */
    boolean verify(Stage stage);

    /** Returns the fault's duration. */
    Duration hold(Random random);

    /** Returns false if a router can exit by itself during this fault, so that a second fault cannot rely on its victim. */
    default boolean allowsOverlap() {
        return true;
    }

    /** Ends the fault. */
    void heal(Stage stage);
}
