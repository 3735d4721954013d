package io.peerlink.client;

import io.peerlink.client.session.Queries;
import io.peerlink.client.session.Rpc;
import io.peerlink.protocol.v1.FeedEntry;
import io.peerlink.protocol.v1.GetFeedRequest;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Lists each of an issuer's managed groups that changed after a cursor, once, in the order of its latest change. Obtain an instance from {@link
 * BackEnd#feed}. Most programs use {@link BackEnd#follow} instead. Reading changes nothing, and needs {@link TokenScope#RECEIVE}. Thread-safe.
 */
public final class Feed {
    private final String issuer;
    private final Queries queries;

    Feed(String issuer, Queries queries) {
        this.issuer = issuer;
        this.queries = queries;
    }

    /**
     * The current state of a managed group. Read its content with a {@link Timeline}.
     *
     * @param group the group's name
     * @param last the sequence of its last message
     * @param revision as in {@link TimelinePage}. If it equals the reader's, no stored message has changed.
     * @param trimmedUpTo no message up to this sequence is stored any longer
     * @param deleted whether the group is deleted
     * @param historyDeleted whether its messages can no longer be read
     * @param settingsRevision an opaque value that changes with the settings, the members and the bans, and with the deletion
     */
    public record Entry(
            String group,
            long last,
            String revision,
            long trimmedUpTo,
            boolean deleted,
            boolean historyDeleted,
            String settingsRevision) {}

    /**
     * One response of the feed.
     *
     * @param groups the changed groups
     * @param cursor the position for the next read, on any router
     * @param more true if another page follows at once
     * @param erasedUsers the peer names of the issuer's users that were erased.
     */
    public record Changes(List<Entry> groups, String cursor, boolean more, List<String> erasedUsers) {
        /** Copies the lists. */
        public Changes {
            groups = List.copyOf(groups);
            erasedUsers = List.copyOf(erasedUsers);
        }
    }

    /** Returns the cursor after the latest change. */
    public CompletableFuture<String> now() {
        return call(GetFeedRequest.newBuilder().setAfter("now")).thenApply(Changes::cursor);
    }

    /**
     * Returns the groups that changed after a cursor. Fails with CLUSTER_CHANGED if the cursor is from before a restore.
     *
     * @param cursor if it is empty, the feed first lists every existing group by name, up to a page without {@link Changes#more}
     * @param limit at most 1,000; 0 means 100
     * @param wait how long to wait for a change. It is shortened to half the client's request timeout, and to 60 seconds.
     */
    public CompletableFuture<Changes> read(String cursor, int limit, Duration wait) {
        return call(GetFeedRequest.newBuilder()
                .setAfter(cursor)
                .setPageSize(Reads.pageSize(limit))
                .setWaitMs(queries.pollMs(wait)));
    }

    /** Returns the current entry of one group. A group that the issuer does not manage appears as deleted with its history. */
    public CompletableFuture<Entry> entry(String group) {
        if (group.isEmpty()) {
            throw new IllegalArgumentException("the group's name is empty");
        }
        return call(GetFeedRequest.newBuilder().setGroup(group))
                .thenApply(page -> page.groups().get(0));
    }

    private CompletableFuture<Changes> call(GetFeedRequest.Builder request) {
        return queries.call(Rpc.GET_FEED, request.setIssuer(issuer).build())
                .thenApply(page -> new Changes(
                        page.getGroupsList().stream().map(Feed::entry).toList(),
                        page.getCursor(),
                        page.getMore(),
                        page.getErasedUsersList()));
    }

    private static Entry entry(FeedEntry entry) {
        return new Entry(
                entry.getGroup(),
                entry.getLast(),
                entry.getRevision(),
                entry.getTrimmedUpTo(),
                entry.getDeleted(),
                entry.getHistoryDeleted(),
                entry.getSettingsRevision());
    }
}
