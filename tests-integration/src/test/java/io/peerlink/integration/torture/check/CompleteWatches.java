package io.peerlink.integration.torture.check;

import io.peerlink.integration.torture.history.Event;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** I41: every watcher of the channel ends with its history, in order. A watcher may skip only messages that were trimmed. */
final class CompleteWatches extends Invariant {
    private final Map<Integer, Long> positions = new TreeMap<>();
    private final Map<Long, Long> contents = new HashMap<>();
    private final Set<Long> stored = new HashSet<>();
    private long missedUpTo;
    private long trimmedUpTo;

    CompleteWatches() {
        super("I41 complete watches", Column.OTHER);
    }

    @Override
    void on(Event event, Ledger before) {
        switch (event.kind()) {
            case CHANNEL_WATCHED -> positions.put(event.other(), 0L);
            case CHANNEL_SENT -> compare(event);
            case CHANNEL_SEEN -> {
                compare(event);
                advance(event, event.place());
            }
            case CHANNEL_MISSED -> {
                missedUpTo = Math.max(missedUpTo, event.number());
                advance(event, event.number());
            }
            case CHANNEL_STORED -> {
                compare(event);
                stored.add(event.place());
            }
            case CHANNEL_TRIMMED -> trimmedUpTo = Math.max(trimmedUpTo, event.place());
            default -> {}
        }
    }

    private void compare(Event message) {
        if (contents.computeIfAbsent(message.place(), any -> message.hash()) != message.hash()) {
            violated(() -> "the channel has two different messages at " + message.place());
        }
    }

    private void advance(Event event, long to) {
        long position = positions.getOrDefault(event.other(), 0L);
        if (event.place() != position + 1) {
            violated(() -> "watcher " + event.other() + " got " + event.place() + " after " + position);
        }
        positions.put(event.other(), to);
    }

    @Override
    void atEnd(Ledger ledger) {
        long last = stored.stream().reduce(trimmedUpTo, Math::max);
        positions.forEach((watcher, position) -> {
            if (position != last) {
                violated(() -> "watcher " + watcher + " ended at " + position + ", and the history at " + last);
            }
        });
        if (missedUpTo > trimmedUpTo) {
            violated(() -> "a watcher skipped message " + missedUpTo + ", which was not trimmed");
        }
        contents.keySet().stream()
                .filter(sequence -> sequence > trimmedUpTo && !stored.contains(sequence))
                .forEach(sequence -> violated(() -> "the channel's history lacks message " + sequence));
    }

    @Override
    boolean needsFinishedRun() {
        return true;
    }
}
