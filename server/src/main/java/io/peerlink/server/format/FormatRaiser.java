package io.peerlink.server.format;

import io.peerlink.log.v1.Command;
import io.peerlink.log.v1.RaiseFormat;
import io.peerlink.server.raft.LogUnavailableException;
import io.peerlink.server.submit.CommandBatcher;
import io.peerlink.server.submit.OutcomeCallback;
import io.peerlink.statemachine.Formats;
import io.peerlink.statemachine.Outcome;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Raises the cluster format on the leader.
 *
 * <p>A leader first raises it to {@link Formats#OLDEST_WRITTEN}, which every member must support. While it is below the newest format, the
 * leader then polls the other members. It proposes the raise when all of them report the newest format in the same poll. Earlier answers do
 * not count, because an operator may have downgraded a router since. Thread-safe.
 */
public final class FormatRaiser {
    private static final Logger LOGGER = LoggerFactory.getLogger(FormatRaiser.class);

    private final ClusterFormat format;
    private final CommandBatcher batcher;
    private final Supplier<Map<String, CompletableFuture<Integer>>> supportedFormats;
    private final AtomicBoolean inFlight = new AtomicBoolean();
    private volatile boolean leading;

    /**
     * @param supportedFormats asks every other member for its highest format, by router id; each answer completes or fails within seconds
     */
    public FormatRaiser(
            ClusterFormat format,
            CommandBatcher batcher,
            Supplier<Map<String, CompletableFuture<Integer>>> supportedFormats) {
        this.format = format;
        this.batcher = batcher;
        this.supportedFormats = supportedFormats;
    }

    /**
     * Returns true if the cluster has a format in which this version serves. Otherwise it proposes one, and runs {@code onRaised} once that
     * is in force. Call it only on the leader.
     */
    public boolean ensureServable(Runnable onRaised) {
        try {
            if (format.isServable()) {
                return true;
            }
        } catch (LogUnavailableException stopping) {
            return false;
        }
        if (inFlight.compareAndSet(false, true)) {
            raise(Formats.OLDEST_WRITTEN, onRaised);
        }
        return false;
    }

    /** Enables or disables polling. A new leader polls at once. */
    public void setLeading(boolean leads) {
        leading = leads;
        poll();
    }

    /** Polls the members, unless a poll or a raise is in flight. Does not wait for their answers. */
    public void poll() {
        if (!leading || !inFlight.compareAndSet(false, true)) {
            return;
        }
        try {
            if (format.inForce() == Formats.NEWEST) {
                inFlight.set(false);
                return;
            }
            long membership = format.membershipVersion();
            Map<String, CompletableFuture<Integer>> answers = supportedFormats.get();
            CompletableFuture.allOf(answers.values().toArray(CompletableFuture<?>[]::new))
                    .whenComplete((all, failure) -> decide(membership, answers));
        } catch (RuntimeException e) {
            inFlight.set(false);
            LOGGER.debug("cannot poll the members' log formats now", e);
        }
    }

    private void decide(long membership, Map<String, CompletableFuture<Integer>> answers) {
        List<String> pending = answers.entrySet().stream()
                .filter(answer -> answer.getValue().isCompletedExceptionally()
                        || answer.getValue().join() < Formats.NEWEST)
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
        if (!pending.isEmpty() && !pending.equals(format.pendingRouters())) {
            LOGGER.info(
                    "cannot enable log format {} yet; these routers are outdated or unreachable: {}",
                    Formats.NEWEST,
                    pending);
        }
        if (leading && format.polled(membership, pending)) {
            raise(Formats.NEWEST, () -> {});
        } else {
            inFlight.set(false);
        }
    }

    private void raise(int target, Runnable onRaised) {
        Command command = Command.newBuilder()
                .setRaiseFormat(RaiseFormat.newBuilder().setFormat(target))
                .build();
        batcher.submit(CommandBatcher.ROUTER, command, new OutcomeCallback() {
            @Override
            public void onOutcome(Outcome outcome) {
                LOGGER.info("raised the cluster format to {}", target);
                inFlight.set(false);
                onRaised.run();
            }

            @Override
            public void onUnknown(String reason, Optional<String> leaderAddress) {
                inFlight.set(false);
            }
        });
    }
}
