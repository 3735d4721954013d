package io.peerlink.integration.compatibility;

import static io.peerlink.testing.Timeouts.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.peerlink.cli.local.LocalRouter;
import io.peerlink.client.Chat;
import io.peerlink.client.ChatListener;
import io.peerlink.client.GroupSettings;
import io.peerlink.client.MessageId;
import io.peerlink.client.MessageStatus;
import io.peerlink.client.NoReplyException;
import io.peerlink.client.OutgoingMessage;
import io.peerlink.client.PeerLinkClient;
import io.peerlink.client.Presence;
import io.peerlink.client.QueueOptions;
import io.peerlink.client.Worker;
import io.peerlink.client.admin.ClusterAdmin;
import io.peerlink.client.identity.Identity;
import io.peerlink.integration.support.RouterProcesses;
import io.peerlink.integration.support.TestCluster;
import io.peerlink.integration.support.TestIssuer;
import io.peerlink.integration.support.web.WebClient;
import io.peerlink.testkit.PeerLinkExtension;
import io.peerlink.testkit.TestRouter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/**
 * The release's SDK works beside a peer that uses queues, rejections, requests, chat, schedules, cancellation, retraction and erasure.
 * It also works in a channel and in a room for two. Its Java and JavaScript clients also stay connected through leader changes.
 *
 * <p>It needs the release's distribution, so it runs only on request; {@code docs/compatibility.md} has the command.
 */
@ExtendWith(PeerLinkExtension.class)
@RouterProcesses(3)
final class ReleasedClient {
    private static final TestIssuer SHOP = new TestIssuer("shop");

    @RegisterExtension
    static final TestCluster CLUSTER = TestCluster.ofThree().withWeb().with(SHOP.config());

    @Test
    void releasedClientsStayConnectedThroughTransfersAndKillsOfAnotherRouter(@TempDir Path directory) throws Exception {
        Release release = Release.given();
        List<LocalRouter> routers = CLUSTER.routers();
        LocalRouter victim = routers.get(2);
        Map<Path, Process> loads = new LinkedHashMap<>();
        try {
            startLoad(
                    loads,
                    directory.resolve("java.log"),
                    release.java(FailoverLoad.class, CLUSTER.servers().subList(0, 2)));
            if (release.hasHttpApi()) {
                List<String> urls = routers.stream()
                        .limit(2)
                        .map(router -> "http://" + router.webAddress())
                        .toList();
                startLoad(
                        loads,
                        directory.resolve("javascript.log"),
                        release.node("compatibility/failover-load.js", urls));
            }

            // The victim leads last. It dies once as the leader and once as a follower.
            routers.forEach(ReleasedClient::lead);
            CLUSTER.kill(victim);
            CLUSTER.leaderOtherThan(victim);
            CLUSTER.startAll();
            CLUSTER.kill(victim);

            for (Map.Entry<Path, Process> load : loads.entrySet()) {
                finishLoad(load.getKey(), load.getValue());
            }
        } finally {
            loads.values().forEach(Process::destroyForcibly);
        }
    }

    @Test
    void releasedClientsReadBesideEditsReactionsThreadsAndChannels(@TempDir Path directory) throws Exception {
        Release release = Release.given();
        CLUSTER.startAll();
        String url = "http://" + CLUSTER.leader().webAddress();
        WebClient host = WebClient.of(CLUSTER.leader()).register("host");
        host.post("/v1/groups", "{'name':'hall','channel':true}").expect(201);
        host.send("hall?mentions=host", "root").expect(201);
        host.send("hall?thread=1", "reply").expect(201);
        Map<Path, Process> readers = new LinkedHashMap<>();
        try (PeerLinkClient editor = PeerLinkClient.builder()
                .servers(CLUSTER.servers())
                .identity(Identity.generate("editor"))
                .build()
                .connect()) {
            editor.createGroup("club").join();
            editor.groupSettings()
                    .update("club", GroupSettings.none().withTitle("Club"))
                    .join();
            startLoad(
                    readers,
                    directory.resolve("java.log"),
                    release.java(
                            ReleasedReader.class,
                            List.of(CLUSTER.servers().get(0), String.valueOf(release.hasHttpApi()))));
            if (release.hasHttpApi()) {
                startLoad(
                        readers,
                        directory.resolve("javascript.log"),
                        release.node("compatibility/reader.js", List.of(url)));
            }
            Optional<ProcessBuilder> python = release.python("released_reader.py", url);
            if (python.isPresent()) {
                startLoad(readers, directory.resolve("python.log"), python.get());
            }

            Chat chat = editor.chat();
            chat.setProfile("The Editor", "", List.of(), false).join();
            chat.edit(editor.send(OutgoingMessage.text("club", "draft")).id(), "edited")
                    .join();
            chat.react(editor.send(OutgoingMessage.text("club", "last")).id(), "+1")
                    .join();
            chat.mute("club").join();
            editor.groupSettings()
                    .update("club", GroupSettings.none().withTitle("The Club").withRetention(Duration.ofHours(1)))
                    .join();
            chat.typing("club", true).join();

            for (Map.Entry<Path, Process> reader : readers.entrySet()) {
                finishLoad(reader.getKey(), reader.getValue());
            }
        } finally {
            readers.values().forEach(Process::destroyForcibly);
        }
    }

    @Test
    void releasedKeyPeerWorksInAManagedGroupThatInvitesIt(@TempDir Path directory) throws Exception {
        checkManagedGroup("guest", false, directory.resolve("output"));
    }

    @Test
    void releasedUserWorksInAManagedGroup(@TempDir Path directory) throws Exception {
        assumeTrue(Release.given().hasHttpApi(), "0.1.0 has no JWTs");
        checkManagedGroup("customer", true, directory.resolve("output"));
    }

    private static void checkManagedGroup(String name, boolean hasJwt, Path output) throws Exception {
        Release release = Release.given();
        String group = name + "-order";
        String backEndName = name + "-api";
        String seller = name + "-seller";
        CLUSTER.startAll();
        WebClient web = WebClient.of(CLUSTER.leader());
        WebClient backEnd = web.register(backEndName);
        web.put("/v1/peers/" + backEndName + "/grant", "{'issuer':'shop'}").expect(204);
        backEnd.put("/v1/issuers/shop/users/" + seller, "{}").expect(200);
        String groupPath = "/v1/issuers/shop/groups/" + group;
        backEnd.put(groupPath, "{'title':'Order','pair':true,'members':['" + seller + "']}")
                .expect(200);
        List<String> arguments = new ArrayList<>(
                List.of(CLUSTER.follower().clientAddress(), name, group, String.valueOf(release.hasHttpApi())));
        if (hasJwt) {
            arguments.add(SHOP.valid(name));
        }
        Process old = release.java(ReleasedMember.class, arguments)
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try (PeerLinkClient member = PeerLinkClient.builder()
                .servers(CLUSTER.servers())
                .jwt(seller, () -> SHOP.valid(seller))
                .build()
                .connect()) {
            Queue<String> received = new ConcurrentLinkedQueue<>();
            member.subscribe(message -> received.add(message.from() + " " + message.text()));
            await().untilAsserted(() -> assertThat(Files.readAllLines(output)).contains("started"));
            if (hasJwt) {
                backEnd.put(groupPath, "{'members':['" + name + "']}").expect(200);
            } else {
                backEnd.put("/v1/groups/" + group + "/invitations/" + name, "").expect(204);
            }
            await().until(() -> member.members(group).join().size() == 2);
            backEnd.send(group + "?mentions=" + name, "shipped").expect(201);
            member.send(OutgoingMessage.text(group, "enjoy"));

            assertThat(old.waitFor(PATIENCE.toSeconds(), TimeUnit.SECONDS)).isTrue();
            assertThat(old.exitValue()).as("%s", Files.readString(output)).isZero();
            assertThat(received).containsExactly(backEndName + " shipped", name + " thanks");
            assertThat(backEnd.get("/v1/conversations/" + group + "/messages/1/status")
                            .column("recipients", "peer", "state"))
                    .containsExactly(name + " READ", seller + " DELIVERED");
        } finally {
            old.destroyForcibly();
        }

        List<String> expected = new ArrayList<>(List.of(
                "started",
                "message " + backEndName + " shipped",
                "message " + seller + " enjoy",
                "receipt DELIVERED " + seller,
                "status " + seller + " DELIVERED",
                "groups [" + group + "]",
                "member " + name + " MEMBER",
                "member " + seller + " MEMBER",
                "stored shipped",
                "stored enjoy",
                "stored thanks"));
        if (release.hasHttpApi()) {
            expected.add("conversation " + group);
        }
        assertThat(Files.readAllLines(output))
                .filteredOn(line -> !line.contains(" INFO "))
                .containsExactlyElementsOf(expected);
    }

    private static void lead(LocalRouter router) {
        ClusterAdmin admin = new ClusterAdmin(CLUSTER.servers(), PATIENCE);
        await().ignoreExceptions()
                .until(() -> admin.transferLeadership(Optional.of(router.id())).equals(router.id()));
    }

    private static void startLoad(Map<Path, Process> loads, Path log, ProcessBuilder command) throws IOException {
        loads.put(
                log,
                command.redirectErrorStream(true).redirectOutput(log.toFile()).start());
        await().untilAsserted(() -> assertThat(Files.readAllLines(log)).contains("started"));
    }

    private static void finishLoad(Path log, Process load) throws IOException, InterruptedException {
        assertThat(load.isAlive()).as("%s", Files.readString(log)).isTrue();
        load.getOutputStream().write('\n');
        load.getOutputStream().flush();
        assertThat(load.waitFor(PATIENCE.toSeconds(), TimeUnit.SECONDS)).isTrue();
        assertThat(load.exitValue()).as("%s", Files.readString(log)).isZero();
    }

    @Test
    void releasedSdkSeesOnlyStatesThatItSupports(TestRouter router, @TempDir Path directory) throws Exception {
        assumeTrue(Release.given().hasHttpApi(), "0.1.0 does not know the state FAILED");
        PeerLinkClient peer = router.client("new");
        Queue<Presence.State> presence = new ConcurrentLinkedQueue<>();
        CompletableFuture<Void> turn = new CompletableFuture<>();
        peer.chat().setProfile("New", "", List.of("test")).join();
        peer.chat().watch(List.of("old"), new ChatListener() {
            @Override
            public void onPresence(Presence changed) {
                presence.add(changed.state());
            }
        });
        peer.queue("jobs").create(QueueOptions.defaults()).join();
        peer.queue("paused").create(QueueOptions.defaults()).join();
        peer.queue("paused").pause().join();
        peer.subscribe(message -> {
            if (message.text().equals("bad")) {
                message.reject("not wanted");
            } else if (message.text().equals("your turn")) {
                turn.complete(null);
            }
        });
        Path output = directory.resolve("output");
        Worker worker = peer.queue("jobs").work(job -> {
            if (job.text().equals("bad")) {
                job.reject("not wanted");
            }
        });
        Process old = start(router, output);
        try {
            await().until(() -> peer.queue("paused").purgeWaiting().join() == 1);
            assertThat(turn).succeedsWithin(PATIENCE);
            peer.schedules()
                    .sendAfter(OutgoingMessage.text("old", "scheduled"), Duration.ofMillis(100))
                    .join();
            MessageId scheduled = new MessageId("new~old", 4);
            await().ignoreExceptions()
                    .until(() -> peer.whoLacks(scheduled).join().recipients().isEmpty());
            peer.retract(scheduled).join();
            PeerLinkClient gone = router.client("gone");
            gone.track(gone.send(OutgoingMessage.text("old", "farewell")).id())
                    .delivered("old")
                    .join();
            gone.erase("gone").join();
            await().until(() -> presence.contains(Presence.State.ONLINE));
            peer.chat().typing("old", true).join();
            assertThatThrownBy(() -> peer.request(
                            OutgoingMessage.text("old", "ping").withHeader("trace", "1"), Duration.ofSeconds(3)))
                    .isInstanceOfSatisfying(
                            NoReplyException.class, e -> assertThat(e.state()).contains(MessageStatus.State.DELIVERED));
            assertThat(old.waitFor(PATIENCE.toSeconds(), TimeUnit.SECONDS)).isTrue();
        } finally {
            old.destroyForcibly();
            worker.close();
        }

        // The peer does not call exactStates, so the SDKs up to 0.8.0 report a failed or cancelled message as EXPIRED.
        assertThat(Files.readAllLines(output))
                .filteredOn(line -> !line.contains(" INFO "))
                .containsExactly(
                        "receipt DELIVERED new jobs",
                        "status DELIVERED",
                        "receipt EXPIRED new jobs",
                        "status EXPIRED",
                        "receipt DELIVERED new new~old",
                        "status DELIVERED",
                        "receipt EXPIRED new new~old",
                        "status EXPIRED",
                        "receipt EXPIRED paused paused",
                        "status EXPIRED",
                        "groups []",
                        "message new scheduled",
                        "message gone farewell",
                        "message new ping",
                        "stored [good]",
                        "stored [bad]",
                        "stored [your turn]",
                        "stored []",
                        "stored [ping]",
                        "erased UNKNOWN_NAME");
        assertThat(old.exitValue()).isZero();
    }

    private static Process start(TestRouter router, Path output) throws IOException {
        return Release.given()
                .java(ReleasedPeer.class, List.of(router.address()))
                .redirectOutput(output.toFile())
                .redirectError(output.resolveSibling("errors").toFile())
                .start();
    }
}
