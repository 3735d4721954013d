package io.peerlink.client;

import io.peerlink.client.session.GroupMapper;
import io.peerlink.protocol.v1.ChangeGroup;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * Administers a group as its owner or admin. Obtain it from {@link PeerLinkClient#manage}. Thread-safe.
 *
 * <p>It works for any group. That includes those that an issuer manages ({@link GroupInfo#managedBy}), in which the {@link BackEnd} has an
 * owner's rights.
 *
 * <p>Requesting a state that already holds succeeds, except where a method lists an error for it. Every future can fail
 * with UNKNOWN_NAME, NOT_A_GROUP, NOT_A_MEMBER or ROLE_TOO_LOW.
 */
public final class ManagedGroup {
    private final String name;
    private final Function<ChangeGroup, CompletableFuture<GroupChange>> change;

    ManagedGroup(String name, Function<ChangeGroup, CompletableFuture<GroupChange>> change) {
        this.name = name;
        this.change = change;
    }

    /** Returns the group's name in lower case. */
    public String name() {
        return name;
    }

    /**
     * Allows a peer to join once. The peer gets {@link ChatListener#onGroupChanged}, and finds the invitation with
     * {@link PeerLinkClient#invitations}. Fails with BANNED, ALREADY_A_MEMBER or TOO_MANY_INVITED.
     */
    public CompletableFuture<GroupChange> invite(String peer) {
        return change(peer, ChangeGroup.newBuilder().setInvite(ChangeGroup.Invite.getDefaultInstance()));
    }

    /**
     * Ends a peer's membership or invitation. The group's undelivered messages to the peer are dropped. Fails with
     * PEER_NOT_A_MEMBER or NOT_YOURSELF.
     */
    public CompletableFuture<GroupChange> remove(String peer) {
        return change(peer, ChangeGroup.newBuilder().setRemove(ChangeGroup.Remove.getDefaultInstance()));
    }

    /**
     * Removes a peer like {@link #remove} and prevents it from joining again. The peer need not be a member. Fails with
     * TOO_MANY_BANNED or NOT_YOURSELF.
     */
    public CompletableFuture<GroupChange> ban(String peer) {
        return change(
                peer,
                ChangeGroup.newBuilder()
                        .setRemove(ChangeGroup.Remove.newBuilder().setBan(true)));
    }

    /** Lifts a peer's ban. */
    public CompletableFuture<GroupChange> unban(String peer) {
        return change(peer, ChangeGroup.newBuilder().setUnban(ChangeGroup.Unban.getDefaultInstance()));
    }

    /** Changes a member's role. Fails with PEER_NOT_A_MEMBER or LAST_OWNER. */
    public CompletableFuture<GroupChange> setRole(String peer, GroupRole role) {
        return change(
                peer,
                ChangeGroup.newBuilder()
                        .setSetRole(ChangeGroup.SetRole.newBuilder().setRole(GroupMapper.wire(role))));
    }

    /**
     * Atomically makes another member an owner and demotes the calling owner to admin. Fails with PEER_NOT_A_MEMBER or
     * NOT_YOURSELF.
     */
    public CompletableFuture<GroupChange> handOver(String peer) {
        return change(
                peer,
                ChangeGroup.newBuilder()
                        .setSetRole(ChangeGroup.SetRole.newBuilder()
                                .setRole(GroupMapper.wire(GroupRole.OWNER))
                                .setHandOver(true)));
    }

    /** Deletes the group; owners only. Messages already sent are still delivered. The name stays reserved. */
    public CompletableFuture<GroupChange> delete() {
        return change("", ChangeGroup.newBuilder().setDelete(ChangeGroup.Delete.getDefaultInstance()));
    }

    /** Like {@link #delete}, and also cancels the pending messages and deletes the history. A back end can call it for a managed group that is already deleted. */
    public CompletableFuture<GroupChange> deleteWithHistory() {
        return change(
                "",
                ChangeGroup.newBuilder()
                        .setDelete(ChangeGroup.Delete.newBuilder().setHistory(true)));
    }

    private CompletableFuture<GroupChange> change(String peer, ChangeGroup.Builder what) {
        return change.apply(
                what.setGroup(name).setPeer(peer.toLowerCase(Locale.ROOT)).build());
    }
}
