package io.peerlink.integration.torture.client;

import io.peerlink.client.FollowStore;
import io.peerlink.client.Follower;
import io.peerlink.client.PeerLinkClient;
import io.peerlink.client.PeerLinkException;
import io.peerlink.client.admin.OperatorToken;
import io.peerlink.client.identity.ApiToken;
import io.peerlink.integration.support.TestIssuer;
import io.peerlink.integration.support.rooms.RandomRooms;
import io.peerlink.integration.support.rooms.RoomCopies;
import io.peerlink.integration.torture.history.GoverningEvents;
import io.peerlink.integration.torture.history.HistoryWriter;
import io.peerlink.integration.torture.history.Kind;
import io.peerlink.integration.torture.nemesis.Waiting;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** Changes an issuer's managed groups at random, while its back end follows them and restarts its follower at random. Runs in the harness's process. */
public final class FollowedRooms implements AutoCloseable {
    private static final String ISSUER_NAME = "followed";
    private static final TestIssuer ISSUER = new TestIssuer(ISSUER_NAME);
    private static final String BACK_END = "archivist";
    private static final int CHANGES_PER_RESTART = 10;
    /** An erasure reaches its rooms over several ticks, and a request with an unknown outcome can take effect late. */
    private static final Duration SETTLE_LIMIT = Duration.ofSeconds(20);
    /** Longer than any clock jump. */
    private static final Duration JWT_LIFETIME = Duration.ofDays(365);

    private final ClientSettings settings;
    private final HistoryWriter history;
    private final PeerLinkClient client;
    private final RandomRooms rooms;
    private final RoomCopies copies = new RoomCopies();
    private final FollowStore store = FollowStore.inMemory();
    private final ExecutorService thread = Executors.newSingleThreadExecutor();
    private CompletableFuture<Void> work = CompletableFuture.completedFuture(null);
    private volatile boolean running = true;

    public FollowedRooms(ClientSettings settings, HistoryWriter history, OperatorToken operator) {
        this.settings = settings;
        this.history = history;
        HttpApi api = new HttpApi(settings, 0, router -> {});
        api.authenticate(BACK_END);
        client = PeerLinkClient.builder()
                .servers(settings.servers())
                .token(ApiToken.of(api.token()))
                .build()
                .connect();
        api.useToken(operator.secret());
        api.put("/v1/peers/" + BACK_END + "/grant", "{\"issuer\":\"" + ISSUER_NAME + "\"}")
                .require();
        rooms = new RandomRooms(client, ISSUER_NAME, this::logIn, settings.seed());
        // A first listing omits the deleted groups, so it must precede them.
        catchUp();
    }

    public static String config() {
        return ISSUER.config() + "\n";
    }

    private PeerLinkClient logIn(String user) {
        PeerLinkClient session = PeerLinkClient.builder()
                .servers(settings.servers())
                .fixedJwt(user, ISSUER.valid(user, JWT_LIFETIME))
                .build();
        try {
            return session.connect();
        } catch (PeerLinkException e) {
            session.close();
            throw e;
        }
    }

    /** @param pace the pause between two changes, unless the peers' pause is longer */
    public void start(Duration pace) {
        work = CompletableFuture.runAsync(() -> play(settings.paced(pace)), thread);
    }

    private void play(Duration pause) {
        Random random = new Random(settings.seed());
        while (running) {
            Follower follower = client.backEnd(ISSUER_NAME).follow(store, copies);
            try (follower) {
                do {
                    rooms.change();
                } while (!Waiting.isMetWithin(pause, () -> !running) && random.nextInt(CHANGES_PER_RESTART) > 0);
            }
            follower.ended().join();
        }
    }

    private void catchUp() {
        client.backEnd(ISSUER_NAME).catchUp(store, copies).ended().join();
    }

    public void stop() {
        running = false;
    }

    /** Lets the follower catch up, and records each room and its copy. */
    public void finish() {
        work.join();
        List<RoomCopies.Comparison> compared = new ArrayList<>();
        Waiting.isMetWithin(SETTLE_LIMIT, () -> {
            catchUp();
            compared.clear();
            rooms.names().forEach(room -> compared.add(copies.compare(client, ISSUER_NAME, room)));
            return compared.stream().allMatch(RoomCopies.Comparison::agrees);
        });
        for (int room = 0; room < compared.size(); room++) {
            record(Kind.ROOM_STORED, room, compared.get(room).stored());
            record(Kind.ROOM_COPIED, room, compared.get(room).copied());
        }
        compared.stream().filter(room -> !room.agrees()).findFirst().ifPresent(System.out::println);
    }

    private void record(Kind kind, int room, Map<Long, String> items) {
        items.forEach((sequence, content) -> history.append(GoverningEvents.roomItem(kind, room, sequence, content)));
    }

    @Override
    public void close() {
        stop();
        thread.shutdownNow();
        rooms.close();
        client.close();
    }
}
