package io.peerlink.server.edge.query;

import io.peerlink.protocol.v1.ErrorCode;
import io.peerlink.protocol.v1.SearchMessagesRequest;
import io.peerlink.protocol.v1.SearchMessagesResponse;
import io.peerlink.server.edge.SearchObserver;
import io.peerlink.server.edge.protocol.RouterException;
import io.peerlink.server.raft.LinearizableReads;
import io.peerlink.statemachine.MemoryBudget;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Runs searches on threads of their own, so that they delay no other query. The peers take turns, and each turn reads one page. Turns get shorter
 * while many searches wait. The responses share the memory budget of all queries. Thread-safe.
 */
public final class SearchHandler {
    static final int PER_PEER_MAX = 32;

    private static final long REQUEST_BYTES_MAX = MemoryBudget.fit(32L << 20);
    /** The memory of a waiting search, in addition to its request. */
    private static final int OVERHEAD_BYTES = 4_096;

    private static final long TURN_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(250);
    private static final long TURN_NANOS_MIN = TimeUnit.MILLISECONDS.toNanos(10);
    /** The time that all open searches share for one turn each. */
    private static final long ROUND_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final Settings settings;
    private final LinearizableReads reads;
    private final QueryLimiter responses;
    private final FairExecutor threads;
    private final SearchObserver observer;
    private final LongSupplier nanoTime;

    private final Map<String, Integer> openByPeer = new HashMap<>();
    private int open;
    private long requestBytes;

    /** @param isolated the issuers with a boundary around their users */
    public record Settings(boolean enabled, Set<String> isolated) {}

    public SearchHandler(
            Settings settings,
            LinearizableReads reads,
            QueryHandler queries,
            Executor threads,
            SearchObserver observer,
            LongSupplier nanoTime) {
        this.settings = settings;
        this.reads = reads;
        this.responses = queries.limiter();
        this.threads = new FairExecutor(threads);
        this.observer = observer;
        this.nanoTime = nanoTime;
    }

    /**
     * Reads a page for an authenticated peer, whose call has passed the read barrier.
     *
     * @param onClose registers a task that the adapter runs once the client has read the response or has gone
     * @throws RouterException if the search is disabled, or if the request exceeds a limit
     */
    public CompletableFuture<SearchMessagesResponse> search(
            String caller, SearchMessagesRequest request, Consumer<Runnable> onClose) {
        if (!settings.enabled()) {
            throw new RouterException(
                    ErrorCode.SEARCH_DISABLED,
                    "search is disabled on this router",
                    "ask an operator to set search.enabled");
        }
        SearchPage page = new SearchPage(caller, request);
        long bytes = (long) request.getSerializedSize() + OVERHEAD_BYTES;
        QueryLimiter.Query permit = admit(caller, bytes);
        onClose.accept(permit::release);
        return enqueue(caller, page, permit).whenComplete((response, failure) -> {
            finish(caller, bytes);
            permit.answered(response == null ? 0 : response.getSerializedSize());
        });
    }

    private CompletableFuture<SearchMessagesResponse> enqueue(
            String caller, SearchPage page, QueryLimiter.Query permit) {
        try {
            return CompletableFuture.supplyAsync(() -> takeTurn(page, permit), task -> threads.execute(caller, task));
        } catch (RejectedExecutionException e) {
            return CompletableFuture.failedFuture(overloaded("too many searches are waiting on this router"));
        }
    }

    private SearchMessagesResponse takeTurn(SearchPage page, QueryLimiter.Query permit) {
        long start = nanoTime.getAsLong();
        try {
            requireWanted(permit);
            if (!permit.hasRoom()) {
                throw overloaded("too many unread responses");
            }
            SearchMessagesResponse response = page.read(reads, settings.isolated(), () -> {
                requireWanted(permit);
                return nanoTime.getAsLong() - start < turnNanos();
            });
            observer.ended(SearchObserver.Result.ANSWERED);
            return response;
        } finally {
            observer.scanned(page.scanned(), nanoTime.getAsLong() - start);
        }
    }

    private void requireWanted(QueryLimiter.Query permit) {
        if (!permit.isWanted()) {
            observer.ended(SearchObserver.Result.ABANDONED);
            throw new CancellationException("the client has gone");
        }
    }

    private synchronized long turnNanos() {
        return Math.clamp(ROUND_NANOS / open, TURN_NANOS_MIN, TURN_NANOS_MAX);
    }

    private synchronized QueryLimiter.Query admit(String caller, long bytes) {
        if (openByPeer.getOrDefault(caller, 0) >= PER_PEER_MAX) {
            throw overloaded("too many concurrent searches (limit " + PER_PEER_MAX + ")");
        }
        if (requestBytes + bytes > REQUEST_BYTES_MAX) {
            throw overloaded("too many searches are waiting on this router");
        }
        QueryLimiter.Query permit = responses
                .begin(caller)
                .orElseThrow(() -> overloaded("too many concurrent queries (limit " + QueryLimiter.PER_PEER_MAX + ")"));
        openByPeer.merge(caller, 1, Integer::sum);
        open++;
        requestBytes += bytes;
        return permit;
    }

    private synchronized void finish(String caller, long bytes) {
        openByPeer.computeIfPresent(caller, (peer, count) -> count == 1 ? null : count - 1);
        open--;
        requestBytes -= bytes;
    }

    private RouterException overloaded(String message) {
        observer.ended(SearchObserver.Result.OVERLOADED);
        return new RouterException(ErrorCode.OVERLOADED, message, "wait for the pending responses, then retry");
    }
}
