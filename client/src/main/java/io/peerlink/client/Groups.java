package io.peerlink.client;

import io.peerlink.client.outbox.PendingRequest;
import io.peerlink.client.session.GroupMapper;
import io.peerlink.client.session.Queries;
import io.peerlink.client.session.Rpc;
import io.peerlink.protocol.v1.CreateGroup;
import io.peerlink.protocol.v1.GetGroupRequest;
import io.peerlink.protocol.v1.ListPublicGroupsRequest;
import io.peerlink.protocol.v1.Request;
import io.peerlink.protocol.v1.UpdateGroupRequest;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;

/** Creates groups with settings, changes the settings, and lists the public groups. Obtain an instance from {@link PeerLinkClient#groupSettings}. Thread-safe. */
public final class Groups {
    /** An oversized frame would end the stream instead of failing the request. */
    private static final int REQUEST_BYTES_MAX = 2_048;

    private final SessionClient client;
    private final Queries queries;

    Groups(SessionClient client, Queries queries) {
        this.client = client;
        this.queries = queries;
    }

    /** Creates a group or a {@linkplain GroupSettings#asChannel channel} with this peer as its owner. Fails like {@link PeerLinkClient#createGroup}. */
    public CompletableFuture<Void> create(String group, GroupSettings settings) {
        if (settings.isPair()) {
            throw new IllegalArgumentException("only a back end can create a room for two");
        }
        UpdateGroupRequest wanted = GroupMapper.values(SessionClient.fold(group), settings);
        if (wanted.getSerializedSize() > REQUEST_BYTES_MAX) {
            return CompletableFuture.failedFuture(
                    group.length() > SessionClient.NAME_LENGTH_MAX
                            ? PendingRequest.badName()
                            : new PeerLinkException(
                                    ErrorCode.BAD_REQUEST,
                                    wanted.getTopic().isEmpty()
                                            ? "the title is too long (limit 100 characters)"
                                            : "the title or the topic is too long (limits 100 and 250 characters)",
                                    "Shorten it.",
                                    false));
        }
        return client.submit(Request.newBuilder()
                .setCreateGroup(CreateGroup.newBuilder()
                        .setGroup(wanted.getGroup())
                        .setPrivate(wanted.getPrivate())
                        .setChannel(settings.isChannel())
                        .setTitle(wanted.getTitle())
                        .setTopic(wanted.getTopic())
                        .setRetentionMs(wanted.getRetentionMs())
                        .setSharedHistory(wanted.getSharedHistory())
                        .setAnnouncements(wanted.getAnnouncements()))
                .build());
    }

    /** Creates the group, or joins it if it exists, so every replica can call this at startup. An existing group keeps its settings. */
    public CompletableFuture<Void> ensure(String group, GroupSettings settings) {
        return recover(create(group, settings), ErrorCode.GROUP_EXISTS, () -> joinUnlessMember(client, group));
    }

    static CompletableFuture<Void> joinUnlessMember(SessionClient client, String group) {
        return recover(
                client.joinGroup(group), ErrorCode.ALREADY_A_MEMBER, () -> CompletableFuture.completedFuture(null));
    }

    /** Runs the fallback if the call fails with this code. Other failures pass without a CompletionException around them. */
    static CompletableFuture<Void> recover(
            CompletableFuture<?> call, ErrorCode code, Supplier<CompletableFuture<Void>> fallback) {
        CompletableFuture<Void> result = new CompletableFuture<>();
        call.<Void>thenApply(done -> null)
                .exceptionallyCompose(
                        failure -> failure.getCause() instanceof PeerLinkException error && error.code() == code
                                ? fallback.get()
                                : CompletableFuture.failedFuture(failure))
                .whenComplete((done, failure) -> {
                    if (failure == null) {
                        result.complete(null);
                    } else {
                        result.completeExceptionally(
                                failure instanceof CompletionException ? failure.getCause() : failure);
                    }
                });
        return result;
    }

    /** Returns a public group or one of this peer's groups. Fails with UNKNOWN_NAME or NOT_A_MEMBER. */
    public CompletableFuture<GroupInfo> get(String group) {
        return queries.call(
                        Rpc.GET_GROUP,
                        GetGroupRequest.newBuilder().setGroup(group).build())
                .thenApply(GroupMapper::info);
    }

    /** Returns the retention in force, or empty if the routers are too old to report it. Fails like {@link #get}. */
    public CompletableFuture<Optional<Duration>> retention(String group) {
        return queries.call(
                        Rpc.GET_GROUP,
                        GetGroupRequest.newBuilder().setGroup(group).build())
                .thenApply(info -> Retentions.of(info.getRetentionMs()));
    }

    /** Changes settings, and returns the result. Owners and admins only (ROLE_TOO_LOW). */
    public CompletableFuture<GroupInfo> update(String group, GroupSettings settings) {
        return queries.call(Rpc.UPDATE_GROUP, GroupMapper.update(group, settings))
                .thenApply(GroupMapper::info);
    }

    /** Returns one page of the groups that any peer can join. Paging is as in {@link Chat}. */
    public CompletableFuture<Page<GroupInfo>> listPublic(String cursor, int limit) {
        return queries.call(
                        Rpc.LIST_PUBLIC_GROUPS,
                        ListPublicGroupsRequest.newBuilder()
                                .setAfter(cursor)
                                .setPageSize(Reads.pageSize(limit))
                                .build())
                .thenApply(page -> new Page<>(
                        page.getGroupsList().stream().map(GroupMapper::info).toList(), page.getCursor()));
    }
}
