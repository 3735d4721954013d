package io.peerlink.client;

import io.peerlink.client.encryption.Opener;
import io.peerlink.client.session.Queries;
import io.peerlink.client.session.Rpc;
import io.peerlink.protocol.v1.GetHistoryRequest;
import io.peerlink.protocol.v1.ListChangesRequest;
import java.util.concurrent.CompletableFuture;

/**
 * The queries with which a device keeps its copy of a conversation current. Obtain an instance from {@link Chat#timeline}. Immutable.
 *
 * <p>Store the messages and the revision of the first page. To catch up, apply the {@link #changes} and store their revision, and then read the
 * messages {@link #after} the last one. A limit is at most 1,000, and 0 means 100. Routers before version 0.4.0 cause UPGRADE_PENDING.
 */
public final class Timeline {
    private final String conversation;
    private final boolean states;
    private final Queries queries;
    private final Opener opener;

    Timeline(String conversation, boolean states, Queries queries, Opener opener) {
        this.conversation = conversation;
        this.states = states;
        this.queries = queries;
        this.opener = opener;
    }

    /** Returns a copy whose queries, except {@link #changes}, also fill {@link HistoryMessage#states}. Their cost grows with the group. */
    public Timeline withStates() {
        return new Timeline(conversation, true, queries, opener);
    }

    /** Returns the newest messages, oldest first. The page is empty for a peer with which there is no message yet. */
    public CompletableFuture<TimelinePage> latest(int limit) {
        return before(0, limit);
    }

    /** Returns the newest messages below a sequence, oldest first. The sequence 0 sets no bound. */
    public CompletableFuture<TimelinePage> before(long sequence, int limit) {
        return history(GetHistoryRequest.newBuilder().setBeforeSequence(position(sequence)), limit);
    }

    /** Returns the oldest messages above a sequence, oldest first. */
    public CompletableFuture<TimelinePage> after(long sequence, int limit) {
        return history(GetHistoryRequest.newBuilder().setAfterSequence(position(sequence)), limit);
    }

    /** Returns one message. Fails with UNKNOWN_MESSAGE if it is not stored or this peer may not read it. */
    public CompletableFuture<HistoryMessage> message(long sequence) {
        MessageId id = new MessageId(conversation, sequence);
        return after(sequence - 1, 1)
                .thenApply(page -> page.messages().stream()
                        .filter(message -> message.id().sequence() == sequence)
                        .findFirst()
                        .orElseThrow(() -> new PeerLinkException(
                                ErrorCode.UNKNOWN_MESSAGE,
                                "the history has no message " + id,
                                "Check the id. Routers delete messages after the retention period.",
                                false)));
    }

    /**
     * Returns the messages that were retracted, edited or reacted to since a revision, in the order of their last change. Fails with
     * REVISION_EXPIRED if the device must discard its copy and reload.
     */
    public CompletableFuture<TimelinePage> changes(String since, int limit) {
        ListChangesRequest request = ListChangesRequest.newBuilder()
                .setConversation(conversation)
                .setSince(since)
                .setPageSize(Reads.pageSize(limit))
                .build();
        return queries.call(Rpc.LIST_CHANGES, request)
                .thenApply(page -> new TimelinePage(
                        HistoryMessage.all(page.getMessagesList(), opener),
                        page.getMore(),
                        page.getRevision(),
                        page.getTrimmedUpTo()));
    }

    private CompletableFuture<TimelinePage> history(GetHistoryRequest.Builder request, int limit) {
        request.setConversation(conversation).setByName(true).setStates(states).setPageSize(Reads.pageSize(limit));
        return queries.call(Rpc.GET_HISTORY, request.build())
                .thenApply(page -> new TimelinePage(
                        HistoryMessage.all(page.getMessagesList(), opener),
                        page.getMore(),
                        page.getRevision(),
                        page.getTrimmedUpTo()));
    }

    private static long position(long sequence) {
        if (sequence < 0) {
            throw new IllegalArgumentException("the sequence must not be negative: " + sequence);
        }
        return sequence;
    }
}
