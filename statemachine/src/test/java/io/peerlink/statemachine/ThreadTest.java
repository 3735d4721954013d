package io.peerlink.statemachine;

import static io.peerlink.statemachine.RoomCommands.post;
import static io.peerlink.statemachine.RoomCommands.reply;
import static io.peerlink.statemachine.Scenario.refused;
import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.log.v1.Request;
import io.peerlink.statemachine.Outcome.RequestResult;
import io.peerlink.statemachine.TimelineView.Filter;
import io.peerlink.statemachine.store.StoreOperations;
import java.util.Collections;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(ScenarioExtension.class)
final class ThreadTest {
    private static final String TEAM = "team";

    private final Scenario scenario;

    ThreadTest(Scenario scenario) {
        this.scenario = scenario.peers("alice", "bob", "carol");
        scenario.execute("alice", Commands.createGroup(TEAM));
        scenario.execute("bob", Commands.joinGroup(TEAM));
        scenario.execute("alice", post(TEAM));
    }

    private List<Long> sequences(String viewer, Filter filter) {
        return RoomCommands.sequences(scenario, viewer, TEAM, filter);
    }

    private TimelineView.Replies replies(String viewer, long root) {
        return RoomCommands.message(scenario, viewer, TEAM, root).replies();
    }

    @Test
    void replyToAReplyJoinsItsThread() {
        List<RequestResult> results = scenario.execute("bob", reply(TEAM, 1), post(TEAM), reply(TEAM, 2));

        assertThat(results).hasSize(3);
        assertThat(sequences("alice", Filter.thread(1))).containsExactly(2L, 4L);
        assertThat(sequences("alice", Filter.WITHOUT_REPLIES)).containsExactly(1L, 3L);
        assertThat(sequences("alice", Filter.ALL)).containsExactly(1L, 2L, 3L, 4L);
        assertThat(replies("alice", 1)).isEqualTo(new TimelineView.Replies(2, 4));
    }

    @Test
    void replyIsAChangeOfItsRootButNoEdit() {
        TimelineView.Revision before = RoomCommands.page(scenario, "alice", TEAM, Filter.ALL)
                .revision()
                .orElseThrow();
        scenario.execute("bob", reply(TEAM, 1));

        assertThat(scenario.view()
                        .timelines()
                        .changes("alice", TEAM, before, 10)
                        .orElseThrow()
                        .messages())
                .singleElement()
                .satisfies(root -> {
                    assertThat(root.replies()).isEqualTo(new TimelineView.Replies(1, 2));
                    assertThat(root.content().editedAtMs()).isZero();
                });
    }

    @Test
    void threadMustBeReadable() {
        scenario.execute("carol", Commands.joinGroup(TEAM));

        assertThat(scenario.execute(
                        "carol",
                        reply(TEAM, 1),
                        reply(TEAM, 2),
                        reply(TEAM, -1),
                        OutboxCommands.delayed(reply(TEAM, 1), 10)))
                .containsOnly(refused(Rejection.UNKNOWN_THREAD));
    }

    @Test
    void jobHasNoLabels() {
        scenario.execute("alice", QueueCommands.create("jobs", 3, 1_000, 0), post("jobs"));

        assertThat(scenario.execute("alice", reply("jobs", 1), post("jobs", "alice")))
                .containsOnly(refused(Rejection.LABELS_ON_JOB));
    }

    @Test
    void retractedReplyLeavesTheCountOnce() {
        scenario.execute("alice", reply(TEAM, 1));
        scenario.execute("alice", reply(TEAM, 1));

        scenario.one(OutboxCommands.retract("alice", TEAM, 2));
        scenario.one(OutboxCommands.retract("alice", TEAM, 2));

        assertThat(replies("bob", 1)).isEqualTo(new TimelineView.Replies(1, 3));
        assertThat(sequences("bob", Filter.thread(1))).containsExactly(2L, 3L);
    }

    @Test
    void rootThatIsPendingOutlivesItsRetractedReply() {
        scenario.execute("alice", reply(TEAM, 1));
        scenario.execute("alice", reply(TEAM, 1));
        scenario.one(OutboxCommands.retract("alice", TEAM, 3));
        assertThat(sequences("alice", Filter.thread(1))).containsExactly(2L, 3L);

        scenario.tickAfter(2 * Scenario.RETENTION_MS);

        assertThat(sequences("alice", Filter.thread(1))).containsExactly(2L);
        assertThat(replies("alice", 1)).isEqualTo(new TimelineView.Replies(1, 2));
    }

    @Test
    void threadContinuesAfterItsRootIsTrimmed() {
        scenario.confirmAll("bob");
        scenario.execute("bob", reply(TEAM, 1));
        scenario.tickAfter(2 * Scenario.RETENTION_MS);

        scenario.execute("alice", reply(TEAM, 1));

        assertThat(sequences("alice", Filter.ALL)).containsExactly(2L, 3L);
        assertThat(sequences("alice", Filter.thread(1))).containsExactly(2L, 3L);
    }

    @Test
    void pageWithoutRepliesBoundsItsScan() {
        Request replies =
                Commands.joined(Collections.nCopies(1_000, reply(TEAM, 1))).orElseThrow();
        for (int entry = 0; entry < 6; entry++) {
            assertThat(scenario.execute("alice", replies)).allMatch(RequestResult.Sent.class::isInstance);
        }

        TimelineView.Page first = RoomCommands.page(scenario, "bob", TEAM, Filter.WITHOUT_REPLIES);
        TimelineView.Page second = scenario.view()
                .timelines()
                .history(
                        "bob",
                        TEAM,
                        new TimelineView.Selection(
                                OptionalLong.empty(), first.next(), 10, false, Filter.WITHOUT_REPLIES))
                .orElseThrow();

        assertThat(first.messages()).isEmpty();
        assertThat(first.more()).isTrue();
        assertThat(RoomCommands.sequences(second)).containsExactly(1L);
        assertThat(second.more()).isFalse();
    }

    @Test
    void entryIndexesABoundedNumberOfLabelsAndPostponesSchedules() {
        scenario.execute("bob", OutboxCommands.delayed(reply(TEAM, 1), 0));
        String[] names = IntStream.range(0, 50).mapToObj(number -> "n" + number).toArray(String[]::new);
        Request posts =
                Commands.joined(Collections.nCopies(300, post(TEAM, names))).orElseThrow();

        ApplyResult result = scenario.apply(scenario.next("alice", posts), Commands.tick(1_000_000, 1_000_000, 1_000));
        scenario.drain();

        assertThat(Scenario.results(result.outcomes().get(0))).endsWith(refused(Rejection.FANOUT_LIMITED));
        assertThat(sequences("alice", Filter.thread(1))).hasSize(1);
    }

    @Test
    void pagesOfAThreadAndOfMentionsReadTheSameRowsInALargerRoom() {
        scenario.execute("bob", reply(TEAM, 1));
        fill(10);
        scenario.execute("bob", reply(TEAM, 1));
        StoreOperations small = costOfPages();
        fill(Integer.getInteger("peerlink.room", 10_000));

        assertThat(costOfPages()).isEqualTo(small);
    }

    private void fill(int messages) {
        int perEntry = Math.min(messages, 100);
        Request posts =
                Commands.joined(Collections.nCopies(perEntry, post(TEAM))).orElseThrow();
        for (int sent = 0; sent < messages; sent += perEntry) {
            scenario.execute("bob", posts);
        }
    }

    private StoreOperations costOfPages() {
        scenario.restart();
        StoreOperations before = scenario.machine.storeOperations();
        for (Filter filter : List.of(Filter.thread(1), Filter.MENTIONS)) {
            assertThat(sequences("alice", filter)).containsExactly(2L, 13L);
        }
        return scenario.machine.storeOperations().minus(before);
    }
}
