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
import io.peerlink.statemachine.state.Guests;
import io.peerlink.statemachine.state.UserRules;
import org.jspecify.annotations.Nullable;

/** Creates a group or a queue under an unused name. The creator becomes its owner and first member, except in a managed group. */
public final class CreateGroupApplier {
    private final EntryState state;

    public CreateGroupApplier(EntryState state) {
        this.state = state;
    }

    public RequestResult createGroup(String peer, CreateGroup request) {
        if (request.hasAsRoom() && state.entry().reached(Formats.VERSION_0_8)) {
            return createRoom(peer, request);
        }
        RequestResult result = apply(peer, request, NameKind.GROUP);
        if (result instanceof RequestResult.Done && state.entry().supports(Formats.APPLICATIONS)) {
            applySettings(request);
        }
        return result;
    }

    /** Creates a managed group of the user's issuer, with the user as its owner. It costs one send of the user's allowance. */
    private RequestResult createRoom(String user, CreateGroup request) {
        UserRules rules = state.userRules();
        Rejection refusal = roomRefusal(user, request);
        if (refusal != null) {
            return new RequestResult.Refused(refusal);
        }
        UserRules.Wait wait = rules.waitToCreate(user);
        wait = wait == null ? rules.waitToWrite(user) : wait;
        if (wait != null) {
            return new RequestResult.Refused(wait.rejection(), wait.ms());
        }
        String group = request.getGroup();
        state.groups().createManaged(group, rules.of(user).getIssuer(), user);
        applySettings(request);
        state.groups()
                .update(
                        group,
                        ChangeGroup.Update.newBuilder()
                                .setPrivate(request.getPrivate())
                                .build(),
                        0);
        state.groups().giveToCreator(group, user);
        rules.charge(user, 1, 0);
        rules.chargeRoom(user);
        return new RequestResult.Done(group, state.clockMs());
    }

    private @Nullable Rejection roomRefusal(String user, CreateGroup request) {
        if (!state.userRules().managesRooms(user)) {
            return Rejection.NOT_PERMITTED;
        }
        if (Guests.isGuest(state.transaction(), user)) {
            return Rejection.GUEST_CANNOT_CREATE;
        }
        // A short retention would delete the history.
        if (request.getRetentionMs() != 0) {
            return Rejection.BEYOND_ROOM_RIGHTS;
        }
        if (state.nameKind(request.getGroup()) != NameKind.NAME_KIND_UNSPECIFIED) {
            return state.nameKindFor(user, request.getGroup()) == NameKind.GROUP
                    ? Rejection.GROUP_EXISTS
                    : Rejection.NAME_TAKEN;
        }
        Rejection refusal = nameRefusal(request);
        return refusal != null
                ? refusal
                : new JoinGroupApplier(state).membershipRefusal(user, request.getAsRoom(), !request.getChannel());
    }

    /**
     * Creates a private group without members. Returns null, or why the name is not available.
     *
     * @param creator empty for an operator
     */
    public @Nullable Rejection createManaged(String issuer, String creator, CreateGroup request) {
        Rejection refusal = state.nameKind(request.getGroup()) == NameKind.NAME_KIND_UNSPECIFIED
                ? nameRefusal(request)
                : Rejection.NAME_TAKEN;
        if (refusal == null) {
            state.groups().createManaged(request.getGroup(), issuer, creator);
            applySettings(request);
        }
        return refusal;
    }

    private void applySettings(CreateGroup request) {
        boolean hasKind =
                (request.getChannel() || request.getPair()) && state.entry().reached(Formats.VERSION_0_7);
        if (hasKind) {
            state.groups().setKind(request.getGroup(), request.getChannel(), request.getPair());
        }
        state.groups()
                .update(
                        request.getGroup(),
                        ChangeGroup.Update.newBuilder()
                                .setSharedHistory(request.getSharedHistory() || (hasKind && request.getChannel()))
                                .setAnnouncements(request.getAnnouncements())
                                .setTitle(request.getTitle())
                                .setTopic(request.getTopic())
                                .setRetentionMs(request.getRetentionMs())
                                .build(),
                        0);
    }

    private @Nullable Rejection nameRefusal(CreateGroup request) {
        if (!Names.isStorable(request.getGroup())) {
            return Rejection.BAD_NAME;
        }
        return request.getReserved() && state.entry().supports(Formats.APPLICATIONS) ? Rejection.NAME_RESERVED : null;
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
        if (Guests.isGuest(state.transaction(), peer)) {
            return new RequestResult.Refused(Rejection.GUEST_CANNOT_CREATE);
        }
        String group = request.getGroup();
        return switch (state.nameKind(group)) {
            case PEER, DELETED_GROUP -> new RequestResult.Refused(Rejection.NAME_TAKEN);
            case GROUP, QUEUE ->
                new RequestResult.Refused(
                        state.nameKindFor(peer, group) == kind ? Rejection.GROUP_EXISTS : Rejection.NAME_TAKEN);
            case NAME_KIND_UNSPECIFIED -> {
                Rejection refusal = nameRefusal(request);
                if (refusal != null) {
                    yield new RequestResult.Refused(refusal);
                }
                if (state.groups().hasReachedMembershipLimit(peer, request.getMembershipsMax())) {
                    yield new RequestResult.Refused(Rejection.TOO_MANY_GROUPS);
                }
                UserRules.Wait wait = state.userRules().waitToCreate(peer);
                if (wait != null) {
                    yield new RequestResult.Refused(wait.rejection(), wait.ms());
                }

                state.groups().create(kind, group, peer, Role.ROLE_OWNER, request.getPrivate());
                state.userRules().chargeRoom(peer);
                yield new RequestResult.Done(group, state.clockMs());
            }
            case UNRECOGNIZED -> throw new IllegalStateException("name " + group + " of unknown kind");
        };
    }
}
