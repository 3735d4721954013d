package io.peerlink.statemachine;

import static io.peerlink.statemachine.Commands.requests;
import static io.peerlink.statemachine.Commands.send;
import static io.peerlink.statemachine.Commands.tick;
import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.log.v1.Batch;
import io.peerlink.log.v1.Command;
import io.peerlink.statemachine.engine.StateMachine;
import io.peerlink.statemachine.snapshot.Checkpoint;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** The tasks that one entry schedules for the same time share a row. Ticks with a small budget must consume it incrementally. */
@ExtendWith(ScenarioExtension.class)
final class DueWorkTest {
    private static final long TTL = 100;
    private static final long LONG = Long.MAX_VALUE / 8;

    @TempDir
    Path directory;

    @Test
    void nextTickResumesAPartlyProcessedTaskRow(Scenario scenario) {
        scenario.peers("a", "b", "c", "d", "e", "f");
        LogPosition sent = sendToAll(scenario.machine);
        long now = scenario.view().clockMs() + TTL;

        // Each task costs eight rows: its own, the message's, and the reads and writes for two peers.
        List<Set<String>> expired = new ArrayList<>();
        LogPosition position = next(sent);
        scenario.machine.apply(position, batch(now, tick(LONG, LONG, 11)));
        expired.add(expiredRecipients(scenario.machine));
        Checkpoint checkpoint = scenario.machine.checkpoint(directory.resolve("checkpoints"), position);
        try (StateMachine restored = StateMachine.open(directory.resolve("two"), checkpoint)) {
            for (int i = 0; i < 2; i++) {
                position = next(position);
                restored.apply(position, batch(now, tick(LONG, LONG, 11)));
                expired.add(expiredRecipients(restored));
            }
        }
        assertThat(expired.get(0)).containsExactly("b", "c");
        assertThat(expired.get(1)).containsExactly("b", "c", "d", "e");
        assertThat(expired.get(2)).containsExactly("b", "c", "d", "e", "f");
    }

    @Test
    void tasksScheduledBeforeAndAfterATickInOneEntryAreKept(Scenario scenario) {
        scenario.peers("a", "b", "c", "d");
        StateMachine machine = scenario.machine;
        long now = scenario.view().clockMs();
        LogPosition position = next(scenario.view().applied());
        machine.apply(
                position,
                batch(
                        now,
                        requests("a", 1, 1, 0, List.of(send("b", "x", TTL), send("c", "x", TTL))),
                        tick(LONG, LONG, 1_000),
                        requests("a", 1, 3, 0, List.of(send("d", "x", TTL), send("b", "y", TTL)))));
        position = next(position);
        machine.apply(position, batch(now + TTL, tick(LONG, LONG, 1_000)));

        assertThat(expiredRecipients(machine)).containsExactly("b", "c", "d");
        assertThat(machine.view().inboxState("a").orElseThrow().head())
                .as("two of the receipts concern b")
                .isEqualTo(4);
    }

    /** Returns the peers for which a's inbox has an expiry receipt. */
    private static Set<String> expiredRecipients(StateMachine machine) {
        Set<String> peers = new TreeSet<>();
        machine.view()
                .readInbox("a", 0, StateView.InboxFilter.ALL, 1_000, 1 << 20)
                .entries()
                .forEach(entry -> {
                    if (entry instanceof StateView.InboxEntry.ReceiptEntry receipt) {
                        peers.add(receipt.receipt().peer());
                    }
                });
        return peers;
    }

    private static LogPosition sendToAll(StateMachine machine) {
        LogPosition position = next(machine.view().applied());
        machine.apply(
                position,
                batch(
                        machine.view().clockMs(),
                        requests(
                                "a",
                                1,
                                1,
                                0,
                                List.of(
                                        send("f", "x", TTL),
                                        send("b", "x", TTL),
                                        send("e", "x", TTL),
                                        send("c", "x", TTL),
                                        send("d", "x", TTL)))));
        return position;
    }

    private static LogPosition next(LogPosition position) {
        return new LogPosition(Math.max(1, position.term()), position.index() + 1);
    }

    private static Batch batch(long timeMs, Command... commands) {
        return Batch.newBuilder()
                .setFormat(Formats.NEWEST)
                .setTimeMs(timeMs)
                .addAllCommands(List.of(commands))
                .build();
    }
}
