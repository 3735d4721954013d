package io.peerlink.server.edge.query;

import io.peerlink.protocol.v1.ErrorCode;
import io.peerlink.protocol.v1.GetHistoryRequest;
import io.peerlink.protocol.v1.GetHistoryResponse;
import io.peerlink.protocol.v1.ListChangesRequest;
import io.peerlink.protocol.v1.ListChangesResponse;
import io.peerlink.protocol.v1.Messages;
import io.peerlink.server.edge.auth.Principal;
import io.peerlink.server.edge.protocol.BodyLimits;
import io.peerlink.server.edge.protocol.ErrorMapper;
import io.peerlink.server.edge.protocol.FrameMapper;
import io.peerlink.server.edge.protocol.IdempotencyMapper;
import io.peerlink.server.edge.protocol.RouterException;
import io.peerlink.statemachine.Conversations;
import io.peerlink.statemachine.Rejection;
import io.peerlink.statemachine.StateView;
import io.peerlink.statemachine.StateView.RecipientState;
import io.peerlink.statemachine.TimelineView;
import io.peerlink.statemachine.TimelineView.Filter;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The queries for a conversation's history and its changes, as functions of the applied state. They throw {@link RouterException}. */
public final class TimelineQueries {
    private static final int RADIX = 36;
    private static final String NUMBER = "([0-9a-z]{1,12})";
    private static final Pattern REVISION = Pattern.compile(String.join("-", NUMBER, NUMBER, NUMBER));

    private TimelineQueries() {}

    public static GetHistoryResponse getHistory(Principal principal, StateView view, GetHistoryRequest request) {
        String caller = principal.peer();
        String conversation = request.getByName()
                ? PeerQueries.conversation(caller, view, request.getConversation())
                : PeerQueries.conversation(request.getConversation());
        TimelineView.Selection selection = request.getIdempotencyKey().isEmpty()
                ? byPosition(request)
                : byKey(caller, view, conversation, request);
        TimelineView.Page page = view.timelines()
                .history(caller, conversation, selection)
                .filter(found -> !found.messages().isEmpty()
                        || view.timelines().knows(caller, conversation)
                        || (request.getByName() && canStart(caller, view, conversation)))
                .orElseThrow(TimelineQueries::unknown);
        return GetHistoryResponse.newBuilder()
                .addAllMessages(messages(page))
                .setMore(page.more())
                .setRevision(text(page.revision()))
                .setTrimmedUpTo(page.trimmedUpTo())
                .setNextSequence(page.next())
                .build();
    }

    private static Filter filter(GetHistoryRequest request) {
        long given = Stream.of(
                        request.hasThread(),
                        request.getMentionsMe(),
                        !request.getIdempotencyKey().isEmpty())
                .filter(set -> set)
                .count();
        if (given > 1) {
            throw new RouterException(
                    ErrorCode.BAD_REQUEST,
                    "a thread, mentions and an idempotency key cannot be combined",
                    "pass only one of them");
        }
        if (request.hasThread()) {
            return request.getThread() == 0 ? Filter.WITHOUT_REPLIES : Filter.thread(request.getThread());
        }
        return request.getMentionsMe() ? Filter.MENTIONS : Filter.ALL;
    }

    private static TimelineView.Selection byPosition(GetHistoryRequest request) {
        return new TimelineView.Selection(
                request.hasAfterSequence()
                        ? OptionalLong.of(FrameMapper.unsigned(request.getAfterSequence()))
                        : OptionalLong.empty(),
                request.getBeforeSequence(),
                Pages.size(request.getPageSize()),
                request.getStates(),
                filter(request),
                BodyLimits.of(request.hasMaxBody(), request.getMaxBody()));
    }

    private static TimelineView.Selection byKey(
            String caller, StateView view, String conversation, GetHistoryRequest request) {
        String key = request.getIdempotencyKey();
        if (!IdempotencyMapper.isValid(key) || request.hasAfterSequence() || request.getBeforeSequence() != 0) {
            throw new RouterException(
                    ErrorCode.BAD_REQUEST,
                    "an idempotency key must be at most 255 printable ASCII characters, and cannot be combined with before or after",
                    "pass only the key of the send");
        }
        long sequence = IdempotencyMapper.of(
                        key, Conversations.otherSide(conversation, caller).orElse(conversation))
                .map(mapped -> view.timelines().sentWithKey(caller, mapped).orElse(0))
                .orElse(0L);
        return new TimelineView.Selection(
                OptionalLong.of(Math.max(0, sequence - 1)),
                sequence + 1,
                1,
                request.getStates(),
                filter(request),
                BodyLimits.of(request.hasMaxBody(), request.getMaxBody()));
    }

    public static ListChangesResponse listChanges(Principal principal, StateView view, ListChangesRequest request) {
        String caller = principal.peer();
        String conversation = PeerQueries.conversation(caller, view, request.getConversation());
        if (!view.timelines().knows(caller, conversation) && !canStart(caller, view, conversation)) {
            throw unknown();
        }
        TimelineView.Page page = view.timelines()
                .changes(
                        caller,
                        conversation,
                        parse(request.getSince()),
                        Pages.size(request.getPageSize()),
                        BodyLimits.of(request.hasMaxBody(), request.getMaxBody()))
                .orElseThrow(() -> new RouterException(
                        ErrorCode.REVISION_EXPIRED,
                        "the changes since this revision are not known, after trimming, an erasure, a restore or a change of your membership",
                        "discard the cached messages, and reload the history"));
        return ListChangesResponse.newBuilder()
                .addAllMessages(messages(page))
                .setMore(page.more())
                .setRevision(text(page.revision()))
                .setTrimmedUpTo(page.trimmedUpTo())
                .build();
    }

    public static String text(Optional<TimelineView.Revision> revision) {
        return revision.map(known -> Long.toString(known.epoch(), RADIX) + "-"
                        + Long.toString(known.membership(), RADIX) + "-" + Long.toString(known.number(), RADIX))
                .orElse("");
    }

    private static TimelineView.Revision parse(String text) {
        Matcher parts = REVISION.matcher(text);
        if (!parts.matches()) {
            throw new RouterException(
                    ErrorCode.BAD_ID,
                    "since is missing or is not a revision",
                    "pass the revision of a history page exactly as the router returned it");
        }
        return new TimelineView.Revision(
                Long.parseLong(parts.group(1), RADIX),
                Long.parseLong(parts.group(2), RADIX),
                Long.parseLong(parts.group(3), RADIX));
    }

    /** Returns true if this is a direct conversation to which the caller could send a first message. */
    static boolean canStart(String caller, StateView view, String conversation) {
        return Conversations.otherSide(conversation, caller)
                .filter(other -> view.inboxState(other).isPresent() && !view.isBlocked(other, caller))
                .isPresent();
    }

    private static RouterException unknown() {
        return new RouterException(ErrorMapper.error(Rejection.UNKNOWN_CONVERSATION));
    }

    private static List<Messages> messages(TimelineView.Page page) {
        return page.messages().stream().map(TimelineQueries::message).toList();
    }

    public static Messages message(TimelineView.Message message) {
        Messages.Builder wire = FrameMapper.messages(message.content()).toBuilder()
                .setReplies(message.replies().count())
                .setLastReply(message.replies().lastSequence())
                .setPlaceholder(message.placeholder());
        message.reactions()
                .forEach(reaction -> wire.addReactionsBuilder()
                        .setKey(reaction.key())
                        .setCount(reaction.count())
                        .setMine(reaction.mine()));
        message.states()
                .ifPresent(states -> wire.getStatesBuilder()
                        .setSent(states.getOrDefault(RecipientState.SENT, 0))
                        .setDelivered(states.getOrDefault(RecipientState.DELIVERED, 0))
                        .setRead(states.getOrDefault(RecipientState.READ, 0))
                        .setLeft(states.getOrDefault(RecipientState.LEFT, 0))
                        .setExpired(states.getOrDefault(RecipientState.EXPIRED, 0))
                        .setFailed(states.getOrDefault(RecipientState.FAILED, 0))
                        .setCancelled(states.getOrDefault(RecipientState.CANCELLED, 0)));
        return wire.build();
    }
}
