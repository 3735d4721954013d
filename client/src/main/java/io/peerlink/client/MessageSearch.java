package io.peerlink.client;

import io.peerlink.client.encryption.Opener;
import io.peerlink.client.session.Queries;
import io.peerlink.client.session.Rpc;
import io.peerlink.protocol.v1.SearchMessagesRequest;
import java.util.Collection;
import java.util.concurrent.CompletableFuture;

/**
 * A search for the text messages that the history shows this peer. It skips queues, and sealed and binary bodies. Obtain an instance from
 * {@link Chat#searchMessages}. Immutable.
 */
public final class MessageSearch {
    private final SearchMessagesRequest request;
    private final Queries queries;
    private final Opener opener;

    MessageSearch(String query, Queries queries, Opener opener) {
        this(SearchMessagesRequest.newBuilder().setQuery(query), queries, opener);
    }

    private MessageSearch(SearchMessagesRequest.Builder request, Queries queries, Opener opener) {
        this.request = request.build();
        this.queries = queries;
        this.opener = opener;
    }

    /** Returns a copy that covers up to 1,000 peers, groups or conversation ids. Without any, it covers the 1,000 most recently active. */
    public MessageSearch in(Collection<String> conversations) {
        return new MessageSearch(
                request.toBuilder().clearConversations().addAllConversations(conversations), queries, opener);
    }

    /** Returns a copy that finds only this peer's messages. An empty name means any sender. */
    public MessageSearch from(String sender) {
        return new MessageSearch(request.toBuilder().setSender(sender), queries, opener);
    }

    /**
     * Returns one page. The router ends it after about 250 ms, so continue while it has {@link SearchPage#more}. Fails with BAD_QUERY or
     * SEARCH_DISABLED, and with SEARCH_EXPIRED after a restore.
     *
     * @param cursor empty for the first page
     * @param limit at most 100; 0 means 20
     */
    public CompletableFuture<SearchPage> page(String cursor, int limit) {
        SearchMessagesRequest next = request.toBuilder()
                .setCursor(cursor)
                .setPageSize(Reads.pageSize(limit))
                .build();
        return queries.call(Rpc.SEARCH_MESSAGES, next)
                .thenApply(page -> new SearchPage(
                        HistoryMessage.all(page.getMessagesList(), opener),
                        page.getCursor(),
                        page.getConversationsOmitted()));
    }
}
