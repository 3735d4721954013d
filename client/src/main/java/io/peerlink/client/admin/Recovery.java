package io.peerlink.client.admin;

import io.peerlink.client.MessageId;
import io.peerlink.client.Page;
import io.peerlink.client.TokenInfo;
import io.peerlink.client.session.TokenMapper;
import io.peerlink.protocol.v1.AppointOwnerRequest;
import io.peerlink.protocol.v1.CancelPeerScheduleRequest;
import io.peerlink.protocol.v1.HoldRequest;
import io.peerlink.protocol.v1.ListPeerSchedulesRequest;
import io.peerlink.protocol.v1.ListPeerTokensRequest;
import io.peerlink.protocol.v1.ListScheduledResponse;
import io.peerlink.protocol.v1.ListWebhooksRequest;
import io.peerlink.protocol.v1.ListWebhooksResponse;
import io.peerlink.protocol.v1.RemoveAnyWebhookRequest;
import io.peerlink.protocol.v1.RevokePeerTokenRequest;
import io.peerlink.protocol.v1.ScheduledMessage;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** An operator's calls after a leaked token, an erasure or a restore. Obtain an instance from {@link ClusterAdmin#recovery}, whose rules apply. */
public final class Recovery {
    private static final int PAGE_SIZE = 1_000;

    private final ClusterAdmin admin;

    Recovery(ClusterAdmin admin) {
        this.admin = admin;
    }

    /** A pending schedule, without its message. */
    public record PendingSchedule(String sender, long id, String conversation, Instant createdAt, Instant dueAt) {}

    /** A webhook. Its owner is a peer's name, or {@code issuer:} and an issuer's name. A read-only operator gets only the origin of the URL. */
    public record ListedWebhook(String owner, String url, boolean paused, long backlog) {}

    /** Returns a peer's valid tokens, oldest first. */
    public List<TokenInfo> tokens(String peer) {
        ListPeerTokensRequest request =
                ListPeerTokensRequest.newBuilder().setPeer(peer).build();
        return admin.inspect(router -> router.listPeerTokens(request)).getTokensList().stream()
                .map(TokenMapper::info)
                .toList();
    }

    /** Revokes a token, pauses the webhooks that it set, and fails the schedules that it created. Fails with UNKNOWN_TOKEN. */
    public void revokeToken(String peer, String id) {
        RevokePeerTokenRequest request =
                RevokePeerTokenRequest.newBuilder().setPeer(peer).setId(id).build();
        admin.repair(router -> router.revokePeerToken(request));
    }

    /**
     * Returns one page of pending schedules.
     *
     * @param peer empty for all peers
     * @param cursor empty for the first page, and otherwise {@link Page#cursor}
     */
    public Page<PendingSchedule> schedules(String peer, String cursor) {
        ListPeerSchedulesRequest request = ListPeerSchedulesRequest.newBuilder()
                .setPeer(peer)
                .setAfter(cursor)
                .setPageSize(PAGE_SIZE)
                .build();
        ListScheduledResponse page = admin.inspect(router -> router.listPeerSchedules(request));
        return new Page<>(
                page.getScheduledList().stream()
                        .map(each -> new PendingSchedule(
                                each.getSender(),
                                each.getSchedule(),
                                each.getConversation(),
                                Instant.ofEpochMilli(each.getCreatedAtMs()),
                                Instant.ofEpochMilli(each.getDueAtMs())))
                        .toList(),
                page.getCursor());
    }

    /** Cancels a peer's schedule. Returns the message's id if it was already sent. Fails with UNKNOWN_SCHEDULE. */
    public Optional<MessageId> cancelSchedule(String peer, long id) {
        CancelPeerScheduleRequest request = CancelPeerScheduleRequest.newBuilder()
                .setPeer(peer)
                .setSchedule(id)
                .build();
        ScheduledMessage ended = admin.repair(router -> router.cancelPeerSchedule(request));
        return ended.getSequence() == 0
                ? Optional.empty()
                : Optional.of(new MessageId(ended.getConversation(), ended.getSequence()));
    }

    /** Returns one page of webhooks. The cursor is as in {@link #schedules}. */
    public Page<ListedWebhook> webhooks(String cursor) {
        ListWebhooksRequest request = ListWebhooksRequest.newBuilder()
                .setAfter(cursor)
                .setPageSize(PAGE_SIZE)
                .build();
        ListWebhooksResponse page = admin.inspect(router -> router.listWebhooks(request));
        return new Page<>(
                page.getWebhooksList().stream()
                        .map(each ->
                                new ListedWebhook(each.getOwner(), each.getUrl(), each.getPaused(), each.getBacklog()))
                        .toList(),
                page.getMore() ? page.getWebhooks(page.getWebhooksCount() - 1).getOwner() : "");
    }

    /** Removes the owner's webhook, if it has one. */
    public void removeWebhook(String owner) {
        RemoveAnyWebhookRequest request =
                RemoveAnyWebhookRequest.newBuilder().setOwner(owner).build();
        admin.repair(router -> router.removeAnyWebhook(request));
    }

    /** Makes a peer an owner of a group or queue. Fails with PEER_NOT_A_MEMBER if the group has an owner and the peer is not a member. */
    public void appointOwner(String group, String peer) {
        AppointOwnerRequest request =
                AppointOwnerRequest.newBuilder().setGroup(group).setPeer(peer).build();
        admin.repair(router -> router.appointOwner(request));
    }

    /** Returns true if a restore has put schedules and webhooks on hold. */
    public boolean isOnHold() {
        return admin.inspect(router -> router.getHold(HoldRequest.getDefaultInstance()))
                .getHeld();
    }

    /** Ends the hold, if there is one. The schedules that are due are sent at once. */
    public void releaseHold() {
        admin.repair(router -> router.releaseHold(HoldRequest.getDefaultInstance()));
    }
}
