package io.peerlink.cli.transfer.file;

import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Translates the limits in {@code visible_after} and {@code shared_after} to a group's new numbers. A limit need not name a message of the
 * file, because that message may have been trimmed. Not thread-safe.
 */
final class HistoryLimits {
    private static final Pattern NUMBERED_ID = Pattern.compile("(?:.*/)?([0-9]{1,18})");

    /** For each limit, the last new number among the messages between it and the next lower limit. */
    private final NavigableMap<Long, Integer> lastHidden = new TreeMap<>();

    /** Call it before the first {@link #addMessage}. */
    void addLimit(long limit) {
        if (limit > 0) {
            lastHidden.put(limit, 0);
        }
    }

    /** Takes the messages in the order of their new numbers. */
    void addMessage(String id, int number) {
        if (lastHidden.isEmpty()) {
            return;
        }
        Matcher numbered = NUMBERED_ID.matcher(id);
        if (!numbered.matches()) {
            throw new InvalidLine(
                    "the message needs an id that is a number, because its group has visible_after or shared_after");
        }
        Long limit = lastHidden.ceilingKey(Long.valueOf(numbered.group(1)));
        if (limit != null) {
            lastHidden.put(limit, number);
        }
    }

    /** Returns the new number after which no message is at or below the limit. */
    long translate(long limit) {
        return lastHidden.headMap(limit, true).values().stream()
                .mapToInt(number -> number)
                .max()
                .orElse(0);
    }
}
