package io.peerlink.statemachine;

import static io.peerlink.statemachine.Commands.createGroup;
import static io.peerlink.statemachine.Commands.delete;
import static io.peerlink.statemachine.Commands.invite;
import static io.peerlink.statemachine.Commands.joinGroup;
import static io.peerlink.statemachine.Commands.leaveGroup;
import static io.peerlink.statemachine.Commands.remove;
import static io.peerlink.statemachine.Commands.send;
import static io.peerlink.statemachine.Commands.setRole;
import static io.peerlink.statemachine.Commands.unban;
import static io.peerlink.statemachine.Scenario.TTL_MS;
import static io.peerlink.statemachine.Scenario.refused;
import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.log.v1.Command;
import io.peerlink.log.v1.Request;
import io.peerlink.state.v1.Role;
import io.peerlink.statemachine.Outcome.RequestResult;
import io.peerlink.statemachine.store.ColumnFamily;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests that a reader cannot regain the right to send by rejoining. Bob is a reader in alice's public group. */
@ExtendWith(ScenarioExtension.class)
final class FormerReaderTest {
    private final Scenario scenario;

    FormerReaderTest(Scenario scenario) {
        this.scenario = scenario.peers("alice", "bob", "carol");
    }

    @BeforeEach
    void muteBob() {
        done("alice", createGroup("team"));
        done("bob", joinGroup("team"));
        done("carol", joinGroup("team"));
        done("alice", setRole("team", "bob", Role.ROLE_READER, false));
    }

    @Test
    void readerStaysReadOnlyAfterRejoining() {
        Request word = send("team", "x", TTL_MS);
        for (int i = 0; i < 2; i++) {
            done("bob", leaveGroup("team"));
            scenario.tickAfter(Scenario.RETENTION_MS * 2);
            done("bob", joinGroup("team"));
            assertThat(scenario.executeOne("bob", word)).isEqualTo(refused(Rejection.READ_ONLY));
        }
        done("alice", remove("team", "bob", true));
        done("alice", unban("team", "bob"));
        done("bob", joinGroup("team"));
        assertThat(scenario.executeOne("bob", word)).as("removed").isEqualTo(refused(Rejection.READ_ONLY));

        done("alice", setRole("team", "bob", Role.ROLE_MEMBER, false));
        done("bob", leaveGroup("team"));
        done("bob", joinGroup("team"));
        assertThat(scenario.executeOne("bob", word)).as("a member again").isInstanceOf(RequestResult.Sent.class);

        done("alice", setRole("team", "bob", Role.ROLE_READER, false));
        done("bob", leaveGroup("team"));
        done("alice", invite("team", "bob"));
        done("bob", joinGroup("team"));
        assertThat(scenario.executeOne("bob", word)).as("invited").isInstanceOf(RequestResult.Sent.class);
        assertThat(scenario.rows()).containsEntry(ColumnFamily.FORMER_READERS, 0);
    }

    @Test
    void deletingAGroupDeletesItsFormerReaders() {
        done("alice", setRole("team", "carol", Role.ROLE_READER, false));
        done("bob", leaveGroup("team"));
        assertThat(scenario.rows()).containsEntry(ColumnFamily.FORMER_READERS, 1);

        done("alice", delete("team"));
        assertThat(scenario.rows()).containsEntry(ColumnFamily.FORMER_READERS, 0);
    }

    @Test
    void formerReadersPerGroupAreLimited() {
        for (int i = 0; i < 11; i++) {
            List<Command> commands = new ArrayList<>();
            for (int j = 0; j < 1_000; j++) {
                String name = "r" + i + "." + j;
                commands.add(Commands.register(name, Commands.key(name)));
                commands.add(Commands.open(name, Commands.key(name), 0));
                commands.add(scenario.next(name, joinGroup("team")));
                commands.add(scenario.next("alice", setRole("team", name, Role.ROLE_READER, false)));
                commands.add(scenario.next(name, leaveGroup("team")));
            }
            scenario.apply(commands.toArray(new Command[0]));
        }
        assertThat(scenario.rows()).containsEntry(ColumnFamily.FORMER_READERS, 10_000);

        done("r0.0", joinGroup("team"));
        done("bob", leaveGroup("team"));
        assertThat(scenario.rows()).as("one row was evicted").containsEntry(ColumnFamily.FORMER_READERS, 10_000);
        done("alice", delete("team"));
        assertThat(scenario.rows()).containsEntry(ColumnFamily.FORMER_READERS, 0);
    }

    private void done(String peer, Request request) {
        assertThat(scenario.executeOne(peer, request)).isInstanceOf(RequestResult.Done.class);
    }
}
