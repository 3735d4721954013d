package io.peerlink.statemachine;

import static io.peerlink.statemachine.Commands.requests;
import static io.peerlink.statemachine.Commands.send;
import static io.peerlink.statemachine.Scenario.TTL_MS;
import static io.peerlink.statemachine.Scenario.refused;
import static io.peerlink.statemachine.Scenario.results;
import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.log.v1.Batch;
import io.peerlink.log.v1.Request;
import io.peerlink.statemachine.Outcome.RequestResult;
import io.peerlink.statemachine.engine.StateMachine;
import io.peerlink.statemachine.snapshot.Checkpoint;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests late retries, and extreme sequence numbers and timestamps. */
@ExtendWith(ScenarioExtension.class)
final class RepeatTest {
    private static final int OTHERS = 1_025;

    @TempDir
    Path directory;

    private final Scenario scenario;

    RepeatTest(Scenario scenario) {
        this.scenario = scenario.peers("alice", "bob");
    }

    @Test
    void retryGetsTheFirstOutcomeAfterManyOtherRequests() {
        Request first = send("bob", "first", TTL_MS);
        RequestResult outcome = scenario.executeOne("alice", first);
        for (int i = 0; i < OTHERS; i++) {
            scenario.execute("alice", send(i % 2 == 0 ? "bob" : "nobody", "other", TTL_MS));
        }

        assertThat(again(first)).isEqualTo(outcome);
        assertThat(Collections.frequency(scenario.bodies("bob"), "first")).isOne();
    }

    @Test
    void retryGetsTheFirstOutcomeAfterTheSenderLeftTheGroup() {
        scenario.execute("bob", Commands.createGroup("team"));
        scenario.execute("alice", Commands.joinGroup("team"));
        Request toTeam = send("team", "before I left", TTL_MS);
        RequestResult outcome = scenario.executeOne("alice", toTeam);
        scenario.execute("alice", Commands.leaveGroup("team"));

        assertThat(results(scenario.one(requests("alice", 1, 2, 0, List.of(toTeam)))))
                .containsExactly(outcome);
        assertThat(scenario.bodies("bob")).containsExactly("before I left");
    }

    @Test
    void retryGetsTheFirstOutcomeAfterACheckpointRestore() {
        Request first = send("bob", "once", TTL_MS);
        RequestResult outcome = scenario.executeOne("alice", first);
        LogPosition position = scenario.view().applied();
        Checkpoint checkpoint = scenario.machine.checkpoint(directory.resolve("checkpoints"), position);

        try (StateMachine restored = StateMachine.open(directory.resolve("restored"), checkpoint)) {
            ApplyResult result = restored.apply(
                    new LogPosition(position.term() + 1, position.index() + 1),
                    Batch.newBuilder()
                            .setFormat(Formats.BASELINE)
                            .addCommands(requests("alice", 1, 1, 0, List.of(first)))
                            .build());

            assertThat(results(result.outcomes().get(0))).containsExactly(outcome);
            assertThat(restored.view().inboxState("bob").orElseThrow().head()).isOne();
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {2, Integer.MAX_VALUE, Long.MAX_VALUE, Long.MIN_VALUE, -1})
    void rejectsAnySequenceAfterAGap(long sequence) {
        assertThat(results(scenario.one(requests("alice", 1, sequence, 0, List.of(send("bob", "x", TTL_MS))))))
                .containsExactly(refused(Rejection.SEQUENCE_GAP));
        assertThat(scenario.bodies("bob")).isEmpty();
    }

    @Test
    void sequencesWrapAroundAtTheUnsignedMaximum() {
        Request request = send("bob", "x", TTL_MS);

        List<RequestResult> results =
                results(scenario.one(requests("alice", 1, -1, 0, List.of(request, request, request))));

        assertThat(results)
                .startsWith(refused(Rejection.SEQUENCE_GAP), refused(Rejection.SEQUENCE_FORGOTTEN))
                .endsWith(new RequestResult.Sent("alice~bob", 1, scenario.timeMs, 1));
    }

    @Test
    void rejectsAnotherPeersIncarnation() {
        scenario.one(Commands.open("bob", Commands.key("bob"), 0));

        assertThat(scenario.one(requests("alice", 2, 1, 0, List.of(send("bob", "x", TTL_MS)))))
                .isEqualTo(new Outcome.Refused(Rejection.UNKNOWN_INCARNATION));
        assertThat(scenario.one(Commands.open("alice", Commands.key("alice"), 2)))
                .isEqualTo(new Outcome.Refused(Rejection.UNKNOWN_INCARNATION));
    }

    /** The cluster clock follows any leader clock forwards, even an implausible one, but never backwards. */
    @ParameterizedTest
    @ValueSource(longs = {Long.MIN_VALUE, -1, 0, 1L << 31, (1L << 31) * 1_000, Long.MAX_VALUE / 4})
    void timestampsNeverGoBackwards(long timeMs) {
        long before = scenario.timeMs;
        scenario.timeMs = timeMs - 1;

        assertThat(scenario.executeOne("alice", send("bob", "x", TTL_MS)))
                .isEqualTo(new RequestResult.Sent("alice~bob", 1, Math.max(before, timeMs), 1));
        scenario.timeMs = before;
        scenario.tick();

        assertThat(scenario.bodies("bob")).containsExactly("x");
    }

    private RequestResult again(Request request) {
        return results(scenario.one(requests("alice", 1, 1, 0, List.of(request))))
                .get(0);
    }
}
