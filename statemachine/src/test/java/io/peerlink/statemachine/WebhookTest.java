package io.peerlink.statemachine;

import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.log.v1.Command;
import io.peerlink.log.v1.GrantBackEnd;
import io.peerlink.log.v1.WebhookCommand;
import io.peerlink.log.v1.WebhookProgress;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests the replicated state of webhooks, and the choice of notifications. */
@ExtendWith(ScenarioExtension.class)
final class WebhookTest {
    private static final long TTL_MS = 1_000_000;
    private static final long AFTER_MS = 30_000;

    private final Scenario scenario;

    WebhookTest(Scenario scenario) {
        this.scenario = scenario.peers("alice", "carol").users("app", "bob");
    }

    private Outcome set(String issuer, long afterMs) {
        return set(issuer, afterMs, false);
    }

    private Outcome set(String issuer, long afterMs, boolean untilRead) {
        return scenario.one(Command.newBuilder()
                .setWebhookCommand(WebhookCommand.newBuilder()
                        .setCaller(TokenCommands.byKey("bob"))
                        .setIssuer(issuer)
                        .setSet(WebhookCommand.Set.newBuilder()
                                .setUrl("https://hooks.invalid")
                                .setNotifyAfterMs(afterMs)
                                .setUntilRead(untilRead)))
                .build());
    }

    private void grant(String issuer) {
        scenario.one(Command.newBuilder()
                .setGrantBackEnd(GrantBackEnd.newBuilder().setPeer("bob").setIssuer(issuer))
                .build());
    }

    private WebhookView.Webhook webhook() {
        return scenario.view().webhooks().webhook("bob").orElseThrow();
    }

    private Outcome progress(WebhookView.Webhook webhook, WebhookProgress.Builder progress) {
        return scenario.one(Command.newBuilder()
                .setWebhookProgress(progress.setOwner(webhook.owner()).setGeneration(webhook.generation()))
                .build());
    }

    private void send(String from) {
        scenario.execute(from, Commands.send("bob", "text", TTL_MS));
    }

    /** Takes the steps that are due, and returns their reports. */
    private List<String> reports() {
        List<String> reports = new ArrayList<>();
        while (scenario.view().webhooks().nextNotification(webhook(), "bob", scenario.timeMs)
                instanceof WebhookView.NotifyStep.Report report) {
            report.messages()
                    .ifPresent(messages -> reports.add(messages.conversation() + " " + messages.firstSequence() + "-"
                            + messages.lastSequence() + " " + messages.count()));
            progress(
                    webhook(),
                    WebhookProgress.newBuilder()
                            .setNotified(WebhookProgress.Notified.newBuilder()
                                    .setPeer("bob")
                                    .setPosition(report.position())));
        }
        return reports;
    }

    @Test
    void nothingThatFallsDueDuringASuspensionIsReported() {
        set("", AFTER_MS);
        scenario.apply(BackEndCommands.grant("carol", "app"), BackEndCommands.suspend("carol", "app", "bob", true));
        send("alice");
        scenario.timeMs += AFTER_MS;
        assertThat(reports()).isEmpty();

        scenario.one(BackEndCommands.suspend("carol", "app", "bob", false));
        send("alice");
        scenario.timeMs += AFTER_MS;
        assertThat(reports()).containsExactly("alice~bob 2-2 1");
    }

    @Test
    void aBurstIsReportedOnceAndNoConversationEarly() {
        set("", AFTER_MS);
        send("alice");
        scenario.timeMs += AFTER_MS / 2;
        send("carol");
        send("alice");
        assertThat(reports()).isEmpty();

        scenario.timeMs += AFTER_MS / 2;
        assertThat(reports()).containsExactly("alice~bob 1-2 2");

        scenario.restart();
        scenario.timeMs += AFTER_MS;
        assertThat(reports()).containsExactly("bob~carol 1-1 1");
        assertThat(scenario.bodies("bob")).hasSize(3);
    }

    @Test
    void confirmedCancelledAndOlderMessagesAreNotReported() {
        for (int i = 0; i < 250; i++) {
            send("carol");
        }
        set("", AFTER_MS);
        send("alice");
        send("alice");
        scenario.one(OutboxCommands.cancel("alice", "alice~bob", 1));
        scenario.timeMs += AFTER_MS;
        assertThat(reports()).containsExactly("alice~bob 2-2 1");

        send("alice");
        scenario.confirmAll("bob");
        scenario.timeMs += AFTER_MS;
        assertThat(reports()).isEmpty();
    }

    @Test
    void aLockRemovesTheWebhooksAndVoidsTheirPostsInFlight() {
        grant("shop");
        set("shop", AFTER_MS);
        set("", 0);
        WebhookView.Webhook stolen = webhook();
        send("alice");

        scenario.one(Commands.lock("bob", "code", TTL_MS));

        assertThat(scenario.view().webhooks().all()).isEmpty();
        assertThat(progress(stolen, WebhookProgress.newBuilder().setConfirm(1)))
                .isEqualTo(new Outcome.Refused(Rejection.UNKNOWN_WEBHOOK));
        assertThat(scenario.bodies("bob")).hasSize(1);
    }

    @Test
    void anIssuersWebhookNeedsTheGrantAndEndsWithIt() {
        grant("shop");
        assertThat(set("bank", AFTER_MS)).isEqualTo(new Outcome.Refused(Rejection.NOT_A_BACK_END));
        set("shop", AFTER_MS);
        grant("shop");
        assertThat(scenario.view().webhooks().all())
                .map(WebhookView.Webhook::owner)
                .containsExactly("issuer:shop");

        grant("");

        assertThat(scenario.view().webhooks().all()).isEmpty();
    }

    @Test
    void aLateResponseFromTheFormerUrlDoesNotPauseTheWebhook() {
        set("", 0);
        progress(webhook(), WebhookProgress.newBuilder().setPause("https://former.invalid"));
        assertThat(webhook().paused()).isFalse();
        progress(webhook(), WebhookProgress.newBuilder().setPause(webhook().url()));
        assertThat(webhook().paused()).isTrue();
    }

    @Test
    void aWebhookThatWaitsForReadReportsConfirmedMessages() {
        send("alice");
        scenario.confirmAll("bob");
        set("", AFTER_MS, true);
        Stream.of("alice", "alice", "alice", "carol").forEach(this::send);
        scenario.confirmAll("bob");
        scenario.execute("bob", Commands.markRead("alice~bob", 2), Commands.markRead("bob~carol", 1));
        scenario.one(OutboxCommands.retract("alice", "alice~bob", 4));
        assertThat(reports()).isEmpty();
        scenario.timeMs += AFTER_MS;
        assertThat(reports()).containsExactly("alice~bob 3-3 1");
        scenario.apply(ChatCommands.edit("alice", "bob", 3, "edited"), ChatCommands.react("alice", "bob", 3, "x"));
        scenario.timeMs += AFTER_MS;
        assertThat(reports()).isEmpty();
    }

    @Test
    void aMuteDropsItsPostsAndLeavesTheMessagesPending() {
        set("", AFTER_MS);
        send("alice");
        send("carol");
        scenario.one(ChatCommands.mute("bob", "alice", scenario.timeMs + 2 * AFTER_MS));
        scenario.timeMs += AFTER_MS;
        assertThat(reports()).containsExactly("bob~carol 1-1 1");
        scenario.timeMs += AFTER_MS;
        send("alice");
        scenario.timeMs += AFTER_MS;
        assertThat(reports()).containsExactly("alice~bob 2-2 1");
        assertThat(scenario.bodies("bob")).hasSize(3);
    }
}
