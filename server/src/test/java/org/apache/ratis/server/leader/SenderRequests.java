package org.apache.ratis.server.leader;

import java.util.UUID;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.statemachine.SnapshotInfo;

/** Gives tests the requests of Ratis' own snapshot sender, whose class is package-private. */
public final class SenderRequests {
    private SenderRequests() {}

    public static Iterable<InstallSnapshotRequestProto> of(
            RaftServer.Division leader, RaftPeerId follower, SnapshotInfo snapshot) {
        return new InstallSnapshotRequests(leader, follower, UUID.randomUUID().toString(), snapshot, 1_000);
    }
}
