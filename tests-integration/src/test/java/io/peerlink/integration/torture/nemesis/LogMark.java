package io.peerlink.integration.torture.nemesis;

import io.peerlink.cli.local.LocalRouter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;

/** An offset in a router's log file, for searching the output that follows. */
record LogMark(LocalRouter router, long bytes) {
    /** Marks the current end of the log file. */
    static LogMark now(LocalRouter router) {
        try {
            return new LogMark(router, Files.size(router.log()));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + router.log(), e);
        }
    }

    /** Returns true if the router has logged this text since the mark. */
    boolean isFollowedBy(String text) {
        try (FileChannel log = FileChannel.open(router.log())) {
            ByteBuffer fresh = ByteBuffer.allocate((int) (log.size() - bytes));
            log.read(fresh, bytes);
            return new String(fresh.array(), StandardCharsets.UTF_8).contains(text);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + router.log(), e);
        }
    }
}
