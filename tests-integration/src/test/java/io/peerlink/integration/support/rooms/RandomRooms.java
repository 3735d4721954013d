package io.peerlink.integration.support.rooms;

import io.peerlink.client.BackEnd;
import io.peerlink.client.GroupSettings;
import io.peerlink.client.ImportedMessage;
import io.peerlink.client.ManagedGroup;
import io.peerlink.client.MessageId;
import io.peerlink.client.OutgoingMessage;
import io.peerlink.client.PeerLinkClient;
import io.peerlink.client.PeerLinkException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Makes random changes in an issuer's managed groups. It keeps moving on to new rooms, because a later change of a room would repair a copy that
 * missed an earlier one. One thread at a time.
 */
public final class RandomRooms implements AutoCloseable {
    private static final int OPEN_ROOMS = 3;
    private static final int USERS = 3;
    private static final Duration SHORT = Duration.ofSeconds(1);
    private static final Instant PAST = Instant.parse("2020-01-01T00:00:00Z");
    private static final List<Action> WEIGHTED = Stream.of(Action.values())
            .flatMap(action -> Collections.nCopies(action.weight, action).stream())
            .toList();

    public enum Action {
        IMPORT(8),
        SEND(20),
        EDIT(14),
        REACT(10),
        UNREACT(4),
        RETRACT(8),
        REMOVE_MEMBER(2),
        SHORTEN_RETENTION(3),
        ERASE(2),
        /** Abandons the users and their rooms. Otherwise an erasure would sooner or later list every room again. */
        REPLACE_USERS(3),
        DELETE(2),
        DELETE_HISTORY(2);

        private final int weight;

        Action(int weight) {
            this.weight = weight;
        }
    }

    private record Sent(MessageId id, String sender) {}

    private record Room(String name, List<Sent> messages) {}

    private final PeerLinkClient client;
    private final BackEnd backEnd;
    private final Function<String, PeerLinkClient> logIn;
    private final Random random;
    private final List<String> names = new ArrayList<>();
    private final List<Room> open = new ArrayList<>();
    private final List<String> users = new ArrayList<>();
    private final Map<String, PeerLinkClient> sessions = new HashMap<>();
    private final Set<Action> succeeded = EnumSet.noneOf(Action.class);
    private int numbers;

    /** @param logIn connects the user with this subject */
    public RandomRooms(PeerLinkClient client, String issuer, Function<String, PeerLinkClient> logIn, long seed) {
        this.client = client;
        this.backEnd = client.backEnd(issuer);
        this.logIn = logIn;
        this.random = new Random(seed);
    }

    /** Returns every room that may exist. */
    public List<String> names() {
        return List.copyOf(names);
    }

    public Set<Action> succeeded() {
        return Set.copyOf(succeeded);
    }

    /** Tries one change. The routers may refuse it, for example because its message was trimmed. */
    public void change() {
        Action action = open.size() < OPEN_ROOMS ? Action.IMPORT : pick(WEIGHTED);
        try {
            while (users.size() < USERS) {
                users.add(backEnd.putUser("user-" + ++numbers).join());
            }
            perform(action);
            succeeded.add(action);
        } catch (PeerLinkException | CompletionException e) {
            if (!(e instanceof PeerLinkException || e.getCause() instanceof PeerLinkException)) {
                throw e;
            }
        }
    }

    private void perform(Action action) {
        if (action == Action.IMPORT) {
            importRoom();
            return;
        }
        Room room = pick(open);
        Sent message = pick(room.messages());
        String user = pick(users);
        switch (action) {
            case SEND ->
                room.messages()
                        .add(new Sent(
                                session(user)
                                        .send(OutgoingMessage.text(room.name(), text())
                                                .withTtl(SHORT))
                                        .id(),
                                user));
            case EDIT -> {
                Sent latest = room.messages().get(room.messages().size() - 1);
                session(users.contains(latest.sender()) ? latest.sender() : user)
                        .chat()
                        .edit(latest.id(), text())
                        .join();
            }
            case REACT ->
                session(user)
                        .chat()
                        .react(message.id(), pick(List.of("up", "down")))
                        .join();
            case UNREACT -> session(user).chat().unreact(message.id(), "up").join();
            case RETRACT -> client.retract(message.id()).join();
            case REMOVE_MEMBER -> client.manage(room.name()).remove(user).join();
            case SHORTEN_RETENTION ->
                client.groupSettings()
                        .update(
                                room.name(),
                                GroupSettings.none().withTitle(text()).withRetention(SHORT))
                        .join();
            case ERASE -> {
                users.remove(user);
                Optional.ofNullable(sessions.remove(user)).ifPresent(PeerLinkClient::close);
                backEnd.eraseUser(user).join();
            }
            case REPLACE_USERS -> {
                close();
                sessions.clear();
                users.clear();
                open.clear();
            }
            default -> {
                open.remove(room);
                ManagedGroup group = client.manage(room.name());
                (action == Action.DELETE ? group.delete() : group.deleteWithHistory()).join();
            }
        }
    }

    private void importRoom() {
        Room room = new Room("room-" + ++numbers, new ArrayList<>());
        names.add(room.name());
        backEnd.putGroup(room.name(), List.of(), GroupSettings.none().withSharedHistory(true))
                .join();
        List<ImportedMessage> messages = new ArrayList<>();
        for (int sequence = 1, count = 1 + random.nextInt(3); sequence <= count; sequence++) {
            String sender = pick(users);
            messages.add(ImportedMessage.text(sender, PAST.plusSeconds(sequence), text()));
            room.messages().add(new Sent(new MessageId(room.name(), sequence), sender));
        }
        backEnd.importMessages(room.name(), 0, messages).join();
        backEnd.putGroup(room.name(), users).join();
        open.add(room);
        if (open.size() > OPEN_ROOMS) {
            open.remove(0);
        }
    }

    private PeerLinkClient session(String user) {
        return sessions.computeIfAbsent(user, logIn);
    }

    private String text() {
        return "text " + ++numbers;
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    @Override
    public void close() {
        sessions.values().forEach(PeerLinkClient::close);
    }
}
