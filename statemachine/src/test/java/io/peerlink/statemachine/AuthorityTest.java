package io.peerlink.statemachine;

import static io.peerlink.statemachine.Commands.send;
import static io.peerlink.statemachine.OutboxCommands.byOperator;
import static io.peerlink.statemachine.OutboxCommands.delayed;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.peerlink.log.v1.Admission;
import io.peerlink.log.v1.Caller;
import io.peerlink.log.v1.ChangeGroup;
import io.peerlink.log.v1.Command;
import io.peerlink.log.v1.JoinGroup;
import io.peerlink.log.v1.OperatorCommand;
import io.peerlink.log.v1.WebhookProgress;
import io.peerlink.statemachine.store.ColumnFamily;
import java.util.Collections;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the end of the authority behind schedules, webhooks and roles, beyond the single cases of {@link InteractionTest}. */
@ExtendWith(ScenarioExtension.class)
final class AuthorityTest {
    private static final long TTL_MS = 1_000_000;

    private final Scenario scenario;

    AuthorityTest(Scenario scenario) {
        this.scenario = scenario;
    }

    private Caller token(String name) {
        scenario.one(TokenCommands.createToken(TokenCommands.byKey("alice"), name, 7, 0));
        return TokenCommands.byToken("alice", name);
    }

    private void schedule(Caller caller, String to, String body, int count) {
        scenario.apply(Collections.nCopies(count, TokenCommands.submit(caller, delayed(send(to, body, TTL_MS), 1_000)))
                .toArray(Command[]::new));
    }

    private void releaseAll() {
        scenario.timeMs += 1_000;
        scenario.drain();
    }

    private WebhookView.Webhook webhook() {
        return scenario.view().webhooks().webhook("alice").orElseThrow();
    }

    private Outcome progress(WebhookProgress.Builder progress, long generation) {
        return scenario.one(Command.newBuilder()
                .setWebhookProgress(progress.setOwner("alice").setGeneration(generation))
                .build());
    }

    private long scheduledJobs() {
        return scenario.view().queues().summary("jobs").orElseThrow().scheduled();
    }

    private Outcome appoint(String group, String peer) {
        return scenario.one(byOperator(OperatorCommand.newBuilder()
                .setAppointOwner(OperatorCommand.AppointOwner.newBuilder()
                        .setPeer(peer)
                        .setJoin(JoinGroup.newBuilder().setGroup(group)))));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aLargeRevocationFailsOnlyThatTokensSchedulesInSteps(boolean dueMeanwhile) {
        scenario.peers("alice", "bob");
        schedule(token("leaked"), "bob", "forged", 400);
        schedule(token("other"), "bob", "kept", 1);

        scenario.one(TokenCommands.revokeByOperator("alice", "leaked"));
        assertThat(scenario.notices("alice")).hasSizeBetween(1, 150);
        scenario.timeMs += dueMeanwhile ? 1_000 : 0;
        scenario.drain();

        assertThat(scenario.view()
                        .schedules()
                        .failedSchedules("alice", "", ByteString.EMPTY, 1_000)
                        .schedules())
                .hasSize(400);
        releaseAll();
        assertThat(scenario.bodies("bob")).containsExactly("kept");
        assertThat(scenario.rows()).containsEntry(ColumnFamily.REVOCATIONS, 0);
    }

    @Test
    void aLockSparesTheSchedulesOfTheRecoveredName() {
        scenario.peers("alice", "bob");
        schedule(TokenCommands.byKey("alice"), "bob", "forged", 400);

        scenario.apply(
                Commands.lock("alice", "lost", TTL_MS),
                Commands.lock("alice", "code", TTL_MS),
                TokenCommands.register("alice", "new", Admission.ADMISSION_OPEN, Commands.hash("code")));
        schedule(TokenCommands.byToken("alice", "new"), "bob", "kept", 1);
        releaseAll();

        assertThat(scenario.bodies("bob")).containsExactly("kept");
    }

    @Test
    void aRevokedWebhookConfirmsNothingAndResumesOnlyWhenItIsSetAgain() {
        scenario.peers("alice", "bob").execute("bob", send("alice", "private", TTL_MS));
        scenario.one(OutboxCommands.setWebhook(token("leaked")));
        long inFlight = webhook().generation();
        token("other");
        scenario.one(TokenCommands.revokeByOperator("alice", "other"));
        assertThat(webhook().paused()).isFalse();

        scenario.one(TokenCommands.revokeByOperator("alice", "leaked"));

        assertThat(progress(WebhookProgress.newBuilder().setConfirm(1), inFlight))
                .isInstanceOf(Outcome.Refused.class);
        progress(
                WebhookProgress.newBuilder().setResume(webhook().url()),
                webhook().generation());
        assertThat(webhook().paused()).isTrue();
        scenario.one(OutboxCommands.setWebhook(TokenCommands.byKey("alice")));
        assertThat(webhook().paused()).isFalse();
    }

    @Test
    void anyRevocationPausesAWebhookWhoseTokenWasNotRecorded() {
        scenario.format = Formats.APPLICATIONS;
        scenario.peers("alice");
        scenario.one(OutboxCommands.setWebhook(token("leaked")));

        scenario.format = Formats.NEWEST;
        scenario.one(TokenCommands.revokeByOperator("alice", "leaked"));

        assertThat(webhook().paused()).isTrue();
    }

    @Test
    void theRaiseCountsOldScheduledJobsAndAPurgeSparesLaterOnes() {
        scenario.format = Formats.APPLICATIONS;
        scenario.peers("alice").execute("alice", QueueCommands.create("jobs", 1, 1, 1));
        schedule(TokenCommands.byKey("alice"), "jobs", "old", 401);
        scenario.format = Formats.NEWEST;
        scenario.one(OutboxCommands.cancelSchedule("alice", "", 401));
        scenario.drain();
        assertThat(scheduledJobs()).isEqualTo(400);

        Outcome.JobsPurged first = (Outcome.JobsPurged) scenario.one(QueueCommands.purgeScheduled("alice", "jobs", 0));
        schedule(TokenCommands.byKey("alice"), "jobs", "new", 1);

        assertThat(first.count()).isLessThan(400);
        assertThat(scenario.one(QueueCommands.purgeScheduled("alice", "jobs", first.continueUpTo())))
                .isEqualTo(new Outcome.JobsPurged(400 - first.count(), 0));
        assertThat(scheduledJobs()).isOne();
    }

    @ParameterizedTest
    @ValueSource(ints = {Formats.APPLICATIONS, Formats.NEWEST})
    void aQueueUnderAFreedNameInheritsNoSchedulesOrInvitations(int format) {
        scenario.format = format;
        scenario.peers("alice", "bob", "carol")
                .execute("alice", QueueCommands.create("jobs", 1, 1, 1), Commands.invite("jobs", "bob"));
        schedule(TokenCommands.byKey("alice"), "jobs", "old", 1);
        scenario.apply(
                scenario.next("alice", Commands.delete("jobs")),
                Commands.freeName("jobs"),
                scenario.next("alice", QueueCommands.create("jobs", 1, 1, 1)),
                scenario.next("bob", Commands.setBlocked("alice", true)));

        scenario.format = Formats.NEWEST;
        assertThat(scenario.executeOne(
                        "alice",
                        Commands.changeGroup(Commands.change("jobs", "carol")
                                .setInvite(ChangeGroup.Invite.newBuilder().setInvitedMax(1)))))
                .isInstanceOf(Outcome.RequestResult.Done.class);
        assertThat(scheduledJobs()).isZero();
        releaseAll();
        assertThat(scenario.history("alice", "jobs")).isEmpty();
    }

    @Test
    void aRepeatedKeyReportsTheCancellationAfterTheHistoryRetention() {
        Command keyed = TokenCommands.submitOnce(
                TokenCommands.byKey("alice"), "alice", 1, "x", delayed(send("alice", "x", TTL_MS), 1_000));
        scenario.peers("alice").apply(keyed, OutboxCommands.cancelSchedule("alice", "", 1));

        scenario.tickAfter(2 * Scenario.RETENTION_MS);

        assertThat(((Outcome.Executed) scenario.one(keyed)).result())
                .hasFieldOrPropertyWithValue("state", ScheduleView.State.CANCELLED);
    }

    @Test
    void aReaderInheritsNoGroupButAnOperatorCanAppointAnOwner() {
        scenario.peers("alice", "bob", "carol", "dave")
                .apply(
                        scenario.next("alice", Commands.createGroup("news"), Commands.announcements("news")),
                        scenario.next("bob", Commands.joinGroup("news")),
                        OutboxCommands.eraseSelf("alice"));
        scenario.drain();

        assertThat(appoint("news", "alice")).isEqualTo(new Outcome.Refused(Rejection.UNKNOWN_NAME));
        assertThat(appoint("news", "carol")).isEqualTo(new Outcome.Done());
        assertThat(appoint("news", "dave")).isEqualTo(new Outcome.Refused(Rejection.PEER_NOT_A_MEMBER));
        assertThat(scenario.view().members("news", "", 10).orElseThrow())
                .extracting(member -> member.peer() + " " + member.role())
                .containsExactly("bob READER", "carol OWNER");
    }

    @Test
    void pendingAnnouncementsRevealAMemberOnlyToAdmins() {
        scenario.peers("alice", "bob", "carol")
                .apply(
                        scenario.next("alice", Commands.createGroup("news")),
                        scenario.next("bob", Commands.joinGroup("news")),
                        scenario.next("carol", Commands.joinGroup("news")),
                        scenario.next("alice", Commands.announcements("news"), send("news", "x", TTL_MS)),
                        scenario.next("bob", send("news", "x", TTL_MS)));

        assertThat(scenario.view().pending("carol", Optional.of("bob"), 10, 10).count())
                .isZero();
        assertThat(scenario.view()
                        .pending("carol", Optional.of("alice"), 10, 10)
                        .count())
                .isOne();
    }
}
