package io.peerlink.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.protocol.v1.ChatGrpc;
import io.peerlink.protocol.v1.ConversationSummary;
import io.peerlink.protocol.v1.ListConversationsResponse;
import org.junit.jupiter.api.Test;

final class ConversationsTest extends ClientFixture {
    @Test
    void theFirstUnreadMessageComesFromTheRouter() {
        FakeRouter router = router("r1");
        ConversationSummary read =
                ConversationSummary.newBuilder().setReadUpToSequence(7).build();
        router.serve(
                ChatGrpc.getListConversationsMethod(),
                request -> ListConversationsResponse.newBuilder()
                        .addConversations(read.toBuilder().setUnread(3).setFirstUnread(301))
                        .addConversations(read)
                        .build());

        assertThat(connect(router).chat().conversations("", 3).join().items())
                .extracting(Conversation::firstUnread)
                .containsExactly(301L, 0L);
    }
}
