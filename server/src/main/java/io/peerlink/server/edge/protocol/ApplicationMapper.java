package io.peerlink.server.edge.protocol;

import com.google.protobuf.ByteString;
import io.peerlink.log.v1.Admission;
import io.peerlink.log.v1.BackEndCommand;
import io.peerlink.log.v1.ChangeGroup;
import io.peerlink.log.v1.Command;
import io.peerlink.log.v1.GrantBackEnd;
import io.peerlink.log.v1.OperatorCommand;
import io.peerlink.log.v1.PeerRequest;
import io.peerlink.log.v1.Request;
import io.peerlink.protocol.v1.AddMembersRequest;
import io.peerlink.protocol.v1.ErrorCode;
import io.peerlink.protocol.v1.ImportRestrictionsRequest;
import io.peerlink.protocol.v1.PutGroupRequest;
import io.peerlink.protocol.v1.PutUserRequest;
import io.peerlink.protocol.v1.UpdateGroupRequest;
import io.peerlink.server.config.Issuer;
import io.peerlink.server.config.ServerConfig;
import io.peerlink.server.edge.auth.JwtIssuers;
import io.peerlink.server.edge.auth.Principal;
import io.peerlink.server.edge.auth.Scope;
import io.peerlink.state.v1.UserRole;
import io.peerlink.statemachine.Rejection;
import io.peerlink.text.IssuerNames;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** Validates and translates the requests of back ends, and changes of a group's settings. An empty caller is an operator. Invalid input throws {@link RouterException}. */
public final class ApplicationMapper {
    private static final int MEMBERS_MAX = 1_000;

    private ApplicationMapper() {}

    public static Command updateGroup(Principal caller, String group, UpdateGroupRequest request) {
        return Command.newBuilder()
                .setPeerRequest(PeerRequest.newBuilder()
                        .setCaller(FrameMapper.caller(caller))
                        .setRequest(Request.newBuilder()
                                .setChangeGroup(update(group, request).setNeedsRoomRights(!caller.has(Scope.MANAGE)))))
                .build();
    }

    public static Command updateAsOperator(String group, UpdateGroupRequest request) {
        return command(OperatorCommand.newBuilder().setChangeGroup(update(group, request)));
    }

    public static Command changeAsOperator(io.peerlink.protocol.v1.ChangeGroup request, ServerConfig.Limits limits) {
        Request change = GroupChangeMapper.command(request, limits).build();
        if (change.hasRefused()) {
            throw new RouterException(ErrorMapper.error(
                    Rejection.of(change.getRefused().getRejection()).orElseThrow()));
        }
        return command(OperatorCommand.newBuilder().setChangeGroup(change.getChangeGroup()));
    }

    public static Command suspend(String peer, boolean suspended) {
        return command(OperatorCommand.newBuilder()
                .setSuspend(OperatorCommand.Suspend.newBuilder().setPeer(peer).setSuspended(suspended)));
    }

    private static Command command(OperatorCommand.Builder command) {
        return Command.newBuilder().setOperatorCommand(command).build();
    }

    private static ChangeGroup.Builder update(String group, UpdateGroupRequest request) {
        ChangeGroup.Update.Builder update = ChangeGroup.Update.newBuilder();
        if (request.hasTitle()) {
            update.setTitle(request.getTitle());
        }
        if (request.hasTopic()) {
            update.setTopic(request.getTopic());
        }
        if (request.hasRetentionMs()) {
            update.setRetentionMs(request.getRetentionMs());
        }
        if (request.hasPrivate()) {
            update.setPrivate(request.getPrivate());
        }
        if (request.hasSharedHistory()) {
            update.setSharedHistory(request.getSharedHistory());
        }
        if (request.hasAnnouncements()) {
            update.setAnnouncements(request.getAnnouncements());
        }
        return ChangeGroup.newBuilder().setGroup(group).setUpdate(update);
    }

    public static Command grant(String peer, String issuer) {
        return Command.newBuilder()
                .setGrantBackEnd(GrantBackEnd.newBuilder().setPeer(peer).setIssuer(issuer))
                .build();
    }

    /**
     * @param name the peer name for the request's subject
     * @param request its profile has the stored values in the fields that it keeps
     */
    public static Command putUser(
            Optional<Principal> caller,
            ServerConfig.Access access,
            Issuer issuer,
            String name,
            PutUserRequest request) {
        boolean derived = request.getByName() ? issuer.derives(name) : !name.equals(request.getSubject());
        BackEndCommand.PutUser.Builder user =
                BackEndCommand.PutUser.newBuilder().setDerived(derived);
        user.getRegistrationBuilder()
                .setName(name)
                // If the subject is unknown, the user's first JWT binds the name.
                .setSubject(
                        issuer.nameClaim().equals("sub") && !request.getByName()
                                ? JwtIssuers.hashSubject(request.getSubject())
                                : ByteString.EMPTY)
                .setReserved(issuer.derives(name) ? !derived : isReservedForOther(access, issuer, name))
                .setAdmission(
                        access.registration() == ServerConfig.Registration.CLOSED
                                ? Admission.ADMISSION_NOBODY
                                : Admission.ADMISSION_OPEN);
        if (request.hasProfile()) {
            if (!ProfileMapper.isValid(request.getProfile())) {
                throw new RouterException(ErrorMapper.error(Rejection.BAD_PROFILE));
            }
            user.setProfile(ProfileMapper.command(name, request.getProfile()).toBuilder()
                    .setKeepDisplayName(request.getKeepDisplayName())
                    .setKeepDescription(request.getKeepDescription())
                    .setKeepTags(request.getKeepTags()));
        }
        if (request.hasSuspended()) {
            user.setSuspended(request.getSuspended());
        }
        switch (request.getRole()) {
            case USER_ROLE_MEMBER -> user.setRole(UserRole.USER_MEMBER);
            case USER_ROLE_GUEST -> user.setRole(UserRole.USER_GUEST);
            case USER_ROLE_UNSPECIFIED -> user.clearRole();
            case UNRECOGNIZED -> throw new RouterException(ErrorMapper.error(Rejection.BAD_REQUEST));
        }
        user.setHidePresence(request.getHidePresence());
        return command(
                caller, BackEndCommand.newBuilder().setIssuer(issuer.name()).setPutUser(user));
    }

    public static Command eraseUser(Optional<Principal> caller, Issuer issuer, String name) {
        return command(
                caller, BackEndCommand.newBuilder().setIssuer(issuer.name()).setEraseUser(name));
    }

    private static boolean isReservedForOther(ServerConfig.Access access, Issuer issuer, String name) {
        return !Issuer.reserving(access.issuers(), name).orElse(issuer).equals(issuer);
    }

    /** @param members peer names */
    public static Command putGroup(
            Optional<Principal> caller,
            ServerConfig config,
            Issuer issuer,
            Collection<String> members,
            List<String> pairUsers,
            PutGroupRequest request) {
        String group = Names.require(request.getGroup());
        if (request.getChannel() && request.getPair()) {
            throw new RouterException(
                    ErrorCode.BAD_REQUEST,
                    "a group cannot be both a channel and a room for two",
                    "set one of channel and pair");
        }
        if (request.getPair() && members.size() > 2) {
            throw new RouterException(
                    ErrorCode.BAD_REQUEST,
                    "a room for two cannot have " + members.size() + " members",
                    "name at most two, or omit pair");
        }
        BackEndCommand.Builder command = BackEndCommand.newBuilder().setIssuer(issuer.name());
        command.getPutGroupBuilder()
                .getGroupBuilder()
                .setGroup(group)
                .setReserved(issuer.derives(group) || isReservedForOther(config.access(), issuer, group))
                .setTitle(request.getTitle())
                .setTopic(request.getTopic())
                .setRetentionMs(request.getRetentionMs())
                .setChannel(request.getChannel())
                .setPair(request.getPair())
                .setSharedHistory(request.getSharedHistory())
                .setAnnouncements(request.getAnnouncements());
        command.getPutGroupBuilder()
                .addAllPairUsers(pairUsers)
                .getMembersBuilder()
                .setJoin(GroupChangeMapper.join(group, config.limits()))
                .addAllPeers(members);
        return command(caller, command);
    }

    public static void requirePair(PutGroupRequest request) {
        if (request.getPairUsersCount() > (request.getPair() ? 2 : 0)) {
            throw new RouterException(
                    ErrorCode.BAD_REQUEST,
                    "pair_users has at most two names, and only in a room for two",
                    "set pair, and name at most two users");
        }
    }

    public static void requireFewNames(int names) {
        if (names > MEMBERS_MAX) {
            throw new RouterException(
                    ErrorCode.BAD_REQUEST,
                    "too many names in one request (limit 1,000)",
                    "split the list into several requests");
        }
    }

    public static Command addMembers(
            Optional<Principal> caller, AddMembersRequest request, ServerConfig.Limits limits) {
        BackEndCommand.AddMembers.Builder members = BackEndCommand.AddMembers.newBuilder()
                .setJoin(GroupChangeMapper.join(Names.require(request.getGroup()), limits));
        for (String peer : request.getPeersList()) {
            members.addPeers(Names.canonical(peer)
                    .orElseThrow(() -> new RouterException(
                            ErrorCode.BAD_NAME,
                            '"' + ErrorMapper.printable(peer) + "\" is not a valid name",
                            "pass the name that creating the user returned, not its subject")));
        }
        if (request.getRoleValue() != 0) {
            members.setRole(GroupChangeMapper.role(request.getRole())
                    .orElseThrow(() -> new RouterException(ErrorMapper.error(Rejection.BAD_REQUEST)))
                    .getNumber());
        }
        if (request.hasVisibleAfter()) {
            members.setVisibleAfter(FrameMapper.unsigned(request.getVisibleAfter()));
        }
        return command(caller, BackEndCommand.newBuilder().setAddMembers(members));
    }

    /** @param formerReaders peer names */
    public static Command importRestrictions(
            Principal caller, Issuer issuer, ImportRestrictionsRequest request, List<String> formerReaders) {
        BackEndCommand.Builder command = BackEndCommand.newBuilder().setIssuer(issuer.name());
        command.getImportRestrictionsBuilder()
                .setGroup(Names.require(request.getGroup()))
                .setSharedAfter(FrameMapper.unsigned(request.getSharedAfter()))
                .addAllFormerReaders(formerReaders);
        return command(Optional.of(caller), command);
    }

    public static Command importNameSecrets(Principal caller, Issuer issuer, List<ByteString> secrets) {
        requireFewNames(secrets.size());
        if (secrets.stream().anyMatch(secret -> secret.size() != IssuerNames.SECRET_BYTES)) {
            throw new RouterException(
                    ErrorCode.BAD_REQUEST, "a secret for names must have 32 bytes", "pass the secrets of an export");
        }
        BackEndCommand.Builder command = BackEndCommand.newBuilder().setIssuer(issuer.name());
        command.getImportNameSecretsBuilder().addAllSecrets(secrets);
        return command(Optional.of(caller), command);
    }

    static Command command(Optional<Principal> caller, BackEndCommand.Builder command) {
        caller.map(FrameMapper::caller).ifPresent(command::setCaller);
        return Command.newBuilder()
                .setBackEndCommand(command.setByOperator(caller.isEmpty()))
                .build();
    }
}
