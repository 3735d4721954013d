package io.peerlink.client.admin;

import com.google.protobuf.ByteString;
import io.peerlink.client.ErrorCode;
import io.peerlink.client.PeerLinkException;
import io.peerlink.client.home.DurableFiles;
import io.peerlink.client.home.FileReplacement;
import io.peerlink.client.identity.SecretFile;
import io.peerlink.protocol.v1.BackupHeader;
import io.peerlink.protocol.v1.BackupPart;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;

/**
 * Writes a backup to disk as it arrives, verifies the written files, and writes {@code backup.json} last. A directory without that file is
 * an incomplete backup.
 */
final class BackupDownload {
    private static final String MANIFEST = "backup.json";
    private static final Pattern PLAIN_NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._+-]{0,200}");
    private static final int BUFFER_BYTES = 1 << 16;

    private final Path directory;
    private final Iterator<BackupPart> parts;
    private ByteBuffer chunk = ByteBuffer.allocate(0);

    BackupDownload(Path directory, Iterator<BackupPart> parts) {
        this.directory = directory;
        this.parts = parts;
    }

    BackupInfo run() throws IOException {
        if (!parts.hasNext()) {
            throw invalidBackup("the router sent no data");
        }
        BackupInfo info = info(parts.next().getHeader());
        // The backup contains all peers' messages, so only the owner may read it.
        SecretFile.createDirectory(directory);
        for (BackupInfo.File file : info.files()) {
            receive(file);
        }
        if (chunk.hasRemaining() || parts.hasNext()) {
            throw invalidBackup("the router sent more data than its header announced");
        }
        for (BackupInfo.File file : info.files()) {
            if (crc(directory.resolve(file.name())) != file.crc32c()) {
                throw invalidBackup(file.name() + " does not match its checksum after writing");
            }
        }
        FileReplacement.replace(
                directory.resolve(MANIFEST),
                out -> out.write(info.json().getBytes(StandardCharsets.UTF_8)),
                SecretFile.ownerOnly(directory));
        DurableFiles.syncDirectory(directory);
        return info;
    }

    private static BackupInfo info(BackupHeader header) {
        header.getFilesList().forEach(file -> requirePlain(file.getName()));
        requirePlain(header.getClusterId());
        requirePlain(header.getRouterId());
        return new BackupInfo(
                header.getClusterId(),
                header.getRouterId(),
                header.getVersion().replaceAll("[^A-Za-z0-9._-]", "_"),
                header.getFormat(),
                header.getTerm(),
                header.getIndex(),
                HexFormat.of().formatHex(header.getDigest().toByteArray()),
                header.getFilesList().stream()
                        .map(file -> new BackupInfo.File(file.getName(), file.getSizeBytes(), file.getCrc32C()))
                        .toList(),
                Instant.ofEpochMilli(header.getTakenAtMs()));
    }

    /** Rejects names that could escape the directory. The router is not trusted to choose paths. */
    private static void requirePlain(String name) {
        if (!PLAIN_NAME.matcher(name).matches() || name.equals(MANIFEST)) {
            throw invalidBackup("the header contains an invalid file name, cluster id or router id");
        }
    }

    private void receive(BackupInfo.File file) throws IOException {
        try (FileChannel out = SecretFile.create(directory.resolve(file.name()))) {
            long missing = file.sizeBytes();
            while (missing > 0) {
                if (!chunk.hasRemaining()) {
                    chunk = nextChunk();
                }
                ByteBuffer part = chunk.slice();
                part.limit((int) Math.min(missing, part.remaining()));
                int written = out.write(part);
                chunk.position(chunk.position() + written);
                missing -= written;
            }
            out.force(true);
        }
    }

    private ByteBuffer nextChunk() {
        if (!parts.hasNext()) {
            throw invalidBackup("the stream ended early");
        }
        ByteString content = parts.next().getContent();
        if (content.isEmpty()) {
            throw invalidBackup("the router sent an empty chunk");
        }
        return content.asReadOnlyByteBuffer();
    }

    private static int crc(Path file) throws IOException {
        CRC32C crc = new CRC32C();
        byte[] buffer = new byte[BUFFER_BYTES];
        try (InputStream in = Files.newInputStream(file)) {
            for (int n = in.read(buffer); n >= 0; n = in.read(buffer)) {
                crc.update(buffer, 0, n);
            }
        }
        return (int) crc.getValue();
    }

    private static PeerLinkException invalidBackup(String what) {
        return new PeerLinkException(
                ErrorCode.PROTOCOL_VIOLATION, "invalid backup: " + what, "take the backup again", true);
    }
}
