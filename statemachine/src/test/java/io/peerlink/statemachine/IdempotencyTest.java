package io.peerlink.statemachine;

import static io.peerlink.statemachine.Scenario.refused;
import static io.peerlink.statemachine.TokenCommands.byKey;
import static io.peerlink.statemachine.TokenCommands.submitOnce;
import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.log.v1.Command;
import io.peerlink.statemachine.Outcome.RequestResult;
import io.peerlink.statemachine.store.ColumnFamily;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests sends with an idempotency key. */
@ExtendWith(ScenarioExtension.class)
final class IdempotencyTest {
    private final Scenario scenario;

    IdempotencyTest(Scenario scenario) {
        this.scenario = scenario.peers("alice", "bob");
    }

    private static Outcome repeatOf(Outcome first) {
        RequestResult.Sent sent = (RequestResult.Sent) result(first);
        return new Outcome.Executed(new RequestResult.Sent(
                sent.conversation(), sent.firstMessageSequence(), sent.sentAtMs(), sent.recipients(), true));
    }

    @Test
    void aRepeatGetsTheFirstResultInTheSameEntryAndLater() {
        var outcomes = scenario.apply(send("alice", "bob", 1, "hello"), send("alice", "bob", 1, "hello"))
                .outcomes();

        assertThat(result(outcomes.get(0))).isInstanceOf(RequestResult.Sent.class);
        assertThat(outcomes.get(1)).isEqualTo(repeatOf(outcomes.get(0)));
        assertThat(scenario.one(send("alice", "bob", 1, "hello"))).isEqualTo(repeatOf(outcomes.get(0)));
        assertThat(scenario.bodies("bob")).containsExactly("hello");
    }

    @Test
    void theSameKeyWithOtherContentIsRefused() {
        scenario.one(send("alice", "bob", 1, "hello"));

        assertThat(result(scenario.one(send("alice", "bob", 1, "other"))))
                .isEqualTo(refused(Rejection.IDEMPOTENCY_CONFLICT));
        assertThat(scenario.bodies("bob")).containsExactly("hello");
    }

    @Test
    void keysAreSeparateForEachSenderAndRecipient() {
        scenario.apply(
                send("alice", "bob", 1, "a"),
                send("bob", "bob", 1, "b"),
                send("alice", "alice", 1, "c"),
                send("alice", "bob", 2, "d"));

        assertThat(scenario.bodies("bob")).containsExactly("a", "b", "d");
        assertThat(scenario.bodies("alice")).containsExactly("c");
    }

    @Test
    void onlyAcceptedSendsAreRecordedUnderTheirKey() {
        assertThat(result(scenario.one(send("alice", "carol", 1, "hello")))).isEqualTo(refused(Rejection.UNKNOWN_NAME));
        scenario.peers("carol");
        Outcome accepted = scenario.one(send("alice", "carol", 1, "hello"));

        assertThat(result(accepted)).isInstanceOf(RequestResult.Sent.class);
        assertThat(scenario.one(
                        submitOnce(byKey("alice"), "carol", 1, "hello", Commands.refused(Rejection.STORAGE_LOW, 0))))
                .isEqualTo(repeatOf(accepted));
    }

    @Test
    void keysAreDeletedAfter24Hours() {
        scenario.apply(send("alice", "bob", 1, "a"), send("alice", "bob", 2, "b"));

        scenario.tickAfter(Duration.ofHours(24).toMillis() - 10);
        assertThat(scenario.rows()).containsEntry(ColumnFamily.IDEMPOTENCY_KEYS, 2);
        scenario.tickAfter(10);
        assertThat(scenario.rows()).containsEntry(ColumnFamily.IDEMPOTENCY_KEYS, 0);
    }

    private static Command send(String from, String to, long key, String body) {
        return submitOnce(byKey(from), to, key, body, Commands.send(to, body, 60_000));
    }

    private static RequestResult result(Outcome outcome) {
        return ((Outcome.Executed) outcome).result();
    }
}
