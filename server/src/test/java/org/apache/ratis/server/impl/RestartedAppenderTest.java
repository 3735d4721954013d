package org.apache.ratis.server.impl;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Proxy;
import java.util.List;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.Timestamp;
import org.junit.jupiter.api.Test;

final class RestartedAppenderTest {
    private final RaftServer.Division leader = (RaftServer.Division) Proxy.newProxyInstance(
            RaftServer.Division.class.getClassLoader(),
            new Class<?>[] {RaftServer.Division.class},
            (proxy, method, arguments) -> RaftConfigurationImpl.newBuilder()
                    .setConf(List.of(peer("n1"), peer("n2")))
                    .setLogEntryIndex(0)
                    .build());

    private static RaftPeer peer(String id) {
        return RaftPeer.newBuilder().setId(id).build();
    }

    private boolean isCaughtUp(String id) {
        FollowerInfoImpl follower = new FollowerInfoImpl(
                RaftGroupMemberId.valueOf(RaftPeerId.valueOf("n1"), RaftGroupId.randomId()),
                peer(id),
                any -> peer(id),
                Timestamp.currentTime(),
                1,
                false);
        RestartedAppender.keepCaughtUp(leader, follower);
        return follower.isCaughtUp();
    }

    @Test
    void onlyJoiningRouterMustCatchUp() {
        assertThat(isCaughtUp("n2")).isTrue();
        assertThat(isCaughtUp("n4")).isFalse();
    }
}
