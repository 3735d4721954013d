package io.peerlink.client.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.netty.shaded.io.netty.channel.DefaultEventLoop;
import io.peerlink.client.RouterTrust;
import io.peerlink.protocol.v1.RouterGrpc;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SharedChannelsTest {
    private static final SharedChannels.PoolKey KEY =
            new SharedChannels.PoolKey("127.0.0.1:7401", new DefaultEventLoop(), RouterTrust.plainText());

    private final SharedChannels shared = new SharedChannels();
    private final List<Wire> wires = new ArrayList<>();

    @Test
    void sessionsShareAConnectionUpToItsLimit() {
        List<ManagedChannel> all = take(SharedChannels.SESSIONS_MAX);
        assertThat(wires).hasSize(1);

        take(1);
        assertThat(wires).hasSize(2);

        all.get(7).shutdownNow();
        take(1);
        assertThat(wires).as("an existing connection has a free slot again").hasSize(2);
    }

    @Test
    void repeatedReconnectsMoveToANewConnectionWithoutAffectingOthers() {
        take(1);
        for (int i = 1; i < SharedChannels.TAKEN_MAX; i++) {
            take(1).get(0).shutdownNow();
        }
        assertThat(wires).hasSize(1);
        take(1).get(0).shutdownNow();
        assertThat(wires).hasSize(2);
        assertThat(wires.get(0).isShutdown()).isFalse();
        assertThat(wires.get(1).isShutdown()).isTrue();
    }

    @Test
    void differentAddressTrustOrThreadPreventsSharing() {
        take(1);
        shared.take(new SharedChannels.PoolKey("127.0.0.1:7402", KEY.loop(), KEY.trust()), this::connect);
        shared.take(
                new SharedChannels.PoolKey(KEY.address(), KEY.loop(), new RouterTrust.Authorities(List.of())),
                this::connect);
        shared.take(new SharedChannels.PoolKey(KEY.address(), new DefaultEventLoop(), KEY.trust()), this::connect);
        assertThat(wires).hasSize(4);

        shared.take(new SharedChannels.PoolKey(KEY.address(), KEY.loop(), RouterTrust.plainText()), this::connect);
        assertThat(wires).as("equal trust settings share a connection").hasSize(4);
    }

    @Test
    void lastSessionClosesTheConnection() {
        List<ManagedChannel> both = take(2);
        both.get(0).shutdownNow();
        both.get(0).shutdownNow();
        assertThat(wires.get(0).isShutdown()).isFalse();

        both.get(1).shutdownNow();
        assertThat(wires.get(0).isShutdown()).isTrue();
        assertThat(shared.size()).isZero();
    }

    @Test
    void retiredConnectionGetsNoNewSessionsButKeepsExistingOnes() {
        List<ManagedChannel> both = take(2);
        both.get(0).enterIdle();
        both.get(0).shutdownNow();
        assertThat(wires.get(0).isShutdown()).isFalse();
        assertThat(shared.size()).isZero();

        take(1);
        assertThat(wires).hasSize(2);
        both.get(1).enterIdle();
        both.get(1).shutdownNow();
        assertThat(wires.get(0).isShutdown()).isTrue();
        assertThat(wires.get(1).isShutdown()).isFalse();
    }

    @Test
    void shutdownCancelsOnlyTheSessionsOwnCalls() {
        List<ManagedChannel> both = take(2);
        Wire.Call first = call(both.get(0));
        Wire.Call second = call(both.get(1));
        both.get(0).shutdownNow();
        assertThat(first.cancelled).isTrue();
        assertThat(second.cancelled).isFalse();
    }

    private ManagedChannel connect() {
        wires.add(new Wire());
        return wires.get(wires.size() - 1);
    }

    private List<ManagedChannel> take(int channels) {
        return IntStream.range(0, channels)
                .mapToObj(any -> shared.take(KEY, this::connect))
                .toList();
    }

    private Wire.Call call(ManagedChannel channel) {
        channel.newCall(RouterGrpc.getSessionMethod(), CallOptions.DEFAULT)
                .start(new ClientCall.Listener<>() {}, new Metadata());
        List<Wire.Call> calls = wires.get(0).calls;
        return calls.get(calls.size() - 1);
    }
}
