package io.peerlink.client.admin;

import io.peerlink.client.GroupInfo;
import io.peerlink.client.GroupMember;
import io.peerlink.client.GroupRole;
import io.peerlink.client.GroupSettings;
import io.peerlink.client.MessageId;
import io.peerlink.client.MessageStatus;
import io.peerlink.client.Page;
import io.peerlink.client.PutGroupResult;
import io.peerlink.client.UserRole;
import io.peerlink.client.session.GroupMapper;
import io.peerlink.client.session.ViewMapper;
import io.peerlink.protocol.v1.ChangeGroup;
import io.peerlink.protocol.v1.EraseUserRequest;
import io.peerlink.protocol.v1.GetStatusResponse;
import io.peerlink.protocol.v1.ListManagedGroupsRequest;
import io.peerlink.protocol.v1.ListMembersRequest;
import io.peerlink.protocol.v1.ListMembersResponse;
import io.peerlink.protocol.v1.MessageSelection;
import io.peerlink.protocol.v1.PutGroupRequest;
import io.peerlink.protocol.v1.PutUserRequest;
import io.peerlink.protocol.v1.SuspendPeerRequest;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/**
 * An operator's counterpart of {@link io.peerlink.client.BackEnd}, for any JWT issuer. Obtain an instance from {@link
 * ClusterAdmin#governance}, whose rules apply.
 *
 * <p>A method that takes a group but no issuer fails with UNKNOWN_NAME unless the group is a managed one.
 */
public final class Governance {
    private static final int PAGE_SIZE = 1_000;

    private final ClusterAdmin admin;

    Governance(ClusterAdmin admin) {
        this.admin = admin;
    }

    /** Suspends a user by its peer name. Fails with UNKNOWN_NAME, or with BAD_REQUEST for a peer that no issuer owns. */
    public void suspendPeer(String peer) {
        setSuspended(peer, true);
    }

    /** Ends a user's suspension, if it has one. Fails like {@link #suspendPeer}. */
    public void restorePeer(String peer) {
        setSuspended(peer, false);
    }

    private void setSuspended(String peer, boolean suspended) {
        SuspendPeerRequest request = SuspendPeerRequest.newBuilder()
                .setPeer(peer)
                .setSuspended(suspended)
                .build();
        admin.repair(router -> router.suspendPeer(request));
    }

    /** Creates a user unless it exists, and returns its peer name. */
    public String putUser(String issuer, String subject) {
        return put(user(issuer, subject));
    }

    /** Suspends a user by its subject, and returns its peer name. An unknown user is created. */
    public String suspendUser(String issuer, String subject) {
        return put(user(issuer, subject).setSuspended(true));
    }

    /** Ends a user's suspension, if it has one, and returns its peer name. An unknown user is created. */
    public String restoreUser(String issuer, String subject) {
        return put(user(issuer, subject).setSuspended(false));
    }

    /** Sets a user's role by its subject or peer name, and returns its peer name. An unknown user is created. */
    public String setUserRole(String issuer, String subject, UserRole role) {
        return put(user(issuer, subject).setRole(io.peerlink.protocol.v1.UserRole.valueOf("USER_ROLE_" + role.name())));
    }

    private String put(PutUserRequest.Builder request) {
        return admin.repair(router -> router.putAnyUser(request.build())).getName();
    }

    private static PutUserRequest.Builder user(String issuer, String subject) {
        return PutUserRequest.newBuilder().setIssuer(issuer).setSubject(subject);
    }

    /** Erases a user permanently, and returns its peer name for {@link ClusterAdmin#erasure}. Fails with UNKNOWN_NAME. */
    public String eraseUser(String issuer, String subject) {
        EraseUserRequest request = EraseUserRequest.newBuilder()
                .setIssuer(issuer)
                .setSubject(subject)
                .build();
        return admin.repair(router -> router.eraseAnyUser(request)).getName();
    }

    /** Like {@link io.peerlink.client.BackEnd#putGroup(String, Collection, GroupSettings)}. */
    public PutGroupResult putGroup(String issuer, String group, Collection<String> members, GroupSettings settings) {
        PutGroupRequest request = GroupMapper.put(issuer, group, members, settings);
        return GroupMapper.result(admin.repair(router -> router.putAnyGroup(request)));
    }

    /**
     * Returns one page of managed groups.
     *
     * @param issuer empty for all issuers
     * @param cursor empty for the first page, and otherwise {@link Page#cursor}
     */
    public Page<GroupInfo> groups(String issuer, String cursor, int limit) {
        ListManagedGroupsRequest request = ListManagedGroupsRequest.newBuilder()
                .setIssuer(issuer)
                .setAfter(cursor)
                .setPageSize(limit)
                .build();
        return GroupMapper.page(admin.inspect(router -> router.listAnyManagedGroups(request)));
    }

    /** Returns all members of a group, by name. */
    public List<GroupMember> members(String group) {
        List<GroupMember> members = new ArrayList<>();
        ListMembersRequest.Builder request =
                ListMembersRequest.newBuilder().setGroup(group).setPageSize(PAGE_SIZE);
        while (true) {
            ListMembersResponse page = admin.inspect(router -> router.listAnyMembers(request.build()));
            page.getMembersList().forEach(each -> members.add(GroupMapper.member(each)));
            if (!page.getMore() || page.getMembersCount() == 0) {
                return List.copyOf(members);
            }
            request.setAfterPeer(members.getLast().peer());
        }
    }

    /** Changes a group's settings, and returns the result. */
    public GroupInfo updateGroup(String group, GroupSettings settings) {
        return GroupMapper.info(admin.repair(router -> router.updateAnyGroup(GroupMapper.update(group, settings))));
    }

    /** Ends a peer's membership or invitation. Fails with PEER_NOT_A_MEMBER. */
    public void remove(String group, String peer) {
        apply(change(group, peer).setRemove(ChangeGroup.Remove.getDefaultInstance()));
    }

    /** Removes a peer and prevents its return. The peer need not be a member. */
    public void ban(String group, String peer) {
        apply(change(group, peer).setRemove(ChangeGroup.Remove.newBuilder().setBan(true)));
    }

    /** Lifts a peer's ban. */
    public void unban(String group, String peer) {
        apply(change(group, peer).setUnban(ChangeGroup.Unban.getDefaultInstance()));
    }

    /** Changes a member's role. Fails with PEER_NOT_A_MEMBER. */
    public void setRole(String group, String peer, GroupRole role) {
        apply(change(group, peer).setSetRole(ChangeGroup.SetRole.newBuilder().setRole(GroupMapper.wire(role))));
    }

    /** Deletes a group. Messages already sent are still delivered. The name stays reserved. */
    public void deleteGroup(String group) {
        apply(change(group, "").setDelete(ChangeGroup.Delete.getDefaultInstance()));
    }

    /** Like {@link #deleteGroup}, and also cancels the pending messages and deletes the history. The group may already be deleted. */
    public void deleteGroupWithHistory(String group) {
        apply(change(group, "").setDelete(ChangeGroup.Delete.newBuilder().setHistory(true)));
    }

    private static ChangeGroup.Builder change(String group, String peer) {
        return ChangeGroup.newBuilder().setGroup(group).setPeer(peer);
    }

    private void apply(ChangeGroup.Builder change) {
        admin.repair(router -> router.changeAnyGroup(change.build()));
    }

    /** Retracts a message in a managed group, and returns the state of each recipient. Fails with UNKNOWN_MESSAGE. */
    public MessageStatus retract(MessageId id) {
        MessageSelection request = MessageSelection.newBuilder()
                .setConversation(id.conversation())
                .setSequence(id.sequence())
                .build();
        GetStatusResponse page = admin.repair(router -> router.retractAnyMessage(request));
        MessageId stored = new MessageId(page.getConversation(), id.sequence());
        return page.getMore()
                ? admin.inspection().status(stored, false)
                : ViewMapper.status(
                        stored,
                        page,
                        page.getRecipientsList().stream()
                                .map(ViewMapper::recipient)
                                .toList());
    }
}
