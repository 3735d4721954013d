package io.peerlink.statemachine;

import static io.peerlink.statemachine.ChatCommands.edit;
import static io.peerlink.statemachine.ChatCommands.react;
import static io.peerlink.statemachine.ChatCommands.unreact;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.peerlink.log.v1.Command;
import io.peerlink.log.v1.Request;
import io.peerlink.log.v1.Trim;
import io.peerlink.state.v1.Role;
import io.peerlink.statemachine.TimelineView.Page;
import io.peerlink.statemachine.TimelineView.Revision;
import io.peerlink.statemachine.store.ColumnFamily;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Edits, reactions and the list of changes. alice owns the group "team", and bob is a member. */
@ExtendWith(ScenarioExtension.class)
final class TimelineTest {
    private static final long TTL_MS = 1_000_000;
    private static final String TEAM = "team";
    private static final String DIRECT = "alice~bob";

    private final Scenario scenario;

    TimelineTest(Scenario scenario) {
        this.scenario = scenario.peers("alice", "bob", "carol");
        scenario.execute("alice", Commands.createGroup(TEAM));
        scenario.execute("bob", Commands.joinGroup(TEAM));
    }

    private void send(String from, String to, String... bodies) {
        scenario.execute(
                from,
                Stream.of(bodies).map(body -> Commands.send(to, body, TTL_MS)).toArray(Request[]::new));
    }

    private Page after(String viewer, String conversation, long sequence, int max) {
        return scenario.view()
                .timelines()
                .history(viewer, conversation, new TimelineView.Selection(OptionalLong.of(sequence), 0, max, true))
                .orElseThrow();
    }

    private Revision revision(String viewer, String conversation) {
        return after(viewer, conversation, 0, 1).revision().orElseThrow();
    }

    private Optional<Page> changes(String viewer, String conversation, Revision since) {
        return scenario.view().timelines().changes(viewer, conversation, since, 2);
    }

    /** Describes each message as its body, with "*" if it is edited, and its reactions, with "!" for the viewer's. */
    private static List<String> texts(Page page) {
        return page.messages().stream()
                .map(message -> message.content().bodies().get(0).toStringUtf8()
                        + (message.content().editedAtMs() > 0 ? "*" : "")
                        + message.reactions().stream()
                                .map(reaction -> " " + reaction.key() + reaction.count() + (reaction.mine() ? "!" : ""))
                                .collect(Collectors.joining()))
                .toList();
    }

    private void assertRefused(Command command, Rejection reason) {
        assertThat(scenario.one(command)).isEqualTo(new Outcome.Refused(reason));
    }

    @Test
    void changesListEachMessageOnceInItsCurrentForm() {
        send("alice", TEAM, "a", "b", "c", "d");
        Revision start = revision("bob", TEAM);
        scenario.apply(
                edit("alice", TEAM, 2, "B"),
                react("bob", TEAM, 3, "x"),
                react("bob", TEAM, 1, "x"),
                react("alice", TEAM, 2, "y"),
                react("bob", TEAM, 2, "x"),
                react("alice", TEAM, 2, "x"),
                OutboxCommands.retract("alice", TEAM, 3));
        scenario.restart();

        Page first = changes("bob", TEAM, start).orElseThrow();
        Page second = changes("bob", TEAM, first.revision().orElseThrow()).orElseThrow();
        assertThat(texts(first)).containsExactly("a x1!", "B* y1 x2!");
        assertThat(texts(second)).containsExactly("");
        assertThat(List.of(first.more(), second.more())).containsExactly(true, false);
        assertThat(second.revision()).contains(revision("bob", TEAM));
        assertThat(scenario.bodies("bob")).containsExactly("a", "B", "d");
    }

    @Test
    void repeatsChangeNothingAndNoChangeReachesTheInbox() {
        send("alice", "bob", "a");
        var inboxes = Stream.of("alice", "bob").map(scenario.view()::inboxState).toList();
        Command[] commands = {
            edit("alice", "bob", 1, "A"), react("bob", "alice", 1, "x"), unreact("alice", "bob", 1, "x")
        };
        List<Outcome> outcomes = scenario.apply(commands).outcomes();
        Page page = after("bob", DIRECT, 0, 10);
        scenario.timeMs += ChatCommands.WINDOW_MS;

        assertThat(scenario.apply(commands).outcomes()).isEqualTo(outcomes);
        assertThat(after("bob", DIRECT, 0, 10)).isEqualTo(page);
        assertThat(texts(page)).containsExactly("A* x1!");
        assertThat(Stream.of("alice", "bob").map(scenario.view()::inboxState)).isEqualTo(inboxes);
        assertRefused(edit("alice", "bob", 1, "late"), Rejection.EDIT_TOO_LATE);
    }

    @Test
    void hiddenMessagesMoveNoRevisionAndTakeNoReaction() {
        send("alice", TEAM, "before carol");
        scenario.execute("carol", Commands.joinGroup(TEAM));
        scenario.execute("bob", Commands.leaveGroup(TEAM));
        send("alice", TEAM, "after bob");
        Revision ofCarol = revision("carol", TEAM);
        scenario.apply(edit("alice", TEAM, 1, "secret"));
        assertThat(changes("carol", TEAM, ofCarol)).contains(new Page(List.of(), false, Optional.of(ofCarol), 0, 0));

        Revision ofBob = revision("bob", TEAM);
        scenario.apply(edit("alice", TEAM, 2, "secret"));
        assertThat(changes("bob", TEAM, ofBob).orElseThrow().messages()).isEmpty();
        assertRefused(react("carol", TEAM, 1, "x"), Rejection.UNKNOWN_MESSAGE);
        assertRefused(unreact("bob", TEAM, 2, "x"), Rejection.UNKNOWN_MESSAGE);
        assertRefused(edit("carol", TEAM, 1, "x"), Rejection.UNKNOWN_MESSAGE);
    }

    @Test
    void forwardPagesSkipTheTimeBetweenMemberships() {
        for (int i = 0; i < 3; i++) {
            send("alice", TEAM, "in" + i);
            scenario.execute("bob", Commands.leaveGroup(TEAM));
            send("alice", TEAM, "out");
            scenario.execute("bob", Commands.joinGroup(TEAM));
        }
        send("alice", TEAM, "last");
        assertThat(texts(after("bob", TEAM, 0, 2))).containsExactly("in0", "in1");
        assertThat(after("bob", TEAM, 0, 3).more()).isTrue();
        assertThat(texts(after("bob", TEAM, 3, 2))).containsExactly("in2", "last");
        assertThat(after("bob", TEAM, 3, 2).more()).isFalse();
        assertThat(texts(after("bob", TEAM, Long.MAX_VALUE, 2))).isEmpty();
    }

    @Test
    void aPeerThatMayNotSendCannotReachOthersWithAChange() {
        send("bob", TEAM, "a");
        send("bob", "alice", "a");
        scenario.apply(react("bob", TEAM, 1, "x"));
        scenario.execute(
                "alice", Commands.setRole(TEAM, "bob", Role.ROLE_READER, false), Commands.setBlocked("bob", true));
        assertRefused(edit("bob", TEAM, 1, "b"), Rejection.READ_ONLY);
        assertRefused(react("bob", TEAM, 1, "y"), Rejection.READ_ONLY);
        assertRefused(edit("bob", DIRECT, 1, "b"), Rejection.UNKNOWN_NAME);
        assertRefused(react("bob", DIRECT, 1, "y"), Rejection.UNKNOWN_NAME);
        assertRefused(edit("alice", TEAM, 1, "b"), Rejection.EDIT_BY_OTHER);
        assertRefused(react("carol", DIRECT, 1, "y"), Rejection.UNKNOWN_MESSAGE);
        scenario.execute("alice", Commands.remove(TEAM, "bob", true));
        assertRefused(edit("bob", TEAM, 1, "b"), Rejection.NOT_A_MEMBER);
        scenario.apply(unreact("bob", TEAM, 1, "x"));
        assertThat(texts(after("alice", TEAM, 0, 1))).containsExactly("a");
    }

    @Test
    void keysAndRunsAreBounded() {
        send("alice", TEAM, "a", "b", "c", "d");
        IntStream.range(0, 20).forEach(key -> scenario.apply(react("alice", TEAM, 1, "k" + key)));
        assertRefused(react("bob", TEAM, 1, "other"), Rejection.TOO_MANY_REACTIONS);
        assertThat(scenario.apply(
                                react("bob", TEAM, 1, "k1"),
                                unreact("alice", TEAM, 1, "k0"),
                                react("bob", TEAM, 1, "other"))
                        .outcomes())
                .hasOnlyElementsOfType(Outcome.MessageChanged.class);
        String large = "x".repeat(1 << 20);
        IntStream.of(1, 2, 3).forEach(sequence -> scenario.apply(edit("alice", TEAM, sequence, large)));
        assertRefused(edit("alice", TEAM, 4, large), Rejection.EDIT_TOO_LARGE);
    }

    @Test
    void statesAreCountedOnlyWhereTheStatusShowsThem() {
        scenario.execute("carol", Commands.joinGroup(TEAM));
        send("alice", TEAM, "a", "b");
        send("bob", TEAM, "c");
        scenario.confirmAll("bob");
        scenario.execute("bob", Commands.markRead(TEAM, 1));
        scenario.apply(OutboxCommands.cancel("alice", TEAM, 2));
        assertThat(after("alice", TEAM, 0, 10).messages())
                .map(message -> message.states().map(Object::toString).orElse(""))
                .containsExactly("{SENT=1, READ=1}", "{DELIVERED=1, CANCELLED=1}", "");
        scenario.execute("alice", Commands.announcements(TEAM));
        assertThat(after("bob", TEAM, 2, 1).messages().get(0).states()).isEmpty();
    }

    @Test
    void aChangeThatIsNoLongerListedRequiresAReload() {
        send("alice", "bob", "pending");
        send("bob", "alice", "behind it");
        send("alice", TEAM, "a");
        Revision direct = revision("alice", DIRECT);
        Revision missed = revision("bob", TEAM);
        scenario.apply(OutboxCommands.retract("alice", TEAM, 1));
        Revision current = revision("bob", TEAM);
        scenario.confirmAll("alice");
        scenario.sweep(0);
        assertThat(changes("alice", DIRECT, direct)).isEmpty();
        assertThat(changes("bob", TEAM, missed)).as("before the cleanup").isEmpty();
        scenario.drain();
        assertThat(changes("bob", TEAM, missed)).isEmpty();
        assertThat(changes("bob", TEAM, current).orElseThrow().trimmedUpTo()).isOne();
        assertThat(changes("bob", TEAM, new Revision(current.epoch() + 1, current.membership(), current.number())))
                .as("after a restore")
                .isEmpty();
        scenario.execute("bob", Commands.leaveGroup(TEAM));
        assertThat(changes("bob", TEAM, current)).isEmpty();
    }

    @Test
    void aSecondDepartureRequiresAReload() {
        send("alice", TEAM, "a");
        scenario.execute("bob", Commands.leaveGroup(TEAM));
        Revision first = revision("bob", TEAM);
        assertThat(changes("bob", TEAM, first)).isPresent();

        scenario.timeMs += 1_000;
        scenario.execute("bob", Commands.joinGroup(TEAM));
        scenario.execute("bob", Commands.leaveGroup(TEAM));

        assertThat(changes("bob", TEAM, first)).isEmpty();
    }

    @Test
    void aPlanFromBeforeTheReactionsStillDeletesThem() {
        List<String> crowd = IntStream.range(0, 230).mapToObj(i -> "fan" + i).toList();
        crowd.forEach(fan -> scenario.peers(fan).execute(fan, Commands.joinGroup(TEAM)));
        send("alice", TEAM, "a", "b");
        Stream.concat(crowd.stream(), Stream.of("bob")).forEach(scenario::confirmAll);
        Trim plan = scenario.view()
                .trims()
                .history(ByteString.EMPTY, scenario.timeMs, 500)
                .command()
                .orElseThrow();
        crowd.forEach(fan -> scenario.apply(react(fan, TEAM, 1, "x"), react(fan, TEAM, 2, "x")));
        assertThat(texts(after("bob", TEAM, 0, 2))).containsExactly("a x230", "b x230");
        scenario.apply(Commands.trim(plan));
        scenario.drain();
        assertThat(scenario.rows())
                .extractingByKeys(
                        ColumnFamily.REACTIONS,
                        ColumnFamily.REACTORS,
                        ColumnFamily.CHANGES,
                        ColumnFamily.CHANGED_MESSAGES)
                .containsOnly(0);
    }

    @Test
    void anErasureIsVisibleToDevicesThatCatchUp() {
        send("alice", TEAM, "a");
        send("bob", "alice", "b");
        scenario.apply(react("bob", TEAM, 1, "x"), react("alice", TEAM, 1, "x"));
        Revision team = revision("alice", TEAM);
        Revision direct = revision("alice", DIRECT);
        assertThat(scenario.view().timelines().reactionsOf("bob", ByteString.EMPTY, 10))
                .map(TimelineView.OwnReactions::keys)
                .containsExactly(List.of("x"));
        scenario.apply(OutboxCommands.eraseSelf("bob"));
        scenario.drain();
        assertThat(texts(changes("alice", TEAM, team).orElseThrow())).containsExactly("a x1!");
        assertThat(changes("alice", DIRECT, direct)).isEmpty();
    }
}
