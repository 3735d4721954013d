package io.peerlink.statemachine;

import static io.peerlink.statemachine.Commands.createGroup;
import static io.peerlink.statemachine.Commands.joinGroup;
import static io.peerlink.statemachine.Commands.leaveGroup;
import static io.peerlink.statemachine.Commands.markRead;
import static io.peerlink.statemachine.Commands.send;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.MessageLite;
import io.peerlink.log.v1.Command;
import io.peerlink.statemachine.state.Entitlements;
import io.peerlink.statemachine.state.Interval;
import io.peerlink.statemachine.store.Row;
import io.peerlink.statemachine.store.Rows;
import io.peerlink.statemachine.store.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Bob repeatedly joins a group, sends and leaves. A query about one sequence must not read all of his memberships. */
@ExtendWith(ScenarioExtension.class)
final class ManyMembershipsTest {
    private static final int ROUNDS = 200;
    private static final long TTL = 1_000_000;
    private static final int MEMBERSHIPS_OF_A_PAGE = 10_000;
    private static final int MEMBERSHIPS_OF_AN_ENTRY = 500;
    /** The maximum number of rows that one query may read. */
    private static final int ROWS_MAX = 6;

    private final Scenario scenario;

    ManyMembershipsTest(Scenario scenario) {
        this.scenario = scenario.peers("alice", "bob", "carol");
    }

    /** In round n, bob is a member for his own message 3n + 1 and for message 3n + 2, but not for message 3n + 3. */
    @BeforeEach
    void joinAndLeaveRepeatedly() {
        scenario.execute("alice", createGroup("team"));
        for (int i = 0; i < ROUNDS; i++) {
            scenario.execute("bob", joinGroup("team"), send("team", "it's me", TTL));
            scenario.execute("alice", send("team", "you again?", TTL));
            scenario.execute("bob", leaveGroup("team"));
            scenario.execute("alice", send("team", "gone", TTL));
        }
    }

    @Test
    void lookupOfOneSequenceReadsFewRows() {
        assertReadsFewRows(rows ->
                assertThat(Entitlements.isParticipant(rows, "team", "bob")).isTrue());
        assertReadsFewRows(rows ->
                assertThat(Entitlements.isParticipant(rows, "team", "carol")).isFalse());
        for (long sequence : List.of(1L, 2L, 302L, 599L)) {
            assertReadsFewRows(rows -> assertThat(Entitlements.isRecipient(rows, "team", sequence, "alice", "bob"))
                    .isTrue());
            assertReadsFewRows(rows -> assertThat(Entitlements.recipients(rows, "team", sequence, "alice", "", 10))
                    .containsExactly("bob"));
        }
        for (long sequence : List.of(3L, 303L, 600L, 601L)) {
            assertReadsFewRows(rows -> assertThat(Entitlements.isRecipient(rows, "team", sequence, "alice", "bob"))
                    .isFalse());
            assertReadsFewRows(rows -> assertThat(Entitlements.recipients(rows, "team", sequence, "alice", "", 10))
                    .isEmpty());
        }
    }

    @Test
    void rangeScanReadsOnlyOverlappingMemberships() {
        assertReadsFewRows(rows -> assertThat(parts(rows, new Interval(302, 304)))
                .containsExactly(new Interval(302, 302), new Interval(304, 304)));
        assertReadsFewRows(
                rows -> assertThat(parts(rows, new Interval(303, 303))).isEmpty());
        assertReadsFewRows(rows ->
                assertThat(parts(rows, new Interval(599, Interval.OPEN))).containsExactly(new Interval(599, 599)));

        scenario.execute("bob", joinGroup("team"));
        assertReadsFewRows(rows -> assertThat(parts(rows, new Interval(599, Interval.OPEN)))
                .containsExactly(new Interval(599, 599), new Interval(601, Interval.OPEN)));
        assertReadsFewRows(
                rows -> assertThat(parts(rows, new Interval(700, 800))).containsExactly(new Interval(700, 800)));
    }

    @Test
    void historyAndReceiptsCoverAllMemberships() {
        long[] visible = LongStream.rangeClosed(1, 3 * ROUNDS)
                .filter(sequence -> sequence % 3 != 0)
                .toArray();
        assertThat(scenario.view().history("bob", "team", 0, 1_000).orElseThrow().messages().stream()
                        .mapToLong(StateView.MessagesView::firstSequence))
                .containsExactly(LongStream.of(visible).boxed().toArray(Long[]::new));

        scenario.execute("bob", joinGroup("team"));
        scenario.execute("alice", send("team", "and again", TTL));
        scenario.confirmAll("alice");
        scenario.confirmAll("bob");
        scenario.execute("bob", markRead("team", 0));
        assertThat(scenario.receipts("alice")).containsExactly("DELIVERED bob team 601..601", "READ bob team 601..601");
    }

    /** An attacker could create many empty memberships to stall other peers' queries. */
    @Test
    void historyPageEndsAfterManyEmptyMemberships() {
        for (int i = 0; i <= MEMBERSHIPS_OF_A_PAGE; i += MEMBERSHIPS_OF_AN_ENTRY) {
            Command[] entry = new Command[2 * MEMBERSHIPS_OF_AN_ENTRY];
            for (int j = 0; j < entry.length; j += 2) {
                entry[j] = scenario.next("carol", joinGroup("team"), leaveGroup("team"));
                entry[j + 1] = scenario.next("alice", send("team", "x", TTL));
            }
            scenario.apply(entry);
        }
        scenario.execute("carol", joinGroup("team"), send("team", "here I am", TTL));

        assertThat(scenario.view().history("carol", "team", 0, 10).orElseThrow())
                .satisfies(page -> assertThat(page.messages()).hasSize(1))
                .satisfies(page -> assertThat(page.more()).isTrue());
    }

    private static List<Interval> parts(Rows rows, Interval range) {
        List<Interval> parts = new ArrayList<>();
        Entitlements.walk(rows, "team", "bob", range, parts::add);
        return parts;
    }

    private void assertReadsFewRows(Consumer<Rows> query) {
        int read = scenario.stored(snapshot -> {
            CountingRows rows = new CountingRows(snapshot);
            query.accept(rows);
            return rows.read;
        });
        assertThat(read).as("rows read").isLessThanOrEqualTo(ROWS_MAX);
    }

    private static final class CountingRows implements Rows {
        private final Rows rows;
        private int read;

        private CountingRows(Rows rows) {
            this.rows = rows;
        }

        @Override
        public <V extends MessageLite> @Nullable V get(Table<V> table, byte[] key) {
            read++;
            return rows.get(table, key);
        }

        @Override
        public <V extends MessageLite> @Nullable Row<V> floor(Table<V> table, byte[] lowest, byte[] key) {
            read++;
            return rows.floor(table, lowest, key);
        }

        @Override
        public <V extends MessageLite> @Nullable V peek(Table<V> table, byte[] key) {
            read++;
            return rows.peek(table, key);
        }

        @Override
        public byte @Nullable [] floorKey(Table<?> table, byte[] lowest, byte[] key) {
            read++;
            return rows.floorKey(table, lowest, key);
        }

        @Override
        public <V extends MessageLite> void scan(Table<V> table, byte[] from, byte[] end, Visitor<V> visitor) {
            rows.scan(table, from, end, row -> {
                read++;
                return visitor.visit(row);
            });
        }
    }
}
