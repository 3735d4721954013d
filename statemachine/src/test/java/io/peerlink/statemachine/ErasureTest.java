package io.peerlink.statemachine;

import static io.peerlink.statemachine.Commands.send;
import static io.peerlink.statemachine.OutboxCommands.eraseByOperator;
import static io.peerlink.statemachine.OutboxCommands.eraseSelf;
import static io.peerlink.statemachine.Scenario.refused;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.peerlink.log.v1.Command;
import io.peerlink.log.v1.Request;
import io.peerlink.log.v1.SetProfile;
import io.peerlink.state.v1.Role;
import io.peerlink.statemachine.ErasureView.ErasureState;
import io.peerlink.statemachine.StateView.GroupRole;
import io.peerlink.statemachine.StateView.Notice;
import io.peerlink.statemachine.StateView.RecipientState;
import io.peerlink.statemachine.store.ColumnFamily;
import io.peerlink.statemachine.store.StoreOperations;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the erasure of a peer. */
@ExtendWith(ScenarioExtension.class)
final class ErasureTest {
    private static final long TTL_MS = 1_000_000;
    private static final long PURGE_DELAY_MS = 60_000;

    private final Scenario scenario;

    ErasureTest(Scenario scenario) {
        this.scenario = scenario;
    }

    private ErasureState state(String peer) {
        return scenario.view().erasures().erasure(peer).orElseThrow().state();
    }

    private void tick(int rowsMax) {
        Command.Builder tick = Commands.tick(TTL_MS, TTL_MS, rowsMax).toBuilder();
        tick.getTickBuilder().setPurgeDelayMs(PURGE_DELAY_MS);
        scenario.one(tick.build());
    }

    /** Erases the peers with one step in each tick, and returns the largest number of rows that a tick wrote or deleted. */
    private long erase(String... peers) {
        scenario.apply(Stream.of(peers).map(OutboxCommands::eraseSelf).toArray(Command[]::new));
        long rowsMax = 0;
        for (int ticks = 0; Stream.of(peers).anyMatch(peer -> state(peer) == ErasureState.HIDDEN); ticks++) {
            assertThat(ticks).isLessThan(500);
            long before = changedRows();
            tick(1);
            rowsMax = Math.max(rowsMax, changedRows() - before);
        }
        return rowsMax;
    }

    private long changedRows() {
        StoreOperations operations = scenario.machine.storeOperations();
        return operations.puts() + operations.deletes();
    }

    private void join(String group, String... peers) {
        Stream.of(peers).forEach(peer -> scenario.execute(peer, Commands.joinGroup(group)));
    }

    @Test
    void accessEndsAtOnceAndTheNameStaysReserved() {
        scenario.peers("alice", "bob");
        scenario.one(TokenCommands.createToken(TokenCommands.byKey("alice"), "token", 7, 0));
        scenario.execute("bob", Commands.createPrivateGroup("team"));
        List<Outcome> outcomes = scenario.apply(
                        scenario.next("bob", send("alice", "before", TTL_MS)),
                        eraseSelf("alice"),
                        scenario.next("bob", send("alice", "after", TTL_MS), Commands.invite("team", "alice")))
                .outcomes();

        assertThat(Scenario.results(outcomes.get(2))).containsOnly(refused(Rejection.UNKNOWN_NAME));
        assertThat(state("alice")).isEqualTo(ErasureState.HIDDEN);
        assertThat(scenario.apply(
                                scenario.next("alice", send("bob", "x", TTL_MS)),
                                Commands.open("alice", Commands.key("alice"), 1),
                                TokenCommands.open("alice", "token"),
                                Commands.lock("alice", "code", TTL_MS),
                                eraseSelf("alice"))
                        .outcomes())
                .hasOnlyElementsOfType(Outcome.Refused.class);
        tick(1_000);
        assertThat(state("alice")).isEqualTo(ErasureState.DELETED);
        assertThat(scenario.one(Commands.register("alice", Commands.key("alice"))))
                .isEqualTo(new Outcome.Refused(Rejection.NAME_TAKEN));
        assertThat(scenario.executeOne("bob", Commands.createGroup("alice"))).isEqualTo(refused(Rejection.NAME_TAKEN));
        assertThat(scenario.view()
                        .peers(new StateView.PeerFilter("", name -> true, false), "", 10)
                        .peers())
                .extracting(StateView.PeerView::name)
                .containsExactly("bob");
        assertThat(scenario.one(eraseByOperator("team", false))).isEqualTo(new Outcome.Refused(Rejection.NOT_A_PEER));
        assertThat(scenario.one(eraseByOperator("nobody", false)))
                .isEqualTo(new Outcome.Refused(Rejection.UNKNOWN_NAME));
    }

    @Test
    void noRowKeepsWhatThePeerWrote() {
        scenario.peers("alice", "bob");
        scenario.execute(
                "bob",
                Commands.createGroup("team"),
                Commands.createGroup("past"),
                Commands.createPrivateGroup("club"),
                Commands.invite("club", "alice"),
                QueueCommands.create("jobs", 2, 500, 100));
        Stream.of("team", "past", "jobs").forEach(group -> join(group, "alice"));
        scenario.execute(
                "alice",
                Request.newBuilder()
                        .addChecksums(1)
                        .setSetProfile(
                                SetProfile.newBuilder().setDisplayName("secret").addTerms("secret"))
                        .build(),
                OutboxCommands.delayed(send("bob", "secret", TTL_MS), TTL_MS));
        Stream.of("bob", "alice", "team", "past", "jobs")
                .forEach(to -> scenario.execute("alice", send(to, "secret", TTL_MS)));
        scenario.execute("bob", send("alice", "secret", TTL_MS), send("team", "kept", TTL_MS));
        scenario.execute("alice", Commands.leaveGroup("past"), Commands.setBlocked("bob", true));
        assertThat(scenario.tablesWith("secret"))
                .contains(ColumnFamily.MESSAGES, ColumnFamily.SCHEDULES, ColumnFamily.PROFILES, ColumnFamily.DIRECTORY);

        erase("alice");

        assertThat(scenario.tablesWith("secret")).isEmpty();
        assertThat(scenario.rows())
                .containsEntry(ColumnFamily.SCHEDULE_INDEX, 0)
                .containsEntry(ColumnFamily.INVITATIONS, 0)
                .containsEntry(ColumnFamily.BLOCKS, 0)
                .containsEntry(ColumnFamily.INBOX_SHARES, 0)
                .containsEntry(ColumnFamily.CONVERSATION_LISTS, 0);
        assertThat(scenario.view().groupsOf("alice", "", 10)).isEmpty();
        assertThat(scenario.history("bob", "team")).containsExactly("(retracted)", "kept");
        assertThat(scenario.history("bob", "alice~bob")).isEmpty();
        assertThat(scenario.bodies("bob")).isEmpty();
        assertThat(scenario.receipts("bob")).containsExactly("FAILED alice alice~bob 2..2", "FAILED alice team 2..2");
        assertThat(scenario.notices("bob"))
                .containsExactly(
                        new Notice.Retracted("alice", 1, 2),
                        new Notice.Retracted("alice", 1, 1),
                        new Notice.Retracted("alice", 1, 2));
        assertThat(scenario.state("bob", "jobs", 1, "jobs")).isEqualTo(RecipientState.CANCELLED);
    }

    @Test
    void schedulesFromAndToThePeerAreNotReleased() {
        scenario.peers("alice", "bob");
        scenario.execute("alice", OutboxCommands.delayed(send("bob", "x", TTL_MS), 0));
        scenario.execute("bob", OutboxCommands.delayed(send("alice", "x", TTL_MS), 0));
        erase("alice");

        assertThat(scenario.rows()).containsEntry(ColumnFamily.MESSAGES, 0);
        assertThat(scenario.notices("bob"))
                .containsExactly(new Notice.Released(1, 0, Optional.of(Rejection.UNKNOWN_NAME)));
    }

    @Test
    void ownershipPassesToTheOldestMemberOfTheHighestRoleThatIsNotErased() {
        scenario.peers("alice", "bob", "carol", "dave", "erin");
        scenario.execute(
                "alice",
                Commands.createGroup("team"),
                Commands.createGroup("solo"),
                QueueCommands.create("jobs", 2, 500, 100));
        join("team", "bob", "erin", "dave", "carol");
        join("jobs", "erin");
        Stream.of("carol", "dave", "erin")
                .forEach(peer -> scenario.execute("alice", Commands.setRole("team", peer, Role.ROLE_ADMIN, false)));

        erase("alice", "erin");

        assertThat(scenario.view().members("team", "", 10).orElseThrow())
                .extracting(StateView.MemberView::peer, StateView.MemberView::role)
                .containsExactly(
                        tuple("bob", GroupRole.MEMBER),
                        tuple("carol", GroupRole.ADMIN),
                        tuple("dave", GroupRole.OWNER));
        assertThat(scenario.execute("bob", Commands.joinGroup("solo"), Commands.joinGroup("jobs")))
                .containsOnly(refused(Rejection.UNKNOWN_NAME));
    }

    @Test
    void bothSidesOfLongConversationsAreErasedTogetherInBoundedSteps() {
        scenario.peers("alice", "bob", "carol");
        scenario.execute("carol", Commands.createGroup("team"));
        join("team", "alice", "bob");
        for (int i = 0; i < 450; i++) {
            scenario.apply(
                    scenario.next(
                            "alice",
                            send("bob", "secret", TTL_MS),
                            send("carol", "secret", TTL_MS),
                            send("team", "secret", TTL_MS),
                            OutboxCommands.delayed(send("carol", "secret", TTL_MS), TTL_MS)),
                    scenario.next(
                            "bob",
                            send("alice", "secret", TTL_MS),
                            send("carol", "secret", TTL_MS),
                            send("team", "secret", TTL_MS)));
        }
        tick(1);

        assertThat(erase("alice", "bob")).isBetween(100L, 450L);

        assertThat(scenario.tablesWith("secret")).isEmpty();
        assertThat(scenario.view().pending("carol", Optional.empty(), 1, 10_000).count())
                .isZero();
        assertThat(scenario.rows()).containsEntry(ColumnFamily.CONVERSATION_LISTS, 0);
    }

    @Test
    void theFormerMembersOfADeletedGroupCountTowardsTheSizeOfAStep() {
        scenario.peers("alice").execute("alice", Commands.createGroup("team"));
        for (int i = 0; i < 100; i++) {
            scenario.peers("p" + i).execute("p" + i, Commands.joinGroup("team"));
        }
        for (int i = 0; i < 100; i++) {
            scenario.execute("alice", send("team", "secret", TTL_MS));
        }
        scenario.execute("alice", Commands.delete("team"));
        tick(1);

        assertThat(erase("alice")).isLessThan(1_500);
        assertThat(scenario.bodies("p7")).isEmpty();
        assertThat(scenario.tablesWith("secret")).isEmpty();
    }

    @Test
    void anErasureWaitsForTheMigrationOfTheConversationLists() {
        scenario.format = Formats.BASELINE;
        scenario.peers("zoe");
        for (int i = 0; i < 450; i++) {
            scenario.peers("p" + i).execute("zoe", send("p" + i, "secret", TTL_MS));
        }
        scenario.format = Formats.NEWEST;
        scenario.one(eraseSelf("zoe"));
        for (int i = 0; i < 30; i++) {
            scenario.timeMs += 1_000;
            tick(600);
        }

        assertThat(state("zoe")).isEqualTo(ErasureState.DELETED);
        assertThat(scenario.tablesWith("secret")).isEmpty();
    }

    @Test
    void aPurgeStartsAfterTheDelayOrOnRequestAndCoversOnlyEarlierErasures() {
        scenario.peers("alice", "bob");
        erase("alice");
        scenario.timeMs += PURGE_DELAY_MS - 100;
        tick(100);
        assertThat(pendingPurge()).isZero();
        scenario.timeMs += 5_000;
        tick(100);
        long first = pendingPurge();
        assertThat(first).isEqualTo(scenario.view().applied().index());

        erase("bob");
        scenario.one(eraseByOperator("bob", true));
        scenario.timeMs += 5_000;
        tick(100);
        assertThat(pendingPurge()).as("the running purge").isEqualTo(first);
        scenario.apply(OutboxCommands.completePurge(first + 1), OutboxCommands.completePurge(first));
        tick(100);
        long second = pendingPurge();
        assertThat(List.of(state("alice"), state("bob"))).containsExactly(ErasureState.PURGED, ErasureState.DELETED);
        assertThat(second).isGreaterThan(first);

        scenario.one(OutboxCommands.completePurge(second));
        scenario.timeMs += PURGE_DELAY_MS;
        tick(100);
        assertThat(state("bob")).isEqualTo(ErasureState.PURGED);
        assertThat(scenario.view().erasures().purge()).isEqualTo(new ErasureView.Purge(0, 0));
    }

    @ParameterizedTest
    @CsvSource({"PT59S, false, PT59S", "PT2M, false, PT40M", "PT3H, false, PT24H", "PT3H, true, PT3H"})
    void automaticPurgesAreSpacedByTheirDuration(Duration took, boolean urgent, Duration nextAfter) {
        scenario.peers("alice", "bob");
        erase("alice");
        scenario.timeMs += 10_000;
        scenario.tick();
        long startedAtMs = scenario.timeMs;
        erase("bob");
        scenario.one(eraseByOperator("bob", urgent));
        scenario.timeMs = startedAtMs + took.toMillis() - 1;
        scenario.one(OutboxCommands.completePurge(pendingPurge()));

        if (!nextAfter.equals(took)) {
            scenario.timeMs = startedAtMs + nextAfter.toMillis() - 2;
            scenario.tick();
            assertThat(pendingPurge()).isZero();
        }
        scenario.tick();
        assertThat(pendingPurge()).isPositive();
    }

    private long pendingPurge() {
        return scenario.view().erasures().purge().pendingIndex();
    }

    @Test
    void purgingTheTablesRemovesErasedAndRetractedBodiesFromEveryFile() {
        scenario.peers("alice", "bob");
        scenario.execute("bob", Commands.createGroup("team"));
        join("team", "alice");
        String padding = ".".repeat(2_000);
        scenario.execute(
                "alice",
                send("bob", "secret direct" + padding, TTL_MS),
                send("team", "secret group" + padding, TTL_MS));
        scenario.execute(
                "alice",
                send("bob", "secret small, ".repeat(30), TTL_MS),
                OutboxCommands.delayed(send("bob", "secret later", TTL_MS), TTL_MS));
        scenario.execute("bob", send("team", "kept" + padding, TTL_MS));
        // The first purge deletes nothing. It moves the large rows to a blob file.
        purgeTables(1);
        assertThat(FileSearch.namesWith(scenario.liveDirectory(), "secret direct"))
                .singleElement()
                .asString()
                .endsWith(".blob");
        // It also compresses the table files, whose bytes then lack a repetitive body.
        assertThat(FileSearch.namesWith(scenario.liveDirectory(), "secret small, ".repeat(30)))
                .singleElement()
                .asString()
                .endsWith(".sst");

        erase("alice");
        for (String body : List.of("direct", "group", "small", "later")) {
            assertThat(FileSearch.namesWith(scenario.liveDirectory(), "secret " + body))
                    .isNotEmpty();
        }
        assertThat(scenario.machine.purgeTables(2, 0)).as("without free space").isFalse();
        purgeTables(2);

        assertThat(FileSearch.namesWith(scenario.liveDirectory(), "secret")).isEmpty();
        assertThat(scenario.history("bob", "team")).containsExactly("(retracted)", "kept" + padding);
    }

    /** Ticks replace the write buffer, whose snapshot the purge waits for. */
    private void purgeTables(long id) {
        for (int steps = 0; !scenario.machine.purgeTables(id, Long.MAX_VALUE); steps++) {
            assertThat(steps).isLessThan(5);
            tick(100);
        }
    }
}
