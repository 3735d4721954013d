package io.peerlink.server.purge;

import com.google.protobuf.ByteString;
import io.peerlink.log.v1.Command;
import io.peerlink.log.v1.CompletePurge;
import io.peerlink.log.v1.Padding;
import io.peerlink.server.raft.LinearizableReads;
import io.peerlink.server.raft.LogUnavailableException;
import io.peerlink.server.raft.RouterStatus;
import io.peerlink.server.raft.RouterStatus.Member;
import io.peerlink.server.submit.CommandBatcher;
import io.peerlink.server.submit.OutcomeCallback;
import io.peerlink.statemachine.Outcome;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Completes purges on the leader. It closes the log segment that holds the request, polls every member, and logs the completion once all of
 * them have purged their files. Its state is in the log, so a new leader starts again from there. Thread-safe.
 */
public final class PurgeCoordinator {
    private static final Logger LOGGER = LoggerFactory.getLogger(PurgeCoordinator.class);
    private static final int PADDING_BYTES = 256 * 1_024;
    private static final Command PADDING = Command.newBuilder()
            .setPadding(Padding.newBuilder().setZeros(ByteString.copyFrom(new byte[PADDING_BYTES])))
            .build();

    /**
     * @param own returns the newest purge that this router has finished
     * @param others asks another member for it; the answer completes or fails within seconds
     * @param segmentBytes the size at which a router closes a log segment
     */
    public record Members(
            String self,
            Supplier<RouterStatus> status,
            LongSupplier own,
            Function<Member, CompletableFuture<Long>> others,
            long segmentBytes) {}

    private final Members members;
    private final LinearizableReads reads;
    private final CommandBatcher batcher;
    private final Executor work;
    private final AtomicBoolean inFlight = new AtomicBoolean();
    private volatile boolean leading;
    private volatile long paddedIndex;
    private volatile List<String> waitingFor = List.of();

    public PurgeCoordinator(Members members, LinearizableReads reads, CommandBatcher batcher, Executor work) {
        this.members = members;
        this.reads = reads;
        this.batcher = batcher;
        this.work = work;
    }

    public void setLeading(boolean leads) {
        leading = leads;
        waitingFor = List.of();
    }

    /** Returns the newest purge that this router has finished. */
    public long purgedIndex() {
        return members.own().getAsLong();
    }

    /** Returns the members that had not finished the pending purge when this leader last polled them. */
    public List<String> waitingFor() {
        return waitingFor;
    }

    /** Takes the next step in the background, unless one is in flight. */
    public void poll() {
        if (leading && inFlight.compareAndSet(false, true)) {
            CompletableFuture.completedFuture(null)
                    .thenComposeAsync(_ -> step(), work)
                    .whenComplete((done, failure) -> {
                        inFlight.set(false);
                        if (failure != null) {
                            LOGGER.debug("a purge step failed and will be retried", failure);
                        }
                    });
        }
    }

    private CompletableFuture<?> step() {
        long index = reads.read(view -> view.erasures().purge().pendingIndex());
        if (index == 0) {
            waitingFor = List.of();
            return CompletableFuture.completedFuture(null);
        }
        if (paddedIndex != index) {
            return pad(members.segmentBytes()).thenRun(() -> paddedIndex = index);
        }
        Map<String, CompletableFuture<Long>> answers = new TreeMap<>();
        for (Member member : members.status().get().members()) {
            answers.put(
                    member.id(),
                    member.id().equals(members.self())
                            ? CompletableFuture.completedFuture(purgedIndex())
                            : members.others().apply(member).exceptionally(unreachable -> 0L));
        }
        return CompletableFuture.allOf(answers.values().toArray(CompletableFuture<?>[]::new))
                .thenCompose(all -> decide(index, answers));
    }

    private CompletableFuture<Void> decide(long index, Map<String, CompletableFuture<Long>> answers) {
        List<String> behind = answers.entrySet().stream()
                .filter(answer -> answer.getValue().join() < index)
                .map(Map.Entry::getKey)
                .toList();
        waitingFor = behind;
        if (!behind.isEmpty()) {
            return CompletableFuture.completedFuture(null);
        }
        return submit(Command.newBuilder()
                        .setCompletePurge(CompletePurge.newBuilder().setIndex(index))
                        .build())
                .thenRun(() -> LOGGER.info("all routers have purged what was deleted before log entry {}", index));
    }

    /** Logs more than this many bytes, in entries that are small enough not to delay clients. */
    private CompletableFuture<Void> pad(long bytes) {
        return bytes < 0
                ? CompletableFuture.completedFuture(null)
                : submit(PADDING).thenCompose(done -> pad(bytes - PADDING_BYTES));
    }

    private CompletableFuture<Void> submit(Command command) {
        CompletableFuture<Void> applied = new CompletableFuture<>();
        batcher.submit(CommandBatcher.ROUTER, command, new OutcomeCallback() {
            @Override
            public void onOutcome(Outcome outcome) {
                applied.complete(null);
            }

            @Override
            public void onUnknown(String reason, Optional<String> leaderAddress) {
                applied.completeExceptionally(new LogUnavailableException(reason));
            }
        });
        return applied;
    }
}
