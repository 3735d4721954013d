package io.peerlink.cli.shell;

import io.peerlink.cli.error.Failure;
import io.peerlink.client.ErrorCode;
import io.peerlink.client.HistoryMessage;
import io.peerlink.client.HistoryPage;
import io.peerlink.client.MessageId;
import io.peerlink.client.PeerLinkClient;
import io.peerlink.client.Receipt;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;

/**
 * Finds this peer's messages in a receipt's range. It uses the session's log if that covers the range, and otherwise pages through the
 * conversation's history.
 */
final class ReceiptLookup {
    private static final int PAGE_MAX = 1_000;

    private final SentLog log;
    private final PeerLinkClient client;
    private final Receipt receipt;

    ReceiptLookup(SentLog log, PeerLinkClient client, Receipt receipt) {
        this.log = log;
        this.client = client;
        this.receipt = receipt;
    }

    /** Our messages in the receipt's range, ascending. */
    CompletableFuture<List<MessageId>> ours() {
        String conversation = receipt.conversation();
        long from = receipt.fromSequence();
        long upTo = receipt.upToSequence();
        return log.knowsAll(conversation, from, upTo)
                ? CompletableFuture.completedFuture(log.ours(conversation, from, upTo))
                : oursBefore(upTo + 1).exceptionally(ReceiptLookup::emptyIfUnknownConversation);
    }

    /** A receipt can arrive weeks after its message was trimmed, for a group that the sender has left. */
    private static List<MessageId> emptyIfUnknownConversation(Throwable failure) {
        if (Failure.of(failure).code().equals(ErrorCode.UNKNOWN_CONVERSATION.name())) {
            return List.of();
        }
        throw new CompletionException(failure);
    }

    private void note(HistoryMessage message) {
        if (message.from().equals(client.name())) {
            log.sent(message.id());
        } else {
            log.received(message.id());
        }
    }

    private CompletableFuture<List<MessageId>> oursBefore(long end) {
        int limit = (int) Math.min(PAGE_MAX, end - receipt.fromSequence());
        return client.history(receipt.conversation(), end, limit).thenCompose(this::withOlder);
    }

    private CompletableFuture<List<MessageId>> withOlder(HistoryPage page) {
        // Cache the page, because every other recipient sends a receipt for the same range.
        page.messages().forEach(this::note);
        List<MessageId> ours = page.messages().stream()
                .filter(message -> message.from().equals(client.name()))
                .map(HistoryMessage::id)
                .filter(receipt::spans)
                .toList();
        if (page.messages().isEmpty() || !page.more()) {
            return CompletableFuture.completedFuture(ours);
        }
        long oldest = page.messages().get(0).id().sequence();
        return oldest <= receipt.fromSequence()
                ? CompletableFuture.completedFuture(ours)
                : oursBefore(oldest)
                        .thenApply(older ->
                                Stream.concat(older.stream(), ours.stream()).toList());
    }
}
