package io.peerlink.server.edge.protocol;

import com.google.protobuf.ByteString;
import io.peerlink.log.v1.Admission;
import io.peerlink.log.v1.AdvanceCursor;
import io.peerlink.log.v1.Caller;
import io.peerlink.log.v1.CloseSession;
import io.peerlink.log.v1.Command;
import io.peerlink.log.v1.EndDelivery;
import io.peerlink.log.v1.JwtGrant;
import io.peerlink.log.v1.OpenSession;
import io.peerlink.log.v1.PeerRequest;
import io.peerlink.log.v1.RegisterPeer;
import io.peerlink.log.v1.Request;
import io.peerlink.log.v1.SessionRequests;
import io.peerlink.protocol.v1.AcceptedSends;
import io.peerlink.protocol.v1.Attach;
import io.peerlink.protocol.v1.Deliveries;
import io.peerlink.protocol.v1.Delivery;
import io.peerlink.protocol.v1.Done;
import io.peerlink.protocol.v1.Error;
import io.peerlink.protocol.v1.ErrorCode;
import io.peerlink.protocol.v1.Failure;
import io.peerlink.protocol.v1.InboxPosition;
import io.peerlink.protocol.v1.Messages;
import io.peerlink.protocol.v1.Notice;
import io.peerlink.protocol.v1.OutcomeRun;
import io.peerlink.protocol.v1.Outcomes;
import io.peerlink.protocol.v1.Receipt;
import io.peerlink.protocol.v1.ReceiptKind;
import io.peerlink.protocol.v1.Requests;
import io.peerlink.protocol.v1.RouterFrame;
import io.peerlink.protocol.v1.SubmitRequest;
import io.peerlink.protocol.v1.SubmitResponse;
import io.peerlink.protocol.v1.Subscribe;
import io.peerlink.server.agreement.ClusterTime;
import io.peerlink.server.config.Issuer;
import io.peerlink.server.config.Retention;
import io.peerlink.server.config.ServerConfig;
import io.peerlink.server.dispatch.InboxPump;
import io.peerlink.server.edge.auth.Principal;
import io.peerlink.server.edge.auth.Signatures;
import io.peerlink.statemachine.Conversations;
import io.peerlink.statemachine.Outcome.RequestResult;
import io.peerlink.statemachine.Outcome.RequestRun;
import io.peerlink.statemachine.Rejection;
import io.peerlink.statemachine.ScheduleView;
import io.peerlink.statemachine.StateView;
import io.peerlink.statemachine.StateView.InboxEntry;
import io.peerlink.statemachine.StateView.InboxFilter;
import io.peerlink.statemachine.StateView.InboxPage;
import io.peerlink.statemachine.StateView.InboxRange;
import io.peerlink.statemachine.StateView.MessagesView;
import io.peerlink.statemachine.StateView.ReceiptView;
import io.peerlink.statemachine.StateView.RecipientState;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Translates session frames into replicated commands, and outcomes and inbox pages into frames. The public protocol and
 * the log have separate schemas, so a change to the protocol cannot alter what a replay of the log does.
 */
public final class FrameMapper {
    private final RequestMapper requestMapper;
    private final Admission admission;
    private final Admission proxiedAdmission;
    private final ChatMapper chat;
    private final ImportMapper imports;
    private final RoomRights rooms;
    private final Predicate<String> reserved;
    private final Map<Rejection, Error> errors = new EnumMap<>(Rejection.class);

    /** Creates a mapper for a router whose configured retentions are in force. */
    public FrameMapper(ServerConfig config, BooleanSupplier storageLow, ClusterTime clock) {
        this(config, config::retention, storageLow, clock);
    }

    /**
     * Creates a mapper. Resolves host names, so do not call it on an event loop.
     *
     * @param storageLow returns true if new messages must be refused for lack of disk space
     */
    public FrameMapper(
            ServerConfig config, Supplier<Retention> retention, BooleanSupplier storageLow, ClusterTime clock) {
        this.reserved =
                name -> Issuer.reserving(config.access().issuers(), name).isPresent();
        this.chat = new ChatMapper(config, retention, storageLow, clock);
        this.rooms = RoomRights.of(config.access().issuers());
        this.imports = new ImportMapper(config.limits(), storageLow, clock::millis);
        this.requestMapper = new RequestMapper(config.limits(), chat, reserved, storageLow, clock);
        for (Rejection rejection : Rejection.values()) {
            errors.put(rejection, ErrorMapper.error(rejection, config.limits()));
        }
        this.admission = switch (config.registration()) {
            case OPEN -> Admission.ADMISSION_OPEN;
            case AUTO, INVITE -> Admission.ADMISSION_INVITED;
            case CLOSED -> Admission.ADMISSION_NOBODY;
        };
        this.proxiedAdmission = config.access().registration() == ServerConfig.Registration.AUTO
                ? Admission.ADMISSION_INVITED
                : admission;
    }

    public ChatMapper chat() {
        return chat;
    }

    public RoomRights rooms() {
        return rooms;
    }

    public ImportMapper imports() {
        return imports;
    }

    /** Returns the error for a rejection, with the configured limit that caused it. */
    public Error error(Rejection rejection) {
        return rejection == Rejection.BAD_RETENTION
                ? chat.badRetention()
                : Objects.requireNonNull(errors.get(rejection));
    }

    public Command registerPeer(String name, Attach attach, boolean proxied) {
        return Command.newBuilder()
                .setRegisterPeer(
                        registration(name, attach.getInviteCodeBytes(), proxied).setPublicKey(attach.getPublicKey()))
                .build();
    }

    /** Builds the part of a registration that keys and tokens share. */
    public RegisterPeer.Builder registration(String name, ByteString inviteCode, boolean proxied) {
        return RegisterPeer.newBuilder()
                .setName(name)
                .setAdmission(proxied ? proxiedAdmission : admission)
                .setReserved(reserved.test(name))
                .setInvite(inviteCode.isEmpty() ? ByteString.EMPTY : Signatures.sha256(inviteCode));
    }

    public Command openSession(Principal caller, Attach attach) {
        OpenSession.Builder open = OpenSession.newBuilder()
                .setPeer(caller.peer())
                .setToken(caller.tokenHash())
                .setPublicKey(caller.isKey() ? attach.getPublicKey() : ByteString.EMPTY)
                .setResumeIncarnation(attach.getResumeIncarnation());
        jwt(caller).ifPresent(open::setJwt);
        return Command.newBuilder().setOpenSession(open).build();
    }

    public Command closeSession(String peer, long incarnation) {
        return Command.newBuilder()
                .setCloseSession(CloseSession.newBuilder().setPeer(peer).setIncarnation(incarnation))
                .build();
    }

    /** Builds a confirmation. If {@code receiptsOnly} is set, the session received no messages and so confirms none. */
    public Command advanceCursor(Principal principal, long inboxSequence, boolean receiptsOnly) {
        return Command.newBuilder()
                .setAdvanceCursor(AdvanceCursor.newBuilder()
                        .setPeer(principal.peer())
                        .setCaller(caller(principal))
                        .setInboxSequence(inboxSequence)
                        .setReceiptsOnly(receiptsOnly))
                .build();
    }

    /**
     * Maps a frame to commands in sequence order. A large frame yields several commands.
     *
     * @param overdrawn the rejection for the frame's sends, if the peer exceeded its rate limit
     */
    public List<Command> requests(Principal session, Requests frame, Optional<Rejection> overdrawn) {
        CommandWriter writer = writer(session, frame);
        for (var request : frame.getRequestsList()) {
            if (session.has(Permissions.scopeOf(request)) || rooms.decide(session, request)) {
                requestMapper.write(session, request, writer, overdrawn);
            } else {
                requestMapper.refuse(request, writer, Rejection.NOT_PERMITTED);
            }
        }
        return writer.finish();
    }

    /**
     * Refuses a request that the cluster format cannot carry yet. The log gets a retryable rejection that every version knows, so all
     * replicas consume the sequence in the same way.
     *
     * @param single a frame with one request
     */
    public Command tooNew(Principal session, Requests single) {
        CommandWriter writer = writer(session, single);
        requestMapper.refuse(single.getRequests(0), writer, Rejection.RATE_LIMITED);
        return writer.finish().get(0);
    }

    /** Returns the outcome of {@link #tooNew}, with {@code error} in place of the logged rejection. */
    public RouterFrame tooNewOutcome(List<RequestRun> runs, Error error) {
        RouterFrame.Builder frame = outcomes(runs).toBuilder();
        for (OutcomeRun.Builder run : frame.getOutcomesBuilder().getRunsBuilderList()) {
            if (run.getRefused().getCode() == ErrorCode.RATE_LIMITED) {
                run.setRefused(error);
            }
        }
        return frame.build();
    }

    private static CommandWriter writer(Principal session, Requests frame) {
        SessionRequests.Builder header = SessionRequests.newBuilder()
                .setPeer(session.peer())
                .setIncarnation(session.incarnation())
                .setToken(session.tokenHash())
                .setFirstSequence(frame.getFirstSequence())
                .setLowestUnsettled(frame.getLowestUnsettled());
        jwt(session).ifPresent(header::setJwt);
        return new CommandWriter(header.build());
    }

    /** Returns the command for a request without a session. A send has at most one body. */
    public Command peerRequest(Principal caller, SubmitRequest submit) {
        var request = submit.getRequest();
        CommandWriter writer = new CommandWriter(
                SessionRequests.newBuilder().setPeer(caller.peer()).build());
        requestMapper.write(
                caller, MetadataMapper.withTrace(request, submit.getTraceHeadersList()), writer, Optional.empty());
        PeerRequest.Builder command = PeerRequest.newBuilder()
                .setCaller(caller(caller))
                .setRequest(writer.finish().get(0).getSessionRequests().getRequests(0));
        IdempotencyMapper.of(submit.getIdempotencyKey(), request.getSend()).ifPresent(command::setIdempotency);
        return Command.newBuilder().setPeerRequest(command).build();
    }

    /** Returns the command that acknowledges one reply ahead of the cursor. */
    public static Command acknowledgeReply(Principal caller, long inboxSequence) {
        return peerRequest(
                caller,
                Request.newBuilder().setEndDelivery(EndDelivery.newBuilder().setInboxSequence(inboxSequence)));
    }

    public static Command reject(Principal caller, long inboxSequence, Failure failure) {
        return peerRequest(caller, FailureMapper.reject(caller, inboxSequence, failure));
    }

    private static Command peerRequest(Principal caller, Request.Builder request) {
        return Command.newBuilder()
                .setPeerRequest(
                        PeerRequest.newBuilder().setCaller(caller(caller)).setRequest(request))
                .build();
    }

    static Caller caller(Principal principal) {
        Caller.Builder caller = Caller.newBuilder()
                .setPeer(principal.peer())
                .setToken(principal.tokenHash())
                .setIncarnation(principal.incarnation());
        jwt(principal).ifPresent(caller::setJwt);
        return caller.build();
    }

    private static Optional<JwtGrant> jwt(Principal principal) {
        if (!principal.isJwt()) {
            return Optional.empty();
        }
        return Optional.of(JwtGrant.newBuilder()
                .setIssuer(principal.issuer())
                .setSubject(principal.subject())
                .setScopes(principal.scopes())
                .setExpiresAtMs(principal.expiresAtMs())
                .build());
    }

    /** Returns the response to a request without a session. Throws {@link RouterException} if it was rejected. */
    public SubmitResponse response(RequestResult result) {
        OutcomeRun outcome = outcome(new RequestRun(0, 1, result));
        if (outcome.hasRefused()) {
            throw new RouterException(outcome.getRefused());
        }
        if (outcome.hasScheduled()) {
            return SubmitResponse.newBuilder()
                    .setScheduled(outcome.getScheduled())
                    .build();
        }
        return outcome.hasSent()
                ? SubmitResponse.newBuilder().setSent(outcome.getSent()).build()
                : SubmitResponse.newBuilder().setDone(outcome.getDone()).build();
    }

    public RouterFrame outcomes(List<RequestRun> runs) {
        Outcomes.Builder outcomes = Outcomes.newBuilder();
        runs.forEach(run -> outcomes.addRuns(outcome(run)));
        return RouterFrame.newBuilder().setOutcomes(outcomes).build();
    }

    private OutcomeRun outcome(RequestRun run) {
        OutcomeRun.Builder outcome =
                OutcomeRun.newBuilder().setFirstSequence(run.firstSequence()).setCount(run.count());
        switch (run.result()) {
            case RequestResult.Sent sent ->
                outcome.setSent(AcceptedSends.newBuilder()
                        .setConversation(sent.conversation())
                        .setFirstMessageSequence(sent.firstMessageSequence())
                        .setSentAtMs(sent.sentAtMs())
                        .setRecipients(sent.recipients()));
            case RequestResult.Scheduled scheduled -> {
                outcome.getScheduledBuilder()
                        .setConversation(scheduled.conversation())
                        .setSchedule(scheduled.schedule())
                        .setDueAtMs(scheduled.dueAtMs())
                        .setSequence(scheduled.sequence())
                        .setCancelled(scheduled.state() == ScheduleView.State.CANCELLED);
                scheduled.failure().map(ErrorMapper::error).ifPresent(outcome.getScheduledBuilder()::setError);
            }
            case RequestResult.Done done ->
                outcome.setDone(Done.newBuilder().setSubject(done.subject()).setAtMs(done.atMs()));
            case RequestResult.Refused refused ->
                outcome.setRefused(ErrorMapper.retryAfter(error(refused.rejection()), refused.retryAfterMs()));
        }
        return outcome.build();
    }

    public static InboxPump.Subscription subscription(String peer, Subscribe subscribe) {
        InboxPosition last = subscribe.getLastReceived();
        return new InboxPump.Subscription(
                peer,
                unsigned(subscribe.getAfterInboxSequence()),
                subscribe.getReceiptsOnly() ? InboxFilter.RECEIPTS : InboxFilter.ALL,
                subscribe.getResume(),
                subscribe.hasCreditBytes()
                        ? OptionalLong.of(unsigned(subscribe.getCreditBytes()))
                        : OptionalLong.empty(),
                last.getInboxSequence() == 0
                        ? Optional.empty()
                        : Optional.of(new InboxPump.Position(unsigned(last.getInboxSequence()), last.getAtMs())),
                subscribe.getReportGaps(),
                subscribe.getReportNotices(),
                subscribe.hasReportEndedAfter()
                        ? OptionalLong.of(unsigned(subscribe.getReportEndedAfter()))
                        : OptionalLong.empty());
    }

    /** Converts a uint64 to a long. Values of 2^63 and above, which never occur legitimately, saturate. */
    public static long unsigned(long value) {
        return value < 0 ? Long.MAX_VALUE : value;
    }

    public RouterFrame ended(List<InboxRange> ranges, long pushedUpTo) {
        Deliveries.Builder deliveries = Deliveries.newBuilder().setUpToInboxSequence(pushedUpTo);
        ranges.forEach(
                range -> deliveries.addEndedBuilder().setFirst(range.first()).setLast(range.last()));
        return RouterFrame.newBuilder().setDeliveries(deliveries).build();
    }

    /** Maps a page to a frame. For {@code clockMs}, see {@code Deliveries.clock_ms}. */
    public RouterFrame deliveries(InboxPage page, long clockMs) {
        Deliveries.Builder deliveries = Deliveries.newBuilder()
                .setUpToInboxSequence(page.upToSequence())
                .setClockMs(clockMs);
        page.entries().forEach(entry -> deliveries.addDeliveries(delivery(entry)));
        return RouterFrame.newBuilder().setDeliveries(deliveries).build();
    }

    private static Delivery delivery(InboxEntry entry) {
        Delivery.Builder delivery = Delivery.newBuilder().setInboxSequence(entry.inboxSequence());
        switch (entry) {
            case InboxEntry.MessagesEntry messages -> delivery.setMessages(messages(messages.messages()));
            case InboxEntry.ReceiptEntry receipt -> delivery.setReceipt(receipt(receipt.receipt()));
            case InboxEntry.NoticeEntry notice -> delivery.setNotice(notice(notice));
            case InboxEntry.GapEntry gap ->
                delivery.setInboxSequence(gap.lastSequence())
                        .getGapBuilder()
                        .setFirst(gap.inboxSequence())
                        .setLast(gap.lastSequence());
        }
        return delivery.build();
    }

    public static Messages messages(MessagesView view) {
        boolean direct = Conversations.isDirect(view.conversation());
        return MetadataMapper.decode(view.metadata())
                .setConversation(view.conversation())
                .setFirstSequence(view.firstSequence())
                .setSender(view.sender())
                .setGroup(direct ? "" : view.conversation())
                .setSentAtMs(view.sentAtMs())
                .setExpiresAtMs(view.expiresAtMs())
                .setContentType(view.contentType())
                .addAllBodies(view.bodies())
                .addAllOmittedBytes(view.omittedBytes() == 0 ? List.of() : List.of(view.omittedBytes()))
                .setRetracted(view.retracted())
                .setEditedAtMs(view.editedAtMs())
                .setWithheld(view.withheld())
                .setImported(view.imported())
                .setVersion(view.version())
                .setThread(view.labels().thread())
                .addAllMentions(view.labels().mentions())
                .build();
    }

    public static Receipt receipt(ReceiptView view) {
        Receipt.Builder receipt = Receipt.newBuilder()
                .setKind(receiptKind(view.state()))
                .setJob(view.job())
                .setCancelled(view.state() == RecipientState.CANCELLED);
        view.failure().map(FailureMapper::failure).ifPresent(receipt::setFailure);
        return receipt.setPeer(view.peer())
                .setConversation(view.conversation())
                .setFromSequence(view.fromSequence())
                .setUpToSequence(view.upToSequence())
                .setAtMs(view.atMs())
                .build();
    }

    public static Notice notice(InboxEntry.NoticeEntry entry) {
        Notice.Builder notice =
                Notice.newBuilder().setConversation(entry.conversation()).setAtMs(entry.atMs());
        switch (entry.notice()) {
            case StateView.Notice.Retracted retracted ->
                notice.getRetractionBuilder()
                        .setSender(retracted.sender())
                        .setFromSequence(retracted.fromSequence())
                        .setUpToSequence(retracted.upToSequence());
            case StateView.Notice.Released released -> {
                Notice.Release.Builder release = notice.getReleaseBuilder()
                        .setSchedule(released.schedule())
                        .setSequence(released.sequence());
                released.failure().map(ErrorMapper::error).ifPresent(release::setError);
            }
        }
        return notice.build();
    }

    public static ReceiptKind receiptKind(RecipientState state) {
        return switch (state) {
            case DELIVERED -> ReceiptKind.DELIVERED;
            case READ -> ReceiptKind.READ;
            case LEFT -> ReceiptKind.LEFT;
            case EXPIRED, CANCELLED -> ReceiptKind.EXPIRED;
            case FAILED -> ReceiptKind.FAILED;
            case SENT -> throw new IllegalArgumentException("no receipt says SENT");
        };
    }
}
