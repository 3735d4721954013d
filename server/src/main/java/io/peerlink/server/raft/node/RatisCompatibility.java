package io.peerlink.server.raft.node;

import io.peerlink.server.identity.StartRefusedException;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Properties;
import org.apache.ratis.server.impl.EarlyElection;

/**
 * Refuses to start on a Ratis version that the router was not tested with. The router depends on Ratis internals, and most of those
 * dependencies would break without a compile error.
 */
final class RatisCompatibility {
    /** Change it only after checking every workaround in this package against the new sources. */
    private static final String TESTED_VERSION = "3.3.0";

    private static final List<String> ARTIFACTS =
            List.of("ratis-client", "ratis-common", "ratis-grpc", "ratis-proto", "ratis-server", "ratis-server-api");

    private static final String ELECTION = "org.apache.ratis.server.impl.LeaderElection";
    private static final String TRANSFER_RESULT = "org.apache.ratis.server.impl.TransferLeadership$Result$Type";

    private RatisCompatibility() {}

    /**
     * @throws StartRefusedException if a Ratis jar has another version, or lacks a member that the router finds by name
     */
    static void check(ClassLoader loader) throws IOException {
        List<String> problems = new ArrayList<>();
        for (String artifact : ARTIFACTS) {
            String version = version(loader, artifact);
            if (!version.equals(TESTED_VERSION)) {
                problems.add(artifact + " has version " + version);
            }
        }
        problems.addAll(missing(loader, ELECTION, EarlyElection.METHODS_FOUND_BY_NAME));
        problems.addAll(missing(loader, TRANSFER_RESULT, Membership.FAILED_AT_ONCE));
        problems.addAll(missing(loader, TRANSFER_RESULT, List.of(Membership.TRANSFER_TIMED_OUT)));
        if (!problems.isEmpty()) {
            throw new StartRefusedException(
                    "this router requires Apache Ratis " + TESTED_VERSION + ", but " + String.join(", ", problems),
                    "use the Ratis jars that came with this PeerLink distribution");
        }
    }

    private static String version(ClassLoader loader, String artifact) throws IOException {
        Properties properties = new Properties();
        try (InputStream file =
                loader.getResourceAsStream("META-INF/maven/org.apache.ratis/" + artifact + "/pom.properties")) {
            if (file != null) {
                properties.load(file);
            }
        }
        return properties.getProperty("version", "unknown");
    }

    /** Describes each name that is neither a method nor a field of the class. */
    private static List<String> missing(ClassLoader loader, String className, List<String> names) {
        try {
            Class<?> type = Class.forName(className, false, loader);
            List<String> missing = new ArrayList<>(names);
            Arrays.stream(type.getDeclaredMethods()).forEach(method -> missing.remove(method.getName()));
            Arrays.stream(type.getDeclaredFields()).forEach(field -> missing.remove(field.getName()));
            return missing.stream()
                    .map(name -> className + "." + name + " is missing")
                    .toList();
        } catch (ClassNotFoundException e) {
            return List.of(className + " is missing");
        }
    }
}
