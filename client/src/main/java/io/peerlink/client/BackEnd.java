package io.peerlink.client;

import io.peerlink.client.session.GroupMapper;
import io.peerlink.client.session.Queries;
import io.peerlink.client.session.Rpc;
import io.peerlink.protocol.v1.AddMembersRequest;
import io.peerlink.protocol.v1.EraseUserRequest;
import io.peerlink.protocol.v1.ListManagedGroupsRequest;
import io.peerlink.protocol.v1.PutUserRequest;
import io.peerlink.protocol.v1.UserResponse;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Manages the users and the managed groups of a JWT issuer. Obtain an instance from {@link PeerLinkClient#backEnd}. Every call is safe to repeat, and fails with NOT_PERMITTED unless an operator has made this peer the
 * issuer's back end. A subject is the value of the name claim in the user's JWTs. Thread-safe.
 */
public final class BackEnd {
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

    /** Returns one page of the issuer's managed groups, by name. Paging is as in {@link Chat}. */
    public CompletableFuture<Page<GroupInfo>> groups(String cursor, int limit) {
        ListManagedGroupsRequest request = ListManagedGroupsRequest.newBuilder()
                .setIssuer(issuer)
                .setAfter(cursor)
                .setPageSize(Reads.pageSize(limit))
                .build();
        return queries.call(Rpc.LIST_MANAGED_GROUPS, request).thenApply(GroupMapper::page);
    }

    /** Returns the webhook that reports the unconfirmed messages of all the issuer's users. It can only notify. */
    public Webhook webhook() {
        return new Webhook(issuer, queries);
    }
}
