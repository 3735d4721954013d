package io.peerlink.statemachine;

import static io.peerlink.statemachine.Commands.send;
import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.log.v1.ChangeGroup;
import io.peerlink.log.v1.Command;
import io.peerlink.log.v1.Request;
import io.peerlink.state.v1.Role;
import io.peerlink.statemachine.store.ColumnFamily;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that every peer that may hold a copy of a retracted message gets one notice, and that no other peer does. */
@ExtendWith(ScenarioExtension.class)
final class RetractionNoticeTest {
    private static final long TTL_MS = 1_000_000;

    private final Scenario scenario;

    RetractionNoticeTest(Scenario scenario) {
        this.scenario = scenario;
    }

    private void join(String... peers) {
        Stream.of(peers).forEach(peer -> scenario.peers(peer).execute(peer, Commands.joinGroup("team")));
    }

    private List<String> told(String... peers) {
        return Stream.of(peers)
                .flatMap(peer -> scenario.notices(peer).stream().map(notice -> peer))
                .toList();
    }

    private static Request share(boolean shared) {
        return Commands.changeGroup(Commands.change("team", "")
                .setUpdate(ChangeGroup.Update.newBuilder().setSharedHistory(shared)));
    }

    private void erase(String peer) {
        scenario.one(OutboxCommands.eraseSelf(peer));
        scenario.drain();
        scenario.timeMs += 1_000;
        scenario.drain();
    }

    @Test
    void formerMembersAndReadersOfFormerlySharedHistoryAreTold() {
        scenario.peers("alice").execute("alice", Commands.createGroup("team"), share(true));
        join("early", "former", "back");
        scenario.execute("early", Commands.leaveGroup("team"));
        scenario.execute("alice", send("team", "x", TTL_MS));
        join("reader");
        scenario.execute("former", Commands.leaveGroup("team"));
        scenario.execute("back", Commands.leaveGroup("team"), Commands.joinGroup("team"));
        scenario.execute("alice", share(false), send("team", "y", TTL_MS));
        join("late");

        scenario.one(OutboxCommands.retract("alice", "team", 1));

        assertThat(told("early", "former", "back", "reader", "late")).containsExactly("former", "back", "reader");
    }

    @Test
    void onlyTheWorkersThatLeasedAJobAreTold() {
        scenario.peers("alice").execute("alice", QueueCommands.create("team", 1, TTL_MS, 0), send("team", "x", TTL_MS));
        join("busy", "idle");

        scenario.apply(QueueCommands.lease("busy", "team", 1, 1), OutboxCommands.retract("alice", "team", 1));

        assertThat(told("busy", "idle")).containsExactly("busy");
    }

    @ParameterizedTest
    @ValueSource(ints = {Formats.APPLICATIONS, Formats.NEWEST})
    void anErasureIsAnnouncedAfterTheMessagesAndMembershipsWereTrimmed(int format) {
        scenario.format = format;
        scenario.peers("alice", "bob").execute("alice", Commands.createGroup("team"));
        String[] members = IntStream.range(0, 250).mapToObj(i -> "p" + i).toArray(String[]::new);
        join(members);
        scenario.execute("alice", send("team", "x", TTL_MS), send("bob", "x", TTL_MS));
        scenario.confirmAll("bob");
        Stream.of(members).forEach(scenario::confirmAll);
        Stream.of(members).limit(120).forEach(peer -> scenario.execute(peer, Commands.leaveGroup("team")));
        join("late");
        scenario.tickAfter(Scenario.RETENTION_MS);
        assertThat(scenario.rows()).containsEntry(ColumnFamily.MESSAGES, 0).containsEntry(ColumnFamily.TENURES, 0);

        scenario.format = Formats.NEWEST;
        erase("alice");

        assertThat(told(members)).containsExactly(members);
        assertThat(told("bob", "late")).containsExactly("bob");
    }

    @Test
    void theErasureOfASubscriberIsAnnouncedOnlyIfItCouldOnceSend() {
        scenario.peers("alice").execute("alice", Commands.createGroup("team"));
        join("writer");
        scenario.execute("alice", Commands.announcements("team"));
        join("reader");
        scenario.execute("writer", send("team", "x", 1));
        scenario.execute("alice", Commands.setRole("team", "writer", Role.ROLE_READER, false));
        scenario.tick();
        scenario.tickAfter(Scenario.RETENTION_MS);
        assertThat(scenario.history("alice", "team")).isEmpty();

        erase("reader");
        erase("writer");

        assertThat(scenario.notices("alice")).containsExactly(new StateView.Notice.Retracted("writer", 1, 1));
    }

    @Test
    void aNoticeOutlastsAnAcknowledgementOfReceiptsButNotItsRetention() {
        scenario.peers("alice", "bob").execute("alice", send("bob", "x", TTL_MS));

        scenario.apply(OutboxCommands.retract("alice", "alice~bob", 1), Commands.advanceReceipts("bob", 2));
        assertThat(told("bob")).containsExactly("bob");

        Command.Builder tick = Commands.tick(TTL_MS, TTL_MS, 100).toBuilder();
        tick.getTickBuilder().setReceiptRetentionMs(1);
        scenario.one(tick.build());
        assertThat(told("bob")).isEmpty();
    }
}
