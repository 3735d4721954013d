package io.peerlink.statemachine;

import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.log.v1.Command;
import io.peerlink.log.v1.IssuerRules;
import io.peerlink.log.v1.Request;
import io.peerlink.state.v1.Role;
import io.peerlink.statemachine.Outcome.RequestResult;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests where a streamed message can start, how it stays open, and that its sender can end it. */
@ExtendWith(ScenarioExtension.class)
final class StreamTest {
    private static final String TYPE = "text/plain; stream=";

    private final Scenario scenario;

    StreamTest(Scenario scenario) {
        this.scenario = withRoom(scenario);
    }

    /** The events after which the sender may no longer change its text. */
    enum Obstacle {
        ISSUER_WINDOW,
        ROUTER_WINDOW,
        ALLOWANCE,
        DEMOTION,
        BAN;

        void raise(Scenario scenario) {
            switch (this) {
                case ISSUER_WINDOW -> set(scenario, IssuerRules.newBuilder().setEditWindowMs(1));
                case ROUTER_WINDOW -> scenario.timeMs += ChatCommands.WINDOW_MS;
                case ALLOWANCE -> {
                    set(scenario, IssuerRules.newBuilder().setSendsPerMinute(1));
                    scenario.execute("ann", Commands.send("bob", "text", 1_000_000));
                }
                case DEMOTION -> scenario.execute("bob", Commands.setRole("room", "ann", Role.ROLE_READER, false));
                case BAN -> scenario.execute("bob", Commands.remove("room", "ann", true));
            }
        }
    }

    private static Scenario withRoom(Scenario scenario) {
        scenario.users("shop", "ann", "bob").execute("bob", Commands.createGroup("room"));
        scenario.execute("ann", Commands.joinGroup("room"), open("room", ChatCommands.WINDOW_MS));
        return scenario;
    }

    private static void set(Scenario scenario, IssuerRules.Builder rules) {
        scenario.issuers = List.of(rules.setIssuer("shop").build());
    }

    private static Request open(String to, long windowMs) {
        Request.Builder send = Commands.send(to, "so far", 1_000_000).toBuilder();
        send.getSendMessageBuilder().setContentType(TYPE + "open").setStreamWindowMs(windowMs);
        return send.build();
    }

    private static Command edit(String body, String contentType, long version) {
        Command.Builder command = ChatCommands.edit("ann", "room", 1, body, version).toBuilder();
        command.getChatCommandBuilder().getEditBuilder().setContentType(contentType);
        return command.build();
    }

    private static Command abort(String peer, String conversation, long version) {
        Command.Builder command = ChatCommands.edit(peer, conversation, 1, "", version).toBuilder();
        command.getChatCommandBuilder().getEditBuilder().setAbortStream(true);
        return command.build();
    }

    private String stored(String conversation) {
        var message = scenario.view()
                .history("bob", conversation, 0, 1)
                .orElseThrow()
                .messages()
                .get(0);
        return message.contentType().replace(TYPE, "") + " "
                + message.bodies().get(0).toStringUtf8();
    }

    @Test
    void aStreamThatCouldTakeNoEditIsNotStored() {
        scenario.execute("ann", QueueCommands.create("jobs", 1, 1_000, 1_000));

        assertThat(scenario.execute("ann", open("jobs", 1_000), open("bob", 0)))
                .containsExactly(
                        Scenario.refused(Rejection.STREAM_TO_QUEUE), Scenario.refused(Rejection.STREAM_WITHOUT_EDITS));
        set(scenario, IssuerRules.newBuilder().setEditWindowMs(0));
        assertThat(scenario.executeOne("ann", open("bob", 1_000)))
                .isEqualTo(Scenario.refused(Rejection.EDIT_WINDOW_CLOSED));
        assertThat(scenario.tablesWith("ann~bob")).isEmpty();
        assertThat(scenario.history("ann", "jobs")).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void theSenderEndsItsStreamWithTheSameText(Obstacle obstacle) {
        obstacle.raise(scenario);

        assertThat(scenario.apply(
                                edit("other text", TYPE + "done", 1),
                                edit("so far", "text/html; stream=done", 2),
                                edit("so far", TYPE + "a-message", 3))
                        .outcomes())
                .hasOnlyElementsOfType(Outcome.Refused.class);
        assertThat(scenario.apply(edit("so far", TYPE + "done", 4), edit("so far", TYPE + "done", 5))
                        .outcomes())
                .hasOnlyElementsOfType(Outcome.MessageChanged.class);
        assertThat(scenario.apply(edit("so far", TYPE + "open", 6), edit("so far", TYPE + "aborted", 7))
                        .outcomes())
                .hasOnlyElementsOfType(Outcome.Refused.class);
        assertThat(stored("room")).isEqualTo("done so far");
    }

    @ParameterizedTest
    @EnumSource
    void theSenderAbortsItsStreamWithoutKnowingTheText(Obstacle obstacle) {
        obstacle.raise(scenario);

        assertThat(scenario.apply(abort("ann", "room", 1)).effects())
                .contains(new Effect.MessagesChanged("room", 1, 1));
        assertThat(stored("room")).isEqualTo("aborted so far");
    }

    @Test
    void aBlockedSenderAbortsItsStream() {
        scenario.execute("ann", open("bob", 1_000));
        scenario.execute("bob", Commands.setBlocked("ann", true));

        scenario.one(abort("ann", "bob", 0));

        assertThat(stored("ann~bob")).isEqualTo("aborted so far");
    }

    @Test
    void anAbortChangesOnlyTheOpenStreamOfItsOwnAttempt() {
        scenario.one(edit("newer", TYPE + "open", 10));

        assertThat(scenario.one(abort("bob", "room", 11))).isEqualTo(new Outcome.Refused(Rejection.EDIT_BY_OTHER));
        assertThat(((Outcome.MessageChanged) scenario.one(abort("ann", "room", 9))).ignored())
                .isTrue();
        assertThat(stored("room")).isEqualTo("open newer");
        scenario.apply(edit("whole", TYPE + "done", 11), abort("ann", "room", 12));
        assertThat(stored("room")).isEqualTo("done whole");
        scenario.one(OutboxCommands.retract("ann", "room", 1));
        assertThat(scenario.one(abort("ann", "room", 13))).isEqualTo(new Outcome.Refused(Rejection.NOT_EDITABLE));
    }

    @Test
    void aNewVersionOfTheSameTextShowsThatTheWriterIsAlive() {
        scenario.timeMs += 36_000;

        Outcome outcome = scenario.one(edit("so far", TYPE + "open", 1));

        assertThat(outcome).isEqualTo(new Outcome.MessageChanged("room", scenario.timeMs, 1, false));
    }

    @Test
    void theParameterCanBeQuotedButNotInsideAnotherValue() {
        assertThat(List.of("a/b;STREAM=Open", "a/b; stream=\"op\\en\"; x=1", "a/b; stream=done; stream=open"))
                .allMatch(StreamTypes::isOpen);
        assertThat(List.of("a/b; x=\"; stream=open; \"", "a/b; x=\"\\\"; stream=open; \"", "a/b; stream=opened"))
                .noneMatch(StreamTypes::isOpen);
        assertThat(StreamTypes.withState("a/b; stream=\"open\"; x=1", "done")).contains("a/b; stream=done; x=1");
    }

    @Test
    void entriesOfFormat17ReplayAsBefore(@TempDir Path directory) {
        try (Scenario old = new Scenario(directory)) {
            old.format = Formats.VERSION_0_6;
            withRoom(old).execute("ann", QueueCommands.create("jobs", 1, 1_000, 1_000));

            assertThat(old.executeOne("ann", open("jobs", 0))).isInstanceOf(RequestResult.Sent.class);
            assertThat(old.one(edit("so far", TYPE + "open", 1)))
                    .isEqualTo(new Outcome.MessageChanged("room", 0, 1, false));
            Obstacle.DEMOTION.raise(old);
            assertThat(old.one(edit("so far", TYPE + "aborted", 2)))
                    .isEqualTo(new Outcome.Refused(Rejection.READ_ONLY));
        }
    }
}
