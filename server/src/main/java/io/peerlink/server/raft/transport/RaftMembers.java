package io.peerlink.server.raft.transport;

import io.peerlink.server.config.ServerConfig;
import io.peerlink.server.config.ServerConfig.RouterAddress;
import io.peerlink.server.identity.RaftIds;
import io.peerlink.server.raft.RouterStatus.Member;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;

/** Converts between PeerLink's routers and Ratis' {@link RaftPeer}s. */
public final class RaftMembers {
    private RaftMembers() {}

    /** Returns the configured routers, all with equal priority: a candidate would wait for a dead router of higher priority. */
    public static RaftGroup group(ServerConfig config) {
        UUID id = UUID.nameUUIDFromBytes(("peerlink/" + config.clusterId()).getBytes(StandardCharsets.UTF_8));
        List<RaftPeer> peers = config.routers().stream()
                .map(router -> peer(router.id(), router))
                .toList();
        return RaftGroup.valueOf(RaftGroupId.valueOf(id), peers);
    }

    /** Returns those of the Raft ids that belong to a configured router, with that router's addresses. */
    public static List<RaftPeer> configured(ServerConfig config, List<String> raftIds) {
        return raftIds.stream()
                .flatMap(raftId -> config.routers().stream()
                        .filter(router -> router.id().equals(RaftIds.routerId(raftId)))
                        .map(router -> peer(raftId, router)))
                .toList();
    }

    /** Returns the id under which operators and clients know the peer. */
    public static String routerId(RaftPeerId peer) {
        return RaftIds.routerId(peer.toString());
    }

    private static RaftPeer peer(String raftId, RouterAddress router) {
        return RaftPeer.newBuilder()
                .setId(raftId)
                .setAddress(router.raft().toString())
                .setClientAddress(router.client().toString())
                .setStartupRole(role(router.listener()))
                .build();
    }

    public static List<RaftPeer> with(Collection<RaftPeer> peers, Member router) {
        RaftPeer added = RaftPeer.newBuilder()
                .setId(router.raftId())
                .setAddress(router.raftAddress())
                .setClientAddress(router.clientAddress())
                .setStartupRole(role(router.listener()))
                .build();
        return Stream.concat(peers.stream(), Stream.of(added)).toList();
    }

    private static RaftPeerRole role(boolean listener) {
        return listener ? RaftPeerRole.LISTENER : RaftPeerRole.FOLLOWER;
    }

    /** The log stores this role with each member. */
    public static boolean isListener(RaftPeer peer) {
        return peer.getStartupRole() == RaftPeerRole.LISTENER;
    }

    public static List<RaftPeer> voters(Collection<RaftPeer> peers) {
        return peers.stream().filter(peer -> !isListener(peer)).toList();
    }

    public static List<RaftPeer> listeners(Collection<RaftPeer> peers) {
        return peers.stream().filter(RaftMembers::isListener).toList();
    }

    /** Returns the voters and the listeners. Ratis' own methods omit the listeners unless they are given a role. */
    public static List<RaftPeer> current(RaftConfiguration routers) {
        return Stream.concat(
                        routers.getCurrentPeers().stream(), routers.getCurrentPeers(RaftPeerRole.LISTENER).stream())
                .toList();
    }

    /** Returns one peer for each router id, including routers that are leaving. During a replacement under the same id, that is the successor. */
    public static List<RaftPeer> all(RaftConfiguration routers) {
        List<RaftPeer> current = current(routers);
        Stream<RaftPeer> leaving = Stream.concat(
                        routers.getPreviousPeers().stream(), routers.getPreviousPeers(RaftPeerRole.LISTENER).stream())
                .filter(peer -> current.stream().noneMatch(hasId(routerId(peer.getId()))));
        return Stream.concat(current.stream(), leaving).toList();
    }

    /** Finds a voter or a listener, also one that is leaving. */
    public static Optional<RaftPeer> find(RaftConfiguration routers, RaftPeerId id) {
        return Optional.ofNullable(routers.getPeer(id, RaftPeerRole.FOLLOWER, RaftPeerRole.LISTENER));
    }

    /** Returns the followers that replied within this time. The set is empty unless this router is the leader. */
    public static Set<RaftPeerId> responsive(RaftServer.Division leader, long withinMs) {
        return leader.getInfo().getRoleInfoProto().getLeaderInfo().getFollowerInfoList().stream()
                .filter(follower -> follower.getLastRpcElapsedTimeMs() < withinMs)
                .map(follower -> RaftPeerId.valueOf(follower.getId().getId()))
                .collect(Collectors.toSet());
    }

    public static Predicate<RaftPeer> hasId(String id) {
        return peer -> routerId(peer.getId()).equals(id);
    }

    public static String names(Collection<RaftPeer> peers) {
        return peers.stream().map(peer -> routerId(peer.getId())).sorted().collect(Collectors.joining(", "));
    }
}
