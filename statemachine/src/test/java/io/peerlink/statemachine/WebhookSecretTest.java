package io.peerlink.statemachine;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.peerlink.log.v1.Caller;
import io.peerlink.log.v1.Command;
import io.peerlink.log.v1.WebhookCommand;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Tests which secrets sign a webhook's posts, and who may know them. alice has set her webhook with the secret "first". */
@ExtendWith(ScenarioExtension.class)
final class WebhookSecretTest {
    private static final long HOUR_MS = Duration.ofHours(1).toMillis();
    private static final Caller ALICE = TokenCommands.byKey("alice");

    private final Scenario scenario;

    WebhookSecretTest(Scenario scenario) {
        this.scenario = scenario.peers("alice", "other");
        scenario.one(build(set("first")));
    }

    private static WebhookCommand.Builder set(String secret) {
        WebhookCommand.Builder command = OutboxCommands.setWebhook(ALICE).getWebhookCommand().toBuilder();
        command.getSetBuilder().setSecret(ByteString.copyFromUtf8(secret));
        return command;
    }

    private static WebhookCommand.Builder rotate(String secret) {
        return WebhookCommand.newBuilder().setCaller(ALICE).setRotate(ByteString.copyFromUtf8(secret));
    }

    private static Command build(WebhookCommand.Builder command) {
        return Command.newBuilder().setWebhookCommand(command).build();
    }

    private static List<String> secrets(Scenario scenario) {
        return scenario.view().webhooks().webhook("alice").orElseThrow().secretsAt(scenario.timeMs).stream()
                .map(ByteString::toStringUtf8)
                .toList();
    }

    private boolean isPaused(String owner) {
        return scenario.view().webhooks().webhook(owner).orElseThrow().paused();
    }

    @Test
    void eachReplacedSecretSignsForItsOwn24Hours() {
        scenario.one(build(rotate("lost")));
        scenario.timeMs += HOUR_MS;
        scenario.apply(build(set("lost too")), build(rotate("received")));

        assertThat(secrets(scenario)).containsExactly("received", "lost too", "lost", "first");
        scenario.timeMs += 23 * HOUR_MS;
        assertThat(secrets(scenario)).containsExactly("received", "lost too", "lost");
        scenario.timeMs += HOUR_MS;
        assertThat(secrets(scenario)).containsExactly("received");
    }

    @Test
    void theOldestSecretOutlastsAnyNumberOfRepeats() {
        IntStream.rangeClosed(1, 30).forEach(i -> scenario.one(build(rotate("repeat " + i))));

        assertThat(secrets(scenario))
                .hasSize(11)
                .startsWith("repeat 30", "repeat 29")
                .endsWith("first");
    }

    @Test
    void aSecretThatWasReplacedBeforeTheUpgradeStillSigns(@TempDir Path directory) {
        try (Scenario old = new Scenario(directory)) {
            old.format = Formats.VERSION_0_5;
            old.peers("alice").apply(build(set("first")), build(rotate("second")), build(rotate("third")));
            assertThat(secrets(old)).containsExactly("third", "second");

            old.format = Formats.NEWEST;
            old.one(build(rotate("fourth")));

            assertThat(secrets(old)).containsExactly("fourth", "third", "second");
        }
    }

    @Test
    void aRepeatWithAKeyGetsTheSameSecretAndCannotUndoALaterRotation() {
        ByteString key = Commands.hash("key");
        scenario.apply(build(rotate("keyed").setIdempotencyKey(key)), build(rotate("later")));

        assertThat(scenario.one(build(rotate("unused").setIdempotencyKey(key))))
                .isEqualTo(new Outcome.SecretSet(ByteString.copyFromUtf8("keyed")));
        assertThat(secrets(scenario)).containsExactly("later", "keyed", "first");

        scenario.timeMs += 24 * HOUR_MS;
        assertThat(scenario.one(build(rotate("next day").setIdempotencyKey(key))))
                .isEqualTo(new Outcome.SecretSet(ByteString.copyFromUtf8("next day")));
    }

    @Test
    void aLeakPausesTheWebhookWhoseSecretADescendantObtained() {
        scenario.apply(
                TokenCommands.createToken(ALICE, "leaked", 7, 0),
                TokenCommands.createToken(TokenCommands.byToken("alice", "leaked"), "child", 7, 0),
                build(rotate("stolen").setCaller(TokenCommands.byToken("alice", "child"))));

        scenario.one(TokenCommands.revokeByOperator("alice", "leaked"));

        assertThat(isPaused("alice")).isTrue();
    }

    @Test
    void aLeakSparesTheWebhookWhoseSecretWasReplacedSince() {
        scenario.apply(
                TokenCommands.createToken(ALICE, "leaked", 7, 0),
                build(rotate("stolen").setCaller(TokenCommands.byToken("alice", "leaked"))),
                build(rotate("clean")));

        scenario.one(TokenCommands.revokeByOperator("alice", "leaked"));

        assertThat(isPaused("alice")).isFalse();
    }

    @Test
    void lockingABackEndPausesTheIssuersWebhookWhoseSecretItObtained() {
        scenario.apply(
                BackEndCommands.grant("alice", "shop"),
                BackEndCommands.grant("other", "shop"),
                build(set("first").setIssuer("shop")),
                build(rotate("stolen").setIssuer("shop").setCaller(TokenCommands.byKey("other"))));

        scenario.one(Commands.lock("other", "code", HOUR_MS));

        assertThat(isPaused(WebhookView.owner("alice", "shop"))).isTrue();
    }
}
