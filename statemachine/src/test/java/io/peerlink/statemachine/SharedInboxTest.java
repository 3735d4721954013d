package io.peerlink.statemachine;

import static io.peerlink.statemachine.Commands.advance;
import static io.peerlink.statemachine.Commands.send;
import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.statemachine.StateView.InboxEntry;
import io.peerlink.statemachine.StateView.InboxFilter;
import io.peerlink.statemachine.StateView.InboxPage;
import io.peerlink.statemachine.store.ColumnFamily;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests what a session can read after another session of the same peer has advanced the cursor. */
@ExtendWith(ScenarioExtension.class)
final class SharedInboxTest {
    private static final long LONG_MS = Duration.ofDays(7).toMillis();

    private final Scenario scenario;

    SharedInboxTest(Scenario scenario) {
        this.scenario = scenario.peers("alice", "bob");
    }

    @Test
    void confirmedEntriesAreKeptOnlyWhileThePeerHasSeveralIncarnations() {
        deliver("a");
        openSecondSession();
        deliver("b", "c");
        scenario.apply(Commands.close("bob", 2));
        deliver("d");
        scenario.execute("alice", send("bob", "e", LONG_MS));

        assertThat(readAfter(0)).containsExactly("gap 1..1", "b", "c", "gap 4..4", "e");
        assertThat(readAfter(2)).containsExactly("c", "gap 4..4", "e");
        assertThat(scenario.bodies("bob")).containsExactly("e");
    }

    @Test
    void baselineFormatDeletesConfirmedEntriesImmediately() {
        scenario.format = Formats.BASELINE;
        openSecondSession();
        deliver("a", "b");

        assertThat(readAfter(0)).containsExactly("gap 1..2");
    }

    @Test
    void confirmedEntriesAreKeptForAtMostADay() {
        openSecondSession();
        deliver("a", "b");
        tickAfter(Duration.ofHours(23));
        deliver("c");
        assertThat(readAfter(0)).containsExactly("a", "b", "c");

        tickAfter(Duration.ofHours(2));

        assertThat(readAfter(0)).containsExactly("gap 1..2", "c");
    }

    @Test
    void confirmedEntriesAreDeletedAfterTheHistoryRetention() {
        openSecondSession();
        deliver("a", "b");
        scenario.confirmAll("alice");

        scenario.tickAfter(Scenario.RETENTION_MS + 1);

        assertThat(readAfter(0)).containsExactly("gap 1..2");
        assertThat(scenario.rows()).containsEntry(ColumnFamily.INBOX, 0);
    }

    @Test
    void aKeptRowWhoseMessagesWereTrimmedIsAGap() {
        openSecondSession();
        scenario.execute("alice", send("bob", "a", 1), send("bob", "b", 1));
        scenario.tickAfter(2);
        scenario.tickAfter(Scenario.RETENTION_MS + 1);
        deliver("c");

        assertThat(readAfter(0)).containsExactly("gap 1..2", "c");
    }

    @Test
    void anEntryWithAnotherTimeOrBeyondTheHeadContradictsTheClient() {
        scenario.execute("alice", send("bob", "a", LONG_MS));
        long sentAtMs = scenario.timeMs;
        StateView view = scenario.view();

        assertThat(view.contradictsInboxEntry("bob", 1, sentAtMs)).isFalse();
        assertThat(view.contradictsInboxEntry("bob", 1, 0)).isFalse();
        assertThat(view.contradictsInboxEntry("bob", 1, sentAtMs - 1)).isTrue();
        assertThat(view.contradictsInboxEntry("bob", 2, 0)).isTrue();

        scenario.apply(advance("bob", 1));
        assertThat(view.contradictsInboxEntry("bob", 1, sentAtMs)).isFalse();
        assertThat(view.contradictsInboxEntry("alice", 1, scenario.timeMs)).isFalse();
        assertThat(view.contradictsInboxEntry("alice", 1, sentAtMs)).isTrue();
    }

    private void openSecondSession() {
        scenario.apply(Commands.open("bob", Commands.key("bob"), 0));
    }

    /** Sends each body in its own entry, and then confirms them all. */
    private void deliver(String... bodies) {
        for (String body : bodies) {
            scenario.execute("alice", send("bob", body, LONG_MS));
        }
        scenario.confirmAll("bob");
    }

    private void tickAfter(Duration time) {
        scenario.timeMs += time.toMillis();
        scenario.apply(Commands.tick(LONG_MS, LONG_MS, 1_000));
    }

    /** Reads the inbox, and checks that single-delivery pages return the same messages as one large page. */
    private List<String> readAfter(long inboxSequence) {
        List<String> whole = readAfter(inboxSequence, 100);
        assertThat(readAfter(inboxSequence, 1))
                .filteredOn(entry -> !entry.startsWith("gap"))
                .isEqualTo(
                        whole.stream().filter(entry -> !entry.startsWith("gap")).toList());
        return whole;
    }

    private List<String> readAfter(long inboxSequence, int pageSize) {
        List<String> read = new ArrayList<>();
        InboxPage page = new InboxPage(List.of(), inboxSequence, true);
        while (page.more()) {
            page = scenario.view().continueInbox("bob", page.upToSequence(), InboxFilter.ALL, pageSize, 1_000);
            assertThat(page.deliveries()).isBetween(1, pageSize);
            for (InboxEntry entry : page.entries()) {
                if (entry instanceof InboxEntry.GapEntry gap) {
                    read.add("gap " + gap.inboxSequence() + ".." + gap.lastSequence());
                } else if (entry instanceof InboxEntry.MessagesEntry run) {
                    run.messages().bodies().forEach(body -> read.add(body.toStringUtf8()));
                }
            }
        }
        return read;
    }
}
