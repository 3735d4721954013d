package io.peerlink.statemachine.apply.application;

import io.peerlink.log.v1.BackEndCommand;
import io.peerlink.log.v1.CreateGroup;
import io.peerlink.log.v1.GrantBackEnd;
import io.peerlink.state.v1.GroupRecord;
import io.peerlink.state.v1.MemberRecord;
import io.peerlink.state.v1.NameKind;
import io.peerlink.state.v1.PeerRecord;
import io.peerlink.state.v1.Role;
import io.peerlink.statemachine.Formats;
import io.peerlink.statemachine.Outcome;
import io.peerlink.statemachine.Rejection;
import io.peerlink.statemachine.apply.group.CreateGroupApplier;
import io.peerlink.statemachine.apply.group.JoinGroupApplier;
import io.peerlink.statemachine.apply.shared.Callers;
import io.peerlink.statemachine.state.EntryState;
import io.peerlink.statemachine.state.GroupVisibility;
import io.peerlink.statemachine.state.Groups;
import io.peerlink.statemachine.state.ImportMarkRows;
import io.peerlink.statemachine.state.NameSecrets;
import io.peerlink.statemachine.state.Pairs;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Applies an operator's grant of a back end, and the back end's operations on its issuer's users and groups. */
public final class BackEndApplier {
    /** The share of the entry's scan budget that adding one member takes. */
    private static final int COST_PER_MEMBER = 25;

    private static final int COST_PER_MARK = 5;

    private final EntryState state;

    public BackEndApplier(EntryState state) {
        this.state = state;
    }

    public Outcome grant(GrantBackEnd command) {
        if (state.peers().findActive(command.getPeer()) == null) {
            return new Outcome.Refused(Rejection.UNKNOWN_NAME);
        }
        state.peers().grantBackEnd(command.getPeer(), command.getIssuer());
        if (state.entry().reached(Formats.VERSION_0_5)) {
            state.peers().reachChanged();
        }
        return new Outcome.Done();
    }

    public Outcome apply(BackEndCommand command) {
        if (!state.entry().reached(Formats.of(command))) {
            return new Outcome.Refused(Rejection.BAD_REQUEST);
        }
        String backEnd = command.getCaller().getPeer();
        PeerRecord caller = state.peers().find(backEnd);
        String issuer = caller != null && command.hasAddMembers() ? caller.getBackEndOf() : command.getIssuer();
        Rejection refusal = command.getByOperator() ? null : Callers.backEndRefusal(state, command.getCaller(), issuer);
        if (refusal != null) {
            return new Outcome.Refused(refusal);
        }
        return switch (command.getKindCase()) {
            case PUT_USER ->
                command.getPutUser().getSuspended()
                                && command.getPutUser()
                                        .getRegistration()
                                        .getName()
                                        .equals(backEnd)
                        ? new Outcome.Refused(Rejection.NOT_YOURSELF)
                        : new UserApplier(state).put(issuer, command.getPutUser());
            case ERASE_USER -> new UserApplier(state).erase(issuer, command.getEraseUser());
            case ADD_MEMBERS -> addMembers(backEnd, issuer, command.getAddMembers());
            case PUT_GROUP -> putGroup(backEnd, issuer, command.getPutGroup());
            case IMPORT_MESSAGES -> new ImportApplier(state).apply(backEnd, issuer, command.getImportMessages());
            case PUT_IMPORT_MARKS -> putImportMarks(issuer, command.getPutImportMarks());
            case IMPORT_BLOCKS -> new UserApplier(state).block(issuer, command.getImportBlocks());
            case IMPORT_RESTRICTIONS -> new ImportApplier(state).restrict(issuer, command.getImportRestrictions());
            case IMPORT_NAME_SECRETS ->
                NameSecrets.add(
                                state.transaction(),
                                issuer,
                                command.getImportNameSecrets().getSecretsList())
                        ? new Outcome.Done()
                        : new Outcome.Refused(Rejection.TOO_MANY_NAME_SECRETS);
            case KIND_NOT_SET -> new Outcome.Refused(Rejection.BAD_REQUEST);
        };
    }

    private Outcome putImportMarks(String issuer, BackEndCommand.PutImportMarks command) {
        if (state.scanBudgetLeft() == 0) {
            return new Outcome.Refused(Rejection.RATE_LIMITED);
        }
        state.chargeScan((long) COST_PER_MARK * command.getMarksCount());
        command.getMarksList()
                .forEach(mark -> ImportMarkRows.put(state.transaction(), issuer, command.getFile(), mark));
        return new Outcome.Done();
    }

    /** A repeat leaves the settings, so that it cannot undo a later change. */
    private Outcome putGroup(String backEnd, String issuer, BackEndCommand.PutGroup command) {
        String group = command.getGroup().getGroup();
        if (state.scanBudgetLeft() == 0) {
            return new Outcome.Refused(Rejection.RATE_LIMITED);
        }
        // A user that guessed the name must not become the owner of a room that the back end fills.
        boolean exists = state.nameKind(group) == NameKind.GROUP
                && manages(issuer, group)
                && !Groups.findOrEmpty(state.transaction(), group).getCreatedByUser();
        Rejection refusal = placeRefusal(issuer, exists ? group : null, command.getPairUsersList());
        if (refusal == null) {
            refusal = exists
                    ? kindRefusal(command.getGroup())
                    : new CreateGroupApplier(state).createManaged(issuer, backEnd, command.getGroup());
        }
        if (refusal != null) {
            return new Outcome.Refused(refusal);
        }
        if (command.getPairUsersCount() > 0) {
            state.groups().givePlaces(group, command.getPairUsersList());
        }
        return new Outcome.GroupPut(!exists, add(backEnd, issuer, command.getMembers(), null));
    }

    /** @param group null for a new group */
    private @Nullable Rejection placeRefusal(String issuer, @Nullable String group, List<String> users) {
        if (!users.stream()
                .allMatch(user -> UserApplier.isUser(issuer, state.peers().find(user)))) {
            return Rejection.UNKNOWN_NAME;
        }
        GroupRecord record =
                group == null ? GroupRecord.getDefaultInstance() : Groups.findOrEmpty(state.transaction(), group);
        return Pairs.hasPlaces(record, users) ? null : Rejection.PAIR_FULL;
    }

    /** The caller relies on the kind, which no later request can change. */
    private @Nullable Rejection kindRefusal(CreateGroup wanted) {
        GroupRecord group = Groups.findOrEmpty(state.transaction(), wanted.getGroup());
        boolean differs = (wanted.getChannel() && !group.getChannel()) || (wanted.getPair() && !group.getPair());
        return differs && state.entry().reached(Formats.VERSION_0_7) ? Rejection.OTHER_KIND_OF_GROUP : null;
    }

    private boolean manages(String issuer, String group) {
        return Groups.findOrEmpty(state.transaction(), group).getManagedBy().equals(issuer);
    }

    private Outcome addMembers(String backEnd, String issuer, BackEndCommand.AddMembers command) {
        String group = command.getJoin().getGroup();
        NameKind kind = state.nameKindFor(backEnd, group);
        if (kind != NameKind.GROUP) {
            boolean used = kind == NameKind.PEER || kind == NameKind.QUEUE;
            return new Outcome.Refused(used ? Rejection.NOT_A_GROUP : Rejection.UNKNOWN_NAME);
        }
        Role role = command.hasRole()
                ? Role.forNumber(command.getRole())
                : state.groups().roleOfJoiner(group);
        if (role == null) {
            return new Outcome.Refused(Rejection.BAD_REQUEST);
        }
        Rejection refusal = refusal(state.groups().rights(group, backEnd), role);
        return refusal != null
                ? new Outcome.Refused(refusal)
                : add(backEnd, issuer, command, command.hasRole() ? role : null);
    }

    private Outcome.MembersAdded add(
            String backEnd, String issuer, BackEndCommand.AddMembers command, @Nullable Role role) {
        String group = command.getJoin().getGroup();
        state.chargeScan((long) COST_PER_MEMBER * command.getPeersCount());
        state.groups().beforeManyJoins(group);
        JoinGroupApplier joins = new JoinGroupApplier(state);
        SortedMap<String, Rejection> skipped = new TreeMap<>();
        // A later message was sent to the members of its time, and an import must not show it to others.
        boolean showsImported = command.hasVisibleAfter()
                && command.getVisibleAfter() >= 0
                && manages(issuer, group)
                && state.messages().of(group).endsImported();
        int added = 0;
        for (String peer : command.getPeersList()) {
            Rejection result = mayAdd(backEnd, issuer, group, peer)
                    ? joins.add(peer, command.getJoin(), role)
                    : Rejection.UNKNOWN_NAME;
            if (result == null) {
                added++;
                if (showsImported) {
                    state.groups().showImported(group, peer, command.getVisibleAfter());
                }
            } else if (result != Rejection.ALREADY_A_MEMBER) {
                skipped.put(peer, result);
            }
        }
        return new Outcome.MembersAdded(added, skipped);
    }

    /** As with an invitation, a user that blocks the back end appears not to exist. A managed group is the issuer's, so no block applies. */
    private boolean mayAdd(String backEnd, String issuer, String group, String peer) {
        return UserApplier.isUser(issuer, state.peers().findActive(peer))
                && (manages(issuer, group)
                        || (!state.peers().isBlocked(peer, backEnd)
                                && state.userRules().isolation().permitsInvitation(group, backEnd, peer)));
    }

    private @Nullable Rejection refusal(@Nullable MemberRecord actor, Role role) {
        if (actor == null) {
            return Rejection.NOT_A_MEMBER;
        }
        boolean needsOwner = role == Role.ROLE_ADMIN || role == Role.ROLE_OWNER;
        if (needsOwner ? actor.getRole() != Role.ROLE_OWNER : !GroupVisibility.isAdmin(actor)) {
            return Rejection.ROLE_TOO_LOW;
        }
        return state.scanBudgetLeft() == 0 ? Rejection.RATE_LIMITED : null;
    }
}
