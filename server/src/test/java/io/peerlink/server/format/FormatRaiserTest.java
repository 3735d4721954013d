package io.peerlink.server.format;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;
import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.log.v1.Batch;
import io.peerlink.log.v1.Command;
import io.peerlink.log.v1.Tick;
import io.peerlink.server.config.ConfigLoader;
import io.peerlink.server.edge.protocol.CommandFuture;
import io.peerlink.server.edge.protocol.ErrorMapper;
import io.peerlink.server.raft.CommandLog;
import io.peerlink.server.submit.CommandBatcher;
import io.peerlink.statemachine.Formats;
import io.peerlink.statemachine.Outcome;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class FormatRaiserTest {
    private static final Batch TICK = Batch.newBuilder()
            .setFormat(Formats.NEWEST)
            .addCommands(Command.newBuilder().setTick(Tick.getDefaultInstance()))
            .build();

    private final AtomicInteger applied = new AtomicInteger(Formats.OLDEST_WRITTEN);
    private final ClusterFormat format = new ClusterFormat(applied::get);
    private final List<Batch> written = new ArrayList<>();
    private final CommandLog log = new ClusterFormatLog(
            batch -> {
                written.add(batch);
                return new CompletableFuture<>();
            },
            format);
    private final CommandBatcher batcher = new CommandBatcher(
            log, ConfigLoader.load(Optional.empty(), Map.of()).raft(), InstantSource.system());
    private final Map<String, CompletableFuture<Integer>> answers = new HashMap<>();
    private final FormatRaiser raiser = new FormatRaiser(format, batcher, () -> Map.copyOf(answers));

    @AfterEach
    void closeBatcher() {
        batcher.close();
    }

    @Test
    void theLeaderWritesTheOldFormatUntilTheRaiseIsApplied() {
        log.append(TICK);
        applied.set(Formats.NEWEST);
        log.append(TICK);

        assertThat(written).extracting(Batch::getFormat).containsExactly(Formats.OLDEST_WRITTEN, Formats.NEWEST);
    }

    @Test
    void aCommandOfANewerFormatDoesNotEnterTheLogBeforeTheRaise() {
        Command.Builder hide = Command.newBuilder();
        hide.getBackEndCommandBuilder().getPutUserBuilder().setHidePresence(true);

        assertThat(new CommandFuture<>(Outcome.Done.class, ErrorMapper::error, "")
                        .submit(batcher, "alice", hide.build()))
                .failsWithin(Duration.ZERO)
                .withThrowableThat()
                .withMessageContaining("newer log format");
        assertThat(batcher.appendNext()).isFalse();

        applied.set(Formats.NEWEST);
        new CommandFuture<>(Outcome.Done.class, ErrorMapper::error, "").submit(batcher, "alice", hide.build());
        assertThat(batcher.appendNext()).isTrue();
    }

    @Test
    void anOlderFormatRisesWithoutAPollBeforeTheLeaderServes() {
        applied.set(Formats.BASELINE);
        answers.put("n2", failedFuture(new IOException("down")));

        assertThat(raiser.ensureServable(() -> {})).isFalse();
        assertThat(raiser.ensureServable(() -> {})).isFalse();
        batcher.appendNext();

        assertThat(written).singleElement().satisfies(batch -> {
            assertThat(batch.getFormat()).isEqualTo(Formats.OLDEST_WRITTEN);
            assertThat(batch.getCommandsList()).singleElement().matches(Command::hasRaiseFormat);
        });
        applied.set(Formats.OLDEST_WRITTEN);
        assertThat(raiser.ensureServable(() -> {})).isTrue();
    }

    @Test
    void anOldOrUnreachableMemberPreventsTheRaise() {
        answers.put("n2", completedFuture(Formats.OLDEST_WRITTEN));
        answers.put("n3", failedFuture(new IOException("down")));
        answers.put("n4", completedFuture(Formats.NEWEST));

        raiser.setLeading(true);

        assertThat(batcher.appendNext()).isFalse();
        assertThat(format.pendingRouters()).containsExactly("n2", "n3");
        assertThat(format.requiredToJoin()).isEqualTo(Formats.OLDEST_WRITTEN);
    }

    @Test
    void allMembersMustBeNewInTheSamePoll() {
        answers.putAll(Map.of("n2", completedFuture(Formats.NEWEST), "n3", completedFuture(Formats.OLDEST_WRITTEN)));
        raiser.setLeading(true);
        answers.putAll(Map.of("n2", completedFuture(Formats.OLDEST_WRITTEN), "n3", completedFuture(Formats.NEWEST)));
        raiser.poll();
        assertThat(batcher.appendNext()).isFalse();

        answers.put("n2", completedFuture(Formats.NEWEST));
        raiser.poll();
        raiser.poll();
        batcher.appendNext();

        assertThat(written).singleElement().satisfies(batch -> {
            assertThat(batch.getFormat()).isEqualTo(Formats.NEWEST);
            assertThat(batch.getCommandsList()).singleElement().matches(Command::hasRaiseFormat);
        });
        assertThat(format.requiredToJoin()).isEqualTo(Formats.NEWEST);
    }

    @Test
    void aFollowerProposesNothing() {
        raiser.poll();

        assertThat(batcher.appendNext()).isFalse();
    }

    @Test
    void aPollThatOverlapsAMembershipChangeDoesNotCount() {
        CompletableFuture<String> change = new CompletableFuture<>();
        format.whileMembersChange(() -> change);
        raiser.setLeading(true);
        assertThat(batcher.appendNext()).isFalse();

        CompletableFuture<Integer> slow = new CompletableFuture<>();
        answers.put("n2", slow);
        raiser.poll();
        change.complete("n3 was added");
        slow.complete(Formats.NEWEST);
        assertThat(batcher.appendNext()).isFalse();

        raiser.poll();
        assertThat(batcher.appendNext()).isTrue();
    }
}
