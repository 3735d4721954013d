package io.peerlink.server.edge.protocol;

import com.google.protobuf.ByteString;
import io.peerlink.log.v1.Admission;
import io.peerlink.log.v1.BackEndCommand;
import io.peerlink.log.v1.ChangeGroup;
import io.peerlink.log.v1.Command;
import io.peerlink.log.v1.GrantBackEnd;
import io.peerlink.log.v1.JoinGroup;
import io.peerlink.log.v1.PeerRequest;
import io.peerlink.log.v1.Request;
import io.peerlink.protocol.v1.AddMembersRequest;
import io.peerlink.protocol.v1.ErrorCode;
import io.peerlink.protocol.v1.PutUserRequest;
import io.peerlink.protocol.v1.UpdateGroupRequest;
import io.peerlink.server.config.Issuer;
import io.peerlink.server.config.ServerConfig;
import io.peerlink.server.edge.auth.JwtIssuers;
import io.peerlink.server.edge.auth.Principal;
import io.peerlink.statemachine.Rejection;

/** Validates and translates the requests of back ends, and changes of a group's settings. Invalid input throws {@link RouterException}. */
public final class ApplicationMapper {
    private static final int MEMBERS_MAX = 1_000;

    private ApplicationMapper() {}

    public static Command updateGroup(Principal caller, String group, UpdateGroupRequest request) {
        ChangeGroup.Update.Builder update = ChangeGroup.Update.newBuilder();
        if (request.hasTitle()) {
            update.setTitle(request.getTitle());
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
        return Command.newBuilder()
                .setPeerRequest(PeerRequest.newBuilder()
                        .setCaller(FrameMapper.caller(caller))
                        .setRequest(Request.newBuilder()
                                .setChangeGroup(
                                        ChangeGroup.newBuilder().setGroup(group).setUpdate(update))))
                .build();
    }

    public static Command grant(String peer, String issuer) {
        return Command.newBuilder()
                .setGrantBackEnd(GrantBackEnd.newBuilder().setPeer(peer).setIssuer(issuer))
                .build();
    }

    /** @param name the peer name for the request's subject */
    public static Command putUser(
            Principal caller, ServerConfig.Access access, Issuer issuer, String name, PutUserRequest request) {
        boolean derived = !name.equals(request.getSubject());
        BackEndCommand.PutUser.Builder user =
                BackEndCommand.PutUser.newBuilder().setDerived(derived);
        user.getRegistrationBuilder()
                .setName(name)
                // With another name claim the subject is unknown, and the user's first JWT binds the name.
                .setSubject(
                        issuer.nameClaim().equals("sub")
                                ? JwtIssuers.hashSubject(request.getSubject())
                                : ByteString.EMPTY)
                .setReserved(
                        issuer.derives(name)
                                ? !derived
                                : !Issuer.reserving(access.issuers(), name)
                                        .orElse(issuer)
                                        .equals(issuer))
                .setAdmission(
                        access.registration() == ServerConfig.Registration.CLOSED
                                ? Admission.ADMISSION_NOBODY
                                : Admission.ADMISSION_OPEN);
        if (request.hasProfile()) {
            if (!ProfileMapper.isValid(request.getProfile())) {
                throw new RouterException(ErrorMapper.error(Rejection.BAD_PROFILE));
            }
            user.setProfile(ProfileMapper.command(name, request.getProfile()));
        }
        return command(
                caller, BackEndCommand.newBuilder().setIssuer(issuer.name()).setPutUser(user));
    }

    public static Command eraseUser(Principal caller, Issuer issuer, String name) {
        return command(
                caller, BackEndCommand.newBuilder().setIssuer(issuer.name()).setEraseUser(name));
    }

    public static Command addMembers(Principal caller, AddMembersRequest request, ServerConfig.Limits limits) {
        if (request.getPeersCount() > MEMBERS_MAX) {
            throw new RouterException(
                    ErrorCode.BAD_REQUEST,
                    "too many names in one request (limit 1,000)",
                    "split the list into several requests");
        }
        BackEndCommand.AddMembers.Builder members = BackEndCommand.AddMembers.newBuilder()
                .setJoin(JoinGroup.newBuilder()
                        .setGroup(Names.require(request.getGroup()))
                        .setMembershipsMax(limits.groupsPerPeer())
                        .setMembersMax(limits.membersPerGroup()));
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
        return command(caller, BackEndCommand.newBuilder().setAddMembers(members));
    }

    private static Command command(Principal caller, BackEndCommand.Builder command) {
        return Command.newBuilder()
                .setBackEndCommand(command.setCaller(FrameMapper.caller(caller)))
                .build();
    }
}
