package io.peerlink.client;

import io.peerlink.client.encryption.Opener;
import io.peerlink.client.session.GroupMapper;
import io.peerlink.client.session.Queries;
import io.peerlink.client.session.Rpc;
import io.peerlink.client.session.ViewMapper;
import io.peerlink.protocol.v1.GetHistoryRequest;
import io.peerlink.protocol.v1.GetHistoryResponse;
import io.peerlink.protocol.v1.GetStatusRequest;
import io.peerlink.protocol.v1.GetStatusResponse;
import io.peerlink.protocol.v1.ListBansRequest;
import io.peerlink.protocol.v1.ListBlockedRequest;
import io.peerlink.protocol.v1.ListGroupsRequest;
import io.peerlink.protocol.v1.ListInvitationsRequest;
import io.peerlink.protocol.v1.ListMembersRequest;
import io.peerlink.protocol.v1.ListPendingRequest;
import io.peerlink.protocol.v1.ListQueuesRequest;
import io.peerlink.protocol.v1.MessageSelection;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;

/** Implements the client's queries: joins pages and converts protocol messages to SDK records. */
final class Reads {
    private static final int PAGE = 1_000;

    private final Queries queries;
    private final Opener opener;

    Reads(Queries queries, Opener opener) {
        this.queries = queries;
        this.opener = opener;
    }

    CompletableFuture<MessageStatus> status(MessageId id, boolean lackingOnly) {
        return status(id, statusRequest(id, lackingOnly), new ArrayList<>());
    }

    private static GetStatusRequest statusRequest(MessageId id, boolean lackingOnly) {
        return GetStatusRequest.newBuilder()
                .setConversation(id.conversation())
                .setSequence(id.sequence())
                .setLackingOnly(lackingOnly)
                .setReportFailures(true)
                .setPageSize(PAGE)
                .build();
    }

    private CompletableFuture<MessageStatus> status(
            MessageId id, GetStatusRequest request, List<MessageStatus.RecipientStatus> items) {
        return queries.call(Rpc.GET_STATUS, request).thenCompose(page -> addPage(id, request, page, items));
    }

    /** Cancels or retracts a message, and returns its status with all recipients. */
    CompletableFuture<MessageStatus> withdraw(Rpc<MessageSelection, GetStatusResponse> rpc, MessageId given) {
        return queries.call(
                        rpc,
                        MessageSelection.newBuilder()
                                .setConversation(given.conversation())
                                .setSequence(given.sequence())
                                .build())
                .thenCompose(page -> {
                    MessageId id = new MessageId(page.getConversation(), given.sequence());
                    List<MessageStatus.RecipientStatus> items = new ArrayList<>();
                    return addPage(id, statusRequest(id, false), page, items).exceptionally(failure -> {
                        throw failedAfter(id + " was withdrawn", failure);
                    });
                });
    }

    private CompletableFuture<MessageStatus> addPage(
            MessageId id, GetStatusRequest request, GetStatusResponse page, List<MessageStatus.RecipientStatus> items) {
        page.getRecipientsList().forEach(recipient -> items.add(ViewMapper.recipient(recipient)));
        if (hasNextPage(page.getMore(), page.getRecipientsCount())) {
            String last = items.getLast().peer();
            return status(id, request.toBuilder().setAfterPeer(last).build(), items);
        }
        return CompletableFuture.completedFuture(ViewMapper.status(id, page, items));
    }

    static int pageSize(int limit) {
        if (limit < 0) {
            throw new IllegalArgumentException("the limit must not be negative: " + limit);
        }
        return limit;
    }

    CompletableFuture<PendingMessages> pending(String peer) {
        return queries.call(
                        Rpc.LIST_PENDING,
                        ListPendingRequest.newBuilder().setPeer(peer).build())
                .thenApply(ViewMapper::pending);
    }

    CompletableFuture<HistoryPage> history(String conversation, long before, int limit) {
        if (before < 0 || limit < 0) {
            throw new IllegalArgumentException(
                    "the sequence and the message limit must not be negative: " + Math.min(before, (long) limit));
        }
        return queries.call(
                        Rpc.GET_HISTORY,
                        GetHistoryRequest.newBuilder()
                                .setConversation(conversation)
                                .setBeforeSequence(before)
                                .setPageSize(limit)
                                .build())
                .thenApply(this::history);
    }

    /** Resolves a name to a conversation id. Peers and groups share one namespace, so the name is itself an id only if it is a group. */
    CompletableFuture<String> conversation(String self, String with) {
        if (with.indexOf('~') >= 0) {
            return CompletableFuture.completedFuture(with);
        }
        return history(with, 0, 1).handle((page, refusal) -> {
            if (refusal == null) {
                return with;
            }
            Throwable cause = unwrap(refusal);
            if (cause instanceof PeerLinkException known && known.code() == ErrorCode.UNKNOWN_CONVERSATION) {
                return ConversationNames.direct(self, with);
            }
            throw new CompletionException(cause);
        });
    }

    private HistoryPage history(GetHistoryResponse answer) {
        return new HistoryPage(HistoryMessage.all(answer.getMessagesList(), opener), answer.getMore());
    }

    CompletableFuture<List<String>> groups() {
        return pages(
                "",
                after -> queries.call(
                        Rpc.LIST_GROUPS,
                        ListGroupsRequest.newBuilder()
                                .setAfterGroup(after)
                                .setPageSize(PAGE)
                                .build()),
                page -> new Rows<>(page.getGroupsList(), page.getMore()),
                Function.identity());
    }

    CompletableFuture<List<QueueInfo>> queues() {
        return pages(
                "",
                after -> queries.call(
                        Rpc.LIST_QUEUES,
                        ListQueuesRequest.newBuilder()
                                .setAfterQueue(after)
                                .setPageSize(PAGE)
                                .build()),
                page -> new Rows<>(
                        page.getQueuesList().stream().map(ViewMapper::queue).toList(), page.getMore()),
                QueueInfo::name);
    }

    CompletableFuture<List<String>> blocked() {
        return pages(
                "",
                after -> queries.call(
                        Rpc.LIST_BLOCKED,
                        ListBlockedRequest.newBuilder()
                                .setAfterPeer(after)
                                .setPageSize(PAGE)
                                .build()),
                page -> new Rows<>(page.getPeersList(), page.getMore()),
                Function.identity());
    }

    CompletableFuture<List<GroupInvitation>> invitations() {
        return pages(
                "",
                after -> queries.call(
                        Rpc.LIST_INVITATIONS,
                        ListInvitationsRequest.newBuilder()
                                .setAfterGroup(after)
                                .setPageSize(PAGE)
                                .build()),
                page -> new Rows<>(
                        page.getInvitationsList().stream()
                                .map(invitation -> new GroupInvitation(
                                        invitation.getGroup(),
                                        invitation.getInvitedBy(),
                                        Instant.ofEpochMilli(invitation.getAtMs())))
                                .toList(),
                        page.getMore()),
                GroupInvitation::group);
    }

    CompletableFuture<List<GroupMember>> members(String group) {
        return members(queries, group);
    }

    static CompletableFuture<List<GroupMember>> members(Queries queries, String group) {
        return pages(
                "",
                after -> queries.call(
                        Rpc.LIST_MEMBERS,
                        ListMembersRequest.newBuilder()
                                .setGroup(group)
                                .setAfterPeer(after)
                                .setPageSize(PAGE)
                                .build()),
                page -> new Rows<>(
                        page.getMembersList().stream().map(GroupMapper::member).toList(), page.getMore()),
                GroupMember::peer);
    }

    static CompletableFuture<List<String>> bans(Queries queries, String issuer, String group) {
        return pages(
                "",
                after -> queries.call(
                        Rpc.LIST_BANS,
                        ListBansRequest.newBuilder()
                                .setIssuer(issuer)
                                .setGroup(group)
                                .setAfterPeer(after)
                                .setPageSize(PAGE)
                                .build()),
                page -> new Rows<>(page.getPeersList(), page.getMore()),
                Function.identity());
    }

    private record Rows<L>(List<L> items, boolean more) {}

    /** Fetches all pages. Each request starts after the name of the previous page's last item. */
    private static <R, L> CompletableFuture<List<L>> pages(
            String after,
            Function<String, CompletableFuture<R>> fetch,
            Function<R, Rows<L>> read,
            Function<L, String> name) {
        return pages(after, answer -> fetch.apply(answer).thenApply(read), name, new ArrayList<>());
    }

    private static <L> CompletableFuture<List<L>> pages(
            String after, Function<String, CompletableFuture<Rows<L>>> fetch, Function<L, String> name, List<L> items) {
        return fetch.apply(after).thenCompose(page -> {
            items.addAll(page.items());
            if (hasNextPage(page.more(), page.items().size())) {
                return pages(name.apply(items.getLast()), fetch, name, items);
            }
            return CompletableFuture.completedFuture(List.copyOf(items));
        });
    }

    /** Returns true if another page follows. An empty page has no last item to continue after. */
    private static boolean hasNextPage(boolean more, int pageItems) {
        if (more && pageItems == 0) {
            throw new PeerLinkException(
                    ErrorCode.PROTOCOL_VIOLATION,
                    "the router returned an empty page before the end of the list",
                    "",
                    false);
        }
        return more;
    }

    /** Returns the error for a call that failed after it had changed something. */
    static PeerLinkException failedAfter(String change, Throwable failure) {
        Throwable cause = unwrap(failure);
        return new PeerLinkException(
                ErrorCode.OUTCOME_UNKNOWN,
                change + ", and then the call failed: " + cause.getMessage(),
                "Repeat the call.",
                false,
                cause);
    }

    static Throwable unwrap(Throwable failure) {
        return failure instanceof CompletionException
                ? Objects.requireNonNullElse(failure.getCause(), failure)
                : failure;
    }
}
