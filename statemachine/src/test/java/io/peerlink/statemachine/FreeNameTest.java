package io.peerlink.statemachine;

import static io.peerlink.statemachine.Scenario.refused;
import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.log.v1.Command;
import io.peerlink.log.v1.CreateQueue;
import io.peerlink.log.v1.FreeName;
import io.peerlink.log.v1.Request;
import io.peerlink.statemachine.Outcome.RequestResult;
import io.peerlink.statemachine.StateView.RecipientState;
import io.peerlink.statemachine.state.Tables;
import io.peerlink.statemachine.store.ColumnFamily;
import io.peerlink.statemachine.store.KeyCodec;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** An operator frees the name of a deleted group or queue, and its next owner inherits nothing. */
@ExtendWith(ScenarioExtension.class)
final class FreeNameTest {
    private static final Outcome FREED = new Outcome.NameFreed(true);

    private final Scenario scenario;

    FreeNameTest(Scenario scenario) {
        this.scenario = scenario.peers("alice", "bob", "carol", "mallory");
    }

    @Test
    void aPeerCanRegisterAFreedName() {
        scenario.execute("mallory", Commands.createGroup("newhire"), Commands.delete("newhire"));

        assertThat(scenario.apply(free("newhire"), free("newhire")).outcomes()).containsOnly(FREED);

        scenario.peers("newhire").execute("alice", Commands.send("newhire", "welcome", 60_000));
        assertThat(scenario.bodies("newhire")).containsExactly("welcome");
    }

    @Test
    void aNameThatIsInUseOrHeldAMessageStaysTaken() {
        scenario.execute(
                "alice",
                Commands.createGroup("live"),
                Commands.createGroup("used"),
                Commands.send("used", "once", 60_000),
                Commands.delete("used"));

        assertThat(scenario.apply(free("alice"), free("live"), free("used")).outcomes())
                .containsOnly(new Outcome.Refused(Rejection.NAME_IN_USE));
    }

    @Test
    void theNextGroupInheritsNoInvitationBanOrMembership() {
        scenario.execute(
                "mallory",
                Commands.createPrivateGroup("team"),
                Commands.invite("team", "bob"),
                Commands.remove("team", "carol", true),
                Commands.delete("team"));
        scenario.one(free("team"));
        scenario.execute("alice", Commands.createPrivateGroup("team"));

        assertThat(scenario.executeOne("bob", Commands.joinGroup("team"))).isEqualTo(refused(Rejection.NOT_INVITED));
        assertThat(scenario.view().invitationsOf("bob", Set.of(), "", 10)).isEmpty();
        assertThat(scenario.executeOne("mallory", Commands.markRead("team", 0)))
                .isEqualTo(refused(Rejection.UNKNOWN_CONVERSATION));
        for (String peer : new String[] {"bob", "carol"}) {
            scenario.execute("alice", Commands.invite("team", peer));
            assertThat(scenario.executeOne(peer, Commands.joinGroup("team"))).isInstanceOf(RequestResult.Done.class);
        }
        assertNoInvitationIsCounted("bob", "team");
    }

    @Test
    void staleInvitationDoesNotCountTowardsTheLimit() {
        scenario.execute(
                "mallory", Commands.createGroup("team"), Commands.invite("team", "bob"), Commands.delete("team"));
        scenario.one(free("team"));
        scenario.execute("alice", Commands.createGroup("team"), Commands.createGroup("other"));

        assertThat(scenario.executeOne("alice", Commands.invite("other", "bob", 1)))
                .isInstanceOf(RequestResult.Done.class);

        scenario.execute("bob", Commands.joinGroup("other"));
        assertNoInvitationIsCounted("bob", "team");
    }

    @Test
    void aQueuesNameCanBecomeAGroupInTheSameEntry() {
        Request createQueue = Request.newBuilder()
                .setCreateQueue(CreateQueue.newBuilder()
                        .setGroup(Commands.createGroup("jobs").getCreateGroup()))
                .addChecksums(1)
                .build();

        scenario.apply(
                scenario.next("mallory", createQueue, Commands.delete("jobs")),
                free("jobs"),
                scenario.next("alice", Commands.createGroup("jobs")),
                scenario.next("bob", Commands.joinGroup("jobs")));
        scenario.tickAfter(1_000);

        scenario.execute("alice", Commands.send("jobs", "for the group", 60_000));
        scenario.confirmAll("bob");
        assertThat(scenario.state("alice", "jobs", 1, "bob")).isEqualTo(RecipientState.DELIVERED);
    }

    @Test
    void freeingAGroupWithManyRowsTakesSeveralCommands() {
        String[] names = IntStream.range(0, 1_200).mapToObj(i -> "p" + i).toArray(String[]::new);
        scenario.peers(names);
        scenario.execute("mallory", Commands.createGroup("big"));
        scenario.apply(Stream.of(names)
                .map(name -> scenario.next(name, Commands.joinGroup("big")))
                .toArray(Command[]::new));
        scenario.execute("mallory", Commands.delete("big"));

        assertThat(scenario.one(free("big"))).isEqualTo(new Outcome.NameFreed(false));
        assertThat(scenario.executeOne("alice", Commands.createGroup("big"))).isEqualTo(refused(Rejection.NAME_TAKEN));
        assertThat(scenario.one(free("big"))).isEqualTo(FREED);
        assertThat(scenario.rows().getOrDefault(ColumnFamily.TENURES, 0)).isZero();
    }

    private void assertNoInvitationIsCounted(String peer, String group) {
        assertThat(scenario.<Object>stored(rows -> rows.get(Tables.PEERS, KeyCodec.name(peer))))
                .hasFieldOrPropertyWithValue("invitations", 0);
        assertThat(scenario.<Object>stored(rows -> rows.get(Tables.GROUPS, KeyCodec.name(group))))
                .hasFieldOrPropertyWithValue("invited", 0);
    }

    static Command free(String name) {
        return Command.newBuilder()
                .setFreeName(FreeName.newBuilder().setName(name))
                .build();
    }
}
