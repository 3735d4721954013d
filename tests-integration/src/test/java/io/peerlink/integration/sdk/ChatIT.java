package io.peerlink.integration.sdk;

import static io.peerlink.testing.Timeouts.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.peerlink.client.Chat;
import io.peerlink.client.ChatListener;
import io.peerlink.client.Conversation;
import io.peerlink.client.ErrorCode;
import io.peerlink.client.GroupMember;
import io.peerlink.client.GroupSettings;
import io.peerlink.client.Groups;
import io.peerlink.client.HistoryMessage;
import io.peerlink.client.IncomingMessage;
import io.peerlink.client.MessageId;
import io.peerlink.client.MessageStatus;
import io.peerlink.client.OutgoingMessage;
import io.peerlink.client.OwnData;
import io.peerlink.client.Page;
import io.peerlink.client.PeerLinkClient;
import io.peerlink.client.Presence;
import io.peerlink.client.Profile;
import io.peerlink.client.QueueOptions;
import io.peerlink.client.QueueUpdate;
import io.peerlink.client.Reaction;
import io.peerlink.client.Timeline;
import io.peerlink.client.TimelinePage;
import io.peerlink.client.TokenScope;
import io.peerlink.client.Tokens;
import io.peerlink.client.WorkQueue;
import io.peerlink.client.identity.Identity;
import io.peerlink.integration.support.SdkFixture;
import io.peerlink.integration.support.TestCluster;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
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

        @Override
        public void onChanged(String name) {
            lines.add("changed " + name);
        }

        @Override
        public void onGroupChanged(String name) {
            lines.add("group " + name);
        }

        @Override
        public void onMuteChanged(String name) {
            lines.add("mute " + name);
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
                resume.orTimeout(PATIENCE.toSeconds(), TimeUnit.SECONDS).join();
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
    void anIgnorableCharacterDoesNotHideAName() {
        Chat chat = connect("dir-uta").chat();
        chat.setProfile("Uta Ober\u00admeier", "", List.of()).join();

        for (String prefix : List.of("obermei", "ober\u00admei", "\u200bobermei")) {
            assertThat(chat.search(prefix, "", "", 10).join().items())
                    .extracting(Profile::displayName)
                    .containsExactly("Uta Ober\u00admeier");
        }
    }

    @Test
    void profilesAreSearchableUntilRemoved() {
        Chat zoe = connect("dir-zoe").chat();
        Chat other = connect("dir-other").chat();
        zoe.setProfile("Zoë Ångström", "Physics", List.of("lab")).join();
        Profile profile = new Profile("dir-zoe", "Zoë Ångström", "Physics", List.of("lab"), true);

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

    @Test
    void aDeviceCatchesUpWithEditsAndReactions() {
        PeerLinkClient ann = connect("edit-ann");
        PeerLinkClient ben = connect("edit-ben");
        Timeline timeline = ben.chat().timeline("Edit-Ann");
        assertThat(timeline.after(0, 0).join().messages()).isEmpty();
        MessageId last = sendMany(ann, ben, 3);
        TimelinePage loaded = timeline.latest(0).join();

        Optional<Instant> editedAt = ann.chat().edit(last, "two").join();
        ben.chat().react(last, "+1").join();
        ann.chat().react(last, "+1").join();
        ben.chat().unreact(last, "+1").join();

        TimelinePage changes = timeline.changes(loaded.revision(), 0).join();
        assertThat(changes.messages()).singleElement().satisfies(message -> {
            assertThat(message.editedAt()).isPresent().isEqualTo(editedAt);
            assertThat(message.reactions()).containsExactly(new Reaction("+1", 1, false));
        });
        assertThat(ben.chat().conversations("", 1).join().items())
                .map(Conversation::revision)
                .containsExactly(changes.revision());
        assertThat(timeline.after(1, 0).join().messages())
                .map(HistoryMessage::text)
                .containsExactly("1", "two");
        assertThat(failureOf(timeline.message(4))).isEqualTo(ErrorCode.UNKNOWN_MESSAGE);
        assertThat(ann.chat()
                        .timeline("edit-ben")
                        .withStates()
                        .message(3)
                        .join()
                        .states())
                .isEqualTo(Map.of(MessageStatus.State.SENT, 1));
        assertThat(ann.ownData().reactions("", 0).join().items())
                .containsExactly(new OwnData.Reactions(last, List.of("+1")));
        List<Optional<Instant>> received = new CopyOnWriteArrayList<>();
        ben.subscribe(message -> received.add(message.editedAt()));
        await().until(() -> received.equals(List.of(Optional.empty(), Optional.empty(), editedAt)));
    }

    @Test
    void theClientItselfRefusesToEditASealedMessage() {
        PeerLinkClient ann = connect("seal-ann");
        MessageId id = ann.send(
                        OutgoingMessage.bytes(connect("seal-ben").name(), new byte[1], "application/peerlink-e2ee"))
                .id();

        assertThat(ann.chat().edit(id, "secret"))
                .failsWithin(PATIENCE)
                .withThrowableThat()
                .withMessageContaining(id + " is sealed");
    }

    @Test
    void anEditWithTextKeepsTheContentType() {
        PeerLinkClient ann = connect("json-ann");
        MessageId id = ann.send(OutgoingMessage.bytes(ann.name(), new byte[] {'1'}, "application/json"))
                .id();

        ann.chat().edit(id, "2").join();

        assertThat(ann.chat().timeline(ann.name()).message(1).join())
                .extracting(HistoryMessage::contentType, HistoryMessage::text)
                .containsExactly("application/json", "2");
    }

    @Test
    void aTokenThatCannotReadEditsAndMutes() {
        PeerLinkClient ann = connect("self-ann");
        MessageId id = send(ann, connect("self-ben"), "old");
        Tokens.Created created = ann.tokens()
                .create(Set.of(TokenScope.SEND, TokenScope.SELF), Optional.empty(), "")
                .join();
        Chat chat = connect(PeerLinkClient.builder().servers(CLUSTER.servers()).token(created.token()))
                .chat();

        assertThat(created.info().scopes()).containsOnly(TokenScope.SEND, TokenScope.SELF);
        assertThat(chat.edit(id, "new").join()).isPresent();
        assertThat(chat.mute("self-ben", Instant.MAX)).succeedsWithin(PATIENCE);
    }

    @Test
    void listsAndSignalsShowTitlesDisplayNamesAndMutes() {
        PeerLinkClient host = connect("host");
        Chat chat = host.chat();
        Events events = new Events();
        Instant until = Instant.now().plusSeconds(600).truncatedTo(ChronoUnit.SECONDS);
        chat.watch(List.of(), events);
        events.expect("catch up");

        chat.setProfile("The Host", "", List.of(), false).join();
        host.groupSettings()
                .create("salon", GroupSettings.none().withTitle("Salon"))
                .join();
        connect("guest").joinGroup("salon").join();
        chat.react(host.send(OutgoingMessage.text("salon", "hello")).id(), "+1").join();
        chat.mute("salon", until).join();

        events.expect("changed salon", "group salon", "mute salon");
        Conversation salon = chat.conversations("", 1).join().items().get(0);
        assertThat(salon.displayName()).isEqualTo("Salon");
        assertThat(salon.mutedUntil()).contains(until);
        assertThat(host.members("salon").join()).map(GroupMember::displayName).containsExactly("", "The Host");
        assertThat(chat.profile("host").join()).map(Profile::listed).contains(false);
        chat.unmute("salon").join();
        assertThat(chat.conversations("", 1).join().items()).noneMatch(Conversation::muted);
    }

    @Test
    void groupsAndQueuesHaveTheirOwnRetention() {
        PeerLinkClient owner = connect("keeper");
        Groups groups = owner.groupSettings();
        WorkQueue queue = owner.queue("brief-jobs");
        Duration hour = Duration.ofHours(1);

        groups.create("brief", GroupSettings.none().withRetention(hour)).join();
        queue.create(QueueOptions.defaults(), hour).join();

        assertThat(groups.retention("brief").join()).contains(hour);
        assertThat(queue.retention().join()).contains(hour);
        assertThat(failureOf(queue.update(QueueUpdate.none().withRetention(Duration.ZERO))))
                .isEqualTo(ErrorCode.BAD_RETENTION);
        groups.update("brief", GroupSettings.none().withDefaultRetention()).join();
        assertThat(groups.retention("brief").join().orElseThrow()).isGreaterThan(hour);
    }
}
