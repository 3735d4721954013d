package io.peerlink.server.raft.node;

import io.peerlink.server.config.ServerConfig;
import io.peerlink.server.raft.MembershipChange;
import io.peerlink.server.raft.MembershipOutcome;
import io.peerlink.server.raft.MembershipOutcome.Reason;
import io.peerlink.server.raft.RouterStatus.Member;
import io.peerlink.server.raft.transport.RaftMembers;
import java.util.List;
import java.util.Optional;
import org.apache.ratis.protocol.RaftPeer;

/** Refuses the membership changes that roles rule out. */
final class ListenerRules {
    private ListenerRules() {}

    /** Returns the refusal, if there is one. */
    static Optional<MembershipOutcome> check(List<RaftPeer> current, MembershipChange change) {
        if (change instanceof MembershipChange.Add add) {
            return sameRole(current, add.router().id(), add.router()).or(() -> hasRoom(current, add.router()));
        }
        if (change instanceof MembershipChange.Replace replace) {
            return sameRole(current, replace.oldRouterId(), replace.router())
                    .or(() -> sameRole(current, replace.router().id(), replace.router()));
        }
        String leaving = ((MembershipChange.Remove) change).routerId();
        return RaftMembers.voters(current).stream().allMatch(RaftMembers.hasId(leaving))
                ? Optional.of(new MembershipOutcome.Refused(
                        Reason.LAST_VOTER, leaving + " is the last voter, and a cluster needs at least one"))
                : Optional.empty();
    }

    private static Optional<MembershipOutcome> sameRole(List<RaftPeer> current, String id, Member joining) {
        return current.stream()
                .filter(RaftMembers.hasId(id))
                .filter(member -> RaftMembers.isListener(member) != joining.listener())
                .findFirst()
                .map(member -> new MembershipOutcome.Refused(
                        Reason.ROLE_CHANGE,
                        id + (joining.listener() ? " is a voter, and a listener" : " is a listener, and a voter")
                                + " cannot take its place"));
    }

    private static Optional<MembershipOutcome> hasRoom(List<RaftPeer> current, Member joining) {
        boolean full = current.size() >= ServerConfig.ROUTERS_MAX
                && (joining.listener() || current.stream().anyMatch(RaftMembers::isListener))
                && current.stream().noneMatch(RaftMembers.hasId(joining.id()));
        return full
                ? Optional.of(new MembershipOutcome.Refused(
                        Reason.FULL, "a cluster with listeners has at most " + ServerConfig.ROUTERS_MAX + " routers"))
                : Optional.empty();
    }
}
