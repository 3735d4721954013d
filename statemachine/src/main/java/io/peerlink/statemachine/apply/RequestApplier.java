package io.peerlink.statemachine.apply;

import com.google.protobuf.ByteString;
import io.peerlink.log.v1.Request;
import io.peerlink.log.v1.SendMessage;
import io.peerlink.statemachine.Formats;
import io.peerlink.statemachine.Outcome.RequestResult;
import io.peerlink.statemachine.Rejection;
import io.peerlink.statemachine.apply.group.ChangeGroupApplier;
import io.peerlink.statemachine.apply.group.CreateGroupApplier;
import io.peerlink.statemachine.apply.group.JoinGroupApplier;
import io.peerlink.statemachine.apply.group.LeaveGroupApplier;
import io.peerlink.statemachine.apply.message.EndDeliveryApplier;
import io.peerlink.statemachine.apply.message.ExpireDeliveriesApplier;
import io.peerlink.statemachine.apply.message.MarkReadApplier;
import io.peerlink.statemachine.apply.message.ScheduleApplier;
import io.peerlink.statemachine.apply.message.SendMessageApplier;
import io.peerlink.statemachine.apply.peer.ProfileApplier;
import io.peerlink.statemachine.apply.peer.PublishKeysApplier;
import io.peerlink.statemachine.apply.peer.SetBlockedApplier;
import io.peerlink.statemachine.state.EntryState;
import io.peerlink.statemachine.state.UserRules;
import java.util.List;
import java.util.function.Supplier;

/** Executes one request of a peer, with or without a session, by passing it to the applier for its kind. */
final class RequestApplier {
    private final SendMessageApplier sendMessage;
    private final ScheduleApplier schedules;
    private final CreateGroupApplier createGroup;
    private final JoinGroupApplier joinGroup;
    private final LeaveGroupApplier leaveGroup;
    private final MarkReadApplier markRead;
    private final PublishKeysApplier publishKeys;
    private final ChangeGroupApplier changeGroup;
    private final SetBlockedApplier setBlocked;
    private final ExpireDeliveriesApplier expireDeliveries;
    private final EntryState state;
    private ByteString token = ByteString.EMPTY;

    RequestApplier(EntryState state) {
        sendMessage = new SendMessageApplier(state);
        schedules = new ScheduleApplier(state, sendMessage);
        createGroup = new CreateGroupApplier(state);
        joinGroup = new JoinGroupApplier(state);
        leaveGroup = new LeaveGroupApplier(state);
        markRead = new MarkReadApplier(state);
        publishKeys = new PublishKeysApplier(state);
        changeGroup = new ChangeGroupApplier(state, leaveGroup);
        setBlocked = new SetBlockedApplier(state);
        expireDeliveries = new ExpireDeliveriesApplier(state);
        this.state = state;
    }

    /** Returns the applier of schedules, which shares this entry's fan-out limit with the sends. */
    ScheduleApplier schedules() {
        return schedules;
    }

    /** Returns the applier of group changes, which holds this entry's limit on deletions. */
    ChangeGroupApplier groupChanges() {
        return changeGroup;
    }

    private boolean isScheduled(Request request) {
        return request.getSendMessage().hasSchedule() && state.entry().supports(Formats.APPLICATIONS);
    }

    /** @param callerToken the hash of the caller's API token; empty for another credential */
    void beginCommand(ByteString callerToken) {
        token = callerToken;
        markRead.begin();
    }

    /** Returns the number of the request's sequences, starting at index {@code from}, that share one result. */
    int countWithSameResult(String peer, Request request, int from) {
        if (isScheduled(request)) {
            return 1;
        }
        if (!request.hasSendMessage()) {
            return Math.max(1, request.getChecksumsCount()) - from;
        }
        int allowance = state.userRules().allowance(peer);
        List<ByteString> bodies =
                bodies(request.getSendMessage(), from, allowance == 0 ? Integer.MAX_VALUE : allowance);
        return allowance == 0 ? bodies.size() : sendMessage.countWithSameResult(peer, request.getSendMessage(), bodies);
    }

    /** Executes the request. For a send, it sends at most {@code count} messages, starting at index {@code from}. */
    RequestResult apply(String peer, Request request, int from, int count) {
        return switch (request.getKindCase()) {
            case SEND_MESSAGE -> send(peer, request, from, count);
            case CREATE_GROUP -> createGroup.createGroup(peer, request.getCreateGroup());
            case JOIN_GROUP -> joinGroup.apply(peer, request.getJoinGroup());
            case LEAVE_GROUP -> leaveGroup.apply(peer, request.getLeaveGroup());
            case MARK_READ -> markRead.apply(peer, request.getMarkRead());
            case PUBLISH_KEYS -> publishKeys.apply(peer, request.getPublishKeys());
            case CHANGE_GROUP -> changeGroup.apply(peer, request.getChangeGroup());
            case SET_BLOCKED -> setBlocked.apply(peer, request.getSetBlocked());
            case EXPIRE_DELIVERIES -> expireDeliveries.apply(peer, request.getExpireDeliveries());
            case CREATE_QUEUE -> sinceQueues(() -> createGroup.createQueue(peer, request.getCreateQueue()));
            case END_DELIVERY -> sinceQueues(() -> new EndDeliveryApplier(state).apply(peer, request.getEndDelivery()));
            case SET_PROFILE ->
                state.userRules().of(peer).getFixedProfiles()
                        ? new RequestResult.Refused(Rejection.PROFILE_FIXED)
                        : sinceQueues(() -> new ProfileApplier(state).setProfile(peer, request.getSetProfile()));
            case HIDE_PRESENCE ->
                sinceQueues(() -> new ProfileApplier(state).hidePresence(peer, request.getHidePresence()));
            // An unknown rejection number from a later version is still a rejection. The exact reason does not affect
            // the state.
            case REFUSED ->
                new RequestResult.Refused(
                        Rejection.of(request.getRefused().getRejection()).orElse(Rejection.BAD_REQUEST));
            case KIND_NOT_SET -> new RequestResult.Refused(Rejection.BAD_REQUEST);
        };
    }

    private RequestResult send(String peer, Request request, int from, int count) {
        UserRules.Wait wait = state.userRules().waitToStore(peer);
        if (wait != null) {
            return new RequestResult.Refused(wait.rejection(), wait.ms());
        }
        SendMessage send = request.getSendMessage();
        List<ByteString> bodies = bodies(send, from, isScheduled(request) ? 1 : count);
        RequestResult result = isScheduled(request)
                ? schedules.add(peer, token, send, bodies.get(0))
                : sendMessage.apply(peer, send, bodies);
        if (!(result instanceof RequestResult.Refused)) {
            state.userRules()
                    .charge(
                            peer,
                            bodies.size(),
                            SendMessageApplier.bytes(bodies)
                                    + send.getMetadata().size());
        }
        return result;
    }

    /** Executes a request that needs log format 13. Before that format it is rejected as unknown, as an older router would do. */
    private RequestResult sinceQueues(Supplier<RequestResult> request) {
        return state.entry().reached(Formats.QUEUES_AND_CHAT)
                ? request.get()
                : new RequestResult.Refused(Rejection.BAD_REQUEST);
    }

    private static List<ByteString> bodies(SendMessage send, int from, int count) {
        List<ByteString> bodies = send.getBodiesCount() == 0 ? List.of(ByteString.EMPTY) : send.getBodiesList();
        int taken = Math.min(count, bodies.size() - from);
        return taken == bodies.size() ? bodies : bodies.subList(from, from + taken);
    }
}
