package io.peerlink.integration.storage;

import static io.peerlink.testing.Timeouts.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grpc.ManagedChannel;
import io.grpc.ManagedChannelBuilder;
import io.peerlink.cli.local.LocalCluster;
import io.peerlink.cli.local.LocalRouter;
import io.peerlink.client.CursorStore;
import io.peerlink.client.GroupSettings;
import io.peerlink.client.IncomingMessage;
import io.peerlink.client.MessageId;
import io.peerlink.client.MessageStatus;
import io.peerlink.client.OutgoingMessage;
import io.peerlink.client.PeerLinkClient;
import io.peerlink.client.Receipt;
import io.peerlink.client.Timeline;
import io.peerlink.client.admin.BackupInfo;
import io.peerlink.client.admin.ClusterAdmin;
import io.peerlink.client.identity.Identity;
import io.peerlink.integration.support.Clusters;
import io.peerlink.integration.support.Distribution;
import io.peerlink.integration.support.RouterProcesses;
import io.peerlink.integration.support.ShellProcess;
import io.peerlink.integration.support.SteadyLoad;
import io.peerlink.integration.support.TestCluster;
import io.peerlink.integration.support.TestPeer;
import io.peerlink.protocol.v1.AdministrationGrpc;
import io.peerlink.protocol.v1.BackupRequest;
import io.peerlink.protocol.v1.ClusterGrpc;
import io.peerlink.protocol.v1.GetRouterRequest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** A backup of a running cluster is restored as a new cluster, where all peers continue with their keys. */
@Tag("parallel")
@Tag("extended")
@RouterProcesses(6)
final class BackupIT {
    private static final int OK = 0;
    private static final int FAILED = 1;
    private static final int NOT_FOUND = 3;
    private static final int CONFLICT = 4;

    @RegisterExtension
    static final TestCluster CLUSTER = TestCluster.ofThree();

    private final Identity host = Identity.generate("backup-host");
    private final Identity guest = Identity.generate("backup-guest");

    @TempDir
    private Path scratch;

    private static PeerLinkClient attach(Identity identity, List<String> servers) {
        return PeerLinkClient.builder()
                .servers(servers)
                .identity(identity)
                .connectTimeout(PATIENCE)
                .build()
                .connect();
    }

    /** The exit status and output of a restore. */
    private record Restored(int exitStatus, String output) {}

    private static Restored restore(Path backup, LocalRouter router, String... options) throws Exception {
        List<String> command = new ArrayList<>(List.of(
                Distribution.home().resolve("bin/peerlink-server").toString(),
                "restore",
                backup.toString(),
                "-c",
                router.config().toString()));
        command.addAll(List.of(options));
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return new Restored(process.waitFor(), output);
    }

    @Test
    void aBackupUnderLoadBecomesANewClusterWithTheOldPeers() throws Exception {
        Identity alice = Identity.generate("backup-alice");
        Identity bob = Identity.generate("backup-bob");
        MessageId before;
        BackupInfo ofLeader;
        try (SteadyLoad load = SteadyLoad.start(CLUSTER, "backup")) {
            before = deliverOne(alice, bob);
            load.awaitMore(50);
            fillChannel();
            sendOne(alice);
            ofLeader = new ClusterAdmin(CLUSTER.servers(), PATIENCE).backup(scratch.resolve("leader"));
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(scratch.resolve("leader"))))
                    .isEqualTo("rwx------");
            String follower = CLUSTER.follower().id();
            assertThat(backup(scratch.resolve("follower"), "--from", follower))
                    .startsWith(follower + " ")
                    .endsWith("what " + follower + " had applied, up to this index; it may lag");
            load.awaitMore(30);
            load.finish();
        }
        Path cursor = scratch.resolve("cursor");
        readWhatWillBeLost(alice, bob, cursor);
        assertThat(ofLeader.index()).isPositive();
        try (LocalCluster restored = LocalCluster.prepare(Distribution.home(), scratch.resolve("restored"), 3, "")) {
            for (LocalRouter router : restored.routers()) {
                Restored done = restore(scratch.resolve("leader"), router);
                assertThat(done.exitStatus()).as(done.output()).isEqualTo(OK);
                assertThat(done.output()).contains("at index " + ofLeader.index(), ofLeader.digest());
            }
            assertThat(restore(scratch.resolve("leader"), restored.routers().get(0)))
                    .as("once more")
                    .matches(again ->
                            again.exitStatus() == CONFLICT && again.output().contains("data of router n1"));
            Clusters.start(restored);
            for (LocalRouter router : restored.routers()) {
                await().until(() -> restored.info(router)
                        .filter(info -> info.log().applied() > ofLeader.index())
                        .isPresent());
            }
            assertPeersContinue(alice, bob, restored.servers(), before, cursor);
            assertChannelContinues(restored.servers());
        }
    }

    private static MessageId deliverOne(Identity alice, Identity bob) {
        try (PeerLinkClient sender = attach(alice, CLUSTER.servers());
                PeerLinkClient recipient = attach(bob, CLUSTER.servers())) {
            Queue<Receipt> receipts = new ConcurrentLinkedQueue<>();
            sender.onReceipt(receipts::add);
            sender.subscribe(message -> {});
            recipient.subscribe(message -> {});
            MessageId sent =
                    sender.send(OutgoingMessage.text("backup-bob", "before")).id();
            await().until(() -> !receipts.isEmpty());
            return sent;
        }
    }

    private void fillChannel() {
        try (PeerLinkClient sender = attach(host, CLUSTER.servers());
                PeerLinkClient member = attach(guest, CLUSTER.servers())) {
            sender.groupSettings()
                    .create("lobby", GroupSettings.none().asChannel())
                    .join();
            member.joinGroup("lobby").join();
            sender.send(OutgoingMessage.text("lobby", "root"));
            sender.send(OutgoingMessage.text("lobby", "reply").inThread(1).withMentions(List.of("backup-guest")));
        }
    }

    private void assertChannelContinues(List<String> servers) {
        try (PeerLinkClient sender = attach(host, servers);
                PeerLinkClient member = attach(guest, servers)) {
            Queue<String> watched = new ConcurrentLinkedQueue<>();
            member.chat().watchChannel("lobby", 1, message -> watched.add(message.text()));
            sender.send(OutgoingMessage.text("lobby", "later").inThread(2));

            await().untilAsserted(() -> assertThat(watched).containsExactly("reply", "later"));
            Timeline lobby = member.chat().timeline("lobby");
            assertThat(lobby.message(1).join().replies()).isEqualTo(2);
            assertThat(lobby.thread(1).after(0, 10).join().messages()).hasSize(2);
            assertThat(lobby.mentioningMe().after(0, 10).join().messages()).hasSize(1);
        }
    }

    /** Sends to an offline recipient. */
    private static void sendOne(Identity alice) {
        try (PeerLinkClient sender = attach(alice, CLUSTER.servers())) {
            sender.send(OutgoingMessage.text("backup-bob", "just before"));
        }
    }

    /** Runs the backup command, and returns the line that it prints. */
    private String backup(Path directory, String... options) {
        List<String> arguments = new ArrayList<>(List.of("cluster", "backup", directory.toString()));
        arguments.addAll(List.of(options));
        try (ShellProcess command = ShellProcess.start(CLUSTER.servers(), scratch, arguments.toArray(new String[0]))) {
            assertThat(command.end()).as(command.errors().toString()).isEqualTo(OK);
            return command.output().get(0);
        }
    }

    private static PeerLinkClient attach(Identity identity, List<String> servers, Path cursor) {
        return PeerLinkClient.builder()
                .servers(servers)
                .identity(identity)
                .connectTimeout(PATIENCE)
                .cursorStore(CursorStore.file(cursor))
                .build()
                .connect();
    }

    /** Advances the recipient's stored cursor beyond the state in the backup. */
    private static void readWhatWillBeLost(Identity alice, Identity bob, Path cursor) {
        Queue<IncomingMessage> messages = new ConcurrentLinkedQueue<>();
        try (PeerLinkClient sender = attach(alice, CLUSTER.servers());
                PeerLinkClient recipient = attach(bob, CLUSTER.servers(), cursor)) {
            sender.send(OutgoingMessage.text("backup-bob", "lost"));
            recipient.subscribe(messages::add);
            await().until(() -> messages.size() == 2);
        }
    }

    private static void assertPeersContinue(
            Identity alice, Identity bob, List<String> servers, MessageId before, Path cursor) {
        try (PeerLinkClient sender = attach(alice, servers)) {
            assertThat(sender.status(before).join().recipients())
                    .singleElement()
                    .matches(state -> state.state() == MessageStatus.State.DELIVERED);
            Queue<IncomingMessage> messages = new ConcurrentLinkedQueue<>();
            Queue<Receipt> receipts = new ConcurrentLinkedQueue<>();
            sender.onReceipt(receipts::add);
            sender.subscribe(message -> {});
            MessageId after =
                    sender.send(OutgoingMessage.text("backup-bob", "after")).id();
            assertThat(after.sequence()).isEqualTo(before.sequence() + 2);
            try (PeerLinkClient recipient = attach(bob, servers, cursor)) {
                recipient.subscribe(messages::add);
                await("new messages that reuse lost sequences are delivered")
                        .until(() -> receipts.stream().anyMatch(receipt -> receipt.spans(after)));
            }
            assertThat(messages.stream().map(IncomingMessage::text)).containsExactly("just before", "after");
        }
    }

    /** The backup is requested while the leader is paused, so that the request is among the first that it handles on resuming. */
    @Test
    void leaderDeposedWhilePausedServesNoStaleBackup() throws Exception {
        LocalRouter deposed = CLUSTER.leader();
        ManagedChannel channel = ManagedChannelBuilder.forTarget(deposed.clientAddress())
                .usePlaintext()
                .build();
        try {
            ClusterGrpc.newBlockingStub(channel).getRouter(GetRouterRequest.getDefaultInstance());
            CLUSTER.pause(deposed);
            CompletableFuture<Long> asked =
                    CompletableFuture.supplyAsync(() -> AdministrationGrpc.newBlockingStub(channel)
                            .backup(BackupRequest.getDefaultInstance())
                            .next()
                            .getHeader()
                            .getIndex());
            long acknowledged;
            try (TestPeer sender = CLUSTER.peer("backup-sender")) {
                sender.sent("backup-sender");
                acknowledged =
                        CLUSTER.info(CLUSTER.leaderOtherThan(deposed)).log().applied();
            }
            CLUSTER.resume(deposed);
            Long answered = asked.exceptionally(refusal -> Long.MAX_VALUE).get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
            assertThat(answered)
                    .as("the position of any backup from the deposed leader")
                    .isGreaterThanOrEqualTo(acknowledged);
            assertThat(new ClusterAdmin(CLUSTER.servers(), PATIENCE)
                            .backup(scratch.resolve("soon"))
                            .index())
                    .isGreaterThanOrEqualTo(acknowledged);
        } finally {
            channel.shutdownNow();
        }
    }

    @Test
    void invalidOrMismatchedBackupIsRefusedWithoutChanges() throws Exception {
        await("there is something to back up")
                .until(() -> CLUSTER.info(CLUSTER.leader()).log().applied() > 1);
        Path backup = scratch.resolve("taken");
        assertThat(backup(backup)).endsWith(" everything acknowledged before");
        LocalRouter other = single("other", "cluster-id = elsewhere");
        assertThat(restore(scratch, other).exitStatus()).isEqualTo(NOT_FOUND);
        assertThat(restore(backup, other).exitStatus()).as("another cluster id").isEqualTo(CONFLICT);
        assertThat(other.data()).doesNotExist();
        assertThat(restore(backup, other, "--other-cluster").exitStatus()).isEqualTo(OK);
        LocalRouter foreign = single("foreign", "data-dir = \"" + other.data() + "\"");
        Restored refused = restore(backup, foreign);
        assertThat(refused.exitStatus()).isEqualTo(CONFLICT);
        assertThat(refused.output()).contains("data of another cluster, elsewhere");

        Path largest = largest(backup);
        damage(largest);
        LocalRouter fresh = single("fresh", "");
        Restored broken = restore(backup, fresh);
        assertThat(broken.exitStatus()).isEqualTo(FAILED);
        assertThat(broken.output()).contains("DAMAGED", largest.toString());
        assertThat(fresh.data().resolve("raft")).doesNotExist();
    }

    /** This is the recovery path when a majority is lost and there is no recent backup. */
    @Test
    void stoppedRoutersDataDirectoryCanBeRestored() throws Exception {
        Identity alice = Identity.generate("left-alice");
        Identity bob = Identity.generate("left-bob");
        LocalCluster lost = LocalCluster.prepare(Distribution.home(), scratch.resolve("lost"), 1, "");
        LocalCluster found = LocalCluster.prepare(Distribution.home(), scratch.resolve("found"), 1, "");
        LocalRouter begun = found.routers().get(0);
        try (lost) {
            Clusters.start(lost);
            attach(bob, lost.servers()).close();
            try (PeerLinkClient sender = attach(alice, lost.servers())) {
                sender.send(OutgoingMessage.text("left-bob", "in a checkpoint"));
                new ClusterAdmin(lost.servers(), PATIENCE)
                        .checkpoint(lost.routers().get(0).clientAddress());
                sender.send(OutgoingMessage.text("left-bob", "in the log alone"));
            }
            assertThat(restore(lost.routers().get(0).data(), begun).output()).contains("is still running");
        }
        Restored done = restore(lost.routers().get(0).data(), begun);
        assertThat(done.exitStatus()).as(done.output()).isEqualTo(OK);
        try (found) {
            Clusters.start(found);
            Queue<String> messages = new ConcurrentLinkedQueue<>();
            try (PeerLinkClient recipient = attach(bob, found.servers())) {
                recipient.subscribe(message -> messages.add(message.text()));
                await().until(() -> messages.size() == 2);
            }
            assertThat(messages).containsExactly("in a checkpoint", "in the log alone");
        }
    }

    private LocalRouter single(String directory, String config) {
        return LocalCluster.prepare(Distribution.home(), scratch.resolve(directory), 1, config)
                .routers()
                .get(0);
    }

    private static Path largest(Path backup) throws IOException {
        try (Stream<Path> files = Files.list(backup)) {
            return files.max(Comparator.comparingLong(file -> file.toFile().length()))
                    .orElseThrow();
        }
    }

    private static void damage(Path file) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        bytes[bytes.length / 2] ^= 1;
        Files.write(file, bytes);
    }
}
