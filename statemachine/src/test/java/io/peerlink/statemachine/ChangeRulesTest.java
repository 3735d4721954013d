package io.peerlink.statemachine;

import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.log.v1.Command;
import io.peerlink.log.v1.IssuerRules;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests the versions of edits, and an issuer's limits on edits, retractions and reactions. */
@ExtendWith(ScenarioExtension.class)
final class ChangeRulesTest {
    private final Scenario scenario;

    ChangeRulesTest(Scenario scenario) {
        this.scenario = scenario.users("shop", "ann", "bob", "api");
        scenario.apply(
                BackEndCommands.grant("api", "shop"),
                BackEndCommands.putSharedGroup("api", "shop", "room", "ann", "bob"));
        Stream.of("ann", "ann", "ann", "api")
                .forEach(sender -> scenario.execute(sender, Commands.send("room", "text", 1_000_000)));
    }

    private void set(IssuerRules.Builder rules) {
        scenario.issuers = List.of(rules.setIssuer("shop").build());
    }

    private List<String> codes(Command... commands) {
        return scenario.apply(commands).outcomes().stream()
                .map(outcome -> outcome instanceof Outcome.Refused refused
                        ? refused.rejection().name()
                        : "ok")
                .toList();
    }

    private String edit(String body, long version) {
        Outcome.MessageChanged outcome =
                (Outcome.MessageChanged) scenario.one(ChatCommands.edit("ann", "room", 1, body, version));
        return scenario.history("bob", "room").get(0) + " " + outcome.version() + (outcome.ignored() ? " ignored" : "");
    }

    @Test
    void aLateEditCannotUndoANewerOne() {
        assertThat(edit("second", 2)).isEqualTo("second 2");
        scenario.restart();

        assertThat(edit("first", 1)).isEqualTo("second 2 ignored");
        assertThat(edit("rival", 2)).isEqualTo("second 2 ignored");
        assertThat(edit("unversioned", 0)).isEqualTo("unversioned 2");
        assertThat(edit("unversioned", 4)).isEqualTo("unversioned 4");
        assertThat(edit("third", 3)).isEqualTo("unversioned 4 ignored");
    }

    @Test
    void aWindowEndsNewChangesButNotRepeats() {
        set(IssuerRules.newBuilder().setEditWindowMs(1_000).setRetractWindowMs(1_000));
        Command[] changes = {ChatCommands.edit("ann", "room", 1, "edited"), OutboxCommands.retract("ann", "room", 2)};
        assertThat(codes(changes)).containsOnly("ok");
        scenario.timeMs += 1_000;

        assertThat(codes(changes)).containsOnly("ok");
        assertThat(codes(ChatCommands.edit("ann", "room", 1, "again"), OutboxCommands.retract("ann", "room", 3)))
                .containsExactly("EDIT_WINDOW_CLOSED", "RETRACT_WINDOW_CLOSED");
        assertThat(scenario.history("bob", "room")).containsExactly("edited", "(retracted)", "text", "text");
    }

    @Test
    void zeroForbidsUsersButNotTheBackEndAnOperatorOrAnErasure() {
        set(IssuerRules.newBuilder().setEditWindowMs(0).setRetractWindowMs(0));

        assertThat(codes(
                        ChatCommands.edit("ann", "room", 1, "edited"),
                        OutboxCommands.retract("ann", "room", 1),
                        ChatCommands.edit("api", "room", 4, "edited"),
                        OutboxCommands.retract("api", "room", 1),
                        OutboxCommands.command(OutboxCommands.withdrawal("ann", "room", 2)
                                .clearCaller()
                                .setOperator("olive")
                                .setRetract(true)),
                        OutboxCommands.eraseSelf("ann")))
                .containsExactly("EDIT_WINDOW_CLOSED", "RETRACT_WINDOW_CLOSED", "ok", "ok", "ok", "ok");
        scenario.drain();
        assertThat(scenario.history("bob", "room"))
                .containsExactly("(retracted)", "(retracted)", "(retracted)", "edited");
    }

    @Test
    void aListOfReactionsRefusesOtherKeysButLetsAUserRemoveOne() {
        scenario.one(ChatCommands.react("bob", "room", 1, "old"));
        set(IssuerRules.newBuilder().addReactions("yes"));

        assertThat(codes(
                        ChatCommands.react("bob", "room", 1, "yes"),
                        ChatCommands.react("bob", "room", 1, "no"),
                        ChatCommands.unreact("bob", "room", 1, "old"),
                        ChatCommands.react("api", "room", 1, "no")))
                .containsExactly("ok", "REACTION_NOT_LISTED", "ok", "ok");
    }
}
