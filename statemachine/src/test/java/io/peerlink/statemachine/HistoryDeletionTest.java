package io.peerlink.statemachine;

import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.log.v1.Command;
import io.peerlink.log.v1.Request;
import io.peerlink.statemachine.Outcome.RequestResult;
import io.peerlink.statemachine.store.ColumnFamily;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** ann and bob are in the managed group "order". bob has confirmed the first message, and the second is pending. */
@ExtendWith(ScenarioExtension.class)
final class HistoryDeletionTest {
    private static final long YEAR_MS = 365L * 86_400_000;

    private final Scenario scenario;

    HistoryDeletionTest(Scenario scenario) {
        this.scenario = scenario.users("shop", "ann", "bob").peers("api");
        scenario.apply(
                BackEndCommands.grant("api", "shop"),
                BackEndCommands.putGroup("api", "shop", "order", "ann", "bob"),
                scenario.next("ann", Commands.send("order", "secret, delivered", YEAR_MS)),
                ChatCommands.react("bob", "order", 1, "secret reaction"));
        scenario.confirmAll("bob");
        scenario.execute("ann", Commands.send("order", "secret, pending", YEAR_MS));
    }

    private void trimShortRetentions() {
        MessageRetention retention = new MessageRetention(YEAR_MS, YEAR_MS, YEAR_MS);
        for (int pass = 0; pass < 2; pass++) {
            scenario.timeMs += 10_000;
            scenario.drain();
            scenario.pass(from -> scenario.view().trims().shortHistory(from, retention, scenario.timeMs, 500));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theHistoryIsHiddenAtOnceAndThenLeavesTheTables(boolean deletedBefore) {
        if (deletedBefore) {
            scenario.execute("api", Commands.delete("order"));
            assertThat(scenario.history("api", "order")).hasSize(2);
        }

        assertThat(scenario.execute("api", Commands.deleteWithHistory("order"), Commands.deleteWithHistory("order")))
                .hasOnlyElementsOfType(RequestResult.Done.class);

        for (String reader : List.of("api", "ann", "bob")) {
            assertThat(scenario.history(reader, "order")).isEmpty();
        }
        scenario.drain();
        assertThat(scenario.bodies("bob")).isEmpty();
        assertThat(scenario.receipts("ann")).containsExactly("DELIVERED bob order 1..1", "CANCELLED bob order 2..2");
        trimShortRetentions();
        assertThat(scenario.tablesWith("secret")).isEmpty();
        assertThat(scenario.rows()).containsEntry(ColumnFamily.SHORT_RETENTIONS, 0);
    }

    @Test
    void aLongHistoryIsCancelledInStepsThatSurviveARestart() {
        for (int entry = 0; entry < 120; entry++) {
            scenario.apply(IntStream.range(0, entry == 0 ? 1_200 : 2)
                    .mapToObj(i -> scenario.next(i % 2 == 0 ? "ann" : "api", Commands.send("order", "secret", YEAR_MS)))
                    .toArray(Command[]::new));
        }
        scenario.execute("api", Commands.deleteWithHistory("order"));

        scenario.one(Commands.tick(YEAR_MS, YEAR_MS, 300));
        assertThat(scenario.state("api", "order", 1_440, "bob")).isEqualTo(StateView.RecipientState.SENT);
        scenario.restart();
        scenario.drain();

        assertThat(scenario.state("api", "order", 1_440, "bob")).isEqualTo(StateView.RecipientState.CANCELLED);
        trimShortRetentions();
        assertThat(scenario.tablesWith("secret")).isEmpty();
    }

    @Test
    void onlyAnOwnerDeletesAHistoryAndOnlyTheBackEndDoesSoLater() {
        Request request = Commands.deleteWithHistory("order");
        assertThat(scenario.executeOne("ann", request)).isEqualTo(Scenario.refused(Rejection.ROLE_TOO_LOW));
        scenario.execute("api", Commands.delete("order"), QueueCommands.create("jobs", 1, 1, 0));

        assertThat(scenario.executeOne("ann", request)).isEqualTo(Scenario.refused(Rejection.UNKNOWN_NAME));
        assertThat(scenario.executeOne("api", Commands.deleteWithHistory("jobs")))
                .isEqualTo(Scenario.refused(Rejection.NOT_A_GROUP));
        assertThat(scenario.history("api", "order")).hasSize(2);
    }
}
