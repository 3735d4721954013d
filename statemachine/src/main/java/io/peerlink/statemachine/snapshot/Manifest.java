package io.peerlink.statemachine.snapshot;

import com.google.protobuf.InvalidProtocolBufferException;
import io.peerlink.state.v1.CheckpointFile;
import io.peerlink.state.v1.CheckpointManifest;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Set;
import java.util.zip.CRC32C;

/**
 * Reads and writes the manifest, which lists a checkpoint's files. The file holds a CRC-32C followed by the protobuf bytes. It needs its
 * own checksum because all other files are verified against it.
 */
final class Manifest {
    static final String FILE_NAME = "MANIFEST.peerlink";

    private Manifest() {}

    static void write(Path directory, CheckpointManifest manifest) {
        byte[] bytes = manifest.toByteArray();
        ByteBuffer content = ByteBuffer.allocate(Integer.BYTES + bytes.length)
                .putInt(crc(bytes))
                .put(bytes);
        try {
            Files.write(directory.resolve(FILE_NAME), content.array());
        } catch (IOException e) {
            throw new CheckpointException("cannot write " + directory.resolve(FILE_NAME), e);
        }
    }

    /** Reads and validates the manifest. Does not check the files that it lists. */
    static CheckpointManifest read(Path directory) {
        Path path = directory.resolve(FILE_NAME);
        try {
            byte[] content = Files.readAllBytes(path);
            if (content.length < Integer.BYTES) {
                throw new DamagedFileException(path, "too short");
            }
            byte[] bytes = Arrays.copyOfRange(content, Integer.BYTES, content.length);
            if (ByteBuffer.wrap(content).getInt() != crc(bytes)) {
                throw new DamagedFileException(path, "wrong checksum");
            }
            CheckpointManifest manifest = CheckpointManifest.parseFrom(bytes);
            Set<String> seen = new HashSet<>();
            for (CheckpointFile file : manifest.getFilesList()) {
                if (!isPlainFileName(file.getName())) {
                    throw new CheckpointException(path + " names a file elsewhere: " + file.getName());
                }
                if (!seen.add(file.getName())) {
                    throw new CheckpointException(path + " names a file twice: " + file.getName());
                }
            }
            return manifest;
        } catch (InvalidProtocolBufferException e) {
            throw new CheckpointException(path + " is damaged", e);
        } catch (IOException e) {
            throw new CheckpointException(path + " cannot be read", e);
        }
    }

    /** Returns true if the name cannot escape the directory. A manifest may come from the network, so its names are untrusted. */
    private static boolean isPlainFileName(String name) {
        return !name.isEmpty()
                && name.indexOf('/') < 0
                && name.indexOf(0) < 0
                && !Set.of(".", "..", FILE_NAME).contains(name);
    }

    private static int crc(byte[] bytes) {
        CRC32C crc = new CRC32C();
        crc.update(bytes);
        return (int) crc.getValue();
    }
}
