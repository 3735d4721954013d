package io.peerlink.integration.torture.environment;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.Map;

/**
 * Shifts the routers' wall clocks: a Byteman rule in each router adds the offset from a file. A JVM under libfaketime would use a whole
 * core while idle.
 */
public final class Clocks {
    private static final String VARIABLE = "TORTURE_CLOCK";

    private final Path directory;

    Clocks(Path directory) {
        this.directory = directory;
    }

    /** Returns the environment variables that select a router's offset file. */
    Map<String, String> environment(int number) {
        Path file = directory.resolve("clock-" + number);
        write(file, Duration.ZERO);
        return Map.of(VARIABLE, file.toString());
    }

    /** Sets the clock offset of the router with this environment. It may be negative. */
    public static void set(Map<String, String> environment, Duration ahead) {
        String file = environment.get(VARIABLE);
        if (file == null) {
            throw new IllegalStateException("the router has no clock to set");
        }
        write(Path.of(file), ahead);
    }

    /** Replaces the file atomically, because the router reads it constantly. */
    private static void write(Path file, Duration ahead) {
        Path fresh = file.resolveSibling(file.getFileName() + ".new");
        try {
            Files.writeString(fresh, String.valueOf(ahead.toMillis()));
            Files.move(fresh, file, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot set " + file, e);
        }
    }
}
