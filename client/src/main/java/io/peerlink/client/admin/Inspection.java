package io.peerlink.client.admin;

import io.peerlink.client.ErrorCode;
import io.peerlink.client.Failure;
import io.peerlink.client.JobStatus;
import io.peerlink.client.MessageId;
import io.peerlink.client.MessageStatus;
import io.peerlink.client.OutgoingMessage;
import io.peerlink.client.Page;
import io.peerlink.client.PeerLinkException;
import io.peerlink.client.PendingMessages;
import io.peerlink.client.Presence;
import io.peerlink.client.QueueInfo;
import io.peerlink.client.ScheduledJob;
import io.peerlink.client.WebhookStatus;
import io.peerlink.client.inbox.Failures;
import io.peerlink.client.session.ViewMapper;
import io.peerlink.protocol.v1.GetStatusRequest;
import io.peerlink.protocol.v1.GetStatusResponse;
import io.peerlink.protocol.v1.JobState;
import io.peerlink.protocol.v1.ListDeadJobsResponse;
import io.peerlink.protocol.v1.ListDeadLettersRequest;
import io.peerlink.protocol.v1.ListJobsRequest;
import io.peerlink.protocol.v1.ListJobsResponse;
import io.peerlink.protocol.v1.ListPeerSchedulesRequest;
import io.peerlink.protocol.v1.ListPeersRequest;
import io.peerlink.protocol.v1.ListPeersResponse;
import io.peerlink.protocol.v1.ListPendingRequest;
import io.peerlink.protocol.v1.ListQueuesRequest;
import io.peerlink.protocol.v1.ListQueuesResponse;
import io.peerlink.protocol.v1.ListScheduledRequest;
import io.peerlink.protocol.v1.ListScheduledResponse;
import io.peerlink.protocol.v1.ListWebhooksRequest;
import io.peerlink.protocol.v1.ListWebhooksResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;

/**
 * An operator's view of any message, queue or peer. No result contains a message body or a header. Obtain an instance from {@link
 * ClusterAdmin#inspection}, whose rules apply.
 *
 * <p>A paged method takes an empty cursor for the first page, and otherwise {@link Page#cursor}. A page before the last can be empty.
 */
public final class Inspection {
    private static final int PAGE_SIZE = 1_000;

    private final ClusterAdmin admin;

    Inspection(ClusterAdmin admin) {
        this.admin = admin;
    }

    /** A queue, and its own retention if it has one. */
    public record ListedQueue(QueueInfo info, Optional<Duration> retention) {}

    /** A job without its content. */
    public record JobHeader(MessageId id, String sender, Instant sentAt, String contentType, long bodyBytes) {}

    /** An unfinished job. */
    public record ListedJob(JobHeader job, JobStatus status) {}

    /** A dead letter, with the worker of its last attempt. */
    public record DeadJob(JobHeader job, String worker, Failure failure, Instant failedAt, Optional<String> orderKey) {}

    /**
     * A registered peer.
     *
     * @param presence reported even if the peer hides it
     * @param credential {@code key}, {@code token} or {@code issuer}
     * @param backlog the unconfirmed messages among the oldest 1,000 entries of its inbox
     * @param backlogCapped whether the inbox has more entries than that
     * @param suspended whether it is an issuer's user that is suspended
     */
    public record ListedPeer(
            String name,
            Presence presence,
            String credential,
            Optional<String> issuer,
            boolean locked,
            long backlog,
            boolean backlogCapped,
            boolean suspended) {}

    /**
     * Returns the state of any stored message. The routers record the call in their audit log. Fails with UNKNOWN_MESSAGE.
     *
     * @param id with the conversation's id, such as {@code alice~bob}
     * @param lackingOnly list only the recipients that have not confirmed the message
     */
    public MessageStatus status(MessageId id, boolean lackingOnly) {
        List<MessageStatus.RecipientStatus> recipients = new ArrayList<>();
        GetStatusRequest.Builder request = GetStatusRequest.newBuilder()
                .setConversation(id.conversation())
                .setSequence(id.sequence())
                .setLackingOnly(lackingOnly)
                .setPageSize(PAGE_SIZE);
        while (true) {
            GetStatusResponse page = admin.inspect(router -> router.traceMessage(request.build()));
            page.getRecipientsList().forEach(each -> recipients.add(ViewMapper.recipient(each)));
            if (!page.getMore() || page.getRecipientsCount() == 0) {
                return ViewMapper.status(id, page, recipients);
            }
            request.setAfterPeer(recipients.getLast().peer());
        }
    }

    /** Returns the unconfirmed messages in a peer's inbox. Fails with UNKNOWN_NAME. */
    public PendingMessages pending(String peer) {
        ListPendingRequest request =
                ListPendingRequest.newBuilder().setPeer(peer).build();
        return ViewMapper.pending(admin.inspect(router -> router.listPeerPending(request)));
    }

    /** Returns all queues by name. */
    public List<ListedQueue> queues() {
        List<ListedQueue> queues = new ArrayList<>();
        ListQueuesRequest.Builder request = ListQueuesRequest.newBuilder().setPageSize(PAGE_SIZE);
        while (true) {
            ListQueuesResponse page = admin.inspect(router -> router.listAllQueues(request.build()));
            page.getQueuesList()
                    .forEach(each -> queues.add(new ListedQueue(
                            ViewMapper.queue(each),
                            Optional.of(Duration.ofMillis(each.getSettings().getRetentionMs()))
                                    .filter(time -> !time.isZero()))));
            if (!page.getMore() || page.getQueuesCount() == 0) {
                return List.copyOf(queues);
            }
            request.setAfterQueue(queues.getLast().info().name());
        }
    }

    /** Returns one queue. Fails with UNKNOWN_NAME. */
    public ListedQueue queue(String name) {
        return queues().stream()
                .filter(queue -> queue.info().name().equalsIgnoreCase(name))
                .findFirst()
                .orElseThrow(() -> new PeerLinkException(
                        ErrorCode.UNKNOWN_NAME,
                        "no queue is named " + name,
                        "list them with: peerlink queue ls",
                        false));
    }

    /** Returns one page of a queue's READY, DELAYED or LEASED jobs, oldest first. Another state fails with BAD_REQUEST. */
    public Page<ListedJob> jobs(String queue, JobStatus.State state, String cursor, int limit) {
        JobState listed = switch (state) {
            case READY -> JobState.JOB_READY;
            case DELAYED -> JobState.JOB_DELAYED;
            case LEASED -> JobState.JOB_LEASED;
            default -> JobState.JOB_STATE_UNSPECIFIED;
        };
        return list(queue, listed, cursor, limit);
    }

    /** Returns one page of the jobs that wait for their order key, oldest first. */
    public Page<ListedJob> blockedJobs(String queue, String cursor, int limit) {
        return list(queue, JobState.JOB_BLOCKED, cursor, limit);
    }

    private Page<ListedJob> list(String queue, JobState state, String cursor, int limit) {
        ListJobsRequest request = ListJobsRequest.newBuilder()
                .setQueue(queue)
                .setState(state)
                .setAfterSequence(sequence(cursor))
                .setPageSize(limit)
                .build();
        ListJobsResponse page = admin.inspect(router -> router.listAnyJobs(request));
        return page(
                page.getJobsList(),
                each -> new ListedJob(
                        new JobHeader(
                                new MessageId(
                                        each.getMessage().getConversation(),
                                        each.getMessage().getFirstSequence()),
                                each.getMessage().getSender(),
                                Instant.ofEpochMilli(each.getMessage().getSentAtMs()),
                                contentType(each.getMessage().getContentType()),
                                each.getBodyBytes()),
                        ViewMapper.job(each.getMessage().getConversation(), each.getStatus())),
                page.getNextAfterSequence() == 0 ? "" : Long.toString(page.getNextAfterSequence()));
    }

    /** Returns one page of a queue's dead letters, oldest first. */
    public Page<DeadJob> deadLetters(String queue, String cursor, int limit) {
        ListDeadLettersRequest request = ListDeadLettersRequest.newBuilder()
                .setQueue(queue)
                .setAfterSequence(sequence(cursor))
                .setPageSize(limit)
                .build();
        ListDeadJobsResponse page = admin.inspect(router -> router.listDeadJobs(request));
        return page(
                page.getJobsList(),
                each -> new DeadJob(
                        new JobHeader(
                                new MessageId(each.getQueue(), each.getSequence()),
                                each.getSender(),
                                Instant.ofEpochMilli(each.getSentAtMs()),
                                contentType(each.getContentType()),
                                each.getBodyBytes()),
                        each.getWorker(),
                        Failures.of(each.getFailure()),
                        Instant.ofEpochMilli(each.getFailedAtMs()),
                        unlessEmpty(each.getOrderKey())),
                page.getMore()
                        ? Long.toString(page.getJobs(page.getJobsCount() - 1).getSequence())
                        : "");
    }

    /** Returns one page of a queue's pending schedules. */
    public Page<ScheduledJob> scheduledJobs(String queue, String cursor, int limit) {
        ListScheduledRequest request = ListScheduledRequest.newBuilder()
                .setConversation(queue)
                .setAfter(cursor)
                .setPageSize(limit)
                .build();
        return scheduled(admin.inspect(router -> router.listAnyScheduledJobs(request)));
    }

    /** Returns one page of the pending schedules of all peers, for jobs and for other messages. */
    public Page<ScheduledJob> schedules(String cursor, int limit) {
        ListPeerSchedulesRequest request = ListPeerSchedulesRequest.newBuilder()
                .setAfter(cursor)
                .setPageSize(limit)
                .build();
        return scheduled(admin.inspect(router -> router.listPeerSchedules(request)));
    }

    private static Page<ScheduledJob> scheduled(ListScheduledResponse page) {
        return page(
                page.getScheduledList(),
                each -> new ScheduledJob(each.getSender(), ViewMapper.schedule(each)),
                page.getCursor());
    }

    /** Returns one page of the peers whose names start with the prefix, by name. */
    public Page<ListedPeer> peers(String prefix, String cursor, int limit) {
        ListPeersRequest request = ListPeersRequest.newBuilder()
                .setPrefix(prefix)
                .setAfterPeer(cursor)
                .setPageSize(limit)
                .build();
        ListPeersResponse page = admin.inspect(router -> router.listPeers(request));
        return page(
                page.getPeersList(),
                each -> new ListedPeer(
                        each.getPeer(),
                        ViewMapper.presence(each.getPresence()),
                        each.getCredential()
                                .name()
                                .replace("PEER_CREDENTIAL_", "")
                                .toLowerCase(Locale.ROOT),
                        unlessEmpty(each.getIssuer()),
                        each.getLocked(),
                        each.getBacklog(),
                        each.getBacklogCapped(),
                        each.getSuspended()),
                page.getNextAfterPeer());
    }

    /** Returns a peer's presence, even if the peer hides it. It is UNKNOWN for a name that is not registered. */
    public Presence presence(String peer) {
        String name = peer.toLowerCase(Locale.ROOT);
        // A name sorts before all others that start with it.
        return peers(name, "", 1).items().stream()
                .filter(first -> first.name().equals(name))
                .map(ListedPeer::presence)
                .findFirst()
                .orElse(new Presence(name, Presence.State.UNKNOWN, Optional.empty()));
    }

    /**
     * Returns one webhook. A read-only operator gets only the origin of its URL. Fails with UNKNOWN_WEBHOOK.
     *
     * @param owner a peer's name, or {@code issuer:} and an issuer's name
     */
    public WebhookStatus webhook(String owner) {
        ListWebhooksRequest.Builder request = ListWebhooksRequest.newBuilder().setPageSize(PAGE_SIZE);
        while (true) {
            ListWebhooksResponse page = admin.inspect(router -> router.listWebhooks(request.build()));
            for (var each : page.getWebhooksList()) {
                if (each.getOwner().equalsIgnoreCase(owner)) {
                    return ViewMapper.webhook(each);
                }
                request.setAfter(each.getOwner());
            }
            if (!page.getMore() || page.getWebhooksCount() == 0) {
                throw new PeerLinkException(
                        ErrorCode.UNKNOWN_WEBHOOK,
                        owner + " has no webhook",
                        "list them with: peerlink admin webhooks",
                        false);
            }
        }
    }

    private static <R, T> Page<T> page(List<R> rows, Function<R, T> mapper, String cursor) {
        return new Page<>(rows.stream().map(mapper).toList(), cursor);
    }

    private static long sequence(String cursor) {
        return cursor.isEmpty() ? 0 : Long.parseUnsignedLong(cursor);
    }

    private static String contentType(String stored) {
        return unlessEmpty(stored).orElse(OutgoingMessage.TEXT);
    }

    private static Optional<String> unlessEmpty(String text) {
        return Optional.of(text).filter(value -> !value.isEmpty());
    }
}
