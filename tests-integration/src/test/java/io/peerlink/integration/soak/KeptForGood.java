package io.peerlink.integration.soak;

import static io.peerlink.integration.soak.load.Census.Item.DIRECT_CONVERSATION;
import static io.peerlink.integration.soak.load.Census.Item.GROUP;
import static io.peerlink.integration.soak.load.Census.Item.MANAGED_GROUP;
import static io.peerlink.integration.soak.load.Census.Item.MEMBERSHIP;
import static io.peerlink.integration.soak.load.Census.Item.PEER;
import static io.peerlink.integration.soak.load.Census.Item.QUEUE;

import io.peerlink.integration.soak.load.Census.Item;
import io.peerlink.statemachine.store.ColumnFamily;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;

/** What the routers may keep after an item has ended, as "Kept for good" in {@code docs/limits.md} states it. */
final class KeptForGood {
    /** The rows that one table may have for the peers, the rooms and the queue that exist for the whole run. */
    static final int ROWS_OF_RESIDENTS = 20;

    /** The rows that one item may leave in each table. */
    private static final Map<Item, Map<ColumnFamily, Integer>> ROWS = Map.of(
            PEER,
            Map.of(
                    ColumnFamily.NAMES,
                    1,
                    ColumnFamily.PEERS,
                    1,
                    ColumnFamily.CURSORS,
                    1,
                    ColumnFamily.ERASURES,
                    1,
                    ColumnFamily.FEED,
                    1),
            GROUP,
            Map.of(
                    ColumnFamily.NAMES,
                    1,
                    ColumnFamily.GROUPS,
                    1,
                    ColumnFamily.CONVERSATIONS,
                    1,
                    ColumnFamily.FLOORS,
                    1,
                    ColumnFamily.REVISIONS,
                    1),
            QUEUE,
            Map.of(ColumnFamily.QUEUES, 1),
            MANAGED_GROUP,
            Map.of(ColumnFamily.FEED, 1),
            MEMBERSHIP,
            Map.of(
                    ColumnFamily.FORMER_MEMBERS, 1,
                    ColumnFamily.FORMER_MEMBERSHIPS, 1,
                    ColumnFamily.DELIVERED_MARKS, 1,
                    ColumnFamily.READ_MARKS, 1),
            DIRECT_CONVERSATION,
            Map.of(
                    ColumnFamily.CONVERSATIONS, 1,
                    ColumnFamily.FLOORS, 1,
                    ColumnFamily.REVISIONS, 1,
                    ColumnFamily.DELIVERED_MARKS, 2,
                    ColumnFamily.READ_MARKS, 2));

    /** The heap for a peer's last-seen time. A router keeps 100,000 of them, which is more than a run reaches. */
    private static final long LAST_SEEN_BYTES = 200;
    /** The size of a kept row in the tables and in the two checkpoints. */
    private static final long DISK_BYTES_PER_ROW = 3 * 60;

    private KeptForGood() {}

    static Map<ColumnFamily, Integer> rows(Item item) {
        return Objects.requireNonNull(ROWS.get(item));
    }

    /** Returns how much of a series these items may take. */
    static long allowance(Gauge.Series series, Map<Item, Long> created) {
        return switch (series.gauge()) {
            case ROWS -> rows(created, table -> table.name().equals(series.subject()));
            case DISK -> DISK_BYTES_PER_ROW * rows(created, table -> true);
            case HEAP -> LAST_SEEN_BYTES * created.getOrDefault(PEER, 0L);
            default -> 0;
        };
    }

    private static long rows(Map<Item, Long> created, Predicate<ColumnFamily> counted) {
        long total = 0;
        for (Map.Entry<Item, Long> item : created.entrySet()) {
            for (Map.Entry<ColumnFamily, Integer> table : rows(item.getKey()).entrySet()) {
                total += counted.test(table.getKey()) ? item.getValue() * table.getValue() : 0;
            }
        }
        return total;
    }
}
