package io.peerlink.client.identity;

import io.peerlink.client.ErrorCode;
import io.peerlink.client.PeerLinkException;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Stores the router certificates pinned by trust on first use; see {@link io.peerlink.client.RouterTrust#firstSight}.
 * The file has mode 0600 and consists of {@code host:port fingerprint} lines. Other processes also write it, so every
 * lookup reads it again. Thread-safe.
 */
public final class KnownRouters {
    /** Far more than any user needs. A larger file is rejected. */
    private static final long BYTES_MAX = 1 << 20;

    private final LineFile file;

    /** Creates a store backed by {@code file}, which is created on the first write. */
    public KnownRouters(Path file) {
        this.file = new LineFile(file, "routers", BYTES_MAX);
    }

    /** Returns the file {@code known_routers} in {@link Identity#defaultDirectory()}. */
    public static Path defaultFile() {
        return Identity.defaultDirectory().resolve("known_routers");
    }

    /** Returns the absolute path of the file. */
    public Path file() {
        return file.path();
    }

    /** Two stores are equal if they use the same file. Clients with equal trust settings share connections. */
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof KnownRouters known && file().equals(known.file());
    }

    @Override
    public int hashCode() {
        return file().hashCode();
    }

    /**
     * Returns a router's pinned fingerprint, or empty if it has none. A line that a crash truncated within the address
     * is ignored.
     *
     * @param address the router's address as host:port
     * @throws PeerLinkException BAD_IDENTITY if the file cannot be read or the router's entry is corrupt. Ignoring a
     *     corrupt entry would silently unpin the router.
     */
    public Optional<String> fingerprint(String address) {
        String begin = address + " ";
        Optional<String> known = file.lines().stream()
                .filter(line -> line.startsWith(begin))
                .map(line -> line.substring(begin.length()).strip())
                .findFirst();
        if (known.isPresent() && !Fingerprint.isText(known.get())) {
            throw new PeerLinkException(
                    ErrorCode.BAD_IDENTITY,
                    "the entry for " + address + " in the list of routers " + file.path() + " is corrupt or truncated",
                    "Remove the line to trust the next certificate that this router presents.",
                    false);
        }
        return known;
    }

    /**
     * Returns true if the file has an entry for the router, even a corrupt one.
     *
     * @param address the router's address as host:port
     */
    public boolean holds(String address) {
        return file.lines().stream().anyMatch(line -> line.startsWith(address + " "));
    }

    /**
     * Pins a fingerprint unless the router already has one.
     *
     * @return the router's pinned fingerprint afterwards; the first entry wins
     * @throws PeerLinkException BAD_IDENTITY if the file cannot be written
     */
    public String remember(String address, String fingerprint) {
        return file.locked(() -> {
            Optional<String> known = fingerprint(address);
            if (known.isEmpty()) {
                file.append(address + " " + fingerprint, true);
            }
            return known.orElse(fingerprint);
        });
    }
}
