package io.peerlink.integration.compatibility;

import io.peerlink.cli.output.EventType;
import io.peerlink.integration.structure.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The files that record each release, and the program that writes them. See {@code tests-integration/DESIGN.md}. */
public final class Baseline {
    /** Compressed, because the members that protoc generates take about a megabyte. */
    static final String JAVA_API = "java-api.txt.gz";

    static final String PROTO_SCHEMA = "proto-schema.txt";
    static final String HTTP_API = "http-api.txt";
    static final String JAVASCRIPT_API = "javascript-api.txt";
    static final String PYTHON_API = "python-api.txt";
    static final String CLI_EVENT_TYPES = "cli-event-types.txt";
    static final String MCP_TOOLS = "mcp-tools.txt";
    static final String STORED_DATA = "stored-data.zip";
    static final String UNRAISED_DATA = "log-format-10.zip";
    static final String MIGRATING_BACKUP = "migrating-backup.zip";
    static final String MANUAL_NAMES = "manual-names.txt";

    private static final Path DIRECTORY = Checkout.root().resolve("tests-integration/src/test/baseline");

    private Baseline() {}

    /** Returns this baseline file from each release that has it, oldest first. Fails if no release has it. */
    static List<Path> all(String file) throws IOException {
        try (Stream<Path> releases = Files.list(DIRECTORY)) {
            List<Path> found = releases.map(release -> release.resolve(file))
                    .filter(Files::exists)
                    .sorted()
                    .toList();
            if (found.isEmpty()) {
                throw new IllegalStateException("no release has the baseline " + file);
            }
            return found;
        }
    }

    /** Returns this baseline file from the last release. */
    static Path last(String file) throws IOException {
        return all(file).getLast();
    }

    /**
     * @param args the release's version and its distribution directory, whose jars must be the only PeerLink jars on the
     *     class path
     */
    public static void main(String[] args) throws Exception {
        Path baseline = Files.createDirectories(DIRECTORY.resolve(args[0]));
        Path distribution = Path.of(args[1]).toAbsolutePath();
        Manual.ofCheckout(Checkout.root()).write(baseline.resolve(MANUAL_NAMES));
        JavaApi.ofSdk().write(baseline.resolve(JAVA_API));
        ProtoSchema.of(ProtoSchema.files()).write(baseline.resolve(PROTO_SCHEMA));
        JsonApi.ofOpenApi(Files.readString(distribution.resolve("openapi.json")))
                .write(baseline.resolve(HTTP_API));
        ScriptedApis.javaScript(distribution.resolve("client/js")).write(baseline.resolve(JAVASCRIPT_API));
        ScriptedApis.python(distribution.resolve("client/python")).write(baseline.resolve(PYTHON_API));
        Files.write(baseline.resolve(CLI_EVENT_TYPES), eventTypes());
        ScriptedApis.mcpTools(distribution).write(baseline.resolve(MCP_TOOLS));
        StoredDataFixture.write(distribution, baseline.resolve(STORED_DATA));
    }

    static List<String> eventTypes() {
        return Stream.of(EventType.values()).map(EventType::json).sorted().toList();
    }
}
