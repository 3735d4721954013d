package io.peerlink.server.edge.signal;

import com.google.protobuf.ByteString;
import io.peerlink.log.v1.Batch;
import io.peerlink.log.v1.Caller;
import io.peerlink.log.v1.Command;
import io.peerlink.log.v1.CreateGroup;
import io.peerlink.log.v1.JoinGroup;
import io.peerlink.log.v1.LeaveGroup;
import io.peerlink.log.v1.OpenSession;
import io.peerlink.log.v1.PeerRequest;
import io.peerlink.log.v1.RegisterPeer;
import io.peerlink.log.v1.Request;
import io.peerlink.log.v1.SendMessage;
import io.peerlink.server.raft.LinearizableReads;
import io.peerlink.statemachine.Formats;
import io.peerlink.statemachine.LogPosition;
import io.peerlink.statemachine.StateView;
import io.peerlink.statemachine.engine.StateMachine;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;

/** A state machine with three peers and the channel of two of them, and signals whose tasks run when the test says so. */
abstract class ChannelFixture {
    static final String HALL = "hall";

    final StateMachine machine;
    final Signals signals;
    private final Queue<Runnable> tasks = new ArrayDeque<>();
    CompletableFuture<Void> barrier = CompletableFuture.completedFuture(null);
    boolean executorIsFull;
    private long index;

    ChannelFixture(Path directory) {
        machine = StateMachine.open(directory, null);
        LinearizableReads reads = new LinearizableReads() {
            @Override
            public CompletableFuture<Void> awaitReadIndex() {
                return barrier;
            }

            @Override
            public <T> T read(Function<StateView, T> query) {
                return query.apply(machine.view());
            }
        };
        signals = new Signals(reads, this::execute, () -> 0, Set.of());
        for (String peer : List.of("ann", "ben", "cat")) {
            ByteString key = ByteString.copyFromUtf8(peer);
            apply(Command.newBuilder()
                    .setRegisterPeer(RegisterPeer.newBuilder().setName(peer).setPublicKey(key))
                    .build());
            apply(Command.newBuilder()
                    .setOpenSession(OpenSession.newBuilder().setPeer(peer).setPublicKey(key))
                    .build());
        }
        request(
                "ann",
                Request.newBuilder()
                        .setCreateGroup(CreateGroup.newBuilder().setGroup(HALL).setChannel(true)));
        join("ben");
    }

    @AfterEach
    void close() {
        machine.close();
    }

    private void execute(Runnable task) {
        if (executorIsFull) {
            throw new RejectedExecutionException();
        }
        tasks.add(task);
    }

    final void runTasks() {
        while (!tasks.isEmpty()) {
            tasks.remove().run();
        }
    }

    final void sweep() {
        signals.sweep();
        runTasks();
    }

    final void post(String... mentions) {
        request(
                "ann",
                Request.newBuilder()
                        .setSendMessage(SendMessage.newBuilder().setTo(HALL).addAllMentions(List.of(mentions))));
    }

    final void join(String peer) {
        request(peer, Request.newBuilder().setJoinGroup(JoinGroup.newBuilder().setGroup(HALL)));
    }

    final void leave(String peer) {
        request(peer, Request.newBuilder().setLeaveGroup(LeaveGroup.newBuilder().setGroup(HALL)));
    }

    final void request(String peer, Request.Builder request) {
        apply(Command.newBuilder()
                .setPeerRequest(PeerRequest.newBuilder()
                        .setCaller(Caller.newBuilder().setPeer(peer).setIncarnation(1))
                        .setRequest(request))
                .build());
    }

    final void apply(Command command) {
        Batch batch = Batch.newBuilder()
                .setFormat(Formats.NEWEST)
                .setTimeMs(1_000)
                .addCommands(command)
                .build();
        signals.onApplied(machine.apply(new LogPosition(1, ++index), batch).effects());
    }
}
