package io.peerlink.client;

import io.peerlink.client.session.GroupMapper;
import io.peerlink.client.session.Queries;
import io.peerlink.client.session.Rpc;
import io.peerlink.protocol.v1.AddMembersRequest;
import io.peerlink.protocol.v1.EraseUserRequest;
import io.peerlink.protocol.v1.GetGroupRequest;
import io.peerlink.protocol.v1.ImportBlocksRequest;
import io.peerlink.protocol.v1.ImportMessagesRequest;
import io.peerlink.protocol.v1.ImportMessagesResponse;
import io.peerlink.protocol.v1.ListManagedGroupsRequest;
import io.peerlink.protocol.v1.ListReactorsRequest;
import io.peerlink.protocol.v1.ListUserBlocksRequest;
import io.peerlink.protocol.v1.PutUserRequest;
import io.peerlink.protocol.v1.RequestBackupRequest;
import io.peerlink.protocol.v1.UserResponse;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/**
 * Manages the users and the managed groups of a JWT issuer. Obtain an instance from {@link PeerLinkClient#backEnd}. Every call is safe to repeat, and fails with NOT_PERMITTED unless an operator has made this peer the
 * issuer's back end. A subject is the value of the name claim in the user's JWTs. Thread-safe.
 */
public final class BackEnd {
    private static final long BACKUP_POLL_MS = 500;

    private final String issuer;
    private final Queries queries;

    BackEnd(String issuer, Queries queries) {
        if (issuer.isEmpty()) {
            throw new IllegalArgumentException("the issuer's name is empty");
        }
        this.issuer = issuer;
        this.queries = queries;
    }

    /** Creates a user unless it exists, and returns its peer name. Fails with NAME_TAKEN if the name belongs to anyone else or to an erased user. */
    public CompletableFuture<String> putUser(String subject) {
        return put(user(subject));
    }

    /** Like {@link #putUser(String)}, and also replaces the user's profile. A new profile is listed in the directory. Fails with BAD_PROFILE. */
    public CompletableFuture<String> putUser(
            String subject, String displayName, String description, Collection<String> tags) {
        return put(user(subject).setProfile(Profile.wire(displayName, description, tags)));
    }

    /** Like {@link #putUser(String, String, String, Collection)}, and also sets {@link Profile#listed}. */
    public CompletableFuture<String> putUser(
            String subject, String displayName, String description, Collection<String> tags, boolean listed) {
        return put(user(subject)
                .setProfile(Profile.wire(displayName, description, tags).setListed(listed)));
    }

    /** Like {@link #putUser(String)}, and also changes some fields of the user's profile. Fails with BAD_PROFILE. */
    public CompletableFuture<String> updateUser(String subject, ProfileUpdate update) {
        return put(user(subject).mergeFrom(update.wire()));
    }

    /** Like {@link #putUser(String)}, for a user of whom only the peer name is known, as in an export. The name may be a derived one. */
    public CompletableFuture<String> putUserByName(String name) {
        return put(user(name).setByName(true));
    }

    /** Describes a user, given its subject or its peer name. Fails with UNKNOWN_NAME if the issuer has no such user. */
    public CompletableFuture<IssuerUser> getUser(String subject) {
        return move().user(subject).thenApply(Move.User::user);
    }

    /**
     * Suspends a user, and returns its peer name. The user's sessions end, its pending schedules fail, and its JWTs and API tokens get
     * SUSPENDED. Messages for it wait. An unknown user is created, so a suspension can precede the first login.
     */
    public CompletableFuture<String> suspendUser(String subject) {
        return put(user(subject).setSuspended(true));
    }

    /** Ends a user's suspension, if it has one, and returns its peer name. An unknown user is created. */
    public CompletableFuture<String> restoreUser(String subject) {
        return put(user(subject).setSuspended(false));
    }

    /** Sets a user's role, and returns its peer name. An unknown user is created. */
    public CompletableFuture<String> setRole(String subject, UserRole role) {
        return put(user(subject).setRole(io.peerlink.protocol.v1.UserRole.valueOf("USER_ROLE_" + role.name())));
    }

    private CompletableFuture<String> put(PutUserRequest.Builder request) {
        return queries.call(Rpc.PUT_USER, request.build()).thenApply(UserResponse::getName);
    }

    private PutUserRequest.Builder user(String subject) {
        return PutUserRequest.newBuilder().setIssuer(issuer).setSubject(subject);
    }

    /** Erases a user permanently, like {@link PeerLinkClient#erase}. Fails with UNKNOWN_NAME. */
    public CompletableFuture<Void> eraseUser(String subject) {
        return queries.call(
                        Rpc.ERASE_USER,
                        EraseUserRequest.newBuilder()
                                .setIssuer(issuer)
                                .setSubject(subject)
                                .build())
                .thenApply(done -> null);
    }

    /**
     * Adds up to 1,000 users to a group that this peer administers, without invitations. Existing members keep their roles.
     *
     * @param names the users' peer names
     * @param role empty for the role of a peer that joins
     * @return the peers that are not members afterwards, with the reason
     */
    public CompletableFuture<Map<String, ErrorCode>> addMembers(
            String group, Collection<String> names, Optional<GroupRole> role) {
        AddMembersRequest.Builder request =
                AddMembersRequest.newBuilder().setGroup(group).addAllPeers(names);
        role.map(GroupMapper::wire).ifPresent(request::setRole);
        return queries.call(Rpc.ADD_MEMBERS, request.build())
                .thenApply(result -> GroupMapper.skipped(result.getSkippedList()));
    }

    /** Like {@link #putGroup(String, Collection, GroupSettings)}, with the default settings. */
    public CompletableFuture<PutGroupResult> putGroup(String group, Collection<String> members) {
        return putGroup(group, members, GroupSettings.none());
    }

    /**
     * Creates a private group unless the issuer already manages it, and adds members. Fails with NAME_TAKEN.
     *
     * <p>This peer does not become a member, but has an owner's rights. It moderates the group with {@link PeerLinkClient#manage}, {@link
     * PeerLinkClient#groupSettings}, {@link PeerLinkClient#members} and {@link PeerLinkClient#retract}.
     *
     * @param members up to 1,000 of the issuer's existing users, each by its subject or by its peer name
     * @param settings they apply only if this call creates the group
     * @throws IllegalArgumentException if the settings ask for a public group
     */
    public CompletableFuture<PutGroupResult> putGroup(
            String group, Collection<String> members, GroupSettings settings) {
        return queries.call(Rpc.PUT_GROUP, GroupMapper.put(issuer, group, members, settings))
                .thenApply(GroupMapper::result);
    }

    /**
     * Returns the users that a managed {@linkplain GroupSettings#asPair room for two} has ever had. The list is empty for another group.
     * Fails with UNKNOWN_NAME.
     */
    public CompletableFuture<List<String>> pairUsers(String group) {
        return queries.call(
                        Rpc.GET_GROUP,
                        GetGroupRequest.newBuilder().setGroup(group).build())
                .thenApply(info -> List.copyOf(info.getPairUsersList()));
    }

    /**
     * Gives places of a room for two to users without making them members, so that no third user can join. It creates the room if needed. Fails
     * with UNKNOWN_NAME or GROUP_FULL.
     *
     * @param users up to two of the issuer's existing users, each by its subject or by its peer name
     */
    public CompletableFuture<PutGroupResult> putPairUsers(String group, Collection<String> users) {
        return queries.call(
                        Rpc.PUT_GROUP,
                        GroupMapper.put(
                                        issuer,
                                        group,
                                        List.of(),
                                        GroupSettings.none().asPair())
                                .toBuilder()
                                .addAllPairUsers(users)
                                .build())
                .thenApply(GroupMapper::result);
    }

    /** Returns the peers that are banned from a managed group, by name. Fails with UNKNOWN_NAME. */
    public CompletableFuture<List<String>> bans(String group) {
        return Reads.bans(queries, issuer, group);
    }

    /** Returns one page of the issuer's managed groups, by name. Paging is as in {@link Chat}. */
    public CompletableFuture<Page<GroupInfo>> groups(String cursor, int limit) {
        ListManagedGroupsRequest request = ListManagedGroupsRequest.newBuilder()
                .setIssuer(issuer)
                .setAfter(cursor)
                .setPageSize(Reads.pageSize(limit))
                .build();
        return queries.call(Rpc.LIST_MANAGED_GROUPS, request).thenApply(GroupMapper::page);
    }

    /**
     * The routers' limits on how long managed groups keep their messages.
     *
     * @param byDefault the retention of a group that has none of its own
     * @param max the longest retention that a group can have of its own
     */
    public record Retention(Duration byDefault, Duration max) {}

    /** Returns the routers' limits on the retention. */
    public CompletableFuture<Retention> retention() {
        return queries.call(
                        Rpc.LIST_MANAGED_GROUPS,
                        ListManagedGroupsRequest.newBuilder()
                                .setIssuer(issuer)
                                .setPageSize(1)
                                .build())
                .thenApply(page -> new Retention(
                        Duration.ofMillis(page.getDefaultRetentionMs()), Duration.ofMillis(page.getMaxRetentionMs())));
    }

    /**
     * Appends messages with their original senders and times to a managed group, all or none. The group must share its history, and must never
     * have had a member (NOT_IMPORTABLE). The messages therefore have no recipients.
     *
     * <p>After IMPORT_MISMATCH or OUTCOME_UNKNOWN, continue after the last sequence in {@link Feed#entry}.
     *
     * @param after must be the group's last sequence, which is 0 for an empty group
     * @param messages up to 1,000, with up to 1 MiB in total
     * @return the group's last sequence afterwards
     */
    public CompletableFuture<Long> importMessages(String group, long after, List<ImportedMessage> messages) {
        ImportMessagesRequest.Builder request = ImportMessagesRequest.newBuilder()
                .setIssuer(issuer)
                .setGroup(group)
                .setAfter(after);
        messages.forEach(message -> request.addMessages(message.wire()));
        return ImportedMessage.sizeFault(request.build())
                .<CompletableFuture<Long>>map(CompletableFuture::failedFuture)
                .orElseGet(() ->
                        queries.call(Rpc.IMPORT_MESSAGES, request.build()).thenApply(ImportMessagesResponse::getLast));
    }

    /**
     * One peer's reactions to one message.
     *
     * @param sequence the message's number in its group
     * @param peer the name of the peer that reacted
     * @param keys its reactions
     */
    public record Reactor(long sequence, String peer, List<String> keys) {
        /** Copies the list. */
        public Reactor {
            keys = List.copyOf(keys);
        }
    }

    /**
     * Lists who reacted in a managed group, by message and name. A page with fewer than {@code limit} entries is the last one.
     *
     * @param sequence the first message to list
     * @param afterPeer continues that message after this name; empty for all its entries
     * @param limit from 1 to 1,000
     */
    public CompletableFuture<List<Reactor>> reactors(String group, long sequence, String afterPeer, int limit) {
        ListReactorsRequest request = ListReactorsRequest.newBuilder()
                .setIssuer(issuer)
                .setGroup(group)
                .setSequence(sequence)
                .setAfterPeer(afterPeer)
                .setPageSize(Reads.pageSize(limit))
                .build();
        return queries.call(Rpc.LIST_REACTORS, request)
                .thenApply(page -> page.getReactorsList().stream()
                        .map(each -> new Reactor(each.getSequence(), each.getPeer(), each.getKeysList()))
                        .toList());
    }

    /** Makes a user block up to 1,000 other existing users of the issuer. All are named by subject or peer name. It is safe to repeat. */
    public CompletableFuture<Void> importBlocks(String subject, Collection<String> blocked) {
        return queries.call(
                        Rpc.IMPORT_BLOCKS,
                        ImportBlocksRequest.newBuilder()
                                .setIssuer(issuer)
                                .setSubject(subject)
                                .addAllBlocked(blocked)
                                .build())
                .thenApply(done -> null);
    }

    /** Returns the peer names of the issuer's users that this user blocks, in alphabetical order. */
    public CompletableFuture<List<String>> blocks(String subject) {
        return blocks(
                ListUserBlocksRequest.newBuilder()
                        .setIssuer(issuer)
                        .setSubject(subject)
                        .setPageSize(1_000),
                new ArrayList<>());
    }

    private CompletableFuture<List<String>> blocks(ListUserBlocksRequest.Builder request, List<String> found) {
        return queries.call(Rpc.LIST_USER_BLOCKS, request.build()).thenCompose(page -> {
            found.addAll(page.getPeersList());
            return page.getCursor().isEmpty()
                    ? CompletableFuture.completedFuture(List.copyOf(found))
                    : blocks(request.setAfterPeer(page.getCursor()), found);
        });
    }

    /**
     * Returns the record of what imports have applied.
     *
     * @param file identifies the import that uses the record, for example by a hash of its input
     */
    public ImportMarks importMarks(long file) {
        return new ImportMarks(issuer, file, queries);
    }

    /**
     * Makes the routers back up everything that they have acknowledged, for example after an import. It completes when the backup is
     * verified, which can take minutes.
     *
     * @return the backup's name in {@code backups.dir}; empty if the router has no such directory. If the backup fails, the future fails
     *     with an {@link IOException}, and the router's log has the cause.
     */
    public CompletableFuture<Optional<String>> backUp() {
        return backUp(0);
    }

    private CompletableFuture<Optional<String>> backUp(long index) {
        return queries.call(
                        Rpc.REQUEST_BACKUP,
                        RequestBackupRequest.newBuilder().setIndex(index).build())
                .thenCompose(progress -> {
                    if (progress.getFailed()) {
                        return CompletableFuture.failedFuture(new IOException("the router could not write the backup"));
                    }
                    if (progress.getIndex() == 0 || !progress.getBackup().isEmpty()) {
                        return CompletableFuture.completedFuture(
                                Optional.of(progress.getBackup()).filter(name -> !name.isEmpty()));
                    }
                    Executor later =
                            CompletableFuture.delayedExecutor(BACKUP_POLL_MS, TimeUnit.MILLISECONDS, Runnable::run);
                    return CompletableFuture.supplyAsync(progress::getIndex, later)
                            .thenCompose(this::backUp);
                });
    }

    /** Returns the calls that a move to another cluster needs. */
    public Move move() {
        return new Move(issuer, queries);
    }

    /** Returns the feed of the issuer's changed groups, on which {@link #follow} is built. */
    public Feed feed() {
        return new Feed(issuer, queries);
    }

    /**
     * Calls the handler for everything that happens in the issuer's managed groups, at least once and in order within a group. With an empty
     * store, it starts with the existing groups and their stored messages. It waits out any outage. Needs {@link TokenScope#RECEIVE}.
     *
     * <p>A restore from a backup ends every client with CLUSTER_CHANGED. Follow again with a new client and the same store.
     */
    public Follower follow(FollowStore store, FollowHandler handler) {
        return Follower.start(new FollowLoop(feed(), queries, store, handler, FollowLoop.Mode.FOLLOW));
    }

    /** Like {@link #follow}, but ends once it has reported everything that happened before this call. An outage ends it with the error. */
    public Follower catchUp(FollowStore store, FollowHandler handler) {
        return Follower.start(new FollowLoop(feed(), queries, store, handler, FollowLoop.Mode.CATCH_UP));
    }

    /** Returns the webhook that reports the unconfirmed messages of all the issuer's users. It can only notify. */
    public Webhook webhook() {
        return new Webhook(issuer, queries);
    }
}
