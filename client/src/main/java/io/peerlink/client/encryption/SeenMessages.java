package io.peerlink.client.encryption;

import io.peerlink.client.PeerLinkException;
import io.peerlink.client.encryption.Opener.Source;
import io.peerlink.client.identity.LineFile;
import io.peerlink.client.identity.LineFile.Extent;
import io.peerlink.protocol.v1.SealedHeader;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Records the conversation sequence of each decrypted message, to detect replays. Thread-safe.
 *
 * <p>The records survive restarts in a file of {@code sender session.sequence place} lines. The suffix {@code history} marks a message that
 * was seen only in history. Other processes of the peer also append to the file, so new lines are read before each lookup. The file is not
 * fsynced, because a lost line at worst lets one replay go undetected. An unusable file is moved aside.
 *
 * <p>The newest {@value #MESSAGES_MAX} records are kept, each of at most 150 bytes. The file holds up to twice as many lines.
 */
final class SeenMessages {
    static final int MESSAGES_MAX = 100_000;
    static final long BYTES_MAX = 64 << 20;

    private static final String HISTORY = " history";
    private static final Pattern LINE =
            Pattern.compile("([a-z0-9._-]{1,64} [0-9a-f]{32}\\.[0-9]{1,20}) ([0-9]{1,19})(" + HISTORY + ")?");

    private final LineFile file;
    private final Map<String, Place> places = new LinkedHashMap<>() {
        @Override
        protected boolean removeEldestEntry(Map.Entry<String, Place> eldest) {
            return size() > MESSAGES_MAX;
        }
    };
    private Extent read = Extent.NONE;
    private int lines;

    /** The result of comparing a message with the records. */
    enum Sight {
        /** The message is new, or was seen only in history. */
        NEW,
        /** The message was already delivered at this sequence. */
        AGAIN,
        /** The message was seen at another sequence, so this is a replay. */
        ELSEWHERE
    }

    /**
     * @param sequence the message's sequence in the conversation
     * @param source DELIVERY if the message was ever delivered at this sequence, and otherwise HISTORY
     */
    private record Place(long sequence, Source source) {
        String line(String message) {
            return message + " " + sequence + (source == Source.HISTORY ? HISTORY : "");
        }
    }

    /** Creates the list for this peer. The file is read on first use. */
    SeenMessages(Path directory, String peer) {
        this.file = new LineFile(directory.resolve("seen").resolve(peer), "opened messages", BYTES_MAX);
    }

    /**
     * Records that a message is at this sequence, unless it is known at another one. The sequence of a delivery is final. History is read
     * backwards, so a sequence learned from history may turn out to be a copy, and the lower sequence then wins.
     *
     * @param header must have a valid sender name and a 16-byte session id
     * @throws PeerLinkException BAD_IDENTITY if the file cannot be locked or written
     */
    synchronized Sight see(SealedHeader header, long sequence, Source source) {
        String message = header.getSender() + " "
                + HexFormat.of().formatHex(header.getSession().toByteArray()) + "."
                + Long.toUnsignedString(header.getSequence());
        return file.locked(() -> {
            readNewLines();
            return see(message, new Place(sequence, source));
        });
    }

    private Sight see(String message, Place now) {
        Place known = places.get(message);
        if (known == null) {
            remember(message, now);
            return Sight.NEW;
        }
        boolean fixed = known.source() == Source.DELIVERY;
        if (known.sequence() == now.sequence()) {
            if (!fixed && now.source() == Source.DELIVERY) {
                remember(message, now);
            }
            return fixed ? Sight.AGAIN : Sight.NEW;
        }
        if (fixed || known.sequence() < now.sequence()) {
            return Sight.ELSEWHERE;
        }
        remember(message, now);
        return Sight.NEW;
    }

    private void remember(String message, Place place) {
        places.put(message, place);
        if (lines >= 2 * MESSAGES_MAX) {
            List<String> kept = places.entrySet().stream()
                    .map(seen -> seen.getValue().line(seen.getKey()))
                    .toList();
            file.replace(kept);
            lines = kept.size();
        } else {
            file.append(place.line(message), false);
            lines++;
        }
        read = file.extent();
    }

    /** Reads the lines appended since the last call, or the whole file if it was replaced. */
    private void readNewLines() {
        try {
            readNewLines(file.extent());
        } catch (PeerLinkException e) {
            file.setAside();
            read = Extent.NONE;
            lines = 0;
        }
    }

    private void readNewLines(Extent now) {
        if (!now.continues(read)) {
            places.clear();
            lines = 0;
            read = Extent.NONE;
        }
        if (now.bytes() > read.bytes()) {
            List<String> added = file.lines(read.bytes(), now.bytes());
            added.forEach(this::read);
            lines += added.size();
        }
        read = now;
    }

    /** Parses one line, skipping it if a crash truncated it. */
    private void read(String line) {
        Matcher parts = LINE.matcher(line);
        if (parts.matches()) {
            try {
                Source source = parts.group(3) == null ? Source.DELIVERY : Source.HISTORY;
                places.put(parts.group(1), new Place(Long.parseLong(parts.group(2)), source));
            } catch (NumberFormatException e) {
                // An overflowing sequence also indicates a corrupt line.
                return;
            }
        }
    }
}
