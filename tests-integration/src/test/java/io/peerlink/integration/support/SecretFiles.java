package io.peerlink.integration.support;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;

/** Files with the secret of a JWT issuer. */
public final class SecretFiles {
    private SecretFiles() {}

    /** Only its owner can read a temporary file, as routers require. */
    public static Path create() {
        try {
            Path file = Files.createTempFile("peerlink-example", ".secret");
            file.toFile().deleteOnExit();
            return Files.writeString(file, UUID.randomUUID() + "\n");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
