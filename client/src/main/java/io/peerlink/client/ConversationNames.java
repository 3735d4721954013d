package io.peerlink.client;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Lets a call name a conversation by the other peer. Routers accept only conversation ids: a group's name, or two peers'
 * names joined by ~. Peers and groups share one namespace, so a bare name matches at most one of the two. Thread-safe.
 */
final class ConversationNames {
    private static final int RESOLVED_MAX = 1_024;

    private final String self;
    /** Maps recently used names to their conversation ids, oldest first. Guarded by this. */
    private final Map<String, String> resolved = new LinkedHashMap<>();

    ConversationNames(String self) {
        this.self = self;
    }

    /** Returns the id of the conversation between two peers. */
    static String direct(String one, String other) {
        return one.compareTo(other) <= 0 ? one + "~" + other : other + "~" + one;
    }

    /** Runs a query with the name as an id, and again with the direct conversation if the router knows no such id. */
    <T> CompletableFuture<T> query(String name, Function<String, CompletableFuture<T>> query) {
        CompletableFuture<T> asId = query.apply(name);
        return isId(name) ? asId : ifUnknown(asId, () -> query.apply(direct(self, name)));
    }

    /**
     * Submits a request. For an unresolved name, it submits the group and the direct variant together, and the router rejects one. Retrying
     * after the rejection instead would reorder the caller's requests, and drain would not wait for the retry.
     */
    <T> CompletableFuture<T> request(String name, Function<String, CompletableFuture<T>> request) {
        if (isId(name)) {
            return request.apply(name);
        }
        String known = lookUp(name);
        if (known != null) {
            return submit(name, known, request);
        }
        CompletableFuture<T> asGroup = submit(name, name, request);
        CompletableFuture<T> asPeer = submit(name, direct(self, name), request);
        return ifUnknown(asGroup, () -> asPeer);
    }

    private <T> CompletableFuture<T> submit(String name, String id, Function<String, CompletableFuture<T>> request) {
        CompletableFuture<T> outcome = request.apply(id);
        outcome.whenComplete((result, failure) -> record(name, id, failure));
        return outcome;
    }

    /**
     * Falls back to {@code second} if the conversation is unknown. CompletableFuture's combinators are avoided, because they would wrap a
     * failure in a CompletionException.
     */
    private static <T> CompletableFuture<T> ifUnknown(
            CompletableFuture<T> first, Supplier<CompletableFuture<T>> second) {
        CompletableFuture<T> result = new CompletableFuture<>();
        first.whenComplete((_, refusal) -> (isUnknown(refusal) ? second.get() : first)
                .whenComplete((value, failure) -> {
                    if (failure == null) {
                        result.complete(value);
                    } else {
                        result.completeExceptionally(failure);
                    }
                }));
        return result;
    }

    private synchronized @Nullable String lookUp(String name) {
        return resolved.get(name);
    }

    private synchronized void record(String name, String id, @Nullable Throwable failure) {
        if (isUnknown(failure)) {
            resolved.remove(name, id);
        } else if (failure == null && resolved.put(name, id) == null && resolved.size() > RESOLVED_MAX) {
            resolved.remove(resolved.keySet().iterator().next());
        }
    }

    private static boolean isId(String name) {
        return name.indexOf('~') >= 0;
    }

    private static boolean isUnknown(@Nullable Throwable failure) {
        Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
        return cause instanceof PeerLinkException refusal
                && (refusal.code() == ErrorCode.UNKNOWN_CONVERSATION || refusal.code() == ErrorCode.UNKNOWN_MESSAGE);
    }
}
