package io.peerlink.statemachine;

import static io.peerlink.statemachine.RoomCommands.post;
import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.statemachine.TimelineView.Filter;
import java.util.Collections;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests which erasures a reader can follow as changes, without reloading the history. */
@ExtendWith(ScenarioExtension.class)
final class ListedErasureTest {
    private final Scenario scenario;

    ListedErasureTest(Scenario scenario) {
        this.scenario = scenario.peers("alice", "bob");
    }

    /** bob writes in several entries, so that his erasure takes several steps. */
    private TimelineView.Revision room(String name, int entries) {
        scenario.execute("alice", Commands.createGroup(name));
        scenario.execute("bob", Commands.joinGroup(name));
        for (int entry = 0; entry < entries; entry++) {
            scenario.execute(
                    "bob", Commands.joined(Collections.nCopies(5, post(name))).orElseThrow());
        }
        return RoomCommands.page(scenario, "alice", name, Filter.ALL).revision().orElseThrow();
    }

    @Test
    void upTo1000RetractionsInEachRoomAreOrdinaryChanges() {
        TimelineView.Revision large = room("large", 201);
        TimelineView.Revision small = room("small", 200);

        scenario.one(OutboxCommands.eraseSelf("bob"));
        scenario.drain();

        assertThat(scenario.view().timelines().changes("alice", "large", large, 1_000))
                .isEmpty();
        assertThat(scenario.view()
                        .timelines()
                        .changes("alice", "small", small, 1_000)
                        .orElseThrow()
                        .messages())
                .hasSize(1_000)
                .allMatch(message -> message.content().retracted());
    }
}
