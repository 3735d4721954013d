package io.peerlink.server.audit;

import io.peerlink.server.config.ServerConfig;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An append-only file of JSON lines. Each line is synced before the audited call proceeds.
 *
 * <p>Each line contains the hash of the previous one, so modifying or removing a line breaks the chain. This follows Schneier and Kelsey's
 * secure logs, but without keys. Truncation can therefore be detected only by comparing with a copy, and anyone with write access can
 * rewrite the whole log.
 *
 * <p>A file that reaches the size limit is rotated, and the chain continues in the next file. The oldest files are deleted when the total
 * exceeds a limit, and the chain records each deletion. The log records calls by authenticated operators. If the router requires no
 * operator, it records only calls that change something.
 *
 * <p>Thread-safe. Only opening and closing block.
 */
public final class AuditLog implements AutoCloseable {
    /** The name of the active file in the router's data directory. */
    public static final String FILE = "audit.log";

    /** The call of a line that records the deletion of a rotated file. */
    static final String DELETE = "DeleteAuditFile";

    private static final Logger LOGGER = LoggerFactory.getLogger(AuditLog.class);
    private static final int WHAT_LENGTH_MAX = 1_000;
    private static final int STOP_SECONDS = 5;

    private final AuditFiles files;
    private final Limits limits;
    private final InstantSource clock;
    /** The fields below are confined to this thread. */
    private final ExecutorService thread;

    private final Opener opener;
    private FileChannel channel;
    /** The offset after the last complete line. Any later bytes are a partial write, and are truncated before the next append. */
    private long end;

    private String last;
    /** A partial line that the previous run left behind. The next write records it. */
    private String cutOff;

    /**
     * Size limits in bytes.
     *
     * @param fileBytes a file of this size is rotated before the next line
     * @param keepBytes cap on the rotated files together, of which the newest always stays; 0 keeps all
     */
    public record Limits(long fileBytes, long keepBytes) {}

    /** Opens a file for appending, and creates it if necessary. */
    interface Opener {
        FileChannel open(Path file) throws IOException;
    }

    private AuditLog(AuditFiles files, Limits limits, InstantSource clock, ExecutorService thread, Opener opener)
            throws IOException {
        this.files = files;
        this.limits = limits;
        this.thread = thread;
        this.clock = clock;
        this.opener = opener;
        FileEnd found = FileEnd.of(files.current());
        this.end = found.completeBytes();
        this.cutOff = found.cutOff();
        this.last = files.lastLine();
        this.channel = opener.open(files.current());
        if (!cutOff.isEmpty()) {
            LOGGER.warn("{} ends in a truncated line: {}", files.current(), cutOff);
        }
    }

    /** Opens or creates the log in a directory. Only the file's owner can read it. */
    public static AuditLog open(Path directory, Limits limits, InstantSource clock) throws IOException {
        return open(directory, limits, clock, Executors.newSingleThreadExecutor(task -> new Thread(task, "audit")));
    }

    /**
     * Like {@link #open(Path, Limits, InstantSource)}, but writes on {@code thread}. The log takes ownership of that executor, which must
     * run tasks in order.
     */
    public static AuditLog open(Path directory, Limits limits, InstantSource clock, ExecutorService thread)
            throws IOException {
        return open(directory, limits, clock, thread, AuditLog::appendTo);
    }

    static AuditLog open(Path directory, Limits limits, InstantSource clock, ExecutorService thread, Opener opener)
            throws IOException {
        return new AuditLog(new AuditFiles(directory), limits, clock, thread, opener);
    }

    static FileChannel appendTo(Path file) throws IOException {
        FileAttribute<?>[] rights =
                file.getFileSystem().supportedFileAttributeViews().contains("posix")
                        ? new FileAttribute<?>[] {
                            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"))
                        }
                        : new FileAttribute<?>[0];
        return FileChannel.open(file, Set.of(StandardOpenOption.CREATE, StandardOpenOption.APPEND), rights);
    }

    /** Appends a line on the log's thread. The future fails with an IOException if the line could not be written and synced. */
    public CompletableFuture<Void> write(String operator, String call, String what, String result) {
        CompletableFuture<Void> written = new CompletableFuture<>();
        try {
            thread.execute(() -> {
                try {
                    prepare();
                    append(operator, call, what, result);
                    written.complete(null);
                } catch (IOException e) {
                    written.completeExceptionally(e);
                }
            });
        } catch (RejectedExecutionException e) {
            written.completeExceptionally(new IOException("the router is shutting down", e));
        }
        return written;
    }

    /** Removes a trailing partial line, and rotates the file if it has reached the size limit. */
    private void prepare() throws IOException {
        if (channel.size() > end) {
            channel.truncate(end);
        }
        if (!cutOff.isEmpty()) {
            append(ServerConfig.ROUTER_ITSELF, "Start", cutOff, "CUT_OFF");
            cutOff = "";
        }
        if (end >= limits.fileBytes()) {
            rotate();
            deleteOldest();
        }
    }

    /** Records each deletion first, so that {@link AuditCheck} can distinguish it from tampering. */
    private void deleteOldest() throws IOException {
        if (limits.keepBytes() == 0) {
            return;
        }
        Deque<Path> rotated = new ArrayDeque<>(files.rotatedFiles().values());
        long bytes = rotated.stream().mapToLong(file -> file.toFile().length()).sum();
        while (bytes > limits.keepBytes() && rotated.size() > 1) {
            Path oldest = rotated.removeFirst();
            bytes -= oldest.toFile().length();
            append(ServerConfig.ROUTER_ITSELF, DELETE, String.valueOf(oldest.getFileName()), "asked");
            Files.deleteIfExists(oldest);
        }
    }

    private void rotate() throws IOException {
        // The file is missing if an earlier rotation moved it and then failed to create the new one.
        if (Files.exists(files.current())) {
            Files.move(files.current(), files.next());
        }
        FileChannel next = opener.open(files.current());
        channel.close();
        channel = next;
        end = 0;
    }

    private void append(String operator, String call, String what, String result) throws IOException {
        String shown = what.length() <= WHAT_LENGTH_MAX ? what : what.substring(0, WHAT_LENGTH_MAX) + "...";
        String line = new AuditLine(
                        clock.instant().toString(), operator, call, shown, result, AuditLine.previousOf(last))
                .text();
        byte[] bytes = (line + "\n").getBytes(StandardCharsets.UTF_8);
        if (end == 0) {
            files.sync();
        }
        try {
            ByteBuffer rest = ByteBuffer.wrap(bytes);
            while (rest.hasRemaining()) {
                channel.write(rest);
            }
            channel.force(false);
        } catch (IOException e) {
            // A partial line would corrupt the next one.
            try {
                channel.truncate(end);
            } catch (IOException again) {
                // The next write retries the truncation.
                e.addSuppressed(again);
            }
            throw e;
        }
        end += bytes.length;
        last = line;
    }

    @Override
    public void close() throws IOException {
        thread.shutdown();
        try {
            thread.awaitTermination(STOP_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        channel.close();
    }
}
