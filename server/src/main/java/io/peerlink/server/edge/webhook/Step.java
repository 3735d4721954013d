package io.peerlink.server.edge.webhook;

import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;

/** What a webhook must do next for one peer. */
sealed interface Step {
    /** Nothing, until the peer's inbox grows. */
    record Idle() implements Step {}

    record Wait(long untilMs) implements Step {}

    /** Logs progress that needs no post. */
    record Skip(Supplier<CompletableFuture<?>> log) implements Step {}

    /**
     * @param blocksMessage whether the post is a receipt or a notice behind which a message waits
     * @param log logs the result if the post was accepted or given up
     */
    record Send(Post post, Rejections.Kind kind, boolean blocksMessage, Function<PostResult, CompletableFuture<?>> log)
            implements Step {}
}
