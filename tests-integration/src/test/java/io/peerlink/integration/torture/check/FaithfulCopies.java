package io.peerlink.integration.torture.check;

import io.peerlink.integration.torture.history.Event;
import io.peerlink.integration.torture.history.Kind;
import java.util.LinkedHashSet;
import java.util.Set;

/** I40: after the run, a follower's copy of each managed group equals the settings, members and messages that the routers store. */
final class FaithfulCopies extends Invariant {
    private record Item(int room, long sequence, long hash) {}

    private final Set<Item> stored = new LinkedHashSet<>();
    private final Set<Item> copied = new LinkedHashSet<>();

    FaithfulCopies() {
        super("I40 faithful copies", Column.DIVERGED);
    }

    @Override
    void on(Event event, Ledger before) {
        if (event.kind() == Kind.ROOM_STORED || event.kind() == Kind.ROOM_COPIED) {
            (event.kind() == Kind.ROOM_STORED ? stored : copied)
                    .add(new Item(event.other(), event.place(), event.hash()));
        }
    }

    @Override
    void atEnd(Ledger ledger) {
        stored.stream()
                .filter(item -> !copied.contains(item))
                .forEach(item -> violated(() -> "the copy lacks " + item));
        copied.stream()
                .filter(item -> !stored.contains(item))
                .forEach(item -> violated(() -> "only the copy has " + item));
    }

    @Override
    boolean needsFinishedRun() {
        return true;
    }
}
