package io.peerlink.integration.sdk;

import static io.peerlink.testing.Timeouts.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.peerlink.client.BackEnd;
import io.peerlink.client.ClientBuilder;
import io.peerlink.client.ErrorCode;
import io.peerlink.client.FileFollowStore;
import io.peerlink.client.FollowStore;
import io.peerlink.client.Follower;
import io.peerlink.client.GroupSettings;
import io.peerlink.client.OutgoingMessage;
import io.peerlink.client.PeerLinkClient;
import io.peerlink.client.identity.ApiToken;
import io.peerlink.integration.support.CommandResult;
import io.peerlink.integration.support.Distribution;
import io.peerlink.integration.support.SdkFixture;
import io.peerlink.integration.support.TestIssuer;
import io.peerlink.integration.support.Tools;
import io.peerlink.integration.support.rooms.RandomRooms;
import io.peerlink.integration.support.rooms.RoomCopies;
import io.peerlink.integration.support.web.WebClient;
import io.peerlink.testkit.internal.EmbeddedRouter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** Tests that a copy which {@code follow} keeps equals the routers' history, in the three SDKs. They take turns with one state file. */
@Tag("parallel")
@Tag("extended")
final class FollowIT {
    private static final TestIssuer SHOP = new TestIssuer("shop");
    private static final long SEED = Long.getLong("follow.seed", 1);
    private static final int NEVER = Integer.MAX_VALUE;

    private enum Sdk {
        JAVA,
        JAVASCRIPT,
        PYTHON
    }

    private final RoomCopies copies = new RoomCopies();

    @TempDir
    private Path directory;

    /** A router with a back end. */
    private static final class Shop implements AutoCloseable {
        private final EmbeddedRouter router = EmbeddedRouter.start(SHOP.config(), "tick = 100ms");
        private final WebClient web = WebClient.of(router.webAddress());
        private final String token = web.register("api").token();
        private final PeerLinkClient client =
                builder().token(ApiToken.of(token)).build().connect();
        private final BackEnd backEnd = client.backEnd("shop");

        private Shop() {
            web.put("/v1/peers/api/grant", "{'issuer':'shop'}").expect(204);
        }

        private ClientBuilder builder() {
            return PeerLinkClient.builder().servers(router.address()).connectTimeout(PATIENCE);
        }

        private void room(String name, GroupSettings settings, String... texts) {
            backEnd.putGroup(name, List.of(), settings.withSharedHistory(true)).join();
            Stream.of(texts).forEach(text -> client.send(OutgoingMessage.text(name, text)));
        }

        @Override
        public void close() {
            client.close();
            router.close();
        }
    }

    @Test
    void theCopyEqualsTheHistoryAfterRandomChangesAndCrashes() throws Exception {
        Random random = new Random(SEED);
        try (Shop shop = new Shop();
                RandomRooms rooms = new RandomRooms(
                        shop.client,
                        "shop",
                        user -> shop.builder()
                                .fixedJwt(user, SHOP.valid(user))
                                .build()
                                .connect(),
                        SEED)) {
            catchUp(Sdk.JAVA, shop, NEVER);
            for (int round = 0; round < 24; round++) {
                Sdk sdk = Sdk.values()[round % 3];
                IntStream.range(0, 10).forEach(change -> rooms.change());
                CompletableFuture<Void> meanwhile =
                        CompletableFuture.runAsync(() -> IntStream.range(0, 15).forEach(change -> rooms.change()));
                catchUp(sdk, shop, random.nextBoolean() ? 1 + random.nextInt(20) : NEVER);
                meanwhile.join();
                if (round % 4 == 3) {
                    assertEqualCopies(sdk, shop, rooms.names());
                }
            }

            assertThat(rooms.succeeded()).containsExactlyInAnyOrder(RandomRooms.Action.values());
            assertThat(copies.types()).contains("message", "changed", "group", "deleted", "reset");
        }
    }

    @Test
    void messagesThatWereTrimmedUnreadAreAGap() throws Exception {
        try (Shop shop = new Shop()) {
            shop.room("brief", GroupSettings.none().withRetention(Duration.ofSeconds(1)), "one", "two");
            await().until(() -> shop.backEnd.feed().entry("brief").join().trimmedUpTo() == 2);
            shop.client
                    .groupSettings()
                    .update("brief", GroupSettings.none().withDefaultRetention())
                    .join();
            shop.client.send(OutgoingMessage.text("brief", "three"));

            for (Sdk sdk : Sdk.values()) {
                RoomCopies fresh = new RoomCopies();
                Files.deleteIfExists(directory.resolve("state"));
                catchUp(sdk, shop, NEVER, fresh);
                assertThat(fresh.types()).as("%s", sdk).containsOnly("group", "gap", "message");
                assertThat(fresh.compare(shop.client, "shop", "brief").copied()).containsOnlyKeys(0L, 3L);
            }
        }
    }

    /** To a follower, another cluster looks like a restored one: its history has another epoch. */
    @Test
    void theCopyFollowsTheRoutersIntoAnotherHistory() throws Exception {
        try (Shop later = new Shop();
                Shop earlier = new Shop()) {
            later.room("both", GroupSettings.none(), "one", "lost", "also lost");
            later.room("lost", GroupSettings.none(), "lost");
            earlier.room("both", GroupSettings.none(), "one", "rewritten");
            earlier.room("back", GroupSettings.none(), "returned");

            for (Sdk sdk : Sdk.values()) {
                for (Shop shop : List.of(later, earlier)) {
                    assertEqualCopies(sdk, shop, List.of("both", "lost", "back"));
                }
            }
        }
    }

    @Test
    void aWaitingFollowerGetsAMessageAfterARestartOfTheRouter() {
        try (Shop shop = new Shop();
                Follower follower = shop.backEnd.follow(FollowStore.inMemory(), copies)) {
            shop.room("live", GroupSettings.none(), "before");
            await().until(() -> copies.compare(shop.client, "shop", "live").agrees());

            shop.router.restart();
            shop.client.send(OutgoingMessage.text("live", "after"));

            await().until(() ->
                    copies.compare(shop.client, "shop", "live").copied().containsKey(2L));
            shop.web.delete("/v1/peers/api/grant").expect(204);
            shop.web.put("/v1/issuers/shop/groups/wakes", "{}").expect(200);
            assertThat(SdkFixture.failureOf(follower.ended())).isEqualTo(ErrorCode.NOT_PERMITTED);
        }
    }

    @Test
    void aFailureIsLoggedEvenAfterACallOfEnded() {
        Logger logger = (Logger) LoggerFactory.getLogger(Follower.class);
        ListAppender<ILoggingEvent> log = new ListAppender<>();
        log.list = new CopyOnWriteArrayList<>();
        log.start();
        logger.addAppender(log);
        CompletableFuture<Follower> started = new CompletableFuture<>();
        try (Shop shop = new Shop()) {
            shop.room("doomed", GroupSettings.none());
            started.complete(shop.backEnd.follow(FollowStore.inMemory(), event -> {
                started.join().ended();
                throw new IOException("the copy is broken");
            }));

            await().until(() -> log.list.stream()
                    .map(ILoggingEvent::getThrowableProxy)
                    .anyMatch(failure -> failure != null && failure.getMessage().equals("the copy is broken")));
        } finally {
            logger.detachAppender(log);
        }
    }

    /** An erasure reaches its rooms over several ticks, so the feed reader may need several turns. */
    private void assertEqualCopies(Sdk sdk, Shop shop, List<String> rooms) {
        await().pollInSameThread().untilAsserted(() -> {
            catchUp(sdk, shop, NEVER);
            assertThat(rooms.stream()
                            .map(room -> copies.compare(shop.client, "shop", room))
                            .filter(room -> !room.agrees()))
                    .as("%s, seed %d", sdk, SEED)
                    .isEmpty();
        });
    }

    private void catchUp(Sdk sdk, Shop shop, int eventsBeforeCrash) throws IOException, InterruptedException {
        catchUp(sdk, shop, eventsBeforeCrash, copies);
    }

    private void catchUp(Sdk sdk, Shop shop, int eventsBeforeCrash, RoomCopies target)
            throws IOException, InterruptedException {
        Path state = directory.resolve("state");
        if (sdk == Sdk.JAVA) {
            catchUpInJava(shop, state, eventsBeforeCrash, target);
            return;
        }
        Tools.require("node");
        Path clients = Distribution.checkout().resolve("client");
        ProcessBuilder driver = sdk == Sdk.JAVASCRIPT
                ? new ProcessBuilder("node", clients + "/js/test/follow-driver.js")
                : new ProcessBuilder(Tools.python("httpx"), "-B", clients + "/python/tests/follow_driver.py");
        driver.command()
                .addAll(List.of(shop.web.base(), shop.token, state.toString(), String.valueOf(eventsBeforeCrash)));
        driver.environment().putAll(Map.of("PYTHONPATH", clients + "/python/src", "no_proxy", "*"));
        CommandResult.run(driver, directory, new byte[0])
                .assertStatus(0)
                .output()
                .lines()
                .forEach(target::apply);
    }

    private static void catchUpInJava(Shop shop, Path state, int eventsBeforeCrash, RoomCopies target) {
        IOException crash = new IOException("crash");
        AtomicInteger left = new AtomicInteger(eventsBeforeCrash);
        try (FileFollowStore store = FileFollowStore.open(state)) {
            shop.backEnd
                    .catchUp(store, event -> {
                        target.onEvent(event);
                        if (left.decrementAndGet() == 0) {
                            throw crash;
                        }
                    })
                    .ended()
                    .join();
        } catch (CompletionException e) {
            assertThat(e).cause().isSameAs(crash);
        }
    }
}
