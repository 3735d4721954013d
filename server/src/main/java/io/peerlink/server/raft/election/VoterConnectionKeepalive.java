package io.peerlink.server.raft.election;

import io.peerlink.server.raft.transport.RaftMembers;
import java.io.IOException;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.apache.ratis.client.impl.ClientProtoUtils;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.ReadIndexRequestProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.ProtoUtils;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a voter's connections usable: to the other voters for the next election, and to the listeners in case it wins.
 *
 * <p>After a long outage, gRPC backs off for up to two minutes before it reconnects, and TCP may take as long to notice
 * a connection that broke silently. This class sends a cheap read index request to each router that is not otherwise in
 * contact, and replaces the connection of one that does not reply. It runs on the caller's thread, which may block for
 * some seconds while an old connection closes.
 *
 * <p>A leader replaces a silent follower's connections without a probe. Heartbeats have their own connection, which a probe does not test,
 * and gRPC waits forever for a handshake whose reset was lost.
 */
// Ratis workaround: idle-connections
final class VoterConnectionKeepalive {
    private static final Logger LOGGER = LoggerFactory.getLogger(VoterConnectionKeepalive.class);
    private static final long PROBE_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(2);
    /** The silence after which the leader reconnects to a follower. It is also the interval of the leader's checks. */
    private static final long SILENT_MS = 10_000;

    private final RaftServer server;
    private final LongSupplier nanos;
    private final ClientId clientId = ClientId.randomId();
    /** The routers that did not answer the last probe. */
    private final Set<RaftPeerId> unreachable = ConcurrentHashMap.newKeySet();

    private long lastNanos;

    VoterConnectionKeepalive(RaftServer server, LongSupplier nanos) {
        this.server = server;
        this.nanos = nanos;
        this.lastNanos = nanos.getAsLong() - TimeUnit.MILLISECONDS.toNanos(SILENT_MS);
    }

    /**
     * Checks the connections to the other routers, unless the last check was recent.
     *
     * @param leader the leader that this router follows, which needs no probe; null if there is none or this router is the leader
     */
    void probe(RaftServer.Division division, @Nullable RaftPeerId leader) {
        long now = nanos.getAsLong();
        boolean leads = division.getInfo().isLeader();
        long pause = leads ? TimeUnit.MILLISECONDS.toNanos(SILENT_MS) : PROBE_INTERVAL_NANOS;
        if (now - lastNanos < pause) {
            return;
        }
        lastNanos = now;
        // Long election timeouts also space out the heartbeats.
        long silentMs = Math.max(SILENT_MS, 2L * division.properties().maxRpcTimeoutMs());
        Set<RaftPeerId> responsive = RaftMembers.responsive(division, silentMs);
        unreachable.removeAll(responsive);
        for (RaftPeer peer : RaftMembers.current(division.getRaftConf())) {
            if (!peer.getId().equals(leader)
                    && !peer.getId().equals(server.getId())
                    && !responsive.contains(peer.getId())) {
                if (leads) {
                    reconnect(peer);
                } else {
                    probe(division, peer);
                }
            }
        }
    }

    /** Replaces the router's channels. A failed channel backs off exponentially, whereas a new one connects immediately. */
    private void reconnect(RaftPeer router) {
        server.getServerRpc().handleException(router.getId(), new IOException("not reached"), true);
    }

    private void probe(RaftServer.Division division, RaftPeer router) {
        if (unreachable.remove(router.getId())) {
            reconnect(router);
        }
        RaftRpcRequestProto envelope = RaftRpcRequestProto.newBuilder()
                .setRequestorId(server.getId().toByteString())
                .setReplyId(router.getId().toByteString())
                .setRaftGroupId(
                        ProtoUtils.toRaftGroupIdProtoBuilder(division.getGroup().getGroupId()))
                .build();
        try {
            server.getServerRpc()
                    .async()
                    .readIndexAsync(ReadIndexRequestProto.newBuilder()
                            .setServerRequest(envelope)
                            .setClientRequest(
                                    ClientProtoUtils.toRaftClientRequestProto(probeRequest(division, router), false))
                            .build())
                    .whenComplete((reply, failure) -> {
                        // A running router always replies. An error may come from whatever has its old address.
                        if (failure != null) {
                            unreachable.add(router.getId());
                        }
                    });
        } catch (IOException e) {
            LOGGER.debug("failed to probe {}", router.getId(), e);
        }
    }

    /** Builds a valid read request, because the router parses it if it is the leader. */
    private RaftClientRequest probeRequest(RaftServer.Division division, RaftPeer router) {
        return RaftClientRequest.newBuilder()
                .setClientId(clientId)
                .setServerId(router.getId())
                .setGroupId(division.getGroup().getGroupId())
                .setMessage(Message.EMPTY)
                .setType(RaftClientRequest.readRequestType())
                .build();
    }
}
