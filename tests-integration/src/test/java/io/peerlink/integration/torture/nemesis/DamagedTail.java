package io.peerlink.integration.torture.nemesis;

import io.peerlink.cli.local.LocalRouter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Comparator;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Simulates a follower that is killed during a write: its open log segment ends with half an entry and zeros. The entry was never
 * acknowledged, so the router must truncate it, log that, and continue.
 */
final class DamagedTail implements Fault {
    private static final int HEADER_BYTES = 8;
    private static final int CHECKSUM_BYTES = 4;
    /** The kill can happen after one segment is closed and before the next is opened. */
    private static final int TRIES = 5;

    private @Nullable LogMark before;

    @Override
    public String name() {
        return "damaged-tail";
    }

    @Override
    public Optional<String> obstacle(Stage stage) {
        return stage.followerObstacle();
    }

    @Override
    public void inject(Stage stage, Random random) {
        LocalRouter chosen = stage.someFollower(random);
        try {
            for (int i = 0; i < TRIES; i++) {
                chosen.kill();
                before = LogMark.now(chosen);
                Optional<Path> open = openSegment(chosen.data());
                boolean done = open.isPresent() && appendHalfAnEntry(open.get());
                chosen.start();
                if (done) {
                    return;
                }
                stage.restoreCluster();
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot damage the log of " + chosen.id(), e);
        }
        throw new IllegalStateException(chosen.id() + " never had an entry in an open segment");
    }

    private static Optional<Path> openSegment(Path data) throws IOException {
        try (Stream<Path> tree = Files.walk(data)) {
            return tree.filter(file -> file.getFileName().toString().startsWith("log_inprogress_"))
                    .max(Comparator.comparing(Path::toString));
        }
    }

    /** Appends the first half of a copy of the last entry. Returns false if the segment is empty. */
    private static boolean appendHalfAnEntry(Path segment) throws IOException {
        byte[] bytes = Files.readAllBytes(segment);
        int last = 0;
        int end = HEADER_BYTES;
        int next = entryEnd(bytes, end);
        while (next > 0) {
            last = end;
            end = next;
            next = entryEnd(bytes, end);
        }
        if (last == 0) {
            return false;
        }
        // Non-zero bytes after the last entry mean that the kill already caused a torn write.
        boolean brokenAlready = end < bytes.length && bytes[end] != 0;
        if (!brokenAlready) {
            try (FileChannel channel = FileChannel.open(segment, StandardOpenOption.WRITE)) {
                channel.write(ByteBuffer.wrap(bytes, last, (end - last) / 2), end);
            }
        }
        return true;
    }

    /** Returns the end offset of the entry that starts here, from its varint length, or 0 if there is none. */
    private static int entryEnd(byte[] bytes, int start) {
        int length = 0;
        for (int i = 0; i < CHECKSUM_BYTES && start + i < bytes.length; i++) {
            length |= (bytes[start + i] & 0x7f) << (7 * i);
            if (bytes[start + i] >= 0) {
                int end = start + i + 1 + length + CHECKSUM_BYTES;
                return length > 0 && end <= bytes.length ? end : 0;
            }
        }
        return 0;
    }

    @Override
    public boolean verify(Stage stage) {
        return before != null && before.isFollowedBy("never acknowledged; truncating it");
    }

    @Override
    public Duration hold(Random random) {
        return Duration.ZERO;
    }

    @Override
    public void heal(Stage stage) {
        stage.checkAlive();
    }
}
