package io.peerlink.statemachine;

import static io.peerlink.statemachine.RoomCommands.reply;
import static io.peerlink.statemachine.Scenario.refused;
import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.statemachine.Outcome.RequestResult;
import io.peerlink.statemachine.TimelineView.Filter;
import io.peerlink.statemachine.store.ColumnFamily;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.LongStream;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs random replies, mentions, joins, blocks, retractions, erasures and trimming in a group and a channel against {@link RoomModel}. To repeat
 * one sequence, pass {@code -Dpeerlink.seed=N}.
 */
@ExtendWith(ScenarioExtension.class)
final class RoomModelTest {
    private static final int STEPS = 200;
    /** It never leaves, so its history shows what is stored. */
    private static final String OWNER = "boss";

    private final Scenario scenario;
    private final Random random = new Random();
    private final List<String> peers = new ArrayList<>(List.of(OWNER, "p1", "p2", "p3", "p4"));
    private final List<RoomModel> rooms =
            List.of(new RoomModel("team", false, this::blockersOf), new RoomModel("hall", true, this::blockersOf));
    /** By sender. */
    private final Map<String, Set<String>> blockers = new TreeMap<>();

    RoomModelTest(Scenario scenario) {
        this.scenario = scenario.peers(peers.toArray(String[]::new));
        scenario.execute(OWNER, Commands.createGroup("team"), RoomCommands.createChannel("hall"));
        rooms.forEach(room -> room.members.put(OWNER, 0L));
    }

    static LongStream seeds() {
        return Seeds.first(2, 20);
    }

    @ParameterizedTest(name = "-Dpeerlink.seed={0}")
    @MethodSource("seeds")
    void behavesAsTheModel(long seed) {
        random.setSeed(seed);
        for (int step = 1; step <= STEPS; step++) {
            RoomModel room = any(rooms);
            act(room, any(peers));
            if (step == STEPS * 2 / 3) {
                erase(peers.get(1 + random.nextInt(peers.size() - 1)));
                scenario.restart();
            }
            compare(room, any(peers));
        }
        rooms.forEach(room -> peers.forEach(peer -> compare(room, peer)));
        assertThat(scenario.rows().get(ColumnFamily.LABELS))
                .isPositive()
                .isEqualTo(rooms.stream().mapToInt(RoomModel::indexRows).sum());
    }

    private <T> T any(List<T> values) {
        return values.get(random.nextInt(values.size()));
    }

    private Set<String> blockersOf(String sender) {
        return blockers.computeIfAbsent(sender, any -> new TreeSet<>());
    }

    private void act(RoomModel room, String peer) {
        int choice = random.nextInt(100);
        if (choice < 10 || (choice < 40 && !room.members.containsKey(peer))) {
            toggleMembership(room, peer);
        } else if (choice < 72) {
            send(room, peer);
        } else if (choice < 78) {
            toggleBlock(peer, any(peers));
        } else if (choice < 84) {
            retract(room);
        } else if (choice < 96) {
            read(room, peer);
        } else {
            trim();
        }
    }

    private void send(RoomModel room, String sender) {
        long thread = random.nextBoolean() ? 0 : Math.max(1, room.messages.size() + 1 - random.nextInt(12));
        List<String> mentions =
                peers.stream().filter(peer -> random.nextInt(4) == 0).sorted().toList();
        RequestResult result = scenario.executeOne(sender, reply(room.name, thread, mentions.toArray(String[]::new)));
        room.send(sender, thread, mentions)
                .ifPresentOrElse(
                        refusal -> assertThat(result).isEqualTo(refused(refusal)),
                        () -> assertThat(result).isInstanceOf(RequestResult.Sent.class));
    }

    private void toggleMembership(RoomModel room, String peer) {
        if (room.members.putIfAbsent(peer, (long) room.messages.size()) == null) {
            scenario.execute(peer, Commands.joinGroup(room.name));
        } else if (!peer.equals(OWNER)) {
            scenario.execute(peer, Commands.leaveGroup(room.name));
            room.members.remove(peer);
        }
    }

    private void toggleBlock(String peer, String sender) {
        if (!peer.equals(sender)) {
            boolean blocks =
                    !blockersOf(sender).remove(peer) && blockersOf(sender).add(peer);
            scenario.execute(peer, Commands.setBlocked(sender, blocks));
        }
    }

    private void retract(RoomModel room) {
        List<RoomModel.Message> stored = room.visible(OWNER).toList();
        if (!stored.isEmpty()) {
            RoomModel.Message message = any(stored);
            assertThat(scenario.one(OutboxCommands.retract(OWNER, room.name, message.sequence)))
                    .isInstanceOf(Outcome.Withdrawn.class);
            message.retract();
        }
    }

    private void read(RoomModel room, String peer) {
        scenario.confirmAll(peer);
        if (room.members.containsKey(peer)) {
            scenario.execute(peer, Commands.markRead(room.name, 0));
            room.readMarks.put(peer, (long) room.messages.size());
        }
    }

    /** Other model tests check which messages are trimmed. */
    private void trim() {
        scenario.sweep(60);
        scenario.drain();
        for (RoomModel room : rooms) {
            List<Long> stored = RoomCommands.sequences(scenario, OWNER, room.name, Filter.ALL);
            room.messages.forEach(message -> message.stored = stored.contains(message.sequence));
        }
    }

    private void erase(String peer) {
        scenario.one(OutboxCommands.eraseSelf(peer));
        scenario.drain();
        peers.remove(peer);
        rooms.forEach(room -> room.erase(peer));
    }

    private void compare(RoomModel room, String viewer) {
        if (!scenario.view().timelines().knows(viewer, room.name)) {
            assertThat(room.visible(viewer)).isEmpty();
            return;
        }
        for (TimelineView.Message shown :
                RoomCommands.page(scenario, viewer, room.name, Filter.ALL).messages()) {
            long sequence = shown.content().firstSequence();
            Labels labels = shown.content().labels();
            List<Long> replies = room.sequences(viewer, Filter.thread(sequence));
            assertThat(new Labels(labels.thread(), labels.mentions()))
                    .isEqualTo(room.messages.get((int) sequence - 1).labelsFor(viewer));
            assertThat(shown.replies())
                    .isEqualTo(new TimelineView.Replies(
                            replies.stream()
                                    .filter(reply -> !room.messages.get((int) (reply - 1)).retracted)
                                    .count(),
                            replies.stream().reduce(0L, Math::max)));
        }
        long root = room.messages.isEmpty() ? 1 : Math.max(1, any(room.messages).thread);
        for (Filter filter : List.of(Filter.ALL, Filter.WITHOUT_REPLIES, Filter.MENTIONS, Filter.thread(root))) {
            assertThat(pageThrough(room, viewer, filter, random.nextBoolean()))
                    .as("%s", filter)
                    .isEqualTo(room.sequences(viewer, filter));
        }
        if (room.members.containsKey(viewer)) {
            assertThat(RoomCommands.listed(scenario, viewer, room.name)
                            .orElseThrow()
                            .unreadMentions())
                    .isEqualTo(room.unreadMentions(viewer));
        }
    }

    private List<Long> pageThrough(RoomModel room, String viewer, Filter filter, boolean forwards) {
        int size = filter.equals(Filter.ALL) ? STEPS : 1 + random.nextInt(7);
        List<Long> all = new ArrayList<>();
        long next = 0;
        do {
            var selection = new TimelineView.Selection(
                    forwards ? OptionalLong.of(next) : OptionalLong.empty(), forwards ? 0 : next, size, false, filter);
            TimelineView.Page page = scenario.view()
                    .timelines()
                    .history(viewer, room.name, selection)
                    .orElseThrow();
            all.addAll(forwards ? all.size() : 0, RoomCommands.sequences(page));
            next = page.next();
        } while (next != 0);
        return all;
    }
}
