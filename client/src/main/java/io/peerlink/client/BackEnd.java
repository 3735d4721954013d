package io.peerlink.client;

import io.peerlink.client.session.ErrorMapper;
import io.peerlink.client.session.Queries;
import io.peerlink.client.session.Rpc;
import io.peerlink.protocol.v1.AddMembersRequest;
import io.peerlink.protocol.v1.EraseUserRequest;
import io.peerlink.protocol.v1.PutUserRequest;
import io.peerlink.protocol.v1.SkippedPeer;
import io.peerlink.protocol.v1.UserResponse;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/**
 * Manages the users of a JWT issuer. Obtain an instance from {@link PeerLinkClient#backEnd}. Every call is safe to repeat, and fails with NOT_PERMITTED unless an operator has made this peer the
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
        role.map(GroupRole::protocol).ifPresent(request::setRole);
        return queries.call(Rpc.ADD_MEMBERS, request.build())
                .thenApply(result -> result.getSkippedList().stream()
                        .collect(Collectors.toUnmodifiableMap(
                                SkippedPeer::getPeer,
                                skipped -> ErrorMapper.of(skipped.getError()).code())));
    }

    /** Returns the webhook that reports the unconfirmed messages of all the issuer's users. It can only notify. */
    public Webhook webhook() {
        return new Webhook(issuer, queries);
    }
}
