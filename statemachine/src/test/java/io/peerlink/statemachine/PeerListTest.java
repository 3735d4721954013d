package io.peerlink.statemachine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.google.protobuf.ByteString;
import io.peerlink.log.v1.Admission;
import io.peerlink.log.v1.Command;
import io.peerlink.statemachine.StateView.PeerFilter;
import io.peerlink.statemachine.StateView.PeerPage;
import io.peerlink.statemachine.StateView.PeerView;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The bounds of the operator's list of peers. */
@ExtendWith(ScenarioExtension.class)
final class PeerListTest {
    private static final long TTL_MS = 1_000_000;

    private final Scenario scenario;

    PeerListTest(Scenario scenario) {
        this.scenario = scenario.peers("alice", "bob", "carol");
    }

    private void send(String to, int count) {
        scenario.execute(
                "alice",
                Commands.joined(Collections.nCopies(count, Commands.send(to, "x", TTL_MS)))
                        .orElseThrow());
    }

    @Test
    void theBacklogIsCountedUpToItsCap() {
        send("bob", 1_000);
        send("carol", 1_001);

        assertThat(scenario.view()
                        .peers(new PeerFilter("", name -> true, true), "", 10)
                        .peers())
                .extracting(PeerView::name, PeerView::backlog, PeerView::backlogCapped)
                .containsExactly(tuple("bob", 1_000L, false), tuple("carol", 1_000L, true));
    }

    @Test
    void aFilteredScanStopsEarlyAndContinuesAtItsCursor() {
        scenario.apply(IntStream.range(10_000, 20_001)
                .mapToObj(i -> TokenCommands.register("p" + i, "t" + i, Admission.ADMISSION_OPEN, ByteString.EMPTY))
                .toArray(Command[]::new));
        PeerFilter onlyLast = new PeerFilter("p", "p20000"::equals, false);

        assertThat(scenario.view().peers(onlyLast, "", 10)).isEqualTo(new PeerPage(List.of(), "p19999"));
        PeerPage rest = scenario.view().peers(onlyLast, "p19999", 10);
        assertThat(rest.peers()).extracting(PeerView::name).containsExactly("p20000");
        assertThat(rest.nextAfter()).isEmpty();
    }
}
