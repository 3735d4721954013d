package io.peerlink.integration.sdk;

import static io.peerlink.testing.Timeouts.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.cli.local.LocalRouter;
import io.peerlink.client.ClientBuilder;
import io.peerlink.client.ConnectionEvent;
import io.peerlink.client.CursorStore;
import io.peerlink.client.ErrorCode;
import io.peerlink.client.MessageId;
import io.peerlink.client.MessageStatus.State;
import io.peerlink.client.OutgoingMessage;
import io.peerlink.client.PeerLinkClient;
import io.peerlink.client.identity.Identity;
import io.peerlink.integration.support.RouterProcesses;
import io.peerlink.integration.support.SdkFixture;
import io.peerlink.integration.support.TestCluster;
import io.peerlink.statemachine.snapshot.CheckpointFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** A router returns to an earlier copy of its data, as after a VM snapshot, and assigns the same sequences again. */
@Tag("parallel")
@Tag("extended")
@RouterProcesses(1)
final class RollbackIT extends SdkFixture {
    @RegisterExtension
    static final TestCluster CLUSTER = TestCluster.ofOne();

    RollbackIT() {
        super(CLUSTER);
    }

    @Test
    void noClientConfirmsAMessageThatItWasNotGiven(@TempDir Path directory) throws IOException {
        Identity alice = Identity.generate("alice");
        PeerLinkClient runningSender = connect(builder(alice));
        CompletableFuture<ErrorCode> senderRefused = new CompletableFuture<>();
        PeerLinkClient onlySends = connect(refusalTo(senderRefused, builder(Identity.generate("only-sends"))));
        CompletableFuture<ErrorCode> receiverRefused = new CompletableFuture<>();
        PeerLinkClient running = connect(refusalTo(receiverRefused, builder(Identity.generate("running"))));
        // The new inbox head is above the first program's stored cursor, and below the second program's.
        Restarting passed = new Restarting("passed", directory);
        Restarting notPassed = new Restarting("not-passed", directory);
        LocalRouter router = CLUSTER.leader();
        Path copy = directory.resolve("copy");
        CLUSTER.kill(router);
        copy(router.data(), copy);
        CLUSTER.startAll();

        running.subscribe(message -> {});
        for (PeerLinkClient receiver : List.of(running, passed.start(), notPassed.start())) {
            MessageId last = sendMany(runningSender, receiver, 3);
            await().until(() -> state(runningSender, last) == State.DELIVERED);
        }
        send(onlySends, runningSender, "lost in the rollback");
        List.of(runningSender, passed.client, notPassed.client).forEach(PeerLinkClient::close);
        CLUSTER.kill(router);
        CheckpointFiles.delete(router.data());
        copy(copy, router.data());
        CLUSTER.startAll();

        PeerLinkClient sender = connect(builder(alice));
        sendMany(sender, running, 4);
        MessageId lastOfPassed = sendMany(sender, passed.client, 4);
        sendMany(sender, notPassed.client, 2);
        passed.start();
        notPassed.start();

        await().until(() -> state(sender, lastOfPassed) == State.DELIVERED);
        assertThat(passed.texts).isEqualTo(numbers(4));
        await().untilAsserted(() -> assertThat(notPassed.texts).isEqualTo(numbers(2)));
        assertThat(receiverRefused).succeedsWithin(PATIENCE).isEqualTo(ErrorCode.CLUSTER_CHANGED);
        assertThat(senderRefused).succeedsWithin(PATIENCE).isEqualTo(ErrorCode.CLUSTER_CHANGED);
        assertThat(failureOf(onlySends.sendAsync(OutgoingMessage.text("alice", "x"))))
                .isEqualTo(ErrorCode.CLUSTER_CHANGED);
        assertThat(sender.pending(Optional.of("running")).join().count()).isEqualTo(4);
    }

    private static ClientBuilder refusalTo(CompletableFuture<ErrorCode> code, ClientBuilder builder) {
        return builder.connectionListener(event -> {
            if (event instanceof ConnectionEvent.Refused refused) {
                code.complete(refused.error().code());
            }
        });
    }

    /** A program that keeps a cursor file between its runs. */
    private final class Restarting {
        private final ClientBuilder builder;
        private final List<String> texts = new CopyOnWriteArrayList<>();
        private PeerLinkClient client;

        Restarting(String name, Path directory) {
            builder = builder(Identity.generate(name)).cursorStore(CursorStore.file(directory.resolve(name)));
            client = connect(builder);
            client.close();
        }

        PeerLinkClient start() {
            texts.clear();
            client = connect(builder);
            client.subscribe(message -> texts.add(message.text()));
            return client;
        }
    }

    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> tree = Files.walk(from)) {
            for (Path path : tree.toList()) {
                Files.copy(path, to.resolve(from.relativize(path)));
            }
        }
    }
}
