package io.peerlink.client;

import io.peerlink.client.encryption.Opener;
import io.peerlink.client.session.Queries;
import io.peerlink.client.session.Rpc;
import io.peerlink.protocol.v1.GetHistoryRequest;
import io.peerlink.protocol.v1.GetHistoryResponse;
import io.peerlink.protocol.v1.ListChangesRequest;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;

/**
 * The queries with which a device keeps its copy of a conversation current. Obtain an instance from {@link Chat#timeline}. Immutable.
 *
 * <p>Store the messages and the revision of the first page. To catch up, apply the {@link #changes} and store their revision, and then read the
 * messages {@link #after} the last one. A limit is at most 1,000, and 0 means 100.
 */
public final class Timeline {
    private final String conversation;
    private final boolean states;
    /** Has only the fields that select messages by their thread or mentions. */
    private final GetHistoryRequest filter;

    private final OptionalInt maxBody;
    private final Queries queries;
    private final Opener opener;

    Timeline(String conversation, boolean states, Queries queries, Opener opener) {
        this(conversation, states, GetHistoryRequest.getDefaultInstance(), OptionalInt.empty(), queries, opener);
    }

    private Timeline(
            String conversation,
            boolean states,
            GetHistoryRequest filter,
            OptionalInt maxBody,
            Queries queries,
            Opener opener) {
        this.maxBody = maxBody;
        this.filter = filter;
        this.conversation = conversation;
        this.states = states;
        this.queries = queries;
        this.opener = opener;
    }

    /** Returns a copy whose queries, except {@link #changes}, also fill {@link HistoryMessage#states}. Their cost grows with the group. */
    public Timeline withStates() {
        return new Timeline(conversation, true, filter, maxBody, queries, opener);
    }

    /**
     * Returns a copy whose queries omit each body that has more bytes than this, unless its content type is text or JSON. Such a message has
     * {@link HistoryMessage#omittedBytes}.
     *
     * @throws IllegalArgumentException if the size is negative
     */
    public Timeline withMaxBody(int bytes) {
        return new Timeline(conversation, states, filter, OptionalInt.of(bodySize(bytes)), queries, opener);
    }

    /**
     * Returns a copy whose pages have only the replies in a thread, without its root. Like {@link #withoutReplies} and {@link #mentioningMe}, it
     * replaces an earlier filter, and does not affect {@link #message} and {@link #changes}. A filtered page can be short or empty although more
     * follow, so continue from {@link TimelinePage#next}.
     *
     * @throws IllegalArgumentException if the root's sequence is not positive
     */
    public Timeline thread(long root) {
        if (root < 1) {
            throw new IllegalArgumentException("the thread must be the sequence of a message: " + root);
        }
        return filtered(GetHistoryRequest.newBuilder().setThread(root));
    }

    /** Returns a copy whose pages have only the messages that are not replies in a thread. See {@link #thread}. */
    public Timeline withoutReplies() {
        return filtered(GetHistoryRequest.newBuilder().setThread(0));
    }

    /** Returns a copy whose pages have only the messages of others that mention this peer, or reply in the thread of its message. See {@link #thread}. */
    public Timeline mentioningMe() {
        return filtered(GetHistoryRequest.newBuilder().setMentionsMe(true));
    }

    private Timeline filtered(GetHistoryRequest.Builder by) {
        return new Timeline(conversation, states, by.build(), maxBody, queries, opener);
    }

    /** Returns the newest messages, oldest first. The page is empty for a peer with which there is no message yet. */
    public CompletableFuture<TimelinePage> latest(int limit) {
        return before(0, limit);
    }

    /** Returns the newest messages below a sequence, oldest first. The sequence 0 sets no bound. */
    public CompletableFuture<TimelinePage> before(long sequence, int limit) {
        return history(filter.toBuilder().setBeforeSequence(position(sequence)), limit);
    }

    /** Returns the oldest messages above a sequence, oldest first. */
    public CompletableFuture<TimelinePage> after(long sequence, int limit) {
        return history(filter.toBuilder().setAfterSequence(position(sequence)), limit);
    }

    /** Returns one message. Fails with UNKNOWN_MESSAGE if it is not stored or this peer may not read it. */
    public CompletableFuture<HistoryMessage> message(long sequence) {
        MessageId id = new MessageId(conversation, sequence);
        return history(GetHistoryRequest.newBuilder().setAfterSequence(sequence - 1), 1)
                .thenApply(page -> page.messages().stream()
                        .filter(message -> message.id().sequence() == sequence)
                        .findFirst()
                        .orElseThrow(() -> new PeerLinkException(
                                ErrorCode.UNKNOWN_MESSAGE,
                                "the history has no message " + id,
                                "Check the id. Routers delete messages after the retention period.",
                                false)));
    }

    /** Returns a message's whole body, whatever {@link #withMaxBody} says. Fails like {@link #message}, and also if it is retracted or withheld. */
    public CompletableFuture<byte[]> body(long sequence) {
        return new Timeline(conversation, false, queries, opener)
                .message(sequence)
                .thenApply(message -> {
                    if (message.isRetracted() || message.isWithheld()) {
                        throw new PeerLinkException(
                                ErrorCode.UNKNOWN_MESSAGE,
                                message.id()
                                        + (message.isRetracted()
                                                ? " was retracted"
                                                : " was edited after you left the group"),
                                "Read the message without its body.",
                                false);
                    }
                    return message.body();
                });
    }

    /**
     * Returns the messages that were retracted, edited, reacted to or replied to since a revision, in the order of their last change. Fails with
     * REVISION_EXPIRED if the device must discard its copy and reload.
     */
    public CompletableFuture<TimelinePage> changes(String since, int limit) {
        ListChangesRequest.Builder request = ListChangesRequest.newBuilder()
                .setConversation(conversation)
                .setSince(since)
                .setPageSize(Reads.pageSize(limit));
        maxBody.ifPresent(request::setMaxBody);
        return queries.call(Rpc.LIST_CHANGES, request.build())
                .thenApply(page -> new TimelinePage(
                        HistoryMessage.all(page.getMessagesList(), opener),
                        page.getMore(),
                        page.getRevision(),
                        page.getTrimmedUpTo(),
                        0));
    }

    private CompletableFuture<TimelinePage> history(GetHistoryRequest.Builder request, int limit) {
        request.setConversation(conversation).setByName(true).setStates(states).setPageSize(Reads.pageSize(limit));
        maxBody.ifPresent(request::setMaxBody);
        boolean forwards = request.hasAfterSequence();
        return queries.call(Rpc.GET_HISTORY, request.build()).thenApply(response -> page(response, forwards));
    }

    private TimelinePage page(GetHistoryResponse response, boolean forwards) {
        List<HistoryMessage> messages = HistoryMessage.all(response.getMessagesList(), opener);
        long next = response.getNextSequence();
        // The routers name the next sequence only for a filtered page.
        if (response.getMore() && next == 0 && !messages.isEmpty()) {
            next = messages.get(forwards ? messages.size() - 1 : 0).id().sequence();
        }
        return new TimelinePage(messages, response.getMore(), response.getRevision(), response.getTrimmedUpTo(), next);
    }

    static long position(long sequence) {
        if (sequence < 0) {
            throw new IllegalArgumentException("the sequence must not be negative: " + sequence);
        }
        return sequence;
    }

    static int bodySize(int bytes) {
        if (bytes < 0) {
            throw new IllegalArgumentException("the size of a body must not be negative: " + bytes);
        }
        return bytes;
    }
}
