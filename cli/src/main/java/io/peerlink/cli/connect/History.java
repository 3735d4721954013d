package io.peerlink.cli.connect;

import io.peerlink.client.HistoryPage;
import io.peerlink.client.PeerLinkClient;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** Reads a number of messages that may exceed one page, which routers limit in both entries and bytes. */
public final class History {
    private History() {}

    /** Like {@link PeerLinkClient#history}, but returns fewer than {@code limit} messages only if there are no more. */
    public static CompletableFuture<HistoryPage> latest(
            PeerLinkClient client, String conversation, long before, int limit) {
        return client.history(conversation, before, limit).thenCompose(page -> {
            int missing = limit - page.messages().size();
            if (missing <= 0 || !page.more() || page.messages().isEmpty()) {
                return CompletableFuture.completedFuture(page);
            }
            return latest(client, conversation, page.messages().get(0).id().sequence(), missing)
                    .thenApply(older -> new HistoryPage(
                            Stream.concat(older.messages().stream(), page.messages().stream())
                                    .toList(),
                            older.more()));
        });
    }
}
