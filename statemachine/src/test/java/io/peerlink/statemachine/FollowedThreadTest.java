package io.peerlink.statemachine;

import static io.peerlink.statemachine.RoomCommands.post;
import static io.peerlink.statemachine.RoomCommands.reply;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.peerlink.log.v1.Command;
import io.peerlink.log.v1.Request;
import io.peerlink.statemachine.Outcome.RequestResult;
import io.peerlink.statemachine.TimelineView.Filter;
import io.peerlink.statemachine.store.ColumnFamily;
import io.peerlink.statemachine.store.StoreOperations;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@ExtendWith(ScenarioExtension.class)
final class FollowedThreadTest {
    private static final String TEAM = "team";
    private static final String HALL = "hall";
    private static final List<ColumnFamily> TABLES = List.of(
            ColumnFamily.THREADS, ColumnFamily.UNREAD_THREADS, ColumnFamily.THREAD_LISTS, ColumnFamily.THREAD_MARKS);

    private final Scenario scenario;

    FollowedThreadTest(Scenario scenario) {
        this.scenario = scenario.peers("alice", "bob", "carol");
        scenario.execute("alice", Commands.createGroup(TEAM), RoomCommands.createChannel(HALL));
        scenario.execute("bob", Commands.joinGroup(TEAM), Commands.joinGroup(HALL));
        scenario.execute("alice", post(TEAM), post(HALL));
    }

    /** Returns each thread with its unread replies and mentions. */
    private List<String> threads(String peer) {
        return RoomCommands.followed(scenario, peer, 100).stream()
                .map(thread -> "%s/%d %d %d"
                        .formatted(
                                thread.conversation(),
                                thread.root(),
                                thread.unread().count(),
                                thread.unread().mentions()))
                .toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {TEAM, HALL})
    void mentionInAThreadOutlastsAMarkThatKeepsThreads(String room) {
        scenario.execute("alice", reply(room, 1, "bob"), post(room));
        scenario.confirmAll("bob");
        assertThat(RoomCommands.listed(scenario, "bob", room).orElseThrow().unread())
                .isEqualTo(3);
        assertThat(RoomCommands.listedApart(scenario, "bob", room).unread()).isEqualTo(2);

        scenario.execute("bob", Commands.markKeepingThreads(room, 3));
        assertThat(threads("bob")).containsExactly(room + "/1 1 1");

        scenario.execute("bob", Commands.markRead(room, 3));
        assertThat(threads("bob")).containsExactly(room + "/1 0 0");
        assertThat(scenario.rows())
                .containsEntry(ColumnFamily.THREAD_MARKS, 0)
                .containsEntry(ColumnFamily.UNREAD_THREADS, 0);
    }

    @Test
    void reactionsAndEditsMakeNothingUnread() {
        scenario.execute("bob", reply(HALL, 1));
        scenario.execute("alice", Commands.markThread(HALL, 1, 0));

        scenario.apply(
                ChatCommands.react("bob", HALL, 1, "+1"),
                ChatCommands.react("bob", HALL, 2, "+1"),
                ChatCommands.edit("bob", HALL, 2, "new"));

        assertThat(threads("alice")).containsExactly("hall/1 0 0");
    }

    @Test
    void newMemberOpensAThreadWhoseRootPrecedesHerJoin() {
        scenario.execute("bob", reply(TEAM, 1));
        scenario.execute("carol", Commands.joinGroup(TEAM));
        scenario.execute("bob", reply(TEAM, 1, "carol"));

        assertThat(RoomCommands.page(scenario, "carol", TEAM, Filter.WITHOUT_REPLIES)
                        .messages())
                .singleElement()
                .satisfies(root -> {
                    assertThat(root.placeholder()).isTrue();
                    assertThat(root.content())
                            .extracting("firstSequence", "sender", "retracted")
                            .containsExactly(1L, "bob", true);
                    assertThat(root.replies()).isEqualTo(new TimelineView.Replies(1, 3));
                });
        assertThat(scenario.view()
                        .threads()
                        .thread("carol", TEAM, 1, BodyLimit.NONE)
                        .orElseThrow()
                        .rootMessage())
                .isEmpty();
        assertThat(threads("carol")).containsExactly("team/1 1 1");
        scenario.execute("carol", Commands.markThread(TEAM, 1, 3));
        assertThat(threads("carol")).containsExactly("team/1 0 0");
    }

    @Test
    void membershipWithoutMessagesHidesNothingOfAnEarlierOne() {
        scenario.execute("carol", Commands.joinGroup(TEAM));
        scenario.execute("bob", reply(TEAM, 1));
        scenario.execute("carol", Commands.leaveGroup(TEAM));
        scenario.execute("bob", reply(TEAM, 1));
        scenario.execute("carol", Commands.joinGroup(TEAM), Commands.leaveGroup(TEAM));
        scenario.execute("bob", reply(TEAM, 1));

        assertThat(RoomCommands.sequences(scenario, "carol", TEAM, Filter.WITHOUT_REPLIES))
                .containsExactly(1L);
        TimelineView timelines = scenario.view().timelines();
        assertThat(timelines.readers(List.of("carol"), TEAM, 2, 4)).containsExactly("carol");
        assertThat(timelines.readers(List.of("carol"), TEAM, 3, 4)).isEmpty();
    }

    @Test
    void outsiderLearnsNothingOfAThread() {
        scenario.execute("bob", reply(TEAM, 1));

        assertThat(scenario.view().threads().thread("carol", TEAM, 1, BodyLimit.NONE))
                .isEmpty();
        assertThat(scenario.one(ChatCommands.follow("carol", TEAM, 1, true)))
                .isEqualTo(new Outcome.Refused(Rejection.UNKNOWN_CONVERSATION));
        assertThat(scenario.executeOne("carol", Commands.markThread(TEAM, 1, 0)))
                .isEqualTo(Scenario.refused(Rejection.UNKNOWN_CONVERSATION));
    }

    @Test
    void replyNamesItsThreadInTheHistory() {
        scenario.execute("bob", reply(TEAM, 1), post(TEAM), reply(TEAM, 1));

        assertThat(RoomCommands.sequences(scenario, "alice", TEAM, Filter.thread(4)))
                .containsExactly(2L, 4L);
    }

    @Test
    void directConversationHasThreads() {
        scenario.execute("alice", post("bob"));
        scenario.execute("bob", reply("alice", 1));
        assertThat(threads("alice")).containsExactly("alice~bob/1 1 1");

        scenario.one(OutboxCommands.eraseSelf("bob"));
        scenario.drain();

        assertThat(threads("alice")).isEmpty();
        assertThat(scenario.tablesWith("bob")).doesNotContainAnyElementsOf(TABLES);
    }

    /** Lets the peers n0, n1 and so on reply to the first message of the channel. */
    private void crowdReplies(int peers) {
        String[] names =
                IntStream.range(0, peers).mapToObj(number -> "n" + number).toArray(String[]::new);
        scenario.peers(names);
        scenario.apply(Stream.of(names)
                .map(name -> scenario.next(name, Commands.joinGroup(HALL), reply(HALL, 1)))
                .toArray(Command[]::new));
    }

    @Test
    void mentionStaysUnreadHoweverManyOthersReply() {
        scenario.execute("alice", reply(HALL, 1, "bob"));
        crowdReplies(130);

        assertThat(threads("bob")).containsExactly("hall/1 131 1");
        assertThat(threads("n0")).containsExactly("hall/1 129 0");
        scenario.execute("bob", Commands.markThread(HALL, 1, 0));
        assertThat(threads("bob")).containsExactly("hall/1 0 0");
    }

    @Test
    void earlierFollowersHearOfTheNextReplyUnlessTheyHaveLeft() {
        crowdReplies(160);
        IntStream.range(0, 160).forEach(peer -> scenario.execute("n" + peer, Commands.markRead(HALL, 0)));
        scenario.apply(ChatCommands.follow("n1", HALL, 1, false));
        scenario.execute("n2", Commands.leaveGroup(HALL));

        scenario.execute("bob", reply(HALL, 1));
        // The mention arrives before a tick has reached this follower.
        scenario.execute("bob", reply(HALL, 1, "n3"));
        scenario.drain();

        assertThat(threads("n1")).isEmpty();
        assertThat(threads("n3")).containsExactly("hall/1 2 1");
        assertThat(IntStream.range(4, 160).mapToObj(peer -> threads("n" + peer)))
                .containsOnly(List.of("hall/1 2 0"));
        assertThat(scenario.rows()).containsEntry(ColumnFamily.UNREAD_THREADS, 159);

        scenario.tickAfter(2 * RoomCommands.TTL_MS);
        scenario.tickAfter(2 * Scenario.RETENTION_MS);
        scenario.drain();
        assertThat(scenario.rows()).containsEntry(ColumnFamily.EARLIER_FOLLOWERS, 0);
        assertThat(TABLES).allSatisfy(table -> assertThat(scenario.rows()).containsEntry(table, 0));
    }

    @Test
    @Tag("extended")
    void pageEndsEarlyInsteadOfOmittingAPlaceholder() {
        scenario.execute("bob", reply(TEAM, 1));
        for (int batch = 0; batch < 50; batch++) {
            long last = 2 + 200L * batch;
            scenario.execute(
                    "alice",
                    Commands.joined(Collections.nCopies(100, post(TEAM))).orElseThrow());
            scenario.execute(
                    "bob",
                    IntStream.rangeClosed(1, 100)
                            .mapToObj(root -> reply(TEAM, last + root))
                            .toArray(Request[]::new));
        }
        scenario.execute("carol", Commands.joinGroup(TEAM));
        scenario.execute("bob", reply(TEAM, 1));

        assertThat(RoomCommands.page(scenario, "carol", TEAM, Filter.WITHOUT_REPLIES))
                .extracting("messages", "more", "next")
                .containsExactly(List.of(), true, 3L);
    }

    @Test
    void importCreatesNothingUnreadAndItsRepliersHearOfTheNextReply() {
        scenario.timeMs = 1_000_000;
        scenario.users("app", "ann", "cyd").peers("api");
        scenario.apply(BackEndCommands.grant("api", "app"), RoomCommands.putChannel("api", "app", "past"));
        assertThat(scenario.one(BackEndCommands.importMessages(
                        "api",
                        "app",
                        "past",
                        0,
                        BackEndCommands.imported("ann", 1, "root"),
                        BackEndCommands.imported("cyd", 2, "reply").toBuilder()
                                .setThread(1)
                                .build())))
                .isNotInstanceOf(Outcome.Refused.class);
        scenario.one(RoomCommands.putChannel("api", "app", "past", "ann", "cyd"));
        assertThat(threads("ann")).isEmpty();

        scenario.execute("ann", reply("past", 1));

        assertThat(threads("ann")).containsExactly("past/1 0 0");
        assertThat(threads("cyd")).containsExactly("past/1 1 0");
        scenario.execute("cyd", reply("past", 1));
        assertThat(threads("ann")).containsExactly("past/1 1 1");
    }

    @Test
    void trimmingDeletesTheRowsOfAThread() {
        scenario.execute("bob", reply(HALL, 1));
        scenario.execute("alice", Commands.markThread(HALL, 1, 0));
        scenario.execute("alice", reply(HALL, 1));

        scenario.tickAfter(2 * Scenario.RETENTION_MS);
        scenario.drain();

        assertThat(scenario.rows())
                .extractingByKeys(TABLES.toArray(ColumnFamily[]::new))
                .containsOnly(0);
    }

    @Test
    void plainMarkClearsManyThreadsAtOnceAndTicksMoveTheirRows() {
        startThreads(60);
        scenario.execute("alice", Commands.markRead(HALL, 0));
        assertThat(threads("alice")).hasSize(60).allMatch(thread -> thread.endsWith(" 0 0"));

        scenario.drain();

        assertThat(threads("alice")).hasSize(60);
        assertThat(scenario.rows()).containsEntry(ColumnFamily.UNREAD_THREADS, 0);
    }

    @Test
    void firstPageReadsTheSameRowsHoweverManyThreadsAreFollowed() {
        long few = costOfFirstPage(10);

        assertThat(costOfFirstPage(Integer.getInteger("peerlink.threads", 1_000) - 10))
                .isEqualTo(few);
    }

    /** Adds followed threads, of which only the last five are unread. */
    private long costOfFirstPage(int added) {
        startThreads(added - 10);
        for (boolean read : List.of(true, false)) {
            IntStream.range(0, 5).forEach(any -> startThreads(1));
            if (read) {
                scenario.execute("alice", Commands.markRead(HALL, 0));
                scenario.drain();
            }
        }
        scenario.restart();
        StoreOperations before = scenario.machine.storeOperations();
        assertThat(scenario.view()
                        .threads()
                        .followed("alice", ByteString.EMPTY, 8, BodyLimit.NONE)
                        .threads())
                .extracting(thread -> thread.unread().count())
                .containsExactly(1L, 1L, 1L, 1L, 1L, 0L, 0L, 0L);
        // A garbage collection empties the cache of runs, which turns a seek into a read by key.
        StoreOperations cost = scenario.machine.storeOperations().minus(before);
        return cost.gets() + cost.seeks();
    }

    /** alice writes the roots, and bob answers each. */
    private void startThreads(int count) {
        for (int left = count; left > 0; left -= 100) {
            int batch = Math.min(left, 100);
            long last = scenario.view().channels().lastSequence(HALL);
            scenario.execute(
                    "alice",
                    Commands.joined(Collections.nCopies(batch, post(HALL))).orElseThrow());
            assertThat(scenario.execute(
                            "bob",
                            IntStream.rangeClosed(1, batch)
                                    .mapToObj(root -> reply(HALL, last + root))
                                    .toArray(Request[]::new)))
                    .allMatch(RequestResult.Sent.class::isInstance);
        }
    }
}
