package io.peerlink.integration.torture.plant;

import java.net.URISyntaxException;
import java.net.URL;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jboss.byteman.agent.Transformer;

/** Builds the JVM option that loads Byteman scripts. A JVM accepts the agent only once, so one option lists all scripts. */
public final class Rules {
    private Rules() {}

    /** Returns a script from the test resources. */
    public static Path script(String name) {
        try {
            return Path.of(Objects.requireNonNull(Rules.class.getResource("/" + name), name)
                    .toURI());
        } catch (URISyntaxException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Returns the JVM option that loads these scripts, or an empty list if there are none. */
    public static List<String> jvmOption(List<Path> scripts) {
        if (scripts.isEmpty()) {
            return List.of();
        }
        URL agent = Transformer.class.getProtectionDomain().getCodeSource().getLocation();
        return List.of("-javaagent:" + agent.getPath()
                + scripts.stream().map(script -> "script:" + script).collect(Collectors.joining(",", "=", "")));
    }
}
