package io.peerlink.cli.connect;

import io.peerlink.client.HistoryMessage;
import io.peerlink.client.HistoryPage;
import io.peerlink.client.PeerLinkClient;
import io.peerlink.client.Timeline;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/** Reads a number of messages that may exceed one page, which routers limit in both entries and bytes. */
public final class History {
    private History() {}

    /** Like {@link PeerLinkClient#history}, but returns fewer than {@code limit} messages only if there are no more. */
    public static CompletableFuture<HistoryPage> latest(
            PeerLinkClient client, String conversation, long before, int limit) {
        return backwards((below, size) -> client.history(conversation, below, size), before, limit);
    }

    /** The same for {@link Timeline#before}. */
    public static CompletableFuture<HistoryPage> latest(Timeline timeline, long before, int limit) {
        return backwards(
                (below, size) ->
                        timeline.before(below, size).thenApply(page -> new HistoryPage(page.messages(), page.more())),
                before,
                limit);
    }

    /** The same for {@link Timeline#after}. */
    public static CompletableFuture<List<HistoryMessage>> after(Timeline timeline, long sequence, int limit) {
        return timeline.after(sequence, limit).thenCompose(page -> {
            List<HistoryMessage> messages = page.messages();
            if (messages.size() >= limit || !page.more() || messages.isEmpty()) {
                return CompletableFuture.completedFuture(messages);
            }
            return after(timeline, messages.get(messages.size() - 1).id().sequence(), limit - messages.size())
                    .thenApply(newer ->
                            Stream.concat(messages.stream(), newer.stream()).toList());
        });
    }

    private static CompletableFuture<HistoryPage> backwards(
            BiFunction<Long, Integer, CompletableFuture<HistoryPage>> pages, long before, int limit) {
        return pages.apply(before, limit).thenCompose(page -> {
            int missing = limit - page.messages().size();
            if (missing <= 0 || !page.more() || page.messages().isEmpty()) {
                return CompletableFuture.completedFuture(page);
            }
            return backwards(pages, page.messages().get(0).id().sequence(), missing)
                    .thenApply(older -> new HistoryPage(
                            Stream.concat(older.messages().stream(), page.messages().stream())
                                    .toList(),
                            older.more()));
        });
    }
}
