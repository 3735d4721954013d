package io.peerlink.statemachine;

import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.log.v1.Command;
import io.peerlink.log.v1.Request;
import io.peerlink.statemachine.store.ColumnFamily;
import java.util.Collections;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Edits against the byte limit of an inbox. alice has sent bob eight messages of one byte. */
@ExtendWith(ScenarioExtension.class)
final class EditChargeTest {
    private static final long TTL_MS = 1_000_000;
    private static final long INBOX_BYTES_MAX = 1_000;

    private final Scenario scenario;

    EditChargeTest(Scenario scenario) {
        this.scenario = scenario.peers("alice", "bob", "carol");
        scenario.execute(
                "alice",
                Collections.nCopies(8, Commands.send("bob", "x", TTL_MS)).toArray(Request[]::new));
    }

    private Outcome resize(long sequence, int bytes) {
        Command.Builder edit = ChatCommands.edit("alice", "bob", sequence, "y".repeat(bytes)).toBuilder();
        edit.getChatCommandBuilder().getEditBuilder().setInboxBytesMax(INBOX_BYTES_MAX);
        return scenario.one(edit.build());
    }

    private long waitingBytes() {
        return scenario.view().inboxState("bob").orElseThrow().waitingBytes();
    }

    @Test
    void growthStopsAtTheSendersShareAndLeavesRoomForOthers() {
        LongStream.rangeClosed(1, 3).forEach(sequence -> resize(sequence, 251));

        assertThat(waitingBytes()).isEqualTo(758);
        assertThat(resize(4, 251)).isEqualTo(new Outcome.Refused(Rejection.SHARE_BYTES_FULL));
        assertThat(scenario.executeOne(
                        "alice", Commands.limited(Commands.send("bob", "x", TTL_MS), 0, INBOX_BYTES_MAX)))
                .isEqualTo(Scenario.refused(Rejection.SHARE_BYTES_FULL));
        assertThat(scenario.executeOne(
                        "carol", Commands.limited(Commands.send("bob", "x", TTL_MS), 0, INBOX_BYTES_MAX)))
                .isInstanceOf(Outcome.RequestResult.Sent.class);
        assertThat(resize(3, 1)).isInstanceOf(Outcome.MessageChanged.class);
        assertThat(waitingBytes()).isEqualTo(509);
    }

    @Test
    void theCursorReleasesEachChargeWithItsMessage() {
        LongStream.rangeClosed(1, 3).forEach(sequence -> resize(sequence, 251));

        scenario.apply(Commands.advance("bob", 2));
        assertThat(waitingBytes()).isEqualTo(256);
        scenario.confirmAll("bob");

        assertThat(waitingBytes()).isZero();
        assertThat(scenario.rows())
                .containsEntry(ColumnFamily.EDIT_CHARGES, 0)
                .containsEntry(ColumnFamily.INBOX_SHARES, 0);
    }

    @Test
    void messagesThatAreNoLongerPendingAreNotCharged() {
        scenario.apply(Commands.advance("bob", 1), OutboxCommands.cancel("alice", "alice~bob", 2));

        assertThat(List.of(resize(1, 2_000), resize(2, 2_000))).hasOnlyElementsOfType(Outcome.MessageChanged.class);
        assertThat(waitingBytes()).isEqualTo(7);
    }
}
