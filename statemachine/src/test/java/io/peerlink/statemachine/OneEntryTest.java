package io.peerlink.statemachine;

import static io.peerlink.statemachine.Commands.advance;
import static io.peerlink.statemachine.Commands.send;
import static io.peerlink.statemachine.Scenario.TTL_MS;
import static io.peerlink.statemachine.Scenario.refused;
import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.log.v1.Command;
import io.peerlink.log.v1.Request;
import io.peerlink.statemachine.Outcome.RequestResult;
import io.peerlink.statemachine.store.ColumnFamily;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests the limits that all commands of one log entry share. */
@ExtendWith(ScenarioExtension.class)
final class OneEntryTest {
    private static final int LONG = 10_000;

    private final Scenario scenario;

    OneEntryTest(Scenario scenario) {
        this.scenario = scenario.peers("alice");
    }

    /** Creates peers that each have 10,000 pending messages. */
    private List<String> readers(int readers) {
        List<String> names = IntStream.range(0, readers).mapToObj(i -> "r" + i).toList();
        names.forEach(name -> {
            scenario.peers(name);
            Request[] many = new Request[LONG];
            Arrays.fill(many, send(name, "x", TTL_MS));
            scenario.execute("alice", many);
        });
        return names;
    }

    private int rowsIn(ColumnFamily table) {
        return scenario.rows().getOrDefault(table, 0);
    }

    private List<Long> confirmAll(List<String> peers) {
        return scenario
                .apply(peers.stream().map(peer -> advance(peer, LONG)).toArray(Command[]::new))
                .outcomes()
                .stream()
                .map(outcome -> ((Outcome.CursorAdvanced) outcome).cursor())
                .toList();
    }

    @Test
    void largeAcksShareTheScanBudgetOfAnEntry() {
        List<String> readers = readers(7);
        assertThat(confirmAll(readers)).containsExactly(10_000L, 10_000L, 10_000L, 10_000L, 10_000L, 200L, 200L);
        assertThat(confirmAll(readers)).containsOnly(10_000L);
    }

    @Test
    void largeReadMarksShareTheBudgetAndTicksSendTheRemainingReceipts() {
        List<String> readers = readers(7);
        confirmAll(readers);
        confirmAll(readers);
        long before = scenario.view().inboxState("alice").orElseThrow().head();
        scenario.apply(readers.stream()
                .map(reader -> scenario.next(reader, Commands.markRead("alice~" + reader, LONG)))
                .toArray(Command[]::new));
        assertThat(rowsIn(ColumnFamily.DUE)).isPositive();
        scenario.tick();
        scenario.tick();
        assertThat(scenario.receipts("alice").stream().filter(receipt -> receipt.contains("READ")))
                .as("%s and later", before)
                .hasSizeGreaterThanOrEqualTo(readers.size())
                .anyMatch(receipt -> receipt.contains("r6") && receipt.contains("" + LONG));
    }

    @Test
    void lateSettledOutcomesAreDeletedIncrementally() {
        List<String> readers = readers(5);
        for (int i = 0; i < 300; i++) {
            Request[] nine = new Request[9];
            Arrays.fill(nine, send("alice", "x", TTL_MS));
            scenario.execute("r0", nine);
        }
        int rows = rowsIn(ColumnFamily.OUTCOMES);
        assertThat(rows).isGreaterThanOrEqualTo(300);
        Command settling = Commands.requests("r0", 1, 2_701, 2_701, List.of(send("alice", "y", TTL_MS)));
        scenario.apply(Stream.concat(readers.stream().map(peer -> advance(peer, LONG)), Stream.of(settling))
                .toArray(Command[]::new));
        assertThat(rowsIn(ColumnFamily.OUTCOMES)).isEqualTo(rows - 200);

        scenario.apply(Commands.requests("r0", 1, 2_702, 2_702, List.of(send("alice", "z", TTL_MS))));
        assertThat(rowsIn(ColumnFamily.OUTCOMES)).isLessThanOrEqualTo(rows - 300);
    }

    @Test
    void largeGroupsAreNotAllDeletedAtOnce() {
        String[] groups = IntStream.range(0, 41).mapToObj(i -> "g" + i).toArray(String[]::new);
        scenario.execute("alice", requests(groups, Commands::createGroup));
        for (int i = 0; i < 500; i++) {
            scenario.peers("m" + i).execute("m" + i, requests(groups, Commands::joinGroup));
        }
        List<RequestResult> deleted = scenario.execute("alice", requests(groups, Commands::delete));
        assertThat(deleted.subList(0, 40)).allMatch(RequestResult.Done.class::isInstance);
        assertThat(deleted.get(40)).isEqualTo(refused(Rejection.RATE_LIMITED));
        assertThat(scenario.executeOne("alice", Commands.delete("g40"))).isInstanceOf(RequestResult.Done.class);
    }

    private static Request[] requests(String[] groups, Function<String, Request> request) {
        return Arrays.stream(groups).map(request).toArray(Request[]::new);
    }
}
