package io.peerlink.server.replica;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.peerlink.log.v1.Batch;
import io.peerlink.log.v1.Command;
import io.peerlink.log.v1.Padding;
import io.peerlink.log.v1.Proposal;
import io.peerlink.server.config.ConfigLoader;
import io.peerlink.server.raft.CommandLog.AppendResult;
import io.peerlink.server.raft.NetworkDelay;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

final class ProposalIntakeTest {
    private final List<String> entries = new ArrayList<>();
    private final List<CompletableFuture<AppendResult>> results = new ArrayList<>();
    private final List<Runnable> timers = new ArrayList<>();
    private NetworkDelay delay = NetworkDelay.NONE;
    private long nowMs;
    private final ProposalIntake intake = new ProposalIntake(
            ConfigLoader.load(Optional.empty(), Map.of()),
            this::append,
            router -> 0,
            () -> delay,
            () -> Instant.ofEpochMilli(nowMs),
            this::after);

    private void after(long millis, Runnable task) {
        if (millis == 0) {
            task.run();
        } else {
            timers.add(task);
        }
    }

    private CompletableFuture<AppendResult> append(Batch batch) {
        entries.add(batch.getCommandsList().stream()
                .map(command -> command.getProposal().getRouter()
                        + command.getProposal().getId())
                .collect(Collectors.joining(" ")));
        results.add(new CompletableFuture<>());
        return results.get(results.size() - 1);
    }

    private void offer(String router, long id, int bytes) {
        intake.offer(Proposal.newBuilder()
                .setRouter(router)
                .setPrevious(id - 1)
                .setId(id)
                .addCommands(Command.newBuilder()
                        .setPadding(Padding.newBuilder().setZeros(ByteString.copyFrom(new byte[bytes]))))
                .build());
        intake.flush();
    }

    @Test
    void packsWaitingProposalsUpToTheSizeOfAnEntry() {
        List.of("a", "b", "c", "d").forEach(router -> offer(router, 1, 100_000));
        results.get(0).complete(new AppendResult.Applied(List.of(), CompletableFuture.completedFuture(null)));

        assertThat(entries).containsExactly("a1", "b1 c1");
    }

    @Test
    void pipelinesWithinTheWindowAndLogsNoDuplicateOrOvertaker() {
        List.of(2, 1, 1, 2, 4, 3, 4, 5).forEach(id -> offer("a", id, 1));

        assertThat(entries).containsExactly("a1", "a2", "a3", "a4");
    }

    @Test
    void acceptsAProposalAgainAfterItsEntryFailed() {
        offer("a", 1, 1);
        offer("a", 2, 1);
        results.get(0).complete(new AppendResult.Unknown("a transfer is in progress", Optional.empty()));
        offer("a", 1, 1);

        assertThat(entries).containsExactly("a1", "a2");
        results.get(1).complete(new AppendResult.Applied(List.of(), CompletableFuture.completedFuture(null)));
        assertThat(entries).containsExactly("a1", "a2", "a1");
    }

    @Test
    void smallProposalsWaitOnlyForTheIntervalIfTheMajorityIsDistant() {
        delay = new NetworkDelay(TimeUnit.MILLISECONDS.toNanos(80));
        List.of("a", "b", "c").forEach(router -> offer(router, 1, 1));
        assertThat(entries).containsExactly("a1");

        nowMs += 5;
        assertThat(timers).hasSize(1);
        timers.get(0).run();
        assertThat(entries).containsExactly("a1", "b1 c1");
    }
}
