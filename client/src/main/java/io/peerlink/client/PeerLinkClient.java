package io.peerlink.client;

import io.peerlink.client.identity.Identity;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * A connection to a PeerLink cluster as one peer. Use it to send and receive messages, manage groups and query delivery
 * status. Create it with {@link #builder()}.
 *
 * <p>The client attaches to one of the configured servers, and to another if that fails. After a reconnect it resends
 * every request that has no outcome yet. The routers deduplicate resends, so a send is neither lost nor applied twice.
 *
 * <p><b>Errors.</b> Every future completes, either with a value or with a {@link PeerLinkException}. "Fails with" in a
 * method's description lists the {@link ErrorCode} values specific to that method.
 *
 * <p><b>Threading.</b> The client is thread-safe. Handlers and listeners run, and futures complete, on the callback
 * executor and never on a network thread. A callback can block on {@link #send} and on queries such as {@link #status}.
 * Callbacks run in order, so a callback must not block on a later one: a send's callback must not wait for a later
 * send's future, and a handler or receipt listener must not wait for a {@link DeliveryTracker}. Use {@code thenCompose}
 * instead.
 */
public interface PeerLinkClient extends AutoCloseable {
    /** Returns a builder with default settings. */
    static ClientBuilder builder() {
        return new ClientBuilder();
    }

    /** Returns this peer's name in lower case. */
    String name();

    /**
     * Blocks until the client is attached, for at most the connect timeout. After a failure the client is unusable;
     * build a new one to retry.
     *
     * @return this client
     * @throws PeerLinkException in the same cases as {@link #awaitAttached}
     */
    PeerLinkClient connect();

    /**
     * Blocks until the client is attached. Returns immediately if it already is.
     *
     * @param limit the maximum time to wait
     * @throws PeerLinkException the router's error if it rejects the client permanently (for example WRONG_KEY,
     *     NAME_TAKEN, NOT_REGISTERED or BAD_NAME); UNAVAILABLE after {@code limit}, in which case the client keeps
     *     trying; CLIENT_CLOSED; or INTERRUPTED
     */
    Attachment awaitAttached(Duration limit);

    /** Returns the current connection state. */
    ConnectionState state();

    /** Returns the result of the latest handshake, or empty before the first one. */
    Optional<Attachment> attachment();

    /**
     * Sends a message asynchronously. The messages of one client are sent in call order. While the client is
     * disconnected, it buffers them. This method blocks only if the send window is full and the policy is
     * {@link OverflowPolicy#BLOCK}.
     *
     * <p>The future completes once the message is on the disks of a majority of routers. It fails with:
     *
     * <ul>
     *   <li>the router's error if it rejects the message;
     *   <li>BAD_NAME, BAD_CONTENT_TYPE or BODY_TOO_LARGE if the message is invalid;
     *   <li>WINDOW_FULL if the send window is full (nothing was sent);
     *   <li>UNAVAILABLE if no leader was found within the request timeout (nothing was sent);
     *   <li>OUTCOME_UNKNOWN if the message was sent, and then the request timed out or the routers no longer knew the
     *       session (the message may or may not have been accepted);
     *   <li>CLIENT_CLOSED if the client is closed;
     *   <li>for a sealed message, PEER_KEY_CHANGED, NO_ENCRYPTION_KEY, FORGED_KEY, or NOT_A_PEER if the recipient is a
     *       group (nothing was sent).
     * </ul>
     *
     * @throws IllegalStateException if the message is sealed and the client was built without
     *     {@link ClientBuilder#endToEnd}
     */
    CompletableFuture<SendReceipt> sendAsync(OutgoingMessage message);

    /**
     * Sends a message like {@link #sendAsync} and blocks until the outcome arrives. It is safe to call from a handler,
     * even with a single-threaded callback executor.
     *
     * @throws PeerLinkException for the failures of {@link #sendAsync}, or INTERRUPTED, which does not cancel the send
     */
    SendReceipt send(OutgoingMessage message);

    /**
     * Sends a request to a peer, a group or a queue, and returns a future for the first reply. It needs no subscription and
     * survives a failover. The request has the timeout as its time to live, and no receipts. This client's subscription skips
     * replies to its pending requests and to the last 10,000 finished ones.
     *
     * <p>The future fails like {@link #sendAsync}, with NO_RECIPIENTS for a channel, with WINDOW_FULL beyond 10,000 pending requests, or with a
     * {@link NoReplyException} that has the request's state. For a sealed request, it fails with UNVERIFIED_REPLY unless the
     * recipient sealed the reply.
     *
     * @param timeout how long to wait. If no leader responds, the wait can last a second longer.
     * @throws IllegalArgumentException if the timeout is not positive or exceeds 365 days
     */
    CompletableFuture<HistoryMessage> requestAsync(OutgoingMessage message, Duration timeout);

    /**
     * Sends a request like {@link #requestAsync} and blocks until the reply arrives. It is safe to call from a handler, even with
     * a single-threaded callback executor.
     *
     * @throws PeerLinkException for the failures of {@link #requestAsync}, or INTERRUPTED
     */
    HistoryMessage request(OutgoingMessage message, Duration timeout);

    /**
     * Sends one message whose text grows chunk by chunk, and blocks until its last edit is stored. If the chunks throw or the thread is
     * interrupted, the message ends as aborted. {@link #openStream} takes options, and does not block.
     *
     * @throws PeerLinkException if the stream fails, for example with BODY_TOO_LARGE
     */
    default SendReceipt stream(String to, Iterable<String> chunks) {
        return MessageStream.drain(this, to, chunks.iterator());
    }

    /**
     * Starts a message that grows while it is written. With an idempotency key and the same first chunk, a repeat rewrites the same message,
     * and the earlier attempt stops with STREAM_SUPERSEDED.
     *
     * @param first the first chunk in UTF-8, which may be empty, with the message's options
     * @throws IllegalArgumentException if the message is sealed
     */
    default MessageStream openStream(OutgoingMessage first) {
        return openStream(first, StreamOptions.defaults());
    }

    /** Like {@link #openStream(OutgoingMessage)}, with other settings. */
    MessageStream openStream(OutgoingMessage first, StreamOptions options);

    /** Returns the operations on the settings of groups, and the list of public groups. */
    Groups groupSettings();

    /** Returns the operations on this peer's webhook. */
    Webhook webhook();

    /** Returns the operations of a back end on the users of the JWT issuer with this name. */
    BackEnd backEnd(String issuer);

    /** Returns the operations on scheduled messages. */
    Schedules schedules();

    /**
     * Cancels a message, a request or a job for the recipients that have not acknowledged it, and returns every recipient's state. CANCELLED
     * means that the recipient will never acknowledge it; its handler may already have started. A running job is aborted, and ends as CANCELLED
     * unless its worker still confirms it. The call is safe to repeat.
     *
     * <p>Fails with UNKNOWN_MESSAGE, or with NOT_PERMITTED unless this peer is the sender, or an owner or admin of the group or queue.
     */
    CompletableFuture<MessageStatus> cancel(MessageId id);

    /** Like {@link #cancel}, and also removes the message's content from the history. The participants get a {@link Notice.Retracted}. */
    CompletableFuture<MessageStatus> retract(MessageId id);

    /**
     * Adds a listener for retractions and for the results of schedules. It runs like a {@link ReceiptListener}, and only while the client is
     * subscribed. Add it before subscribing. A subscription to receipts only gets no retractions.
     */
    void onNotice(Consumer<Notice> listener);

    /**
     * Erases this peer permanently: its credentials, profile, memberships, direct conversations and everything that it sent. The name stays
     * reserved. Close the client afterwards.
     *
     * @param confirmName this peer's name, as a guard against erasing the wrong peer (BAD_REQUEST)
     */
    CompletableFuture<Void> erase(String confirmName);

    /** Returns the queries that complete an export of this peer's data. This call does not contact the router. */
    OwnData ownData();

    /**
     * Returns a handle for a work queue. This call does not contact the router.
     */
    WorkQueue queue(String name);

    /** Returns the queues of which this peer is a member, sorted by name. */
    CompletableFuture<List<QueueInfo>> queues();

    /** Returns the conversation list, presence, typing and the directory. */
    Chat chat();

    /**
     * Creates a public group with this peer as its first member and owner. Fails with GROUP_EXISTS, NAME_TAKEN or
     * BAD_NAME.
     */
    CompletableFuture<GroupChange> createGroup(String group);

    /** Creates a public group, or joins it if it exists. See {@link Groups#ensure}. */
    default CompletableFuture<Void> ensureGroup(String group) {
        return groupSettings().ensure(group, GroupSettings.none());
    }

    /** Creates a group that only invited peers can join. Otherwise like {@link #createGroup}. */
    CompletableFuture<GroupChange> createPrivateGroup(String group);

    /**
     * Joins a group. Needs {@link TokenScope#MANAGE}, or {@link TokenScope#SELF} to accept an invitation. Fails with UNKNOWN_NAME, NOT_A_GROUP,
     * ALREADY_A_MEMBER, NOT_INVITED or BANNED.
     */
    CompletableFuture<GroupChange> joinGroup(String group);

    /**
     * Leaves a group, or declines an invitation to it. The group's undelivered messages to this peer are dropped. Fails
     * with NOT_A_MEMBER or LAST_OWNER.
     */
    CompletableFuture<GroupChange> leaveGroup(String group);

    /** Returns a handle for administering a group as its owner or admin. This call does not contact the router. */
    ManagedGroup manage(String group);

    /** Returns this peer's pending group invitations, sorted by group name. */
    CompletableFuture<List<GroupInvitation>> invitations();

    /**
     * Blocks direct messages and invitations from a peer. That peer gets UNKNOWN_NAME, as if this one did not exist.
     * Group messages are blocked only in a room for two. Fails with TOO_MANY_BLOCKED.
     */
    CompletableFuture<Void> block(String peer);

    /** Removes a peer from the block list. */
    CompletableFuture<Void> unblock(String peer);

    /** Returns the names of the blocked peers, sorted. */
    CompletableFuture<List<String>> blocked();

    /**
     * Replaces this peer's identity key. The peer's other sessions end with WRONG_KEY. This client stays connected but
     * cannot reconnect, so close it afterwards and build a new one with {@code next}.
     *
     * <p>If the call fails without a definite rejection, for example with OUTCOME_UNKNOWN, either key may be the valid
     * one. Keep both and use the one that attaches.
     *
     * @param next an identity with the same name and the new key
     */
    CompletableFuture<Void> rotateKey(Identity next);

    /** Returns the operations on this peer's API tokens. */
    Tokens tokens();

    /**
     * Marks a conversation as read up to the given message. For a message that was just received, the future completes
     * only after the client has sent its acknowledgement, so a handler must not wait for it. Messages that are not
     * acknowledged stay unread. Fails with NOT_DELIVERED if the conversation has no such message. A channel needs no acknowledgement.
     */
    CompletableFuture<ReadMark> markRead(MessageId upTo);

    /**
     * Marks as read all messages of a conversation that were acknowledged or passed to the handler. In a channel, it marks all messages.
     *
     * @param conversation the other peer's name, a group's name, or a conversation id such as {@code alice~bob}
     */
    CompletableFuture<ReadMark> markRead(String conversation);

    /**
     * Adds a receipt listener. Receipts arrive only while the client is subscribed; see {@link #subscribeToReceipts()}.
     */
    void onReceipt(ReceiptListener listener);

    /**
     * Returns a tracker for a sent message. It works with or without a subscription. The client keeps the latest
     * 100,000 trackers. Older ones stop receiving updates, and their incomplete futures fail with OUTCOME_UNKNOWN.
     */
    DeliveryTracker track(MessageId id);

    /** Subscribes with {@link SubscribeOptions#auto()}. See {@link #subscribe(SubscribeOptions, MessageHandler)}. */
    default Subscription subscribe(MessageHandler handler) {
        return subscribe(SubscribeOptions.auto(), handler);
    }

    /**
     * Subscribes to receipts only, for {@link #onReceipt} and {@link #track}. See
     * {@link SubscribeOptions#onlyReceipts()}.
     */
    default Subscription subscribeToReceipts() {
        return subscribe(SubscribeOptions.onlyReceipts(), message -> {});
    }

    /**
     * Starts to receive messages: first the backlog, then new ones. A client can subscribe only once. The subscription
     * survives reconnects, and the client drops duplicates. A message on which the handler always throws blocks all
     * later messages until it expires, unless {@link SubscribeOptions#withMaxAttempts} sets a limit.
     *
     * <p>Clients with the same peer name share one inbox, but they are not competing consumers. Each receives
     * everything that arrives while it is subscribed. Once one of them acknowledges an entry, the entry is no longer
     * pending for any of them. A client can lag behind the fastest one by 24 hours, or by {@code retention.history} if
     * that is shorter. Beyond that it gets {@link ErrorListener#deliveryGap}.
     *
     * @throws IllegalStateException if this client has already subscribed
     */
    Subscription subscribe(SubscribeOptions options, MessageHandler handler);

    /** Returns the delivery status of a message for all its recipients. Fails with UNKNOWN_MESSAGE. */
    CompletableFuture<MessageStatus> status(MessageId id);

    /** Like {@link #status}, but lists only the recipients that have not acknowledged the message. */
    CompletableFuture<MessageStatus> whoLacks(MessageId id);

    /**
     * Returns a summary of unacknowledged messages.
     *
     * @param peer empty for the messages in this peer's inbox, or another peer's name for the messages that this peer
     *     sent to it
     */
    CompletableFuture<PendingMessages> pending(Optional<String> peer);

    /**
     * Returns one page of a conversation's history, oldest first. Fails with UNKNOWN_CONVERSATION.
     *
     * @param conversation the other peer's name, a group's name, or a conversation id such as {@code alice~bob}
     * @param before return only messages with a lower sequence; 0 starts at the newest message
     * @param limit the maximum number of messages, up to 1,000; 0 means 100
     * @throws IllegalArgumentException if {@code before} or {@code limit} is negative
     */
    CompletableFuture<HistoryPage> history(String conversation, long before, int limit);

    /**
     * Resolves the name of a peer or group to the conversation id used in a {@link MessageId}. It does not check that
     * the peer exists.
     */
    CompletableFuture<String> conversation(String with);

    /** Returns the names of this peer's groups, sorted. */
    CompletableFuture<List<String>> groups();

    /** Returns the members of a group, sorted by name. Fails with NOT_A_MEMBER or UNKNOWN_NAME. */
    CompletableFuture<List<GroupMember>> members(String group);

    /**
     * Returns a future that completes once the routers have this client's encryption key. Other peers cannot send it
     * sealed messages before that.
     *
     * @throws IllegalStateException if the client was built without {@link ClientBuilder#endToEnd}
     */
    CompletableFuture<Void> keyPublished();

    /**
     * Returns a peer's keys as reported by the routers, together with the pinned key. Fails with UNKNOWN_NAME or
     * NOT_A_PEER.
     *
     * @throws IllegalStateException if the client was built without {@link ClientBuilder#endToEnd}
     */
    CompletableFuture<PeerKeys> keys(String peer);

    /**
     * Pins the identity key that the routers report for a peer, replacing the previous one. Fails with PEER_KEY_CHANGED
     * if the reported key does not have the given fingerprint.
     *
     * @param peer the peer's name
     * @param fingerprint the expected {@link PeerKeys#fingerprint()}, verified with the peer over another channel
     * @throws IllegalStateException if the client was built without {@link ClientBuilder#endToEnd}
     */
    CompletableFuture<PeerKeys> acceptKeys(String peer, String fingerprint);

    /** Returns the number of sends and other requests that await an outcome. */
    int unsettled();

    /**
     * Blocks until pending work is finished. It first waits for a running handler call, unless the handler is the
     * caller. It then waits until all earlier requests have an outcome and all handled messages are acknowledged to the
     * router. Later sends are allowed, but are not waited for. The wait also ends if the router rejects the client
     * permanently, which fails all pending requests.
     *
     * <p>The futures of those requests complete on the callback executor, possibly after this method has returned. To
     * read a result, join the request's future. To wait for a callback, join the stage that {@code whenComplete} or a
     * similar method returned.
     *
     * <p>For a graceful shutdown, close the subscription, call this method, and then close the client.
     *
     * @param limit the maximum time to wait
     * @return false if the wait timed out
     * @throws PeerLinkException INTERRUPTED if the thread is interrupted
     */
    boolean drain(Duration limit);

    /** Returns the time at which the last frame from the router arrived, or empty while the client is not attached. */
    Optional<Instant> lastHeard();

    /** Returns the total time for which large messages have kept a slow link busy. Request timeouts do not count this time. */
    Duration slowLinkTime();

    /**
     * Acknowledges the handled messages and ends the session. Pending requests fail with OUTCOME_UNKNOWN if they were
     * sent, and with CLIENT_CLOSED otherwise. This method does not wait for outcomes or a running handler; call
     * {@link #drain} first. Idempotent.
     */
    @Override
    void close();

    /** Closes the client like {@link #close}, without blocking. The future completes within about a second. */
    CompletableFuture<Void> closeAsync();
}
