package io.peerlink.statemachine;

import com.google.protobuf.ByteString;
import io.peerlink.log.v1.AssignPeer;
import io.peerlink.log.v1.BackEndCommand;
import io.peerlink.log.v1.Command;
import io.peerlink.log.v1.CreateGroup;
import io.peerlink.log.v1.GrantBackEnd;
import io.peerlink.log.v1.JwtGrant;
import io.peerlink.log.v1.OpenSession;
import io.peerlink.log.v1.RegisterPeer;
import io.peerlink.state.v1.UserRole;
import java.util.List;

/** Builds the commands of JWT issuers and their back ends. A back end is a session with incarnation 1. */
final class BackEndCommands {
    private BackEndCommands() {}

    static Command register(String issuer, String name) {
        return Command.newBuilder()
                .setRegisterPeer(RegisterPeer.newBuilder().setName(name).setIssuer(issuer))
                .build();
    }

    static Command open(String issuer, String name) {
        return Command.newBuilder()
                .setOpenSession(OpenSession.newBuilder()
                        .setPeer(name)
                        .setJwt(JwtGrant.newBuilder().setIssuer(issuer).setExpiresAtMs(Long.MAX_VALUE)))
                .build();
    }

    /** @param issuer empty revokes the grant */
    static Command grant(String peer, String issuer) {
        return Command.newBuilder()
                .setGrantBackEnd(GrantBackEnd.newBuilder().setPeer(peer).setIssuer(issuer))
                .build();
    }

    static Command assign(String peer, String issuer) {
        return Command.newBuilder()
                .setAssignPeer(AssignPeer.newBuilder().setPeer(peer).setIssuer(issuer))
                .build();
    }

    static Command setRole(String backEnd, String issuer, String user, UserRole role) {
        Command.Builder command = suspend(backEnd, issuer, user, false).toBuilder();
        command.getBackEndCommandBuilder().getPutUserBuilder().clearSuspended().setRole(role);
        return command.build();
    }

    static Command suspend(String backEnd, String issuer, String user, boolean suspended) {
        return build(
                backEnd,
                issuer,
                BackEndCommand.newBuilder()
                        .setPutUser(BackEndCommand.PutUser.newBuilder()
                                .setRegistration(RegisterPeer.newBuilder().setName(user))
                                .setSuspended(suspended)));
    }

    static Command putGroup(String backEnd, String issuer, String group, String... members) {
        return putGroup(backEnd, issuer, CreateGroup.newBuilder().setGroup(group), 0, members);
    }

    /** @param groupsMax the limit on each member's managed groups */
    static Command putGroup(
            String backEnd, String issuer, CreateGroup.Builder group, int groupsMax, String... members) {
        BackEndCommand.Builder command = BackEndCommand.newBuilder();
        command.getPutGroupBuilder()
                .setGroup(group)
                .getMembersBuilder()
                .addAllPeers(List.of(members))
                .getJoinBuilder()
                .setGroup(group.getGroup())
                .setMembershipsMax(1)
                .setManagedMembershipsMax(groupsMax);
        return build(backEnd, issuer, command);
    }

    static Command putSharedGroup(String backEnd, String issuer, String group, String... members) {
        return putGroup(
                backEnd, issuer, CreateGroup.newBuilder().setGroup(group).setSharedHistory(true), 0, members);
    }

    static BackEndCommand.Imported imported(String sender, long sentAtMs, String body) {
        return BackEndCommand.Imported.newBuilder()
                .setSender(sender)
                .setSentAtMs(sentAtMs)
                .setBody(ByteString.copyFromUtf8(body))
                .build();
    }

    static Command importMessages(
            String backEnd, String issuer, String group, long after, BackEndCommand.Imported... messages) {
        BackEndCommand.Builder command = BackEndCommand.newBuilder();
        command.getImportMessagesBuilder().setGroup(group).setAfter(after).addAllMessages(List.of(messages));
        return build(backEnd, issuer, command);
    }

    static Command mark(String backEnd, String issuer, long file, String name, String member, Long... fields) {
        BackEndCommand.Builder command = BackEndCommand.newBuilder();
        command.getPutImportMarksBuilder()
                .setFile(file)
                .addMarksBuilder()
                .setName(name)
                .setMember(member)
                .addAllFields(List.of(fields));
        return build(backEnd, issuer, command);
    }

    private static Command build(String backEnd, String issuer, BackEndCommand.Builder command) {
        return Command.newBuilder()
                .setBackEndCommand(
                        command.setCaller(TokenCommands.byKey(backEnd)).setIssuer(issuer))
                .build();
    }
}
