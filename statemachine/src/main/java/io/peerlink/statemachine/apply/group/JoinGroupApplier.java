package io.peerlink.statemachine.apply.group;

import io.peerlink.log.v1.JoinGroup;
import io.peerlink.state.v1.GroupRecord;
import io.peerlink.state.v1.NameKind;
import io.peerlink.state.v1.Role;
import io.peerlink.statemachine.Formats;
import io.peerlink.statemachine.Outcome.RequestResult;
import io.peerlink.statemachine.Rejection;
import io.peerlink.statemachine.state.EntryState;
import io.peerlink.statemachine.state.GroupVisibility;
import io.peerlink.statemachine.state.Groups;
import io.peerlink.statemachine.state.Pairs;
import org.jspecify.annotations.Nullable;

/** Adds a peer to a group. The new member does not receive messages that were sent before it joined. */
public final class JoinGroupApplier {
    private final EntryState state;

    public JoinGroupApplier(EntryState state) {
        this.state = state;
    }

    public RequestResult apply(String peer, JoinGroup request) {
        String group = request.getGroup();
        if (request.getNeedsInvitation()
                && !state.peers().isInvited(peer, group)
                && state.groups().member(group, peer) == null
                && !isOpenTo(peer, group)) {
            return new RequestResult.Refused(Rejection.INVITATION_NEEDED);
        }
        return switch (state.nameKindFor(peer, group)) {
            case NAME_KIND_UNSPECIFIED, DELETED_GROUP -> new RequestResult.Refused(Rejection.UNKNOWN_NAME);
            case PEER -> new RequestResult.Refused(Rejection.NOT_A_GROUP);
            case GROUP, QUEUE -> {
                boolean invited = state.peers().isInvited(peer, group);
                Rejection refusal = state.groups().member(group, peer) != null
                                || state.userRules().isolation().permitsJoin(group, peer)
                        ? refusal(peer, request, invited)
                        : Rejection.UNKNOWN_NAME;
                if (refusal != null) {
                    yield new RequestResult.Refused(refusal);
                }
                if (invited) {
                    state.peers().uninvite(peer, group);
                    state.groups().countInvited(group, peer, -1);
                }
                long last = state.messages().of(group).lastSequence();
                // A former reader rejoins as a reader, unless an admin has invited it back.
                boolean reads = state.groups().removeFormerReader(group, peer) && !invited;
                state.groups()
                        .join(
                                group,
                                peer,
                                last,
                                reads ? Role.ROLE_READER : state.groups().roleOfJoiner(group));
                yield new RequestResult.Done(group, state.clockMs());
            }
            case UNRECOGNIZED -> throw new IllegalStateException("name " + group + " of unknown kind");
        };
    }

    private boolean isOpenTo(String peer, String group) {
        return state.entry().reached(Formats.VERSION_0_7)
                && state.nameKind(group) == NameKind.GROUP
                && state.userRules().mayJoinUninvited(peer, Groups.findOrEmpty(state.transaction(), group));
    }

    /**
     * Adds a peer on an admin's authority, which counts as an invitation. Returns null, or why the peer was not added.
     *
     * @param named null if the request names no role, in which case a former reader stays a reader
     */
    public @Nullable Rejection add(String peer, JoinGroup request, @Nullable Role named) {
        String group = request.getGroup();
        Rejection refusal = refusal(peer, request, true);
        if (refusal != null) {
            return refusal;
        }
        if (state.peers().isInvited(peer, group)) {
            state.peers().uninvite(peer, group);
            state.groups().countInvited(group, peer, -1);
        }
        boolean reads =
                state.groups().removeFormerReader(group, peer) && state.entry().reached(Formats.VERSION_0_6);
        Role role = named != null
                ? named
                : reads ? Role.ROLE_READER : state.groups().roleOfJoiner(group);
        state.groups().join(group, peer, state.messages().of(group).lastSequence(), role);
        return null;
    }

    private @Nullable Rejection refusal(String peer, JoinGroup request, boolean invited) {
        String group = request.getGroup();
        if (state.groups().member(group, peer) != null) {
            return Rejection.ALREADY_A_MEMBER;
        }
        if (state.groups().isBanned(group, peer)) {
            return Rejection.BANNED;
        }
        GroupRecord record = Groups.findOrEmpty(state.transaction(), group);
        if (record.getPrivate() && !invited) {
            return Rejection.NOT_INVITED;
        }
        if (!invited && state.entry().reached(Formats.VERSION_0_9)) {
            if (GroupVisibility.isOutsider(state.transaction(), record, peer)) {
                return Rejection.OUTSIDER_NOT_INVITED;
            }
            // A member can take the queue's jobs.
            if (state.nameKind(group) == NameKind.QUEUE && state.userRules().isUser(peer)) {
                return Rejection.USER_NOT_INVITED;
            }
        }
        if (Pairs.excludes(record, peer)) {
            return Rejection.PAIR_FULL;
        }
        if (state.groups()
                .hasReachedMemberLimit(
                        group, record.getChannel() ? request.getChannelMembersMax() : request.getMembersMax())) {
            return record.getChannel() ? Rejection.CHANNEL_FULL : Rejection.GROUP_FULL;
        }
        return membershipRefusal(peer, request, !record.getManagedBy().isEmpty() && !record.getChannel());
    }

    /** @param listed whether the group counts towards the peer's managed groups */
    @Nullable Rejection membershipRefusal(String peer, JoinGroup request, boolean listed) {
        if (listed) {
            return state.groups().managed().hasReachedLimit(peer, request.getManagedMembershipsMax())
                    ? Rejection.TOO_MANY_MANAGED_GROUPS
                    : null;
        }
        return state.groups().hasReachedMembershipLimit(peer, request.getMembershipsMax())
                ? Rejection.TOO_MANY_GROUPS
                : null;
    }
}
