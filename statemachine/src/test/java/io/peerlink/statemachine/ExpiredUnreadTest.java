package io.peerlink.statemachine;

import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.log.v1.Request;
import io.peerlink.statemachine.StateView.RecipientState;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests that the routers' default time to live ends the delivery of a message, and leaves it unread. Bob is away. */
@ExtendWith(ScenarioExtension.class)
final class ExpiredUnreadTest {
    private static final String DIRECT = "alice~bob";
    private static final long DEFAULT_TTL_MS = Duration.ofDays(30).toMillis();

    private final Scenario scenario;

    ExpiredUnreadTest(Scenario scenario) {
        this.scenario = scenario.peers("alice", "bob");
    }

    private static Request send(String to, long ttlMs, boolean ownTtl) {
        Request.Builder request = Commands.send(to, "hello", ttlMs).toBuilder();
        request.getSendMessageBuilder().setOwnTtl(ownTtl);
        return request.build();
    }

    private static Request send(String to) {
        return send(to, DEFAULT_TTL_MS, false);
    }

    private void waitDays(int days) {
        scenario.timeMs += Duration.ofDays(days).toMillis();
        scenario.drain();
    }

    private ChatView.Conversation listed(String conversation) {
        return RoomCommands.listed(scenario, "bob", conversation).orElseThrow();
    }

    @Test
    void directMessagesStayUnreadUntilAMarkPassesThem() {
        scenario.execute("alice", send("bob"), send("bob"));
        scenario.execute("bob", send("alice"));
        scenario.execute("alice", send("bob"));
        waitDays(31);

        assertThat(listed(DIRECT)).extracting("unread", "firstUnread").containsExactly(3L, 1L);
        scenario.execute("bob", Commands.markRead(DIRECT, 1));
        assertThat(listed(DIRECT)).extracting("unread", "firstUnread").containsExactly(2L, 2L);
        scenario.execute("bob", Commands.markRead(DIRECT, 0));
        assertThat(listed(DIRECT).unread()).isZero();
        assertThat(scenario.receipts("alice")).allMatch(receipt -> receipt.startsWith("EXPIRED"));
    }

    @Test
    void senderThatChoosesATimeToLiveEndsTheMessage() {
        scenario.execute("alice", send("bob", DEFAULT_TTL_MS, true), send("bob"), send("bob", DEFAULT_TTL_MS, true));
        scenario.execute("alice", send("bob", 1_000, false));
        waitDays(31);

        assertThat(listed(DIRECT)).extracting("unread", "firstUnread").containsExactly(2L, 2L);
    }

    @Test
    void markNeverPassesAPendingMessage() {
        scenario.execute("alice", send("bob"), send("bob", 2 * DEFAULT_TTL_MS, true), send("bob"));
        waitDays(31);

        scenario.execute("bob", Commands.markRead(DIRECT, 3));

        assertThat(listed(DIRECT)).extracting("unread", "firstUnread").containsExactly(2L, 2L);
        assertThat(scenario.state("alice", DIRECT, 2, "bob")).isEqualTo(RecipientState.SENT);
    }

    @Test
    void mentionsAndRepliesInAGroupStayUnread() {
        scenario.execute("alice", Commands.createGroup("team"));
        scenario.execute("bob", Commands.joinGroup("team"));
        scenario.execute(
                "alice",
                RoomCommands.labeled(send("team"), 0, "bob"),
                RoomCommands.labeled(send("team"), 1),
                RoomCommands.labeled(send("team", 1_000, true), 1, "bob"));
        waitDays(31);

        assertThat(listed("team")).extracting("unread", "unreadMentions").containsExactly(2L, 1L);
        assertThat(RoomCommands.followed(scenario, "bob", 10))
                .singleElement()
                .extracting(thread -> thread.unread().count())
                .isEqualTo(1L);
    }

    @Test
    void messagesOfAnEarlierFormatStayUnreadIfTheyHadTheDefault() {
        // The extension's scenario has already applied the newest format.
        try (Scenario old = new Scenario(scenario.liveDirectory().resolveSibling("old"))) {
            old.format = Formats.VERSION_0_8;
            old.peers("alice", "bob").execute("alice", send("bob"), send("bob", 1_000, true));
            old.timeMs += 2 * DEFAULT_TTL_MS;
            old.drain();
            old.format = Formats.NEWEST;
            old.drain();

            assertThat(RoomCommands.listed(old, "bob", DIRECT).orElseThrow().unread())
                    .isEqualTo(1);
            old.execute("bob", Commands.markRead(DIRECT, 2));
            assertThat(RoomCommands.listed(old, "bob", DIRECT).orElseThrow().unread())
                    .isZero();
        }
    }
}
