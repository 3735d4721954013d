package io.peerlink.client;

import io.peerlink.client.encryption.Opener;
import io.peerlink.client.session.Queries;
import io.peerlink.client.session.Rpc;
import io.peerlink.protocol.v1.GetThreadRequest;
import io.peerlink.protocol.v1.ListConversationsRequest;
import io.peerlink.protocol.v1.ListThreadsRequest;
import io.peerlink.protocol.v1.MarkRead;
import io.peerlink.protocol.v1.SetFollowingRequest;
import io.peerlink.protocol.v1.ThreadSummary;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * The threads that this peer follows, and their read marks. A peer follows a thread when it writes the root, replies or is mentioned. A
 * {@link MessageId} here names a thread by its root or by any reply. Obtain an instance from
 * {@link Chat#threads}. Thread-safe.
 */
public final class Threads {
    private final SessionClient client;
    private final Chat chat;
    private final Queries queries;
    private final Opener opener;

    Threads(SessionClient client, Chat chat, Queries queries, Opener opener) {
        this.client = client;
        this.chat = chat;
        this.queries = queries;
        this.opener = opener;
    }

    /** Returns one page of the followed threads, those with unread replies first. A page before the last can be short or empty. */
    public CompletableFuture<Page<ChatThread>> list(String cursor, int limit) {
        ListThreadsRequest request = ListThreadsRequest.newBuilder()
                .setAfter(cursor)
                .setPageSize(Reads.pageSize(limit))
                .build();
        return queries.call(Rpc.LIST_THREADS, request)
                .thenApply(page -> new Page<>(
                        page.getThreadsList().stream().map(this::thread).toList(), page.getCursor()));
    }

    /** Like {@link Chat#conversations}, but the unread counts omit all replies. An application that shows {@link #list} then counts nothing twice. */
    public CompletableFuture<Page<Conversation>> conversationsApart(String cursor, int limit) {
        return chat.conversations(ListConversationsRequest.newBuilder().setThreadsApart(true), cursor, limit);
    }

    /** Describes a thread, whether or not this peer follows it. Fails with UNKNOWN_MESSAGE if it can read none of its messages. */
    public CompletableFuture<ChatThread> get(MessageId thread) {
        GetThreadRequest request = GetThreadRequest.newBuilder()
                .setConversation(thread.conversation())
                .setSequence(thread.sequence())
                .build();
        return queries.call(Rpc.GET_THREAD, request).thenApply(this::thread);
    }

    /** Follows a thread. Its existing replies count as read. */
    public CompletableFuture<Void> follow(MessageId thread) {
        return setFollowing(thread, true);
    }

    /** Leaves a thread, until this peer replies or is mentioned in it. */
    public CompletableFuture<Void> leave(MessageId thread) {
        return setFollowing(thread, false);
    }

    private CompletableFuture<Void> setFollowing(MessageId thread, boolean following) {
        SetFollowingRequest request = SetFollowingRequest.newBuilder()
                .setConversation(thread.conversation())
                .setSequence(thread.sequence())
                .setFollowing(following)
                .build();
        return queries.call(Rpc.SET_FOLLOWING, request).thenApply(done -> null);
    }

    /** Marks a reply and the earlier ones in its thread as read. It leaves the conversation's mark, and sends no receipt. */
    public CompletableFuture<ReadMark> markRead(MessageId reply) {
        return client.markRead(
                reply.conversation(),
                MarkRead.newBuilder()
                        .setThread(reply.sequence())
                        .setUpToSequence(reply.sequence())
                        .build());
    }

    /** Like {@link PeerLinkClient#markRead(MessageId)}, but the replies in followed threads stay unread. */
    public CompletableFuture<ReadMark> markReadExceptThreads(MessageId upTo) {
        return client.markRead(
                upTo.conversation(),
                MarkRead.newBuilder()
                        .setKeepThreads(true)
                        .setUpToSequence(upTo.sequence())
                        .build());
    }

    private ChatThread thread(ThreadSummary summary) {
        return new ChatThread(
                new MessageId(summary.getConversation(), summary.getThread()),
                summary.hasRoot() ? Optional.of(HistoryMessage.first(summary.getRoot(), opener)) : Optional.empty(),
                summary.hasLastReply()
                        ? Optional.of(HistoryMessage.first(summary.getLastReply(), opener))
                        : Optional.empty(),
                summary.getReplies(),
                summary.getFollowing(),
                summary.getUnread(),
                summary.getUnreadMentions(),
                summary.getFirstUnread(),
                summary.getUnreadIsMinimum());
    }
}
