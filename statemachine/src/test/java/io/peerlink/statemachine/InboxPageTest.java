package io.peerlink.statemachine;

import static io.peerlink.statemachine.Commands.advance;
import static io.peerlink.statemachine.Commands.send;
import static io.peerlink.statemachine.Scenario.TTL_MS;
import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.log.v1.Request;
import io.peerlink.statemachine.StateView.InboxEntry;
import io.peerlink.statemachine.StateView.InboxFilter;
import io.peerlink.statemachine.StateView.InboxPage;
import java.util.Arrays;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests paging through an inbox. */
@ExtendWith(ScenarioExtension.class)
final class InboxPageTest {
    private final Scenario scenario;

    InboxPageTest(Scenario scenario) {
        this.scenario = scenario.peers("alice", "bob");
    }

    @Test
    void receiptsOnlyPageReportsTheLastScannedSequence() {
        scenario.execute("bob", send("alice", "b", TTL_MS));
        scenario.execute("alice", send("bob", "a", TTL_MS));
        scenario.apply(advance("bob", 1));
        scenario.execute("bob", send("alice", "c", TTL_MS));

        InboxPage page = scenario.view().readInbox("alice", 0, InboxFilter.RECEIPTS, 10, 1_000);

        assertThat(page.entries()).hasSize(1);
        assertThat(page.upToSequence()).isEqualTo(3);
        assertThat(page.more()).isFalse();
    }

    @Test
    void pageEndsAtTheByteLimit() {
        scenario.execute("alice", send("bob", "1234", TTL_MS), send("bob", "5678", TTL_MS), send("bob", "9", TTL_MS));

        InboxPage page = scenario.view().readInbox("bob", 0, InboxFilter.ALL, 10, 5);

        assertThat(page.deliveries()).isEqualTo(2);
        assertThat(page.upToSequence()).isEqualTo(2);
        assertThat(page.more()).isTrue();
    }

    @Test
    void groupsMessagesWithEqualAttributesIntoOneEntry() {
        scenario.execute(
                "alice",
                send("bob", "1", TTL_MS),
                send("bob", "2", TTL_MS),
                send("bob", "3", 2 * TTL_MS),
                send("bob", "4", 2 * TTL_MS));

        InboxPage page = scenario.view().readInbox("bob", 0, InboxFilter.ALL, 10, 1_000);

        assertThat(page.entries()).extracting(InboxEntry::inboxSequence).containsExactly(1L, 3L);
        assertThat(page.entries()).extracting(InboxEntry::length).containsExactly(2, 2);
        assertThat(scenario.bodies("bob")).containsExactly("1", "2", "3", "4");
    }

    @Test
    void pageCanEndInsideASpan() {
        scenario.execute("alice", send("bob", "1", TTL_MS), send("bob", "2", TTL_MS), send("bob", "3", TTL_MS));

        InboxPage first = scenario.view().readInbox("bob", 0, InboxFilter.ALL, 2, 1_000);
        InboxPage rest = scenario.view().readInbox("bob", first.upToSequence(), InboxFilter.ALL, 2, 1_000);

        assertThat(first.deliveries()).isEqualTo(2);
        assertThat(first.more()).isTrue();
        assertThat(rest.entries()).extracting(InboxEntry::inboxSequence).containsExactly(3L);
        assertThat(rest.more()).isFalse();
    }

    @Test
    void pageAdvancesPastExpiredMessagesAtTheSkipLimit() {
        Request[] oneEntry = new Request[10_001];
        Arrays.fill(oneEntry, send("bob", "x", 100));
        oneEntry[10_000] = send("bob", "alive", 1_000_000);
        scenario.execute("alice", oneEntry);
        scenario.tickAfter(500);

        InboxPage first = scenario.view().readInbox("bob", 0, InboxFilter.ALL, 500, 1_000);
        assertThat(first.upToSequence()).isEqualTo(10_000);
        assertThat(first.more()).isTrue();
        assertThat(scenario.view()
                        .readInbox("bob", 10_000, InboxFilter.ALL, 500, 1_000)
                        .entries())
                .hasSize(1);
    }

    @Test
    void limitsTheScanOfManyExpiredMessages() {
        Request[] many = new Request[25_000];
        Arrays.fill(many, send("bob", "x", 100));
        scenario.execute("alice", many);
        scenario.execute("alice", send("bob", "alive", 1_000_000));
        scenario.tickAfter(500);

        InboxPage first = scenario.view().readInbox("bob", 0, InboxFilter.ALL, 10, 1_000);
        assertThat(first.entries()).isEmpty();
        assertThat(first.upToSequence()).isPositive();
        assertThat(first.more()).isTrue();

        InboxPage page = first;
        while (page.more()) {
            page = scenario.view().readInbox("bob", page.upToSequence(), InboxFilter.ALL, 10, 1_000);
        }
        assertThat(page.entries()).hasSize(1);
        assertThat(scenario.view().pending("bob", Optional.empty(), 5, 100_000).count())
                .isEqualTo(1);
        assertThat(scenario.view().pending("bob", Optional.empty(), 5, 100).more())
                .isTrue();
    }
}
