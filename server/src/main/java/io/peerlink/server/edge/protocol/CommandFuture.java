package io.peerlink.server.edge.protocol;

import io.peerlink.log.v1.Command;
import io.peerlink.protocol.v1.Error;
import io.peerlink.protocol.v1.ErrorCode;
import io.peerlink.server.submit.CommandBatcher;
import io.peerlink.server.submit.OutcomeCallback;
import io.peerlink.statemachine.Outcome;
import io.peerlink.statemachine.Rejection;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * Submits one command and exposes its outcome as a future, for unary calls.
 *
 * <p>A rejection or an unknown outcome fails the future with a {@link RouterException}. The future completes on the
 * replies thread, which must not be blocked.
 */
public final class CommandFuture<T extends Outcome> implements OutcomeCallback {
    private final CompletableFuture<T> future = new CompletableFuture<>();
    private final Class<T> expected;
    private final Function<Rejection, Error> errors;
    private final String retryHint;

    /**
     * @param retryHint tells the client what to do if the outcome is unknown
     */
    public CommandFuture(Class<T> expected, Function<Rejection, Error> errors, String retryHint) {
        this.expected = expected;
        this.errors = errors;
        this.retryHint = retryHint;
    }

    /** For a command that is safe to repeat. */
    public static <T extends Outcome> CommandFuture<T> repeatable(Class<T> expected, FrameMapper mapper) {
        return new CommandFuture<>(expected, mapper::error, "the request is safe to repeat");
    }

    public CompletableFuture<T> submit(CommandBatcher batcher, String source, Command command) {
        batcher.submit(source, command, this);
        return future;
    }

    @Override
    public void onOutcome(Outcome outcome) {
        if (expected.isInstance(outcome)) {
            future.complete(expected.cast(outcome));
        } else if (outcome instanceof Outcome.Refused refused) {
            future.completeExceptionally(new RouterException(
                    ErrorMapper.retryAfter(errors.apply(refused.rejection()), refused.retryAfterMs())));
        } else {
            future.completeExceptionally(new IllegalStateException("unexpected outcome: " + outcome));
        }
    }

    @Override
    public void onUnknown(String reason, Optional<String> leaderAddress) {
        future.completeExceptionally(new RouterException(ErrorCode.OUTCOME_UNKNOWN, reason, retryHint));
    }
}
