package io.peerlink.integration.sdk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.peerlink.client.Chat;
import io.peerlink.client.ChatListener;
import io.peerlink.client.Conversation;
import io.peerlink.client.ErrorCode;
import io.peerlink.client.HistoryMessage;
import io.peerlink.client.IncomingMessage;
import io.peerlink.client.Page;
import io.peerlink.client.PeerLinkClient;
import io.peerlink.client.Presence;
import io.peerlink.client.Profile;
import io.peerlink.client.identity.Identity;
import io.peerlink.integration.support.SdkFixture;
import io.peerlink.integration.support.TestCluster;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The conversation list, signals and the directory through the SDK. */
@Tag("parallel")
final class ChatIT extends SdkFixture {
    @RegisterExtension
    static final TestCluster CLUSTER = TestCluster.ofOne();

    ChatIT() {
        super(CLUSTER);
    }

    @BeforeEach
    void awaitClusterFormat() {
        connect("format-" + System.nanoTime()).chat().hidePresence(false).join();
    }

    private static class Events implements ChatListener {
        final List<String> lines = new CopyOnWriteArrayList<>();

        @Override
        public void onCatchUp() {
            lines.add("catch up");
        }

        @Override
        public void onSent(HistoryMessage message) {
            lines.add("sent " + message.text());
        }

        @Override
        public void onRead(String conversation, long upToSequence) {
            lines.add("read " + conversation + " " + upToSequence);
        }

        @Override
        public void onTyping(String conversation, String peer, boolean typing) {
            lines.add(peer + " typing " + typing);
        }

        @Override
        public void onPresence(Presence presence) {
            lines.add(presence.peer() + " " + presence.state());
        }

        void expect(String... expected) {
            await().untilAsserted(() -> assertThat(lines).contains(expected));
            lines.clear();
        }
    }

    @Test
    void conversationsArePagedNewestFirst() {
        PeerLinkClient ann = connect("list-ann");
        sendMany(connect("list-ben"), ann, 3);
        send(ann, connect("list-cat"), "hello");

        Page<Conversation> first = ann.chat().conversations("", 1).join();
        Page<Conversation> second = ann.chat().conversations(first.cursor(), 5).join();

        assertThat(Stream.concat(first.items().stream(), second.items().stream()))
                .map(chat -> chat.name() + " " + chat.unread() + " "
                        + chat.lastMessage().orElseThrow().text())
                .containsExactly("list-cat 0 hello", "list-ben 3 2");
        assertThat(second.more()).isFalse();
    }

    @Test
    void aWatchReportsSignalsAndSurvivesAReconnect() {
        Identity ann = Identity.generate("ann");
        PeerLinkClient phone = connect(builder(ann));
        PeerLinkClient laptop = connect(builder(ann));
        PeerLinkClient ben = connect("ben");
        Events events = new Events();
        laptop.chat().watch(List.of("Ben"), events);
        events.expect("catch up", "ben ONLINE");

        send(ben, phone, "hi");
        ben.chat().typing("ann", true).join();
        phone.subscribe(IncomingMessage::markRead);
        events.expect("ben typing true", "read ann~ben 1");

        CLUSTER.restartGracefully(CLUSTER.leader());
        events.expect("catch up", "ben ONLINE");
        // A signal is lost if the leader changes again, and then the listener must be asked to catch up.
        await().until(() -> {
            events.lines.clear();
            send(phone, ben, "back");
            await().untilAsserted(() -> assertThat(events.lines).containsAnyOf("sent back", "catch up"));
            return events.lines.contains("sent back");
        });

        ben.chat().hidePresence(true).join();
        assertThat(ben.chat().isPresenceHidden().join()).isTrue();
        assertThat(laptop.chat().presence(List.of("ben")).join())
                .extracting(Presence::state)
                .containsExactly(Presence.State.UNKNOWN);
    }

    @Test
    void aSlowListenerMissesSignalsAndIsAskedToCatchUp() {
        Identity ann = Identity.generate("slow-ann");
        PeerLinkClient phone = connect(builder(ann));
        PeerLinkClient ben = connect("slow-ben");
        CompletableFuture<Void> resume = new CompletableFuture<>();
        Events events = new Events() {
            @Override
            public void onSent(HistoryMessage message) {
                resume.orTimeout(WAIT.toSeconds(), TimeUnit.SECONDS).join();
                lines.add("sent");
            }
        };
        connect(builder(ann)).chat().watch(List.of(), events);
        events.expect("catch up");

        for (int i = 0; i < 250; i++) {
            send(phone, ben, "x".repeat(60_000));
        }
        resume.complete(null);

        await().until(() -> events.lines.contains("catch up"));
        assertThat(events.lines).filteredOn("sent"::equals).hasSizeBetween(1, 249);
    }

    @Test
    void profilesAreSearchableUntilRemoved() {
        Chat zoe = connect("dir-zoe").chat();
        Chat other = connect("dir-other").chat();
        zoe.setProfile("Zoë Ångström", "Physics", List.of("lab")).join();
        Profile profile = new Profile("dir-zoe", "Zoë Ångström", "Physics", List.of("lab"));

        assertThat(other.search("angs", "lab", "", 10).join().items()).containsExactly(profile);
        assertThat(other.profile("dir-zoe").join()).contains(profile);
        assertThat(failureOf(zoe.setProfile("x".repeat(65), "", List.of()))).isEqualTo(ErrorCode.BAD_PROFILE);
        assertThat(failureOf(zoe.setProfile("", "x".repeat(10_000_000), List.of())))
                .isEqualTo(ErrorCode.BAD_PROFILE);
        assertThatThrownBy(() -> zoe.watch(List.of("not a name"), new Events()))
                .isInstanceOf(IllegalArgumentException.class);

        zoe.removeProfile().join();
        assertThat(other.profile("dir-zoe").join()).isEmpty();
    }
}
