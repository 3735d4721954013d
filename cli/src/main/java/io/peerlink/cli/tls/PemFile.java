package io.peerlink.cli.tls;

import io.peerlink.cli.error.CliException;
import io.peerlink.cli.error.ExitCode;
import io.peerlink.cli.files.OwnerOnly;
import io.peerlink.client.home.FileReplacement;
import io.peerlink.client.identity.SecretFile;
import io.peerlink.text.UserText;
import java.io.IOException;
import java.io.Reader;
import java.io.StringReader;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.bouncycastle.util.io.pem.PemObject;
import org.bouncycastle.util.io.pem.PemReader;
import org.bouncycastle.util.io.pem.PemWriter;

/** Reads and writes PEM files that hold a certificate or a PKCS#8 key. */
final class PemFile {
    static final String CERTIFICATE = "CERTIFICATE";
    static final String KEY = "PRIVATE KEY";

    private PemFile() {}

    /** Stages the file. A new file is readable only by its owner. A replaced file keeps its owner and permissions. */
    static void stage(FileReplacement files, Path file, String label, byte[] der) throws IOException {
        StringWriter text = new StringWriter();
        try (PemWriter writer = new PemWriter(text)) {
            writer.writeObject(new PemObject(label, der));
        }
        Path temporary = files.stage(
                file,
                out -> out.write(text.toString().getBytes(StandardCharsets.US_ASCII)),
                SecretFile.ownerOnly(file));
        if (Files.exists(file)) {
            // The router may run as a different user than the one who renews the certificate.
            OwnerOnly.copyPermissions(file, temporary);
        }
    }

    /** Reads the first object of a file. */
    static byte[] read(Path file, String label) throws IOException {
        try (Reader reader = new StringReader(
                        UserText.decode(Files.readAllBytes(file)).normalized());
                PemReader pem = new PemReader(reader)) {
            PemObject found = pem.readPemObject();
            if (found == null || !found.getType().equals(label)) {
                throw new CliException(
                        ExitCode.FAILED,
                        "BAD_FILE",
                        file + " contains no " + label,
                        "use a file created by peerlink tls init");
            }
            return found.getContent();
        }
    }
}
