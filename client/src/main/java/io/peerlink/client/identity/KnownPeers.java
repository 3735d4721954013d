package io.peerlink.client.identity;

import io.peerlink.client.PeerLinkException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * <b>Internal:</b> not part of the SDK's API. Stores the pinned identity keys of other peers: the first key seen, and
 * any that the user accepted later.
 *
 * <p>The file has mode 0600 and consists of {@code peer key} lines. A peer's last line is its current key; earlier
 * lines are its former keys. Other processes also write the file, so it is reloaded whenever it grows. Thread-safe.
 *
 * <p>Keys are not scoped by cluster id. Routers report that id, so they could otherwise reset all pins by changing it.
 */
public final class KnownPeers {
    /** Enough for about 100,000 peers. A larger file is rejected. */
    private static final long BYTES_MAX = 16 << 20;

    private final LineFile file;
    /** Each peer's keys, oldest first. Guarded by this. */
    private final Map<String, List<String>> keys = new HashMap<>();

    private long bytesRead;

    /** The result of comparing a key with a peer's pinned keys. */
    public enum Standing {
        /** The peer has no pinned key. */
        NEW,
        /** The key is the pinned key. */
        KNOWN,
        /** The key was pinned before the user accepted another. */
        FORMER,
        /** A different key is pinned. */
        OTHER
    }

    public KnownPeers(Path file) {
        this.file = new LineFile(file, "peers", BYTES_MAX);
    }

    /**
     * Compares a key with the peer's pinned keys.
     *
     * @throws PeerLinkException BAD_IDENTITY if the file cannot be read
     */
    public synchronized Standing standing(String peer, byte[] key) {
        List<String> known = known(peer);
        if (known.isEmpty()) {
            return Standing.NEW;
        }
        int index = known.lastIndexOf(text(key));
        if (index < 0) {
            return Standing.OTHER;
        }
        return index == known.size() - 1 ? Standing.KNOWN : Standing.FORMER;
    }

    /**
     * Returns the peer's pinned key, or empty if it has none.
     *
     * @throws PeerLinkException BAD_IDENTITY if the file cannot be read or is corrupt
     */
    public synchronized Optional<byte[]> key(String peer) {
        List<String> known = known(peer);
        try {
            return known.isEmpty()
                    ? Optional.empty()
                    : Optional.of(Base64.getDecoder().decode(known.getLast()));
        } catch (IllegalArgumentException e) {
            throw file.bad("has an invalid key for " + peer, e);
        }
    }

    /**
     * Pins the key if the peer has no pinned key yet.
     *
     * @return the key's standing afterwards; never NEW
     * @throws PeerLinkException BAD_IDENTITY if the file cannot be read or written
     */
    public synchronized Standing rememberIfNew(String peer, byte[] key) {
        Standing before = standing(peer, key);
        if (before != Standing.NEW) {
            return before;
        }
        return file.locked(() -> {
            Standing now = standing(peer, key);
            if (now != Standing.NEW) {
                return now;
            }
            add(peer, key);
            return Standing.KNOWN;
        });
    }

    /**
     * Pins the user's own key, or a key that the user accepted, in place of the previous one.
     *
     * @throws PeerLinkException BAD_IDENTITY if the file cannot be written
     */
    public synchronized void accept(String peer, byte[] key) {
        if (standing(peer, key) != Standing.KNOWN) {
            file.locked(() -> {
                if (standing(peer, key) != Standing.KNOWN) {
                    add(peer, key);
                }
                return key;
            });
        }
    }

    private void add(String peer, byte[] key) {
        file.append(peer + " " + text(key), true);
    }

    private List<String> known(String peer) {
        long bytes = file.extent().bytes();
        if (bytes != bytesRead) {
            keys.clear();
            file.lines().forEach(this::read);
            bytesRead = bytes;
        }
        return keys.getOrDefault(peer, List.of());
    }

    private void read(String line) {
        int end = line.lastIndexOf(' ');
        if (end > 0) {
            keys.computeIfAbsent(line.substring(0, end), _ -> new ArrayList<>()).add(line.substring(end + 1));
        }
    }

    private static String text(byte[] key) {
        return Base64.getEncoder().encodeToString(key);
    }
}
