package io.peerlink.client;

import com.google.protobuf.ByteString;
import io.peerlink.client.session.GroupMapper;
import io.peerlink.client.session.Queries;
import io.peerlink.client.session.Rpc;
import io.peerlink.protocol.v1.AddMembersRequest;
import io.peerlink.protocol.v1.GetNameSecretsRequest;
import io.peerlink.protocol.v1.GetUserRequest;
import io.peerlink.protocol.v1.ImportRestrictionsRequest;
import io.peerlink.protocol.v1.ListRestrictionsRequest;
import io.peerlink.protocol.v1.ListUsersRequest;
import io.peerlink.protocol.v1.NameSecrets;
import io.peerlink.protocol.v1.PutUserRequest;
import io.peerlink.protocol.v1.UserResponse;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Reads and applies what a move to another cluster must keep besides the messages: all users, their restrictions, and the secrets for their
 * names. Obtain an instance from {@link BackEnd#move}, whose rules apply. Thread-safe.
 */
public final class Move {
    private static final int PAGE_SIZE = 1_000;

    private final String issuer;
    private final Queries queries;

    Move(String issuer, Queries queries) {
        this.issuer = issuer;
        this.queries = queries;
    }

    /**
     * A user with its restrictions.
     *
     * @param user as {@link BackEnd#getUser} returns it
     * @param role the user's role
     * @param locked whether an operator has locked its name
     * @param presenceHidden whether it hides its presence
     * @param staysUnlisted whether it has no profile, and its next one is unlisted
     */
    public record User(IssuerUser user, UserRole role, boolean locked, boolean presenceHidden, boolean staysUnlisted) {}

    /** Describes a user, given its subject or its peer name. Fails with UNKNOWN_NAME. */
    public CompletableFuture<User> user(String subject) {
        GetUserRequest request = GetUserRequest.newBuilder()
                .setIssuer(issuer)
                .setSubject(subject)
                .build();
        return queries.call(Rpc.GET_USER, request)
                .thenApply(user -> new User(
                        new IssuerUser(
                                user.getName(),
                                user.hasProfile()
                                        ? Optional.of(Profile.of(user.getName(), user.getProfile()))
                                        : Optional.empty(),
                                user.getSuspended(),
                                user.getErased()),
                        user.getRole() == io.peerlink.protocol.v1.UserRole.USER_ROLE_GUEST
                                ? UserRole.GUEST
                                : UserRole.MEMBER,
                        user.getLocked(),
                        user.getPresenceHidden(),
                        user.getStaysUnlisted()));
    }

    /** Returns one page of the peer names of all users, including the locked and erased ones. Paging is as in {@link Chat}. */
    public CompletableFuture<Page<String>> users(String cursor) {
        ListUsersRequest request = ListUsersRequest.newBuilder()
                .setIssuer(issuer)
                .setAfter(cursor)
                .setPageSize(PAGE_SIZE)
                .build();
        return queries.call(Rpc.LIST_USERS, request)
                .thenApply(page -> new Page<>(List.copyOf(page.getNamesList()), page.getCursor()));
    }

    /** Hides a user's presence, and returns its peer name. The user can show it again. */
    public CompletableFuture<String> hidePresence(String subject) {
        PutUserRequest request = PutUserRequest.newBuilder()
                .setIssuer(issuer)
                .setSubject(subject)
                .setHidePresence(true)
                .build();
        return queries.call(Rpc.PUT_USER, request).thenApply(UserResponse::getName);
    }

    /**
     * What a managed group withholds.
     *
     * @param sharedAfter a shared history starts after this sequence
     * @param visibleAfter for each member, the sequence after which it can read; empty if the group shares its whole history
     * @param formerReaders the users that left as readers, and rejoin as readers
     */
    public record Restrictions(long sharedAfter, Map<String, Long> visibleAfter, List<String> formerReaders) {
        /** Copies the collections. */
        public Restrictions {
            visibleAfter = Map.copyOf(visibleAfter);
            formerReaders = List.copyOf(formerReaders);
        }
    }

    /** Fails with UNKNOWN_NAME. */
    public CompletableFuture<Restrictions> restrictions(String group) {
        return restrictions(
                ListRestrictionsRequest.newBuilder()
                        .setIssuer(issuer)
                        .setGroup(group)
                        .setPageSize(PAGE_SIZE),
                new HashMap<>(),
                new ArrayList<>());
    }

    private CompletableFuture<Restrictions> restrictions(
            ListRestrictionsRequest.Builder request, Map<String, Long> members, List<String> readers) {
        return queries.call(Rpc.LIST_RESTRICTIONS, request.build()).thenCompose(page -> {
            page.getMembersList().forEach(member -> members.put(member.getPeer(), member.getVisibleAfter()));
            readers.addAll(page.getFormerReadersList());
            return page.getCursor().isEmpty()
                    ? CompletableFuture.completedFuture(new Restrictions(page.getSharedAfter(), members, readers))
                    : restrictions(request.setAfterPeer(page.getCursor()), members, readers);
        });
    }

    /**
     * Restricts a managed group. It lifts no restriction.
     *
     * @param sharedAfter a shared history then starts after this sequence, or later
     * @param formerReaders up to 1,000 users that rejoin as readers, each by its subject or its peer name
     */
    public CompletableFuture<Void> restrict(String group, long sharedAfter, Collection<String> formerReaders) {
        ImportRestrictionsRequest request = ImportRestrictionsRequest.newBuilder()
                .setIssuer(issuer)
                .setGroup(group)
                .setSharedAfter(sharedAfter)
                .addAllFormerReaders(formerReaders)
                .build();
        return queries.call(Rpc.IMPORT_RESTRICTIONS, request).thenApply(done -> null);
    }

    /**
     * Like {@link BackEnd#addMembers}, and lets the new members read the messages after a sequence, even if the group does not share them.
     * That applies only while the group's last message is an imported one.
     */
    public CompletableFuture<Map<String, ErrorCode>> addMembers(
            String group, Collection<String> names, Optional<GroupRole> role, long visibleAfter) {
        AddMembersRequest.Builder request = AddMembersRequest.newBuilder()
                .setGroup(group)
                .addAllPeers(names)
                .setVisibleAfter(visibleAfter);
        role.map(GroupMapper::wire).ifPresent(request::setRole);
        return queries.call(Rpc.ADD_MEMBERS, request.build())
                .thenApply(result -> GroupMapper.skipped(result.getSkippedList()));
    }

    /** Returns the secrets from which the routers derive the issuer's names, in hexadecimal. With them, anyone can test whom a name stands for. */
    public CompletableFuture<List<String>> nameSecrets() {
        return queries.call(
                        Rpc.GET_NAME_SECRETS,
                        GetNameSecretsRequest.newBuilder().setIssuer(issuer).build())
                .thenApply(found -> found.getSecretsList().stream()
                        .map(secret -> HexFormat.of().formatHex(secret.toByteArray()))
                        .toList());
    }

    /** Adds another cluster's {@link #nameSecrets}, so that the subjects of its users select their imported names. */
    public CompletableFuture<Void> importNameSecrets(Collection<String> secrets) {
        NameSecrets request = NameSecrets.newBuilder()
                .setIssuer(issuer)
                .addAllSecrets(secrets.stream().map(ByteString::fromHex).toList())
                .build();
        return queries.call(Rpc.IMPORT_NAME_SECRETS, request).thenApply(done -> null);
    }
}
