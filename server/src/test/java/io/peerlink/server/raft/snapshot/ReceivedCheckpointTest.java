package io.peerlink.server.raft.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.google.protobuf.ByteString;
import io.peerlink.log.v1.Batch;
import io.peerlink.log.v1.Command;
import io.peerlink.log.v1.RegisterPeer;
import io.peerlink.server.raft.RaftObserver;
import io.peerlink.server.raft.Stubs;
import io.peerlink.server.raft.node.InFlightBatches;
import io.peerlink.server.raft.node.ReplicatedStateMachine;
import io.peerlink.statemachine.Effect;
import io.peerlink.statemachine.Formats;
import io.peerlink.statemachine.LogPosition;
import io.peerlink.statemachine.engine.StateMachine;
import io.peerlink.statemachine.snapshot.Checkpoint;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordingFile;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.server.storage.RaftStorageDirectory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.slf4j.LoggerFactory;

/**
 * Verifies with JFR events that a checkpoint is synced when it is opened. Ratis does not sync a received checkpoint, and later checkpoints
 * do not sync the tables that they share with it.
 */
@Isolated("reads a shared logger")
final class ReceivedCheckpointTest {
    @TempDir
    private Path directory;

    private Path checkpoints;
    private ReplicatedStateMachine machine;

    @BeforeEach
    void layOut() {
        checkpoints = directory.resolve("group/sm");
        machine = machine();
    }

    @AfterEach
    void closeMachine() {
        machine.close();
    }

    private ReplicatedStateMachine machine() {
        RaftObserver ignored = new RaftObserver() {
            @Override
            public void onApplied(List<Effect> effects) {}

            @Override
            public void onLeaderReady() {}

            @Override
            public void onLeaderKnown() {}

            @Override
            public void onNotLeader() {}
        };
        return new ReplicatedStateMachine(
                directory, new InFlightBatches(), ignored, storage -> {}, (fault, reason, cause) -> {
                    throw new AssertionError(reason, cause);
                });
    }

    private void start() throws IOException {
        RaftStorageDirectory place = Stubs.of(
                RaftStorageDirectory.class,
                Map.of("getRoot", none -> directory.resolve("group").toFile()));
        machine.initialize(
                Stubs.of(RaftServer.class, Map.of("getId", none -> RaftPeerId.valueOf("n1"))),
                RaftGroupId.randomId(),
                Stubs.of(RaftStorage.class, Map.of("getStorageDir", none -> place)));
    }

    /** Creates a checkpoint as it is after the last chunk has arrived: complete, but not synced. */
    private Checkpoint receive() {
        RegisterPeer register = RegisterPeer.newBuilder()
                .setName("alice")
                .setPublicKey(ByteString.copyFromUtf8("alice's key"))
                .build();
        try (StateMachine leader = StateMachine.open(directory.resolve("leader"), null)) {
            leader.apply(
                    new LogPosition(1, 5),
                    Batch.newBuilder()
                            .setFormat(Formats.BASELINE)
                            .setTimeMs(1)
                            .addCommands(Command.newBuilder().setRegisterPeer(register))
                            .build());
            return leader.checkpoint(checkpoints, new LogPosition(1, 5));
        }
    }

    /** Returns the paths that an action synced. */
    private Set<Path> synced(Executable action) throws Throwable {
        Path events = directory.resolve("events.jfr");
        try (Recording recording = new Recording()) {
            recording.enable("jdk.FileForce").withoutThreshold();
            recording.start();
            action.execute();
            recording.stop();
            recording.dump(events);
        }
        return RecordingFile.readAllEvents(events).stream()
                .map(event -> event.getString("path"))
                .map(Path::of)
                .collect(Collectors.toSet());
    }

    private List<Path> all(Checkpoint received) {
        List<Path> all = new ArrayList<>(received.files());
        assertThat(all).anyMatch(file -> file.toString().endsWith(".sst"));
        all.add(received.directory());
        all.add(checkpoints);
        return all;
    }

    @Test
    void receivedCheckpointIsSyncedOnInstall() throws Throwable {
        start();
        Checkpoint received = receive();

        Set<Path> synced = synced(() -> {
            machine.pause();
            machine.reinitialize();
        });

        assertThat(synced).containsAll(all(received));
        assertThat(machine.appliedIndex()).isEqualTo(5);
    }

    @Test
    void receivedCheckpointIsSyncedOnStartupAfterCrash() throws Throwable {
        Checkpoint received = receive();

        Set<Path> synced = synced(this::start);

        assertThat(synced).containsAll(all(received));
        assertThat(machine.appliedIndex()).isEqualTo(5);
    }

    /** The log may still hold every message, so the line must not suggest that the data is gone. */
    @Test
    void startWithoutACheckpointSaysThatTheLogIsReplayed() throws IOException {
        Logger logger = (Logger) LoggerFactory.getLogger(ReplicatedStateMachine.class);
        Level level = logger.getLevel();
        ListAppender<ILoggingEvent> events = new ListAppender<>();
        events.start();
        logger.addAppender(events);
        logger.setLevel(Level.INFO);
        try {
            start();
        } finally {
            logger.setLevel(level);
            logger.detachAppender(events);
        }

        assertThat(events.list)
                .extracting(ILoggingEvent::getFormattedMessage)
                .contains("state opened without a checkpoint; the log is replayed from its start");
    }
}
