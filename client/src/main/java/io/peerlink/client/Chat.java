package io.peerlink.client;

import io.peerlink.client.encryption.Opener;
import io.peerlink.client.session.Queries;
import io.peerlink.client.session.Rpc;
import io.peerlink.client.session.ViewMapper;
import io.peerlink.protocol.v1.ClearReactionRequest;
import io.peerlink.protocol.v1.ConversationSummary;
import io.peerlink.protocol.v1.EditMessageResponse;
import io.peerlink.protocol.v1.GetPresenceRequest;
import io.peerlink.protocol.v1.GetProfileRequest;
import io.peerlink.protocol.v1.GetProfileResponse;
import io.peerlink.protocol.v1.GetProfilesRequest;
import io.peerlink.protocol.v1.HidePresence;
import io.peerlink.protocol.v1.ListConversationsRequest;
import io.peerlink.protocol.v1.Request;
import io.peerlink.protocol.v1.SearchPeersRequest;
import io.peerlink.protocol.v1.SendTypingRequest;
import io.peerlink.protocol.v1.SetMuteRequest;
import io.peerlink.protocol.v1.SetProfile;
import io.peerlink.protocol.v1.SetReactionRequest;
import io.peerlink.protocol.v1.Watch;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/**
 * Chat features: the conversation list, edits, reactions, mutes, presence, typing indicators, activity on this peer's other devices, and the directory. They
 * complement {@link PeerLinkClient#markRead} and {@link PeerLinkClient#history}. Obtain an instance from {@link PeerLinkClient#chat}.
 * Thread-safe.
 *
 * <p>Paged methods take an empty cursor for the first page, and a limit of up to 1,000, where 0 means 100.
 */
public final class Chat {
    private static final int WATCHED_MAX = 1_000;
    /** Larger than any valid profile. An oversized frame would end the stream instead of failing the request. */
    private static final int PROFILE_BYTES_MAX = 16 << 10;

    private static final Pattern NAME = Pattern.compile("[a-z0-9][a-z0-9._-]{0,63}");

    private final SessionClient client;
    private final Queries queries;
    private final Opener opener;
    private final ChatSignals signals;
    private final ChannelSelection channels;

    Chat(SessionClient client, Queries queries, Opener opener, ChatSignals signals, ChannelSelection channels) {
        this.channels = channels;
        this.client = client;
        this.queries = queries;
        this.opener = opener;
        this.signals = signals;
    }

    /**
     * Prepares a search in this peer's history. It sends nothing until a page is requested.
     *
     * @param query terms that must all occur: words, phrases in double quotes, and prefixes such as {@code data*}
     */
    public MessageSearch searchMessages(String query) {
        return new MessageSearch(query, queries, opener);
    }

    /** Returns one page of this peer's direct conversations and groups, most recently active first. */
    public CompletableFuture<Page<Conversation>> conversations(String cursor, int limit) {
        return conversations(ListConversationsRequest.newBuilder(), cursor, limit);
    }

    /** Like {@link #conversations(String, int)}, and omits the bodies of last messages as {@link Timeline#withMaxBody} does. */
    public CompletableFuture<Page<Conversation>> conversations(String cursor, int limit, int maxBody) {
        return conversations(
                ListConversationsRequest.newBuilder().setMaxBody(Timeline.bodySize(maxBody)), cursor, limit);
    }

    CompletableFuture<Page<Conversation>> conversations(
            ListConversationsRequest.Builder options, String cursor, int limit) {
        ListConversationsRequest request =
                options.setAfter(cursor).setPageSize(Reads.pageSize(limit)).build();
        return queries.call(Rpc.LIST_CONVERSATIONS, request)
                .thenApply(page -> new Page<>(
                        page.getConversationsList().stream()
                                .map(this::conversation)
                                .toList(),
                        page.getCursor()));
    }

    private Conversation conversation(ConversationSummary summary) {
        return new Conversation(
                summary.getConversation(),
                summary.getName(),
                summary.getGroup(),
                Instant.ofEpochMilli(summary.getActiveAtMs()),
                summary.hasLastMessage()
                        ? Optional.of(HistoryMessage.first(summary.getLastMessage(), opener))
                        : Optional.empty(),
                summary.getReadUpToSequence(),
                summary.getUnread(),
                summary.getUnreadIsMinimum(),
                summary.getDisplayName(),
                summary.getRevision(),
                summary.getMuted(),
                ViewMapper.time(summary.getMutedUntilMs()),
                summary.getMutedExceptMentions(),
                summary.getUnreadMentions(),
                summary.getChannel(),
                Optional.of(summary.getPairedWith()).filter(peer -> !peer.isEmpty()),
                summary.getFirstUnread());
    }

    /** Returns the operations on the threads that this peer follows. */
    public Threads threads() {
        return new Threads(client, this, queries, opener);
    }

    /** Returns the queries for a conversation, which is named by the other peer, the group or its id. */
    public Timeline timeline(String conversation) {
        return new Timeline(SessionClient.fold(conversation), false, queries, opener);
    }

    /**
     * Replaces a message's body with text, and keeps its content type. The message becomes plain text if the text cannot be of that type,
     * such as a note in place of a picture or of JSON. See {@link #edit(MessageId, byte[], String)}.
     */
    public CompletableFuture<Optional<Instant>> edit(MessageId id, String text) {
        return new Edits(client, queries).edit(id, text.getBytes(StandardCharsets.UTF_8), OutgoingMessage.TEXT, true);
    }

    /**
     * Replaces a message's body, and keeps its content type as {@link #edit(MessageId, String)} does. Fails with BAD_CONTENT_TYPE if the
     * message is text and the body is not. See {@link #edit(MessageId, byte[], String)}.
     */
    public CompletableFuture<Optional<Instant>> edit(MessageId id, byte[] body) {
        return new Edits(client, queries).edit(id, body, "application/octet-stream", true);
    }

    /**
     * Replaces the body and the content type of this peer's message. Recipients keep their states. Wait for the result before the next edit of the
     * same message. Fails with NOT_EDITABLE for a job, a sealed or retracted message, and after the routers' edit window.
     *
     * <p>Edits are never sealed. The client therefore reads the message first, and withholds the new body if the routers return a sealed one. A
     * token without {@link TokenScope#RECEIVE} skips this check.
     *
     * @return the message's {@link HistoryMessage#editedAt}, which an edit that changes nothing leaves as it was
     */
    public CompletableFuture<Optional<Instant>> edit(MessageId id, byte[] body, String contentType) {
        return new Edits(client, queries).edit(id, body, contentType, false);
    }

    /**
     * Like {@link #edit(MessageId, byte[], String)}, but the routers ignore the edit unless its version is above the message's. A late request
     * therefore cannot undo a newer edit.
     *
     * @param version from 1 to 2<sup>53</sup> - 1, such as a counter or the time in milliseconds
     * @return the message's {@link HistoryMessage#version} afterwards, which is higher than this one if a newer edit came first
     */
    public CompletableFuture<Long> edit(MessageId id, byte[] body, String contentType, long version) {
        if (version < 1) {
            throw new IllegalArgumentException("the version must be positive: " + version);
        }
        return new Edits(client, queries)
                .edit(id, body, contentType, false, version)
                .thenApply(EditMessageResponse::getVersion);
    }

    /**
     * Adds this peer's reaction, unless it exists. Reactions are never sealed. Fails with TOO_MANY_REACTIONS or NOT_EDITABLE.
     *
     * @param key 1 to 64 bytes of text without spaces or control characters, and not one or two dots (BAD_REQUEST)
     */
    public CompletableFuture<Void> react(MessageId id, String key) {
        return setReaction(id, key, false);
    }

    /** Removes this peer's reaction if there is one. */
    public CompletableFuture<Void> unreact(MessageId id, String key) {
        return setReaction(id, key, true);
    }

    /** Removes all peers' reactions with this key from a group message. Owners and admins only (ROLE_TOO_LOW). */
    public CompletableFuture<Void> clearReaction(MessageId id, String key) {
        ClearReactionRequest request = ClearReactionRequest.newBuilder()
                .setConversation(id.conversation())
                .setSequence(id.sequence())
                .setKey(key)
                .build();
        return queries.call(Rpc.CLEAR_REACTION, request).thenApply(done -> null);
    }

    private CompletableFuture<Void> setReaction(MessageId id, String key, boolean remove) {
        SetReactionRequest request = SetReactionRequest.newBuilder()
                .setConversation(id.conversation())
                .setSequence(id.sequence())
                .setKey(key)
                .setRemove(remove)
                .build();
        return queries.call(Rpc.SET_REACTION, request).thenApply(done -> null);
    }

    /** Mutes a conversation until {@link #unmute}. A mute stops only the posts of webhooks that notify. */
    public CompletableFuture<Void> mute(String conversation) {
        return setMute(conversation, SetMuteRequest.newBuilder().setMuted(true));
    }

    /** Mutes a conversation until a time. A time in the past unmutes it. */
    public CompletableFuture<Void> mute(String conversation, Instant until) {
        return setMute(conversation, mutedUntil(until));
    }

    /** Like {@link #mute(String)}, but messages that mention this peer, and replies in the threads of its messages, still notify. */
    public CompletableFuture<Void> muteExceptMentions(String conversation) {
        return setMute(conversation, SetMuteRequest.newBuilder().setMuted(true).setExceptMentions(true));
    }

    /** Like {@link #muteExceptMentions(String)}, until a time. A time in the past unmutes the conversation. */
    public CompletableFuture<Void> muteExceptMentions(String conversation, Instant until) {
        return setMute(conversation, mutedUntil(until).setExceptMentions(true));
    }

    private static SetMuteRequest.Builder mutedUntil(Instant until) {
        return SetMuteRequest.newBuilder()
                .setMuted(true)
                .setUntilMs(Math.max(1, TimeUnit.MILLISECONDS.convert(Duration.between(Instant.EPOCH, until))));
    }

    /** Ends a conversation's mute if there is one. */
    public CompletableFuture<Void> unmute(String conversation) {
        return setMute(conversation, SetMuteRequest.newBuilder());
    }

    private CompletableFuture<Void> setMute(String conversation, SetMuteRequest.Builder mute) {
        SetMuteRequest request =
                mute.setConversation(SessionClient.fold(conversation)).build();
        return queries.call(Rpc.SET_MUTE, request).thenApply(done -> null);
    }

    /**
     * Starts to report typing, changes, this peer's activity on other devices, and the presence of the given peers. It replaces this
     * client's previous watch, needs no subscription and survives reconnects.
     *
     * @throws IllegalArgumentException if there are more than 1,000 peers, or a name is not valid
     */
    public void watch(Collection<String> presenceOf, ChatListener listener) {
        List<String> peers =
                presenceOf.stream().map(SessionClient::fold).distinct().toList();
        if (peers.size() > WATCHED_MAX || !peers.stream().allMatch(NAME.asMatchPredicate())) {
            throw new IllegalArgumentException("watch at most 1,000 valid peer names");
        }
        signals.watch(
                Watch.newBuilder()
                        .setOwnActivity(true)
                        .setTyping(true)
                        .setChanges(true)
                        .setThreads(true)
                        .addAllPresenceOf(peers)
                        .build(),
                Objects.requireNonNull(listener));
    }

    /** Ends the watch. A listener call that has begun finishes normally. */
    public void unwatch() {
        signals.watch(Watch.getDefaultInstance(), null);
    }

    /**
     * Passes every message of a channel after a sequence to the listener, once and in order. The router pushes new messages, and the client reads
     * all others from the history: at the start, after a reconnect, and if the listener falls behind. The watch needs {@link TokenScope#RECEIVE}, and
     * neither a subscription nor {@link #watch}. Starting or closing it causes a {@link ChatListener#onCatchUp}.
     *
     * @param afterSequence the last message that the caller already has; 0 starts with the oldest stored message
     * @throws IllegalArgumentException if the name is not valid, or the sequence is negative
     * @throws IllegalStateException if this client already watches the channel, or 100 others
     */
    public ChannelWatch watchChannel(String channel, long afterSequence, ChannelListener listener) {
        String name = SessionClient.fold(channel);
        if (!NAME.matcher(name).matches()) {
            throw new IllegalArgumentException("not the name of a channel: " + channel);
        }
        return channels.watch(name, timeline(name), Timeline.position(afterSequence), Objects.requireNonNull(listener));
    }

    /**
     * Makes {@link #watch} and {@link #watchChannel} omit bodies as {@link Timeline#withMaxBody} does. The limit applies to all of this client's
     * watches, so set it before the first one.
     *
     * @throws IllegalArgumentException if the size is negative
     */
    public void limitWatchedBodies(int maxBody) {
        channels.limitBodies(Timeline.bodySize(maxBody));
    }

    /** Returns the presence of up to 1,000 peers, in the given order. */
    public CompletableFuture<List<Presence>> presence(Collection<String> peers) {
        GetPresenceRequest request = GetPresenceRequest.newBuilder()
                .addAllPeers(peers.stream().map(SessionClient::fold).toList())
                .build();
        return queries.call(Rpc.GET_PRESENCE, request)
                .thenApply(response -> response.getPeersList().stream()
                        .map(ViewMapper::presence)
                        .toList());
    }

    /** Hides this peer's presence and typing from all other peers, or shows them again. */
    public CompletableFuture<Void> hidePresence(boolean hidden) {
        return client.submit(Request.newBuilder()
                .setHidePresence(HidePresence.newBuilder().setHidden(hidden))
                .build());
    }

    /** Returns true if this peer hides its presence. */
    public CompletableFuture<Boolean> isPresenceHidden() {
        return queries.call(Rpc.GET_PROFILE, GetProfileRequest.getDefaultInstance())
                .thenApply(GetProfileResponse::getPresenceHidden);
    }

    /**
     * Signals that this peer is typing, or has stopped without sending a message. Repeat it every 3 seconds while typing.
     *
     * @param conversation the other peer's name, a group's name, or a conversation id
     */
    public CompletableFuture<Void> typing(String conversation, boolean typing) {
        SendTypingRequest request = SendTypingRequest.newBuilder()
                .setConversation(SessionClient.fold(conversation))
                .setStopped(!typing)
                .build();
        return queries.call(Rpc.SEND_TYPING, request).thenApply(response -> null);
    }

    /** Replaces this peer's {@link Profile}. A new one is listed in the directory, and an existing one keeps that setting. Fails with BAD_PROFILE. */
    public CompletableFuture<Void> setProfile(String displayName, String description, Collection<String> tags) {
        return setProfile(SetProfile.newBuilder().setProfile(Profile.wire(displayName, description, tags)));
    }

    /** Like {@link #setProfile(String, String, Collection)}, and also sets {@link Profile#listed}. */
    public CompletableFuture<Void> setProfile(
            String displayName, String description, Collection<String> tags, boolean listed) {
        return setProfile(SetProfile.newBuilder()
                .setProfile(Profile.wire(displayName, description, tags).setListed(listed)));
    }

    private CompletableFuture<Void> setProfile(SetProfile.Builder change) {
        Request request = Request.newBuilder().setSetProfile(change).build();
        return request.getSerializedSize() > PROFILE_BYTES_MAX
                ? CompletableFuture.failedFuture(new PeerLinkException(
                        ErrorCode.BAD_PROFILE,
                        "the profile is too large",
                        "Shorten its texts, or use fewer tags.",
                        false))
                : client.submit(request);
    }

    /** Removes this peer from the directory. */
    public CompletableFuture<Void> removeProfile() {
        return client.submit(Request.newBuilder()
                .setSetProfile(SetProfile.getDefaultInstance())
                .build());
    }

    /** Returns a peer's profile, or empty if the peer has none, blocks this peer or does not exist. */
    public CompletableFuture<Optional<Profile>> profile(String peer) {
        return queries.call(
                        Rpc.GET_PROFILE,
                        GetProfileRequest.newBuilder()
                                .setPeer(SessionClient.fold(peer))
                                .build())
                .handle((response, failure) -> {
                    if (failure == null) {
                        return response.hasProfile()
                                ? Optional.of(Profile.of(response.getPeer(), response.getProfile()))
                                : Optional.empty();
                    }
                    if (failure instanceof PeerLinkException error && error.code() == ErrorCode.UNKNOWN_NAME) {
                        return Optional.empty();
                    }
                    throw new CompletionException(failure);
                });
    }

    /**
     * Returns one page of the directory.
     *
     * @param prefix matches the start of a peer's name or of a word in its display name, ignoring case and accents; may be empty
     * @param tag a tag that the profile must have; empty for any
     */
    public CompletableFuture<Page<Profile>> search(String prefix, String tag, String cursor, int limit) {
        return search(SearchPeersRequest.newBuilder().setPrefix(prefix).setTag(tag), cursor, limit);
    }

    /**
     * Like {@link #search}, among the members of one of this peer's groups. It also finds unlisted profiles. A page before the last can be short or
     * empty.
     *
     * @throws IllegalArgumentException if the group's name is empty
     */
    public CompletableFuture<Page<Profile>> searchMembers(String group, String prefix, String cursor, int limit) {
        if (group.isEmpty()) {
            throw new IllegalArgumentException("the group's name is empty");
        }
        return search(
                SearchPeersRequest.newBuilder()
                        .setGroup(SessionClient.fold(group))
                        .setPrefix(prefix),
                cursor,
                limit);
    }

    /**
     * Returns the profiles of up to 100 peers in the given order, without those for which {@link #profile} is empty.
     */
    public CompletableFuture<List<Profile>> profiles(Collection<String> peers) {
        GetProfilesRequest request = GetProfilesRequest.newBuilder()
                .addAllPeers(peers.stream().map(SessionClient::fold).toList())
                .build();
        return queries.call(Rpc.GET_PROFILES, request)
                .thenApply(found -> found.getPeersList().stream()
                        .map(entry -> Profile.of(entry.getPeer(), entry.getProfile()))
                        .toList());
    }

    private CompletableFuture<Page<Profile>> search(SearchPeersRequest.Builder query, String cursor, int limit) {
        SearchPeersRequest request =
                query.setAfter(cursor).setPageSize(Reads.pageSize(limit)).build();
        return queries.call(Rpc.SEARCH_PEERS, request)
                .thenApply(page -> new Page<>(
                        page.getPeersList().stream()
                                .map(entry -> Profile.of(entry.getPeer(), entry.getProfile()))
                                .toList(),
                        page.getCursor()));
    }
}
