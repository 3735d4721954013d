package io.peerlink.client;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.peerlink.protocol.v1.GetHistoryResponse;
import io.peerlink.protocol.v1.GroupsGrpc;
import io.peerlink.protocol.v1.Messages;
import io.peerlink.protocol.v1.Posted;
import io.peerlink.protocol.v1.RouterFrame;
import io.peerlink.protocol.v1.Signal;
import io.peerlink.protocol.v1.Watching;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

final class ChannelSelectionTest extends ClientFixture {
    private final FakeRouter router = router("r1");
    private final List<String> reads = new CopyOnWriteArrayList<>();

    ChannelSelectionTest() {
        router.serve(
                GroupsGrpc.getGetGroupMethod(),
                request -> io.peerlink.protocol.v1.GroupInfo.newBuilder()
                        .setGroup(request.getGroup())
                        .setChannel(true)
                        .setRole(io.peerlink.protocol.v1.GroupRole.MEMBER)
                        .build());
        router.history = request -> {
            reads.add(request.getConversation());
            return GetHistoryResponse.getDefaultInstance();
        };
    }

    private void signal(Signal.Builder signal) {
        router.streams.get(0).send(RouterFrame.newBuilder().setSignal(signal));
    }

    @Test
    void aContinuedChannelIsNotReadAgain() {
        Chat chat = connect(router).chat();
        ChannelWatch old = chat.watchChannel("old", 0, message -> {});
        chat.watchChannel("new", 0, message -> {});

        signal(Signal.newBuilder().setWatching(Watching.newBuilder().addContinuedChannels("old")));
        signal(Signal.newBuilder()
                .setPosted(Posted.newBuilder()
                        .addMessages(Messages.newBuilder()
                                .setConversation("old")
                                .setGroup("old")
                                .setSender("ann")
                                .setFirstSequence(1)
                                .addBodies(ByteString.EMPTY))));
        await().until(() -> reads.contains("old") || (old.position() == 1 && !reads.isEmpty()));
        assertThat(reads).containsExactly("new");

        signal(Signal.newBuilder().setWatching(Watching.getDefaultInstance()));
        await().untilAsserted(() -> assertThat(reads).containsExactlyInAnyOrder("new", "new", "old"));
    }
}
