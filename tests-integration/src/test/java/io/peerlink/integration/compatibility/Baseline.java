package io.peerlink.integration.compatibility;

import io.peerlink.integration.structure.Checkout;
import java.nio.file.Files;
import java.nio.file.Path;

/** The files that record the last release, and the program that writes them. See {@code docs/compatibility.md}. */
public final class Baseline {
    private static final Path DIRECTORY = Checkout.root().resolve("tests-integration/src/test/baseline");

    static final Path JAVA_API = DIRECTORY.resolve("java-api.txt");
    static final Path PROTO_SCHEMA = DIRECTORY.resolve("proto-schema.txt");
    static final Path STORED_DATA = DIRECTORY.resolve("stored-data.zip");

    private Baseline() {}

    /** @param args the distribution directory of the release; its jars must be the only PeerLink jars on the class path */
    public static void main(String[] args) throws Exception {
        Files.createDirectories(DIRECTORY);
        JavaApi.ofSdk().write(JAVA_API);
        ProtoSchema.of(ProtoSchema.files()).write(PROTO_SCHEMA);
        StoredDataFixture.write(Path.of(args[0]), STORED_DATA);
    }
}
