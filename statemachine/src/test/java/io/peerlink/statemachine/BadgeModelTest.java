package io.peerlink.statemachine;

import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.statemachine.Outcome.RequestResult;
import io.peerlink.statemachine.TimelineView.Filter;
import io.peerlink.statemachine.store.ColumnFamily;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.LongStream;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks that every badge is the sum of lists that its user can open, and that opening them all clears it. It runs random replies, marks, follows,
 * joins, blocks, retractions, erasures and trimming in a group and a channel. To repeat one sequence, pass {@code -Dpeerlink.seed=N}.
 */
@ExtendWith(ScenarioExtension.class)
final class BadgeModelTest {
    private static final int STEPS = 200;
    /** It never leaves, so its history shows what is stored. */
    private static final String OWNER = "boss";

    private final Scenario scenario;
    private final Random random = new Random();
    private final List<String> peers = new ArrayList<>(List.of(OWNER, "p1", "p2", "p3"));
    private final List<FollowModel> rooms = List.of(
            new FollowModel(new RoomModel("team", false, this::blockersOf)),
            new FollowModel(new RoomModel("hall", true, this::blockersOf)));
    /** By sender. */
    private final Map<String, Set<String>> blockers = new TreeMap<>();

    private long unreadRepliesSeen;

    BadgeModelTest(Scenario scenario) {
        this.scenario = scenario.peers(peers.toArray(String[]::new));
        scenario.execute(OWNER, Commands.createGroup("team"), RoomCommands.createChannel("hall"));
        rooms.forEach(threads -> threads.room.members.put(OWNER, 0L));
    }

    static LongStream seeds() {
        return Seeds.first(2, 20);
    }

    @ParameterizedTest(name = "-Dpeerlink.seed={0}")
    @MethodSource("seeds")
    void badgesAreTheSumsOfListsThatOpen(long seed) {
        random.setSeed(seed);
        for (int step = 1; step <= STEPS; step++) {
            act(any(rooms), any(peers));
            if (step == STEPS * 2 / 3) {
                erase(peers.get(1 + random.nextInt(peers.size() - 1)));
                scenario.restart();
            }
            compare(any(peers));
        }
        peers.forEach(this::openEverything);

        assertThat(unreadRepliesSeen).isPositive();
    }

    private <T> T any(List<T> values) {
        return values.get(random.nextInt(values.size()));
    }

    private Set<String> blockersOf(String sender) {
        return blockers.computeIfAbsent(sender, any -> new TreeSet<>());
    }

    private void act(FollowModel threads, String peer) {
        RoomModel room = threads.room;
        int choice = random.nextInt(100);
        long recent = Math.max(1, room.messages.size() - random.nextInt(12));
        if (choice < 5 || !room.members.containsKey(peer)) {
            toggleMembership(threads, peer);
        } else if (choice < 60 || room.messages.isEmpty()) {
            send(threads, peer, random.nextInt(4) == 0 ? 0 : recent);
        } else if (choice < 64) {
            toggleBlock(peer, any(peers));
        } else if (choice < 69) {
            retract(room, recent);
        } else if (choice < 77) {
            follow(threads, peer, recent, random.nextBoolean());
        } else if (choice < 84) {
            readThread(threads, peer, recent, Math.min(recent + random.nextInt(5), room.messages.size()));
        } else if (choice < 95) {
            readRoom(threads, peer, recent, random.nextInt(3) > 0);
        } else if (choice < 97) {
            openEverything(peer);
        } else {
            trim();
        }
    }

    private void send(FollowModel threads, String sender, long thread) {
        RoomModel room = threads.room;
        List<String> mentions =
                peers.stream().filter(peer -> random.nextInt(5) == 0).sorted().toList();
        RequestResult result =
                scenario.executeOne(sender, RoomCommands.reply(room.name, thread, mentions.toArray(String[]::new)));
        boolean isSent = room.send(sender, thread, mentions).isEmpty();
        assertThat(result instanceof RequestResult.Sent).isEqualTo(isSent);
        if (isSent && thread != 0) {
            threads.replied(room.messages.get(room.messages.size() - 1));
        }
    }

    private void toggleMembership(FollowModel threads, String peer) {
        RoomModel room = threads.room;
        if (room.members.putIfAbsent(peer, (long) room.messages.size()) == null) {
            scenario.execute(peer, Commands.joinGroup(room.name));
        } else if (!peer.equals(OWNER)) {
            scenario.execute(peer, Commands.leaveGroup(room.name));
            scenario.drain();
            room.members.remove(peer);
            threads.left(peer);
        }
    }

    private void toggleBlock(String peer, String sender) {
        if (!peer.equals(sender)) {
            scenario.execute(
                    peer,
                    Commands.setBlocked(
                            sender,
                            !blockersOf(sender).remove(peer)
                                    && blockersOf(sender).add(peer)));
        }
    }

    private void retract(RoomModel room, long sequence) {
        if (scenario.one(OutboxCommands.retract(OWNER, room.name, sequence)) instanceof Outcome.Withdrawn) {
            room.messages.get((int) sequence - 1).retract();
        }
    }

    private void follow(FollowModel threads, String peer, long sequence, boolean follows) {
        Optional<Long> root = threads.room.root(peer, sequence);
        assertThat(scenario.one(ChatCommands.follow(peer, threads.room.name, sequence, follows)))
                .isEqualTo(root.isPresent() ? new Outcome.Done() : new Outcome.Refused(Rejection.UNKNOWN_THREAD));
        root.ifPresent(found -> threads.follow(peer, found, follows));
    }

    private void readThread(FollowModel threads, String peer, long sequence, long upTo) {
        Optional<Long> root = threads.room.root(peer, sequence);
        RequestResult result = scenario.executeOne(peer, Commands.markThread(threads.room.name, sequence, upTo));
        assertThat(result instanceof RequestResult.Done).isEqualTo(root.isPresent());
        root.ifPresent(found -> threads.read(peer, found, upTo));
    }

    /** In a group, a mark ends at the last message that was delivered. It marks only such messages, so that the model need not know deliveries. */
    private void readRoom(FollowModel threads, String peer, long upTo, boolean keepsThreads) {
        RoomModel room = threads.room;
        RoomModel.Message last = room.messages.get((int) upTo - 1);
        if (!room.channel
                && (last.sender.equals(peer) || last.retracted || upTo <= room.members.getOrDefault(peer, 0L))) {
            return;
        }
        scenario.confirmAll(peer);
        assertThat(scenario.executeOne(
                        peer,
                        keepsThreads
                                ? Commands.markKeepingThreads(room.name, upTo)
                                : Commands.markRead(room.name, upTo)))
                .isInstanceOf(RequestResult.Done.class);
        room.readMarks.merge(peer, upTo, Math::max);
        if (!keepsThreads) {
            threads.read(peer, 0, upTo);
        }
    }

    /** Other model tests check which messages are trimmed. */
    private void trim() {
        peers.forEach(scenario::confirmAll);
        scenario.sweep(60);
        scenario.drain();
        for (FollowModel threads : rooms) {
            List<Long> stored = RoomCommands.sequences(scenario, OWNER, threads.room.name, Filter.ALL);
            threads.room.messages.forEach(message -> message.stored = stored.contains(message.sequence));
        }
    }

    private void erase(String peer) {
        scenario.one(OutboxCommands.eraseSelf(peer));
        scenario.drain();
        peers.remove(peer);
        for (FollowModel threads : rooms) {
            threads.room.erase(peer);
            threads.left(peer);
        }
        assertThat(scenario.tablesWith(peer))
                .doesNotContain(
                        ColumnFamily.THREADS,
                        ColumnFamily.UNREAD_THREADS,
                        ColumnFamily.THREAD_LISTS,
                        ColumnFamily.THREAD_MARKS);
    }

    private void compare(String peer) {
        List<ThreadView.Summary> listed = RoomCommands.followed(scenario, peer, 1 + random.nextInt(7));
        assertThat(listed)
                .isSortedAccordingTo(
                        Comparator.comparing(thread -> thread.unread().count() == 0));
        for (FollowModel threads : rooms) {
            RoomModel room = threads.room;
            List<ThreadView.Summary> ofRoom = listed.stream()
                    .filter(thread -> thread.conversation().equals(room.name))
                    .toList();
            assertThat(ofRoom)
                    .extracting(ThreadView.Summary::root)
                    .containsExactlyInAnyOrderElementsOf(threads.followed(peer));
            ofRoom.forEach(thread -> compareThread(threads, peer, thread));
            if (room.members.containsKey(peer)) {
                compareRoom(room, peer);
            }
        }
    }

    private void compareThread(FollowModel threads, String peer, ThreadView.Summary thread) {
        List<RoomModel.Message> unread = threads.unread(peer, thread.root()).stream()
                .filter(reply -> !blockersOf(reply.sender).contains(peer))
                .toList();
        List<Long> sequences = unread.stream().map(reply -> reply.sequence).toList();
        long mentions =
                unread.stream().filter(reply -> reply.addressed.contains(peer)).count();

        assertThat(thread.unread())
                .isEqualTo(
                        new ThreadView.Unread(unread.size(), mentions, unread.isEmpty() ? 0 : sequences.get(0), false));
        List<TimelineView.Message> replies = RoomCommands.page(
                        scenario, peer, thread.conversation(), Filter.thread(thread.root()))
                .messages();
        assertThat(replies).extracting(reply -> reply.content().firstSequence()).containsAll(sequences);
        assertThat(replies)
                .filteredOn(reply ->
                        thread.rootMessage().isEmpty() || !reply.content().retracted())
                .hasSize((int) thread.replies());
        unreadRepliesSeen += unread.size();
    }

    private void compareRoom(RoomModel room, String peer) {
        long after = Math.max(room.members.getOrDefault(peer, 0L), room.readMarks.getOrDefault(peer, 0L));
        List<Long> shown = RoomCommands.sequences(scenario, peer, room.name, Filter.WITHOUT_REPLIES);
        List<Long> unread = room.visible(peer)
                .filter(message -> message.sequence > after
                        && message.thread == 0
                        && !message.retracted
                        && !message.sender.equals(peer))
                .map(message -> message.sequence)
                .toList();
        ChatView.Conversation listed = RoomCommands.listedApart(scenario, peer, room.name);

        assertThat(shown)
                .isEqualTo(room.sequences(peer, Filter.WITHOUT_REPLIES))
                .containsAll(unread);
        assertThat(listed.unread()).isEqualTo(unread.size());
        assertThat(listed.firstUnread()).isEqualTo(unread.isEmpty() ? 0 : unread.get(0));
        assertThat(listed.unreadMentions())
                .isEqualTo(room.sequences(peer, Filter.MENTIONS).stream()
                        .filter(unread::contains)
                        .count());
    }

    /** Does what an application does with the routers' answers alone: it opens each list with a badge, and marks the last message shown. */
    private void openEverything(String peer) {
        for (FollowModel threads : rooms) {
            String name = threads.room.name;
            if (threads.room.members.containsKey(peer)
                    && RoomCommands.listedApart(scenario, peer, name).unread() > 0) {
                readRoom(threads, peer, lastOfOthers(peer, name, Filter.WITHOUT_REPLIES), true);
            }
            RoomCommands.followed(scenario, peer, 100).stream()
                    .filter(thread -> thread.conversation().equals(name)
                            && thread.unread().count() > 0)
                    .forEach(thread -> readThread(
                            threads,
                            peer,
                            thread.unread().first(),
                            lastOfOthers(peer, name, Filter.thread(thread.root()))));
            if (threads.room.members.containsKey(peer)) {
                assertThat(RoomCommands.listedApart(scenario, peer, name))
                        .extracting("unread", "unreadMentions")
                        .containsOnly(0L);
            }
        }
        assertThat(RoomCommands.followed(scenario, peer, 100))
                .allMatch(thread -> thread.unread().equals(ThreadView.Unread.NONE));
    }

    private long lastOfOthers(String peer, String room, Filter filter) {
        return RoomCommands.page(scenario, peer, room, filter).messages().stream()
                .map(TimelineView.Message::content)
                .filter(message -> !message.retracted() && !message.sender().equals(peer))
                .mapToLong(StateView.MessagesView::firstSequence)
                .max()
                .orElseThrow();
    }
}
