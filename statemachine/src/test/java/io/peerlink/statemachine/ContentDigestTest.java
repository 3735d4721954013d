package io.peerlink.statemachine;

import static io.peerlink.statemachine.Commands.createPrivateGroup;
import static io.peerlink.statemachine.Commands.key;
import static io.peerlink.statemachine.Commands.open;
import static io.peerlink.statemachine.Commands.register;
import static io.peerlink.statemachine.Commands.send;
import static io.peerlink.statemachine.Scenario.TTL_MS;
import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.statemachine.Outcome.RequestResult;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests which changes affect the content digest, and which affect only the full digest. */
@ExtendWith(ScenarioExtension.class)
final class ContentDigestTest {
    private final Scenario scenario;
    private StateDigest before;

    ContentDigestTest(Scenario scenario) {
        this.scenario = scenario.peers("alice", "bob", "mallory");
    }

    @BeforeEach
    void setUp() {
        scenario.execute("alice", createPrivateGroup("closed"));
        before = scenario.view().digest();
    }

    private void assertOnlyBookkeepingChanged() {
        StateDigest after = scenario.view().digest();
        assertThat(after.content()).isEqualTo(before.content());
        assertThat(after.all()).isNotEqualTo(before.all());
    }

    @Test
    void rejectionDoesNotChangeTheContentDigest() {
        // Advance the clock far enough for the request to update the session's last-use time.
        scenario.timeMs += 60_000;
        assertThat(scenario.executeOne("mallory", send("closed", "let me in", TTL_MS)))
                .isInstanceOf(RequestResult.Refused.class);
        assertThat(scenario.one(register("alice", key("mallory")))).isInstanceOf(Outcome.Refused.class);
        assertOnlyBookkeepingChanged();
    }

    @Test
    void sessionsAndTicksDoNotChangeTheContentDigest() {
        scenario.apply(open("bob", key("bob"), 0));
        scenario.tick();
        assertOnlyBookkeepingChanged();
    }

    @Test
    void sendsAndConfirmationsChangeTheContentDigest() {
        scenario.execute("alice", send("bob", "hello", TTL_MS));
        StateDigest sent = scenario.view().digest();
        assertThat(sent.content()).isNotEqualTo(before.content());
        scenario.confirmAll("bob");
        assertThat(scenario.view().digest().content()).isNotEqualTo(sent.content());
    }
}
