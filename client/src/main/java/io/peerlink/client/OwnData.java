package io.peerlink.client;

import io.peerlink.client.encryption.Opener;
import io.peerlink.client.session.Queries;
import io.peerlink.client.session.Rpc;
import io.peerlink.protocol.v1.GetNotificationSettingsRequest;
import io.peerlink.protocol.v1.ListFailureReasonsRequest;
import io.peerlink.protocol.v1.ListGroupsRequest;
import io.peerlink.protocol.v1.ListInstanceLabelsRequest;
import io.peerlink.protocol.v1.ListOwnImportsRequest;
import io.peerlink.protocol.v1.ListOwnReactionsRequest;
import io.peerlink.protocol.v1.ListScheduledRequest;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** The queries that complete an export of a peer's data. Obtain an instance from {@link PeerLinkClient#ownData}. Paging is as in {@link Chat}. Thread-safe. */
public final class OwnData {
    private final Queries queries;

    OwnData(Queries queries) {
        this.queries = queries;
    }

    /**
     * The reason that a recipient or a worker gave for a failure.
     *
     * @param first the first of the consecutive messages that failed for this reason
     * @param last the last of them
     * @param author the peer that gave the reason
     * @param text the reason
     */
    public record Reason(MessageId first, MessageId last, String author, String text) {}

    /**
     * What a user who signs in has stored for its pushes and mail.
     *
     * @param address its email address; empty if it has none
     * @param zone the time zone of its quiet hours; empty if it has none
     */
    public record Contact(String address, String zone) {}

    /** Returns this peer's email address and time zone. */
    public CompletableFuture<Contact> contact() {
        return queries.call(Rpc.GET_NOTIFICATION_SETTINGS, GetNotificationSettingsRequest.getDefaultInstance())
                .thenApply(settings -> new Contact(
                        settings.getAddress(), settings.getQuietHours().getZone()));
    }

    /** Returns one page of the groups and queues with messages that this peer has left at least once. */
    public CompletableFuture<Page<String>> formerGroups(String cursor, int limit) {
        ListGroupsRequest request = ListGroupsRequest.newBuilder()
                .setAfterGroup(cursor)
                .setPageSize(Reads.pageSize(limit))
                .build();
        return queries.call(Rpc.LIST_FORMER_GROUPS, request)
                .thenApply(page -> new Page<>(
                        page.getGroupsList(), page.getMore() ? page.getGroups(page.getGroupsCount() - 1) : ""));
    }

    /** Returns one page of the reasons that this peer gave in a conversation, and of those for its messages. A page before the last can be empty. */
    public CompletableFuture<Page<Reason>> failureReasons(String conversation, String cursor, int limit) {
        ListFailureReasonsRequest request = ListFailureReasonsRequest.newBuilder()
                .setConversation(conversation)
                .setAfter(cursor)
                .setPageSize(Reads.pageSize(limit))
                .build();
        return queries.call(Rpc.LIST_FAILURE_REASONS, request)
                .thenApply(page -> new Page<>(
                        page.getReasonsList().stream()
                                .map(reason -> new Reason(
                                        new MessageId(page.getConversation(), reason.getFromSequence()),
                                        new MessageId(page.getConversation(), reason.getUpToSequence()),
                                        reason.getAuthor(),
                                        reason.getText()))
                                .toList(),
                        page.getCursor()));
    }

    /**
     * This peer's reactions to one message.
     *
     * @param message the message
     * @param keys the keys of the reactions
     */
    public record Reactions(MessageId message, List<String> keys) {
        /** Copies the list. */
        public Reactions {
            keys = List.copyOf(keys);
        }
    }

    /** Returns one page of this peer's reactions in all conversations. */
    public CompletableFuture<Page<Reactions>> reactions(String cursor, int limit) {
        ListOwnReactionsRequest request = ListOwnReactionsRequest.newBuilder()
                .setAfter(cursor)
                .setPageSize(Reads.pageSize(limit))
                .build();
        return queries.call(Rpc.LIST_OWN_REACTIONS, request)
                .thenApply(page -> new Page<>(
                        page.getReactionsList().stream()
                                .map(entry -> new Reactions(
                                        new MessageId(entry.getConversation(), entry.getSequence()),
                                        entry.getKeysList()))
                                .toList(),
                        page.getCursor()));
    }

    /**
     * The instance label with which this peer leased jobs.
     *
     * @param first the first of the consecutive jobs
     * @param last the last of them
     * @param instance the label
     */
    public record InstanceLabel(MessageId first, MessageId last, String instance) {}

    /** Returns one page of this peer's labels on the stored jobs of a queue. A page before the last can be empty. */
    public CompletableFuture<Page<InstanceLabel>> instanceLabels(String queue, String cursor, int limit) {
        ListInstanceLabelsRequest request = ListInstanceLabelsRequest.newBuilder()
                .setQueue(queue)
                .setAfter(cursor)
                .setPageSize(Reads.pageSize(limit))
                .build();
        return queries.call(Rpc.LIST_INSTANCE_LABELS, request)
                .thenApply(page -> new Page<>(
                        page.getLabelsList().stream()
                                .map(label -> new InstanceLabel(
                                        new MessageId(page.getQueue(), label.getFromSequence()),
                                        new MessageId(page.getQueue(), label.getUpToSequence()),
                                        label.getInstance()))
                                .toList(),
                        page.getCursor()));
    }

    /** Returns one page of this peer's imported messages in a group, oldest first, even if it cannot read the group. A page before the last can be empty. */
    public CompletableFuture<Page<HistoryMessage>> importedMessages(String group, String cursor, int limit) {
        ListOwnImportsRequest request = ListOwnImportsRequest.newBuilder()
                .setGroup(group)
                .setAfter(cursor)
                .setPageSize(Reads.pageSize(limit))
                .build();
        return queries.call(Rpc.LIST_OWN_IMPORTS, request)
                .thenApply(page ->
                        new Page<>(HistoryMessage.all(page.getMessagesList(), Opener.none()), page.getCursor()));
    }

    /** Returns one page of this peer's pending schedules. Needs {@link TokenScope#SEND} and {@link TokenScope#RECEIVE}. */
    public CompletableFuture<Page<ScheduledSend>> scheduled(String cursor, int limit) {
        ListScheduledRequest request = ListScheduledRequest.newBuilder()
                .setAfter(cursor)
                .setPageSize(Reads.pageSize(limit))
                .build();
        return queries.call(Rpc.LIST_SCHEDULED, request)
                .thenApply(page -> new Page<>(
                        page.getScheduledList().stream().map(ScheduledSend::new).toList(), page.getCursor()));
    }
}
