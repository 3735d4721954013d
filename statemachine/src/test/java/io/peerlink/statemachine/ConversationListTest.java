package io.peerlink.statemachine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.peerlink.log.v1.Command;
import io.peerlink.log.v1.Request;
import io.peerlink.statemachine.store.ColumnFamily;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The migration and the limits of conversation lists. {@code ModelTest} checks their order and counts. */
@ExtendWith(ScenarioExtension.class)
final class ConversationListTest {
    private static final long TTL_MS = 1_000_000;

    private final Scenario scenario;

    ConversationListTest(Scenario scenario) {
        this.scenario = scenario;
    }

    @Test
    void conversationsOfTheReleasedFormatAreListedInOrder() {
        scenario.format = Formats.BASELINE;
        scenario.peers("alice", "gone");
        scenario.execute("gone", Commands.send("alice", "trimmed", TTL_MS));
        scenario.confirmAll("alice");
        scenario.tickAfter(Scenario.RETENTION_MS);
        List<String> expected = new ArrayList<>(List.of("alice~gone"));
        for (int i = 0; i < 450; i++) {
            String peer = "p" + (i * 7 % 450);
            scenario.peers(peer)
                    .execute(peer, Commands.send("alice", "one", TTL_MS), Commands.send("alice", "two", TTL_MS));
            expected.add(0, "alice~" + peer);
        }
        scenario.execute("alice", Commands.createGroup("team"), Commands.send("team", "mine", TTL_MS));
        expected.add(0, "team");
        assertThat(scenario.rows()).containsEntry(ColumnFamily.CONVERSATION_LISTS, 0);

        scenario.format = Formats.NEWEST;
        // One of these is listed by the entry that raises the format, and the other is not.
        for (String peer : List.of("p0", "p99")) {
            scenario.execute(peer, Commands.send("alice", "three", TTL_MS));
            expected.remove("alice~" + peer);
            expected.add(0, "alice~" + peer);
        }
        assertThat(scenario.view().chat().conversations("alice", ChatView.ListPosition.START, 10))
                .isEmpty();
        scenario.tick();
        scenario.tick();

        List<ChatView.Conversation> listed = page("alice", 1_000).conversations();
        assertThat(listed).extracting(ChatView.Conversation::id).isEqualTo(expected);
        assertThat(listed)
                .extracting(ChatView.Conversation::unread)
                .startsWith(3L, 3L, 0L, 2L)
                .endsWith(2L, 0L);
        assertThat(listed.get(3).lastMessage().orElseThrow().bodies().get(0).toStringUtf8())
                .isEqualTo("two");
        assertThat(listed.get(listed.size() - 1).lastMessage()).isEmpty();
        assertThat(page("p7", 10).conversations())
                .extracting(ChatView.Conversation::id, ChatView.Conversation::unread)
                .containsExactly(tuple("alice~p7", 0L));
        assertThat(scenario.rows()).containsEntry(ColumnFamily.CONVERSATION_LISTS, 2 * 451);
    }

    @Test
    void aLongStreakIsCountedExactlyAndALongExchangeIsCapped() {
        scenario.peers("alice", "bob", "carol");
        for (int i = 0; i < 400; i++) {
            scenario.apply(
                    scenario.next("bob", Commands.send("alice", "b", TTL_MS)),
                    scenario.next("alice", Commands.send("bob", "a", TTL_MS)));
            scenario.execute("carol", Commands.send("alice", "c", TTL_MS));
        }

        List<ChatView.Conversation> listed = page("alice", 10).conversations();
        assertThat(listed)
                .extracting(ChatView.Conversation::id, ChatView.Conversation::unreadIsMinimum)
                .containsExactly(tuple("alice~carol", false), tuple("alice~bob", true));
        assertThat(listed.get(0).unread()).isEqualTo(400);
        assertThat(listed.get(1).unread()).isBetween(100L, 399L);
    }

    @Test
    void aPageEndsAfterOneMebibyteOfBodies() {
        scenario.peers("alice");
        for (int i = 0; i < 8; i++) {
            scenario.peers("p" + i).execute("p" + i, Commands.send("alice", "x".repeat(256 * 1024), TTL_MS));
        }

        assertThat(page("alice", 100).conversations()).hasSize(4);
        assertThat(page("alice", 100).next()).isPresent();
    }

    @Test
    void pagesKeepTheExactOrderAcrossBucketsAndFormats() {
        Random random = new Random(1);
        scenario.format = Formats.APPLICATIONS;
        scenario.peers("alice");
        IntStream.range(0, 400).forEach(peer -> scenario.peers("p" + peer));
        List<String> expected = new ArrayList<>();
        for (int message = 1; message <= 2_000; message++) {
            scenario.format = message <= 300 ? Formats.APPLICATIONS : Formats.NEWEST;
            // Most messages share their millisecond with the previous one.
            scenario.timeMs += random.nextInt(100) == 0 ? 30_000 : -1;
            String peer = "p" + random.nextInt(1 + random.nextInt(400));
            scenario.execute(peer, Commands.send("alice", "hello", TTL_MS));
            expected.remove("alice~" + peer);
            expected.add(0, "alice~" + peer);
            if (message % 155 == 0) {
                assertThat(idsAfter(ChatView.ListPosition.START, 1 + random.nextInt(60)))
                        .isEqualTo(expected);
            }
        }
    }

    @Test
    void aCursorFromBeforeTheUpgradeContinuesAfterIt() {
        scenario.format = Formats.APPLICATIONS;
        scenario.peers("alice");
        List.of("p1", "p2", "p3", "p4")
                .forEach(peer -> scenario.peers(peer).execute(peer, Commands.send("alice", "old", TTL_MS)));
        ChatView.ListPosition cursor = page("alice", 1).next().orElseThrow();

        scenario.format = Formats.NEWEST;
        List.of("p4", "p2").forEach(peer -> scenario.execute(peer, Commands.send("alice", "new", TTL_MS)));

        assertThat(idsAfter(cursor, 1)).containsExactly("alice~p3", "alice~p1");
    }

    @Test
    void aPageReadsOneBucketOfAPeerThatWritesToThousandsAtOnce() {
        scenario.peers("alice");
        List<String> peers =
                IntStream.range(0, 4_096 + 100).mapToObj(peer -> "p" + peer).toList();
        scenario.apply(peers.stream()
                .map(peer -> Commands.register(peer, Commands.key(peer)))
                .toArray(Command[]::new));
        scenario.execute(
                "alice",
                peers.stream().map(peer -> Commands.send(peer, "news", TTL_MS)).toArray(Request[]::new));
        scenario.restart();

        assertThat(page("alice", 10).conversations()).hasSize(10);
        assertThat(scenario.machine.storeOperations().gets()).isLessThan(200);
    }

    @Test
    void aBurstOfNewConversationsKeepsTheFirstPageCheap() {
        scenario.peers("alice");
        List<String> peers =
                IntStream.range(0, 1_000).mapToObj(peer -> "p" + peer).toList();
        scenario.apply(peers.stream()
                .map(peer -> Commands.register(peer, Commands.key(peer)))
                .toArray(Command[]::new));
        scenario.execute(
                "alice",
                peers.stream().map(peer -> Commands.send(peer, "news", TTL_MS)).toArray(Request[]::new));
        scenario.restart();

        assertThat(page("alice", 20).conversations()).hasSize(20);
        assertThat(scenario.machine.storeOperations().gets()).isLessThan(300);
    }

    private List<String> idsAfter(ChatView.ListPosition start, int pageSize) {
        List<String> ids = new ArrayList<>();
        for (Optional<ChatView.ListPosition> next = Optional.of(start); next.isPresent(); ) {
            ChatView.ConversationPage page = scenario.view()
                    .chat()
                    .conversations("alice", next.get(), pageSize)
                    .orElseThrow();
            page.conversations().forEach(conversation -> ids.add(conversation.id()));
            next = page.next();
        }
        return ids;
    }

    private ChatView.ConversationPage page(String peer, int size) {
        return scenario.view()
                .chat()
                .conversations(peer, ChatView.ListPosition.START, size)
                .orElseThrow();
    }
}
