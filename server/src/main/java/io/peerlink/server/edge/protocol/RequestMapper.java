package io.peerlink.server.edge.protocol;

import static io.peerlink.text.FieldLimits.CONTENT_TYPE_LENGTH_MAX;
import static io.peerlink.text.FieldLimits.MENTIONS_MAX;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import io.peerlink.log.v1.CreateGroup;
import io.peerlink.log.v1.ExpireDeliveries;
import io.peerlink.log.v1.HidePresence;
import io.peerlink.log.v1.InboxRange;
import io.peerlink.log.v1.LeaveGroup;
import io.peerlink.log.v1.MarkRead;
import io.peerlink.log.v1.PublishKeys;
import io.peerlink.log.v1.Request;
import io.peerlink.log.v1.SendMessage;
import io.peerlink.log.v1.SetBlocked;
import io.peerlink.protocol.v1.ErrorCode;
import io.peerlink.protocol.v1.Send;
import io.peerlink.server.agreement.ClusterTime;
import io.peerlink.server.config.ServerConfig.Limits;
import io.peerlink.server.edge.auth.Principal;
import io.peerlink.server.edge.auth.Scope;
import io.peerlink.statemachine.Conversations;
import io.peerlink.statemachine.Rejection;
import io.peerlink.statemachine.StreamTypes;
import io.peerlink.text.BodyCharset;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.zip.CRC32C;

/**
 * Validates a client request and translates it to a log command.
 *
 * <p>An invalid request becomes a {@code Refused} command instead of an immediate error. It therefore consumes its
 * sequence number in the log like any other request, and a retry gets the same rejection on every router.
 */
public final class RequestMapper {
    private static final long TTL_MIN_MS = 1_000;
    private static final int PUBLISHED_LENGTH_MAX = 1_024;
    private static final int EXPIRED_ENTRIES_MAX = 1_000;

    private final Limits limits;
    private final ChatMapper chat;
    private final Predicate<String> reserved;
    private final BooleanSupplier storageLow;
    private final ClusterTime clock;

    /** @param reserved whether a JWT issuer reserves a name */
    RequestMapper(
            Limits limits, ChatMapper chat, Predicate<String> reserved, BooleanSupplier storageLow, ClusterTime clock) {
        this.clock = clock;
        this.reserved = reserved;
        this.limits = limits;
        this.chat = chat;
        this.storageLow = storageLow;
    }

    /**
     * Writes the commands for a client request, one for each of its sequences.
     *
     * @param throttled the rejection for its messages, if the peer exceeded a rate limit
     */
    void write(
            Principal caller,
            io.peerlink.protocol.v1.Request request,
            CommandWriter to,
            Optional<Rejection> throttled) {
        Optional<Rejection> fault = chat.settingsFault(request);
        if (fault.isPresent()) {
            refuse(request, to, fault.get());
            return;
        }
        switch (request.getKindCase()) {
            case SEND -> send(request.getSend(), to, throttled);
            case CREATE_GROUP ->
                named(
                        request,
                        request.getCreateGroup().getGroup(),
                        to,
                        group -> Request.newBuilder()
                                .setCreateGroup(createGroup(caller, group, request.getCreateGroup())));
            case JOIN_GROUP ->
                named(
                        request,
                        request.getJoinGroup().getGroup(),
                        to,
                        group -> Request.newBuilder()
                                .setJoinGroup(GroupChangeMapper.join(group, limits)
                                        .setNeedsInvitation(Permissions.needsInvitation(caller, request))));
            case LEAVE_GROUP ->
                named(
                        request,
                        request.getLeaveGroup().getGroup(),
                        to,
                        group -> Request.newBuilder()
                                .setLeaveGroup(LeaveGroup.newBuilder().setGroup(group)));
            case MARK_READ -> markRead(request, to);
            case PUBLISH_KEYS -> publishKeys(request, to);
            case EXPIRE_DELIVERIES -> expireDeliveries(request, to);
            case CHANGE_GROUP -> GroupChangeMapper.write(caller, request, to, limits);
            case SET_BLOCKED ->
                named(
                        request,
                        request.getSetBlocked().getPeer(),
                        to,
                        peer -> Request.newBuilder()
                                .setSetBlocked(SetBlocked.newBuilder()
                                        .setPeer(peer)
                                        .setBlocked(request.getSetBlocked().getBlocked())
                                        .setBlockedMax(limits.blockedPerPeer())));
            case CREATE_QUEUE -> QueueMapper.create(request, to, limits, reserved);
            case REJECT_DELIVERY ->
                to.other(
                        FailureMapper.reject(
                                caller,
                                request.getRejectDelivery().getInboxSequence(),
                                request.getRejectDelivery().getFailure()),
                        checksum(request));
            case SET_PROFILE -> ProfileMapper.write(request, to);
            case HIDE_PRESENCE ->
                to.other(
                        Request.newBuilder()
                                .setHidePresence(HidePresence.newBuilder()
                                        .setHidden(request.getHidePresence().getHidden())),
                        checksum(request));
            case KIND_NOT_SET -> to.refuse(Rejection.BAD_REQUEST, checksum(request));
        }
    }

    private CreateGroup.Builder createGroup(
            Principal caller, String group, io.peerlink.protocol.v1.CreateGroup wanted) {
        CreateGroup.Builder command = CreateGroup.newBuilder()
                .setGroup(group)
                .setMembershipsMax(limits.groupsPerPeer())
                .setReserved(reserved.test(group))
                .setTitle(wanted.getTitle())
                .setTopic(wanted.getTopic())
                .setRetentionMs(wanted.getRetentionMs())
                .setSharedHistory(wanted.getSharedHistory())
                .setAnnouncements(wanted.getAnnouncements())
                .setChannel(wanted.getChannel())
                .setPrivate(wanted.getPrivate());
        return caller.has(Scope.MANAGE) ? command : command.setAsRoom(GroupChangeMapper.join(group, limits));
    }

    /** Writes a rejection for each sequence of a request. */
    void refuse(io.peerlink.protocol.v1.Request request, CommandWriter to, Rejection rejection) {
        if (request.hasSend()) {
            send(request.getSend(), to, Optional.of(rejection));
        } else {
            to.refuse(rejection, checksum(request));
        }
    }

    /** Returns the number of sequences that a client request consumes. */
    public static int sequences(io.peerlink.protocol.v1.Request request) {
        return Math.max(1, request.getSend().getBodiesCount());
    }

    /** Returns the total KiB of the bodies that exceed {@code bodyBytes}. The router rejects them only after it has received them. */
    public static long kibTooLarge(io.peerlink.protocol.v1.Request request, int bodyBytes) {
        long kib = 0;
        for (ByteString body : request.getSend().getBodiesList()) {
            kib += body.size() > bodyBytes ? body.size() / 1_024 : 0;
        }
        return kib;
    }

    private void send(Send send, CommandWriter to, Optional<Rejection> throttled) {
        Optional<Rejection> fault = fault(send, throttled);
        SendMessage.Builder attributes = MetadataMapper.replyTarget(send)
                .setTo(Names.canonical(send.getTo()).orElse(""))
                .setContentType(send.getContentType())
                .setTtlMs(send.getTtlMs() == 0 ? limits.ttl().toMillis() : send.getTtlMs())
                .setOwnTtl(send.getTtlMs() != 0)
                .setInboxMax(limits.inboxMessages())
                .setInboxBytesMax(limits.inboxBytes())
                .setNoReceipts(send.getNoReceipts())
                .setOrderKey(MetadataMapper.orderHash(send))
                .setCanonicalOrderKey(fault.isEmpty() ? MetadataMapper.canonicalOrderHash(send) : "")
                .addAllConfinedIssuers(chat.confinedIssuers())
                .setThread(FrameMapper.unsigned(send.getThread()))
                .addAllMentions(fault.isEmpty() ? mentions(send) : List.of())
                .setNeedsRecipients(send.getNeedsRecipients() && !send.hasSchedule())
                .setMetadata(fault.isEmpty() ? MetadataMapper.encode(send) : ByteString.EMPTY);
        if (send.hasSchedule()) {
            attributes.setSchedule(ScheduleMapper.command(send, limits, clock));
        } else if (fault.isEmpty() && StreamTypes.isOpen(send.getContentType())) {
            attributes.setStreamWindowMs(limits.editWindow().toMillis());
        }
        SendMessage template = attributes.build();
        // needs_recipients selects the form of the outcome, and is not part of the content.
        byte[] head =
                send.toBuilder().clearBodies().clearNeedsRecipients().build().toByteArray();
        List<ByteString> bodies = send.getBodiesCount() == 0 ? List.of(ByteString.EMPTY) : send.getBodiesList();
        if (!send.getIdempotencyKey().isEmpty()
                && hasValidKey(send)
                && bodies.get(0).size() <= limits.bodyBytes()) {
            // A rejection has the key too, so that a repeat of an accepted send gets the first result.
            Request.Builder once = fault.map(CommandWriter::refusal)
                    .orElseGet(() -> Request.newBuilder()
                            .setSendMessage(template.toBuilder().addBodies(bodies.get(0))));
            IdempotencyMapper.of(send).ifPresent(once::setIdempotency);
            to.other(once, checksum(head, bodies.get(0)));
            return;
        }
        for (ByteString body : bodies) {
            int checksum = checksum(head, body);
            if (fault.isPresent()) {
                to.refuse(fault.get(), checksum);
            } else if (body.size() > limits.bodyBytes()) {
                to.refuse(Rejection.BODY_TOO_LARGE, checksum);
            } else if (send.hasSchedule()) {
                to.other(
                        Request.newBuilder().setSendMessage(template.toBuilder().addBodies(body)), checksum);
            } else {
                to.send(template, body, checksum);
            }
        }
    }

    private static List<String> mentions(Send send) {
        return send.getMentionsCount() == 0
                ? List.of()
                : send.getMentionsList().stream()
                        .map(Names::require)
                        .distinct()
                        .sorted()
                        .toList();
    }

    private static boolean hasValidMentions(Send send) {
        return send.getMentionsCount() <= MENTIONS_MAX
                && send.getMentionsList().stream()
                        .allMatch(name -> Names.canonical(name).isPresent());
    }

    private static boolean hasValidKey(Send send) {
        return send.getBodiesCount() <= 1 && IdempotencyMapper.isValid(send.getIdempotencyKey());
    }

    /** Returns the rejection that applies to every message of the send, if any. */
    private Optional<Rejection> fault(Send send, Optional<Rejection> throttled) {
        if (throttled.isPresent()) {
            return throttled;
        }
        if (storageLow.getAsBoolean()) {
            return Optional.of(Rejection.STORAGE_LOW);
        }
        if (!send.getIdempotencyKey().isEmpty() && !hasValidKey(send)) {
            return Optional.of(Rejection.BAD_REQUEST);
        }
        if (!isContentType(send.getContentType())) {
            return Optional.of(Rejection.BAD_CONTENT_TYPE);
        }
        if (send.hasSchedule() && !ScheduleMapper.isValid(send, clock.realMillis())) {
            return Optional.of(Rejection.BAD_SCHEDULE);
        }
        if (send.getMentionsCount() > 0 && !hasValidMentions(send)) {
            return Optional.of(Rejection.BAD_MENTIONS);
        }
        long ttlMs = send.getTtlMs();
        if (ttlMs != 0 && (ttlMs < TTL_MIN_MS || ttlMs > limits.ttl().toMillis())) {
            return Optional.of(Rejection.BAD_TTL);
        }
        return Names.canonical(send.getTo()).isEmpty() ? Optional.of(Rejection.BAD_NAME) : MetadataMapper.fault(send);
    }

    private static void markRead(io.peerlink.protocol.v1.Request request, CommandWriter to) {
        var mark = request.getMarkRead();
        conversation(mark.getConversation())
                .ifPresentOrElse(
                        canonical -> to.other(
                                Request.newBuilder()
                                        .setMarkRead(MarkRead.newBuilder()
                                                .setConversation(canonical)
                                                .setUpToSequence(mark.getUpToSequence())
                                                .setThread(mark.getThread())
                                                .setKeepThreads(mark.getKeepThreads())),
                                checksum(request)),
                        () -> to.refuse(Rejection.UNKNOWN_CONVERSATION, checksum(request)));
    }

    private static void publishKeys(io.peerlink.protocol.v1.Request request, CommandWriter to) {
        var keys = request.getPublishKeys();
        if (isPublishable(keys.getEncryptionKey()) && isPublishable(keys.getSignature())) {
            PublishKeys.Builder command = PublishKeys.newBuilder()
                    .setEncryptionKey(keys.getEncryptionKey())
                    .setSignature(keys.getSignature());
            to.other(Request.newBuilder().setPublishKeys(command), checksum(request));
        } else {
            to.refuse(Rejection.BAD_ENCRYPTION_KEY, checksum(request));
        }
    }

    private static void expireDeliveries(io.peerlink.protocol.v1.Request request, CommandWriter to) {
        ExpireDeliveries.Builder command = ExpireDeliveries.newBuilder();
        long entriesLeft = EXPIRED_ENTRIES_MAX;
        for (var range : request.getExpireDeliveries().getRangesList()) {
            if (range.getFirst() < 1
                    || range.getLast() < range.getFirst()
                    || range.getLast() - range.getFirst() >= entriesLeft) {
                to.refuse(Rejection.BAD_REQUEST, checksum(request));
                return;
            }
            entriesLeft -= range.getLast() - range.getFirst() + 1;
            command.addRanges(InboxRange.newBuilder().setFirst(range.getFirst()).setLast(range.getLast()));
        }
        if (command.getRangesCount() == 0) {
            to.refuse(Rejection.BAD_REQUEST, checksum(request));
        } else {
            to.other(Request.newBuilder().setExpireDeliveries(command), checksum(request));
        }
    }

    private static boolean isPublishable(ByteString published) {
        return !published.isEmpty() && published.size() <= PUBLISHED_LENGTH_MAX;
    }

    /** Like {@link #conversation}, but throws {@link RouterException}. */
    public static String requireConversation(String text) {
        return conversation(text)
                .orElseThrow(() -> new RouterException(
                        ErrorCode.BAD_ID,
                        "\"" + ErrorMapper.printable(text) + "\" is not a valid conversation id",
                        "use a group's name, or an id such as alice~bob"));
    }

    /** Returns the canonical conversation id, or empty if the text is not a valid one. */
    public static Optional<String> conversation(String text) {
        int joiner = text.indexOf('~');
        if (joiner < 0) {
            return Names.canonical(text);
        }
        return Names.canonical(text.substring(0, joiner))
                .flatMap(first ->
                        Names.canonical(text.substring(joiner + 1)).map(second -> Conversations.direct(first, second)));
    }

    private static void named(
            io.peerlink.protocol.v1.Request request,
            String name,
            CommandWriter to,
            Function<String, Request.Builder> command) {
        Names.canonical(name)
                .ifPresentOrElse(
                        canonical -> to.other(command.apply(canonical), checksum(request)),
                        () -> to.refuse(Rejection.BAD_NAME, checksum(request)));
    }

    static boolean isContentType(String text) {
        return text.length() <= CONTENT_TYPE_LENGTH_MAX
                && text.chars().allMatch(c -> c >= ' ' && c <= '~')
                && BodyCharset.isSupported(text);
    }

    // Checksums the client's request instead of the command. The command includes limits that may differ between
    // leaders, and a retry must
    // still match.
    static int checksum(MessageLite request) {
        CRC32C checksum = new CRC32C();
        checksum.update(request.toByteArray());
        return (int) checksum.getValue();
    }

    // Checksums one message. The result does not depend on how the client batches its sends.
    private static int checksum(byte[] head, ByteString body) {
        CRC32C checksum = new CRC32C();
        checksum.update(head);
        checksum.update(head.length);
        checksum.update(body.toByteArray());
        return (int) checksum.getValue();
    }
}
