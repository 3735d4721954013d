package io.peerlink.statemachine.apply.group;

import io.peerlink.log.v1.ChangeGroup;
import io.peerlink.log.v1.CreateGroup;
import io.peerlink.log.v1.CreateQueue;
import io.peerlink.state.v1.NameKind;
import io.peerlink.state.v1.Role;
import io.peerlink.statemachine.Formats;
import io.peerlink.statemachine.Outcome.RequestResult;
import io.peerlink.statemachine.Rejection;
import io.peerlink.statemachine.apply.queue.QueueApplier;
import io.peerlink.statemachine.apply.shared.Names;
import io.peerlink.statemachine.state.EntryState;

/** Creates a group or a queue under an unused name. The creator becomes its owner and first member. */
public final class CreateGroupApplier {
    private final EntryState state;

    public CreateGroupApplier(EntryState state) {
        this.state = state;
    }

    public RequestResult createGroup(String peer, CreateGroup request) {
        RequestResult result = apply(peer, request, NameKind.GROUP);
        if (result instanceof RequestResult.Done && state.entry().supports(Formats.APPLICATIONS)) {
            state.groups()
                    .update(
                            request.getGroup(),
                            ChangeGroup.Update.newBuilder()
                                    .setSharedHistory(request.getSharedHistory())
                                    .setAnnouncements(request.getAnnouncements())
                                    .setTitle(request.getTitle())
                                    .setRetentionMs(request.getRetentionMs())
                                    .build(),
                            0);
        }
        return result;
    }

    public RequestResult createQueue(String peer, CreateQueue request) {
        RequestResult result = apply(peer, request.getGroup(), NameKind.QUEUE);
        if (result instanceof RequestResult.Done) {
            new QueueApplier(state).create(request);
            new QueueApplier(state)
                    .setRetention(
                            request.getGroup().getGroup(), request.getGroup().getRetentionMs());
        }
        return result;
    }

    private RequestResult apply(String peer, CreateGroup request, NameKind kind) {
        String group = request.getGroup();
        return switch (state.nameKind(group)) {
            case PEER, DELETED_GROUP -> new RequestResult.Refused(Rejection.NAME_TAKEN);
            case GROUP, QUEUE ->
                new RequestResult.Refused(
                        state.nameKind(group) == kind ? Rejection.GROUP_EXISTS : Rejection.NAME_TAKEN);
            case NAME_KIND_UNSPECIFIED -> {
                if (!Names.isStorable(group)) {
                    yield new RequestResult.Refused(Rejection.BAD_NAME);
                }
                if (request.getReserved() && state.entry().supports(Formats.APPLICATIONS)) {
                    yield new RequestResult.Refused(Rejection.NAME_RESERVED);
                }
                if (state.groups().hasReachedMembershipLimit(peer, request.getMembershipsMax())) {
                    yield new RequestResult.Refused(Rejection.TOO_MANY_GROUPS);
                }

                state.groups().create(kind, group, peer, Role.ROLE_OWNER, request.getPrivate());
                yield new RequestResult.Done(group, state.clockMs());
            }
            case UNRECOGNIZED -> throw new IllegalStateException("name " + group + " of unknown kind");
        };
    }
}
