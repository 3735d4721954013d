package io.peerlink.server.edge.signal;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.peerlink.log.v1.Batch;
import io.peerlink.log.v1.Caller;
import io.peerlink.log.v1.Command;
import io.peerlink.log.v1.OpenSession;
import io.peerlink.log.v1.PeerRequest;
import io.peerlink.log.v1.RegisterPeer;
import io.peerlink.log.v1.Request;
import io.peerlink.log.v1.SetBlocked;
import io.peerlink.protocol.v1.Signal;
import io.peerlink.protocol.v1.Typing;
import io.peerlink.protocol.v1.Watch;
import io.peerlink.server.raft.LinearizableReads;
import io.peerlink.statemachine.Formats;
import io.peerlink.statemachine.LogPosition;
import io.peerlink.statemachine.StateView;
import io.peerlink.statemachine.engine.StateMachine;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SignalsTest {
    private final StateMachine machine;
    private final Signals signals;
    private final List<String> received = new ArrayList<>();
    private final Watcher ben = new Watcher("ben", true, () -> this.writable, shared -> {
        Signal signal = shared.frame().getSignal();
        received.add(
                signal.hasPresence()
                        ? signal.getPresence().getState().name()
                        : signal.getKindCase().name());
    });
    private boolean writable = true;
    private long clockMs = 1_000;
    private long index;

    SignalsTest(@TempDir Path directory) {
        machine = StateMachine.open(directory, null);
        LinearizableReads reads = new LinearizableReads() {
            @Override
            public CompletableFuture<Void> awaitReadIndex() {
                return CompletableFuture.completedFuture(null);
            }

            @Override
            public <T> T read(Function<StateView, T> query) {
                return query.apply(machine.view());
            }
        };
        signals = new Signals(reads, Runnable::run, () -> clockMs, Set.of());
    }

    @BeforeEach
    void watchAnn() {
        ByteString key = ByteString.copyFromUtf8("key");
        apply(Command.newBuilder()
                .setRegisterPeer(RegisterPeer.newBuilder().setName("ann").setPublicKey(key))
                .build());
        apply(Command.newBuilder()
                .setOpenSession(OpenSession.newBuilder().setPeer("ann").setPublicKey(key))
                .build());
        signals.watch(
                        ben,
                        Watch.newBuilder().setTyping(true).addPresenceOf("ann").build())
                .join();
        assertThat(received).containsExactly("PRESENCE_UNKNOWN", "WATCHING");
        received.clear();
    }

    @AfterEach
    void close() {
        machine.close();
    }

    @Test
    void slowReaderGetsCurrentPresenceInsteadOfDroppedSignals() {
        writable = false;
        signals.connected("ann");
        type();
        sweep();
        assertThat(received).isEmpty();

        writable = true;
        sweep();

        assertThat(received).containsExactly("PRESENCE_ONLINE", "WATCHING");
    }

    @Test
    void aPeerThatBlocksTheWatcherRevealsNoFurtherChange() {
        signals.connected("ann");
        sweep();
        type();
        Command block = Command.newBuilder()
                .setPeerRequest(PeerRequest.newBuilder()
                        .setCaller(Caller.newBuilder().setPeer("ann").setIncarnation(1))
                        .setRequest(Request.newBuilder()
                                .setSetBlocked(
                                        SetBlocked.newBuilder().setPeer("ben").setBlocked(true))))
                .build();
        apply(block);
        signals.committed("ann", null, block, List.of());
        sweep();

        type();
        signals.disconnected("ann");
        sweep();
        signals.connected("ann");
        sweep();

        assertThat(received).containsExactly("PRESENCE_ONLINE", "TYPING", "PRESENCE_UNKNOWN");
    }

    @Test
    void aClosedWatcherGetsNothing() {
        signals.close(ben);
        signals.connected("ann");
        type();
        sweep();

        assertThat(received).isEmpty();
    }

    private void type() {
        signals.typing(
                machine.view(),
                Typing.newBuilder().setPeer("ann").setConversation("ann~ben").build(),
                List.of("ben"));
    }

    /** Lets the grace period pass. */
    private void sweep() {
        clockMs += 10_000;
        signals.sweep();
        signals.sweep();
    }

    private void apply(Command command) {
        machine.apply(
                new LogPosition(1, ++index),
                Batch.newBuilder()
                        .setFormat(Formats.NEWEST)
                        .setTimeMs(clockMs)
                        .addCommands(command)
                        .build());
    }
}
