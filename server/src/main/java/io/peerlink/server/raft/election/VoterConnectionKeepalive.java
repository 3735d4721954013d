package io.peerlink.server.raft.election;

import io.peerlink.server.raft.transport.RaftMembers;
import java.io.IOException;
import java.util.EnumSet;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.client.impl.ClientProtoUtils;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.ReadIndexRequestProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.util.ProtoUtils;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps routers able to reach each other. A connection that found nobody for long is not tried again for up to two minutes: a router that
 * had been alone for 70 s could not ask one that had been back for 6 s for its vote. And one that broke without a word, as when a machine loses
 * power, is mended by TCP alone, which may take as long again as it was broken. So those that are not heard otherwise are asked for the
 * read index, which costs nobody anything; who does not answer gets a new connection. Thread of the
 * caller, which may wait some seconds for an old connection to end.
 */
final class VoterConnectionKeepalive {
    private static final Logger LOGGER = LoggerFactory.getLogger(VoterConnectionKeepalive.class);
    private static final long EVERY_NANOS = TimeUnit.SECONDS.toNanos(2);
    /** A follower that answered its leader since then is busy at most; and how often a leader greets the others. */
    private static final long SILENT_MS = 10_000;

    /** Any other failure is an answer. */
    private static final Set<Status.Code> SILENCE = EnumSet.of(Status.Code.UNAVAILABLE, Status.Code.DEADLINE_EXCEEDED);

    private final RaftServer server;
    private final ClientId clientId = ClientId.randomId();
    /** Of the last greeting. Bound: the voters. */
    private final Set<RaftPeerId> unreachable = ConcurrentHashMap.newKeySet();

    private long lastNanos = System.nanoTime() - TimeUnit.MILLISECONDS.toNanos(SILENT_MS);

    VoterConnectionKeepalive(RaftServer server) {
        this.server = server;
    }

    /**
     * Greets the other voters, unless it did so a moment ago.
     *
     * @param leader whom this router follows, and hears; null: nobody, or it leads
     */
    void greet(RaftServer.Division division, @Nullable RaftPeerId leader) {
        long now = System.nanoTime();
        long pause = division.getInfo().isLeader() ? TimeUnit.MILLISECONDS.toNanos(SILENT_MS) : EVERY_NANOS;
        if (now - lastNanos < pause) {
            return;
        }
        lastNanos = now;
        Set<RaftPeerId> heard = RaftMembers.heard(division, SILENT_MS);
        unreachable.removeAll(heard);
        for (RaftPeer peer : division.getRaftConf().getCurrentPeers()) {
            if (!peer.getId().equals(leader) && !peer.getId().equals(server.getId()) && !heard.contains(peer.getId())) {
                greet(division, peer);
            }
        }
    }

    private void greet(RaftServer.Division division, RaftPeer fellow) {
        if (unreachable.remove(fellow.getId())) {
            // A channel that found nobody waits longer and longer before it tries again; a new one tries at once.
            server.getServerRpc().handleException(fellow.getId(), new IOException("not reached"), true);
        }
        RaftRpcRequestProto envelope = RaftRpcRequestProto.newBuilder()
                .setRequestorId(server.getId().toByteString())
                .setReplyId(fellow.getId().toByteString())
                .setRaftGroupId(
                        ProtoUtils.toRaftGroupIdProtoBuilder(division.getGroup().getGroupId()))
                .build();
        try {
            server.getServerRpc()
                    .async()
                    .readIndexAsync(ReadIndexRequestProto.newBuilder()
                            .setServerRequest(envelope)
                            .setClientRequest(
                                    ClientProtoUtils.toRaftClientRequestProto(question(division, fellow), false))
                            .build())
                    .whenComplete((reply, failure) -> {
                        if (failure != null
                                && SILENCE.contains(
                                        Status.fromThrowable(failure).getCode())) {
                            unreachable.add(fellow.getId());
                        }
                    });
        } catch (IOException e) {
            LOGGER.debug("cannot greet {}", fellow.getId(), e);
        }
    }

    /** Whoever leads looks into it. */
    private RaftClientRequest question(RaftServer.Division division, RaftPeer fellow) {
        return RaftClientRequest.newBuilder()
                .setClientId(clientId)
                .setServerId(fellow.getId())
                .setGroupId(division.getGroup().getGroupId())
                .setMessage(Message.EMPTY)
                .setType(RaftClientRequest.readRequestType())
                .build();
    }
}
