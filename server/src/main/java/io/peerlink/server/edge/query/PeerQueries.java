package io.peerlink.server.edge.query;

import io.peerlink.protocol.v1.ErrorCode;
import io.peerlink.protocol.v1.GetPeerKeysRequest;
import io.peerlink.protocol.v1.GetPeerKeysResponse;
import io.peerlink.protocol.v1.GetSelfResponse;
import io.peerlink.protocol.v1.GetStatusRequest;
import io.peerlink.protocol.v1.GetStatusResponse;
import io.peerlink.protocol.v1.GroupRole;
import io.peerlink.protocol.v1.Invitation;
import io.peerlink.protocol.v1.ListBlockedRequest;
import io.peerlink.protocol.v1.ListBlockedResponse;
import io.peerlink.protocol.v1.ListGroupsRequest;
import io.peerlink.protocol.v1.ListGroupsResponse;
import io.peerlink.protocol.v1.ListInvitationsRequest;
import io.peerlink.protocol.v1.ListInvitationsResponse;
import io.peerlink.protocol.v1.ListMembersRequest;
import io.peerlink.protocol.v1.ListMembersResponse;
import io.peerlink.protocol.v1.ListPendingRequest;
import io.peerlink.protocol.v1.ListPendingResponse;
import io.peerlink.protocol.v1.ListTokensResponse;
import io.peerlink.protocol.v1.Member;
import io.peerlink.protocol.v1.PendingMessage;
import io.peerlink.protocol.v1.RecipientState;
import io.peerlink.protocol.v1.RecipientStatus;
import io.peerlink.server.edge.auth.Principal;
import io.peerlink.server.edge.auth.Scope;
import io.peerlink.server.edge.protocol.ErrorMapper;
import io.peerlink.server.edge.protocol.FailureMapper;
import io.peerlink.server.edge.protocol.Names;
import io.peerlink.server.edge.protocol.RequestMapper;
import io.peerlink.server.edge.protocol.RouterException;
import io.peerlink.server.edge.protocol.TokenMapper;
import io.peerlink.statemachine.Conversations;
import io.peerlink.statemachine.GroupView;
import io.peerlink.statemachine.LogPosition;
import io.peerlink.statemachine.Rejection;
import io.peerlink.statemachine.StateView;
import io.peerlink.statemachine.StateView.InvitationView;
import io.peerlink.statemachine.StateView.MemberView;
import io.peerlink.statemachine.StateView.MessageStatus;
import io.peerlink.statemachine.StateView.PeerKeysView;
import io.peerlink.statemachine.StateView.PendingPage;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The queries that a peer can run, as functions of the applied state. Each checks that the caller may see the result
 * and throws {@link RouterException} otherwise. {@link QueryHandler} runs them.
 */
public final class PeerQueries {
    private static final int PENDING_ENTRIES_MAX = 100_000;
    private static final String SPELLING = "check the spelling; the name must be registered";

    private PeerQueries() {}

    public static GetStatusResponse getStatus(Principal principal, StateView view, GetStatusRequest request) {
        String caller = principal.peer();
        String conversation = request.getByName()
                ? conversation(caller, view, request.getConversation())
                : conversation(request.getConversation());
        MessageStatus status = view.status(
                        caller,
                        conversation,
                        request.getSequence(),
                        request.getLackingOnly(),
                        request.getAfterPeer(),
                        Pages.size(request.getPageSize()))
                .or(() -> continuesWithdrawal(principal, view, conversation, request)
                        ? view.trace(
                                conversation,
                                request.getSequence(),
                                request.getLackingOnly(),
                                request.getAfterPeer(),
                                Pages.size(request.getPageSize()))
                        : Optional.empty())
                .or(() -> statusAfterTrim(view, caller, conversation, request))
                .or(() -> request.getReportErased()
                        ? statusAfterErasure(view, caller, conversation, request.getSequence())
                        : Optional.empty())
                .orElseThrow(() -> new RouterException(ErrorMapper.error(Rejection.UNKNOWN_MESSAGE)));
        return response(conversation, status);
    }

    /** An admin that joined after a message gets its first page of recipients by cancelling it, and needs the further pages too. */
    private static boolean continuesWithdrawal(
            Principal caller, StateView view, String group, GetStatusRequest request) {
        return !request.getAfterPeer().isEmpty()
                && caller.has(Scope.MANAGE)
                && view.groups()
                        .group(caller.peer(), group)
                        .flatMap(GroupView.Group::membership)
                        .filter(own ->
                                own.role() == StateView.GroupRole.ADMIN || own.role() == StateView.GroupRole.OWNER)
                        .isPresent();
    }

    /** A client that tracks each recipient would treat a partial list as complete, so a partial list needs the opt-in. */
    private static Optional<MessageStatus> statusAfterTrim(
            StateView view, String sender, String conversation, GetStatusRequest request) {
        return view.endings()
                .finalStatus(sender, conversation, request.getSequence())
                .filter(known -> !known.partial() || request.getReportErased())
                .map(known -> known.status()
                        .page(request.getLackingOnly(), request.getAfterPeer(), Pages.size(request.getPageSize())));
    }

    /** Returns what is known of the sender's message to an erased peer: only the recipient's final state. */
    public static Optional<MessageStatus> statusAfterErasure(
            StateView view, String sender, String conversation, long sequence) {
        return view.erasures()
                .erasedRecipient(sender, conversation, sequence)
                .map(recipient -> new MessageStatus(
                        sender, LogPosition.NONE, 0, 0, List.of(recipient), false, Optional.empty(), false));
    }

    public static GetStatusResponse response(String conversation, MessageStatus status) {
        GetStatusResponse.Builder answer = GetStatusResponse.newBuilder()
                .setConversation(conversation)
                .setSender(status.sender())
                .setSentAtMs(status.sentAtMs())
                .setExpiresAtMs(status.expiresAtMs())
                .setLogTerm(status.position().term())
                .setLogIndex(Math.max(0, status.position().index()))
                .setRetracted(status.retracted())
                .setMore(status.more());
        for (StateView.RecipientView recipient : status.recipients()) {
            RecipientStatus.Builder wire = answer.addRecipientsBuilder()
                    .setPeer(recipient.peer())
                    .setState(state(recipient.state()))
                    .setCancelled(recipient.state() == StateView.RecipientState.CANCELLED)
                    .setAtMs(recipient.atMs())
                    .setDeliveredAtMs(recipient.deliveredAtMs());
            recipient.failure().map(FailureMapper::failure).ifPresent(wire::setFailure);
        }
        status.job().ifPresent(job -> answer.setJob(JobStatusMapper.status(job)));
        return answer.build();
    }

    private static RecipientState state(StateView.RecipientState state) {
        return switch (state) {
            case SENT -> RecipientState.STATE_SENT;
            case DELIVERED -> RecipientState.STATE_DELIVERED;
            case READ -> RecipientState.STATE_READ;
            case LEFT -> RecipientState.STATE_LEFT;
            case EXPIRED, CANCELLED -> RecipientState.STATE_EXPIRED;
            case FAILED -> RecipientState.STATE_FAILED;
        };
    }

    public static ListPendingResponse listPending(Principal principal, StateView view, ListPendingRequest request) {
        String caller = principal.peer();
        String peer = request.getPeer().isEmpty() ? caller : Names.require(request.getPeer());
        Optional<String> sender = peer.equals(caller) ? Optional.empty() : Optional.of(caller);
        return pending(view, requirePeer(view, peer), sender, request.getPageSize());
    }

    static String requirePeer(StateView view, String peer) {
        if (view.inboxState(peer).isEmpty()) {
            throw refusal(ErrorCode.UNKNOWN_NAME, "no peer has this name", SPELLING);
        }
        return peer;
    }

    static ListPendingResponse pending(StateView view, String peer, Optional<String> sender, int pageSize) {
        PendingPage page = view.pending(peer, sender, Pages.size(pageSize), PENDING_ENTRIES_MAX);
        ListPendingResponse.Builder answer =
                ListPendingResponse.newBuilder().setCount(page.count()).setMore(page.more());
        page.oldest()
                .forEach(pending -> answer.addOldest(PendingMessage.newBuilder()
                        .setConversation(pending.conversation())
                        .setSequence(pending.sequence())
                        .setSender(pending.sender())));
        return answer.build();
    }

    public static ListGroupsResponse listGroups(Principal principal, StateView view, ListGroupsRequest request) {
        String caller = principal.peer();
        int size = Pages.size(request.getPageSize());
        List<String> groups = view.groupsOf(caller, request.getAfterGroup(), size + 1);
        return ListGroupsResponse.newBuilder()
                .addAllGroups(groups.subList(0, Math.min(size, groups.size())))
                .setMore(groups.size() > size)
                .build();
    }

    public static ListMembersResponse listMembers(Principal principal, StateView view, ListMembersRequest request) {
        String caller = principal.peer();
        String group = Names.require(request.getGroup());
        int size = Pages.size(request.getPageSize());
        List<MemberView> members = requireMembers(view, caller, group, request.getAfterPeer(), size + 1);
        if (view.groups().hidesMembers(group, caller)) {
            members = view
                    .groups()
                    .group(caller, group)
                    .flatMap(GroupView.Group::membership)
                    .filter(own -> caller.compareTo(request.getAfterPeer()) > 0)
                    .stream()
                    .toList();
        }
        return members(view, caller, members, size);
    }

    /** Returns members of a group, even hidden ones, or throws if the caller may not list them. */
    public static List<MemberView> requireMembers(
            StateView view, String caller, String group, String afterPeer, int membersMax) {
        List<MemberView> members = view.members(group, afterPeer, membersMax)
                .orElseThrow(() -> refusal(ErrorCode.UNKNOWN_NAME, "no such group", SPELLING));
        if (!view.isMember(group, caller) && !view.groups().manages(group, caller)) {
            throw refusal(ErrorCode.NOT_A_MEMBER, "only members can list the members of a group", "join it first");
        }
        return members;
    }

    /** @param members up to one more than the page holds */
    public static ListMembersResponse members(StateView view, String viewer, List<MemberView> members, int size) {
        ListMembersResponse.Builder answer = ListMembersResponse.newBuilder().setMore(members.size() > size);
        List<String> names = view.chat()
                .displayNames(
                        viewer,
                        members.stream().limit(size).map(MemberView::peer).toList());
        for (int i = 0; i < names.size(); i++) {
            MemberView member = members.get(i);
            answer.addMembers(Member.newBuilder()
                    .setPeer(member.peer())
                    .setDisplayName(names.get(i))
                    .setSinceMs(member.sinceMs())
                    .setRole(role(member.role())));
        }
        return answer.build();
    }

    public static GetPeerKeysResponse getPeerKeys(
            Principal principal, StateView view, Set<String> isolated, GetPeerKeysRequest request) {
        String caller = principal.peer();
        String peer = Names.require(request.getPeer());
        if (view.members(peer, "", 1).isPresent()) {
            throw refusal(
                    ErrorCode.NOT_A_PEER,
                    peer + " is a group or a queue and has no encryption key",
                    "send to it without encryption");
        }
        // As with a send, a blocked caller gets the same error as for an unknown name.
        PeerKeysView keys = view.peerKeys(peer)
                .filter(known -> !view.isBlocked(peer, caller)
                        && !view.isolation(isolated).hidesPeer(peer, caller))
                .orElseThrow(() -> refusal(ErrorCode.UNKNOWN_NAME, "no peer has this name", SPELLING));
        return GetPeerKeysResponse.newBuilder()
                .setIdentityKey(keys.identityKey())
                .setEncryptionKey(keys.encryptionKey())
                .setSignature(keys.signature())
                .build();
    }

    private static GroupRole role(StateView.GroupRole role) {
        return switch (role) {
            case READER -> GroupRole.READER;
            case MEMBER -> GroupRole.MEMBER;
            case ADMIN -> GroupRole.ADMIN;
            case OWNER -> GroupRole.OWNER;
        };
    }

    public static ListInvitationsResponse listInvitations(
            Principal principal, StateView view, Set<String> isolated, ListInvitationsRequest request) {
        String caller = principal.peer();
        int size = Pages.size(request.getPageSize());
        List<InvitationView> invitations = view.invitationsOf(caller, isolated, request.getAfterGroup(), size + 1);
        ListInvitationsResponse.Builder answer =
                ListInvitationsResponse.newBuilder().setMore(invitations.size() > size);
        invitations.stream()
                .limit(size)
                .forEach(invitation -> answer.addInvitations(Invitation.newBuilder()
                        .setGroup(invitation.group())
                        .setTitle(invitation.title())
                        .setInvitedBy(invitation.by())
                        .setAtMs(invitation.atMs())));
        return answer.build();
    }

    public static ListBlockedResponse listBlocked(Principal principal, StateView view, ListBlockedRequest request) {
        String caller = principal.peer();
        int size = Pages.size(request.getPageSize());
        List<String> blocked = view.blockedBy(caller, request.getAfterPeer(), size + 1);
        return ListBlockedResponse.newBuilder()
                .addAllPeers(blocked.subList(0, Math.min(size, blocked.size())))
                .setMore(blocked.size() > size)
                .build();
    }

    public static ListTokensResponse listTokens(Principal principal, StateView view) {
        return tokens(view, principal.peer());
    }

    static ListTokensResponse tokens(StateView view, String peer) {
        ListTokensResponse.Builder response = ListTokensResponse.newBuilder();
        view.tokens(peer).stream()
                .filter(token -> !token.hasExpired(view.clockMs()))
                .sorted(Comparator.comparingLong(StateView.TokenView::createdAtMs))
                .forEach(token -> response.addTokens(TokenMapper.info(token)));
        return response.build();
    }

    public static GetSelfResponse getSelf(Principal caller) {
        return GetSelfResponse.newBuilder()
                .setName(caller.peer())
                .addAllScopes(Scope.toWire(caller.scopes()))
                .setExpiresAtMs(caller.expiresAtMs())
                .build();
    }

    /** Resolves a conversation id, a group's name or another peer's name to a conversation id. */
    public static String conversation(String caller, StateView view, String text) {
        String id = conversation(text);
        return Conversations.isDirect(id) || view.inboxState(id).isEmpty() ? id : Conversations.direct(caller, id);
    }

    public static String conversation(String text) {
        return RequestMapper.requireConversation(text);
    }

    private static RuntimeException refusal(ErrorCode code, String message, String hint) {
        return new RouterException(code, message, hint);
    }
}
