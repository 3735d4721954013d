package io.peerlink.statemachine.view;

import com.google.protobuf.ByteString;
import io.peerlink.state.v1.LabelRecord;
import io.peerlink.statemachine.Labels;
import io.peerlink.statemachine.StateView.MessagesView;
import io.peerlink.statemachine.state.StoredRun;
import io.peerlink.statemachine.state.Tables;
import io.peerlink.statemachine.state.UndeliveredRanges;
import io.peerlink.statemachine.store.KeyCodec;
import io.peerlink.statemachine.store.Rows;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Finds messages by sequence, and caches the last row read. An instance serves one call. */
final class MessageReader {
    private final Rows rows;
    private final RunCache cache;
    private final Map<String, Long> rewrites = new TreeMap<>();
    private @Nullable Found last;

    MessageReader(Rows rows, RunCache cache) {
        this.rows = rows;
        this.cache = cache;
    }

    /** A message row and its first sequence. */
    record Found(String conversation, long first, StoredRun run) {
        long lastSequence() {
            return first + run.length() - 1;
        }

        boolean holds(long sequence) {
            return first <= sequence && sequence <= lastSequence();
        }

        String sender(long sequence) {
            return run.sender(offset(sequence));
        }

        /** Returns the single message with this sequence. */
        MessagesView view(long sequence) {
            return view(sequence, 1, Long.MAX_VALUE);
        }

        /**
         * Returns this message and the following messages of the same span.
         *
         * @param messagesMax the maximum number of messages; positive
         * @param bytesMax the result ends with the message that reaches this many body bytes
         */
        MessagesView view(long sequence, long messagesMax, long bytesMax) {
            int offset = offset(sequence);
            List<ByteString> bodies = run.bodiesFrom(offset);
            int messages = 0;
            long bytes = 0;
            do {
                bytes += bodies.get(messages).size();
                messages++;
            } while (messages < bodies.size() && messages < messagesMax && bytes < bytesMax);
            return new MessagesView(
                    conversation,
                    sequence,
                    run.sender(offset),
                    run.shownSentAtMs(offset),
                    run.expiresAtMs(offset),
                    run.contentType(offset),
                    bodies.subList(0, messages),
                    run.metadata(offset),
                    run.isRetracted(offset),
                    run.editedAtMs(offset),
                    false,
                    run.isImported(offset),
                    run.version(offset),
                    Labels.of(run.labels(offset)));
        }

        LabelRecord labels(long sequence) {
            return run.labels(offset(sequence));
        }

        boolean isRetracted(long sequence) {
            return run.isRetracted(offset(sequence));
        }

        long shownSentAtMs(long sequence) {
            return run.shownSentAtMs(offset(sequence));
        }

        long expiresAtMs(long sequence) {
            return run.expiresAtMs(offset(sequence));
        }

        /** Returns true if one of the peer's endings covers the message, and it no longer counts as unread. */
        boolean hasEnded(long sequence, List<UndeliveredRanges.Ending> endings) {
            return endings.stream()
                    .anyMatch(
                            ending -> ending.range().contains(sequence) && !ending.leavesUnread(run, offset(sequence)));
        }

        private int offset(long sequence) {
            return (int) (sequence - first);
        }
    }

    /** Returns the last row that starts at or before {@code sequence}, or null. The row may end before that sequence. */
    @Nullable Found floor(String conversation, long sequence) {
        Found known = last;
        if (known != null && known.conversation().equals(conversation) && known.holds(sequence)) {
            return known;
        }
        // Most rows start at the wanted message. A read by key consults the filters, whereas a seek reads every file of
        // level 0.
        // A cached run needs the seek, which shows without decoding it that its row still exists.
        Found found =
                cache.get(cacheKey(conversation, sequence)) == null ? read(cacheKey(conversation, sequence)) : null;
        if (found == null) {
            byte[] prefix = KeyCodec.prefix(conversation);
            byte[] key = rows.floorKey(Tables.MESSAGES, prefix, KeyCodec.append(prefix, sequence));
            if (key == null) {
                return null;
            }
            RunCache.Key row = cacheKey(conversation, KeyCodec.lastNumber(key));
            StoredRun cached = cache.get(row);
            found = cached != null
                    ? new Found(conversation, row.first(), cached)
                    : Objects.requireNonNull(read(row), "row vanished from a snapshot");
        }
        last = found;
        return found;
    }

    private RunCache.Key cacheKey(String conversation, long first) {
        return new RunCache.Key(conversation, first, rewrites.computeIfAbsent(conversation, this::readRewrites));
    }

    private @Nullable Found read(RunCache.Key key) {
        var row = rows.get(Tables.MESSAGES, KeyCodec.numbered(key.conversation(), key.first()));
        if (row == null) {
            return null;
        }
        StoredRun run = new StoredRun(row);
        cache.put(key, run);
        return new Found(key.conversation(), key.first(), run);
    }

    private long readRewrites(String conversation) {
        var record = rows.get(Tables.CONVERSATIONS, KeyCodec.name(conversation));
        return record == null ? 0 : record.getRewrites();
    }

    Optional<List<Long>> sentBy(String sender, String conversation, long from, long to) {
        List<Long> sequences = new ArrayList<>();
        for (long sequence = from; sequence <= to; sequence++) {
            Found found = find(conversation, sequence);
            if (found == null) {
                return Optional.empty();
            }
            if (found.sender(sequence).equals(sender)) {
                sequences.add(sequence);
            }
        }
        return Optional.of(sequences);
    }

    /** Returns the row that holds the message, or null if the message does not exist or was trimmed. */
    @Nullable Found find(String conversation, long sequence) {
        Found found = floor(conversation, sequence);
        return found != null && found.holds(sequence) ? found : null;
    }
}
