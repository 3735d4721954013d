package io.peerlink.benchmarks.costs;

import io.peerlink.statemachine.engine.StateMachine;
import io.peerlink.statemachine.snapshot.Checkpoint;
import io.peerlink.statemachine.snapshot.CheckpointFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * Fills a stopped scratch cluster for {@code tests-integration/benchmarks/large-state}. It applies the messages of 100,000 peers once,
 * without Raft, and gives every router the result as its newest checkpoint.
 */
public final class LargeState {
    private static final int PEERS = 100_000;
    private static final int CONTACTS = 2;
    private static final int MESSAGES_PER_ENTRY = 100;

    private LargeState() {}

    /** @param arguments the size in GB, the body size in bytes, a scratch directory, and each router's checkpoint directory */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        long bytes = Long.parseLong(arguments[0]) * 1_000_000_000;
        Bodies bodies = new Bodies(null, Integer.parseInt(arguments[1]));
        Path scratch = Path.of(arguments[2]);
        List<Path> routers = Stream.of(arguments).skip(3).map(Path::of).toList();
        try (StateMachine machine = StateMachine.open(
                scratch.resolve("live"), Checkpoint.list(routers.get(0)).get(0))) {
            machine.writeOn(BackgroundCosts.writerThread());
            long messages = fill(machine, bodies, bytes);
            while (machine.storeUsage().runningCompactions() > 0) {
                Thread.sleep(200);
            }
            Checkpoint filled = machine.checkpoint(scratch, machine.view().applied());
            routers.forEach(filled::linkTo);
            System.out.printf(
                    "%d messages, %d MB in %d files%n",
                    messages,
                    machine.storeUsage().tableBytes() / 1_000_000,
                    filled.tables().size());
        } finally {
            CheckpointFiles.delete(scratch);
        }
    }

    private static long fill(StateMachine machine, Bodies bodies, long bytes) {
        SimulatedLeader leader =
                new SimulatedLeader(machine, machine.view().clusterFormat(), Duration.ofDays(7), false);
        for (int peer = 0; peer < PEERS; peer++) {
            leader.apply(Traffic.registration(peer), 0);
        }
        Traffic traffic = new Traffic(PEERS, CONTACTS, false, Duration.ofDays(30), bodies);
        long messages = 0;
        for (; machine.storeUsage().tableBytes() < bytes; messages += MESSAGES_PER_ENTRY) {
            traffic.delivered(leader.apply(traffic.next(MESSAGES_PER_ENTRY), 0));
        }
        return messages;
    }
}
