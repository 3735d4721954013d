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
        return backwards(
                (below, size) -> client.history(conversation, below, size)
                        .thenApply(page -> new Step(
                                page,
                                page.messages().isEmpty()
                                        ? 0
                                        : page.messages().get(0).id().sequence())),
                before,
                limit);
    }

    /** The same for {@link Timeline#before}. */
    public static CompletableFuture<HistoryPage> latest(Timeline timeline, long before, int limit) {
        return backwards(
                (below, size) -> timeline.before(below, size)
                        .thenApply(page -> new Step(new HistoryPage(page.messages(), page.more()), page.next())),
                before,
                limit);
    }

    /** The same for {@link Timeline#after}. */
    public static CompletableFuture<List<HistoryMessage>> after(Timeline timeline, long sequence, int limit) {
        return timeline.after(sequence, limit).thenCompose(page -> {
            List<HistoryMessage> messages = page.messages();
            if (messages.size() >= limit || page.next() == 0) {
                return CompletableFuture.completedFuture(messages);
            }
            return after(timeline, page.next(), limit - messages.size())
                    .thenApply(newer ->
                            Stream.concat(messages.stream(), newer.stream()).toList());
        });
    }

    /** Returns the sequence of the conversation's last message, or 0. */
    public static CompletableFuture<Long> lastSequence(Timeline timeline) {
        return timeline.latest(1)
                .thenApply(page -> page.messages().isEmpty()
                        ? page.trimmedUpTo()
                        : page.messages().get(0).id().sequence());
    }

    /** A page, and the sequence below which the next one starts. A filtered page can be empty although more follow. */
    private record Step(HistoryPage page, long next) {}

    private static CompletableFuture<HistoryPage> backwards(
            BiFunction<Long, Integer, CompletableFuture<Step>> pages, long before, int limit) {
        return pages.apply(before, limit).thenCompose(step -> {
            HistoryPage page = step.page();
            int missing = limit - page.messages().size();
            if (missing <= 0 || !page.more() || step.next() == 0) {
                return CompletableFuture.completedFuture(page);
            }
            return backwards(pages, step.next(), missing)
                    .thenApply(older -> new HistoryPage(
                            Stream.concat(older.messages().stream(), page.messages().stream())
                                    .toList(),
                            older.more()));
        });
    }
}
