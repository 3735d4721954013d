package io.peerlink.client.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.client.ErrorCode;
import io.peerlink.client.PeerLinkException;
import io.peerlink.protocol.v1.CreateGroup;
import io.peerlink.protocol.v1.PutUserRequest;
import io.peerlink.protocol.v1.Request;
import io.peerlink.protocol.v1.Requests;
import org.junit.jupiter.api.Test;

final class RecentRequestsTest {
    @Test
    void anOlderRouterGetsAnEmptyRequestInPlaceOfNewSettings() {
        Request request = Request.newBuilder()
                .setCreateGroup(CreateGroup.newBuilder().setTopic("News"))
                .build();
        PendingRequest.Change<String> change = new PendingRequest.Change<>(request, 0, (subject, _) -> subject);
        Requests.Builder frame = Requests.newBuilder();

        change.routerSupports(19);
        change.addTo(frame, null);
        change.routerSupports(18);
        change.addTo(frame, null);
        change.fail(new PeerLinkException(ErrorCode.BAD_REQUEST, "empty", "", false));

        assertThat(frame.getRequestsList()).containsExactly(request, Request.getDefaultInstance());
        assertThat(change.future().handle((_, failure) -> ((PeerLinkException) failure).code()))
                .isCompletedWithValue(ErrorCode.UPGRADE_PENDING);
    }

    @Test
    void anOlderRouterDoesNotGetAFieldThatItWouldIgnore() {
        PutUserRequest hidden =
                PutUserRequest.newBuilder().setHidePresence(true).build();

        assertThat(RecentRequests.isTooNew(hidden, 19)).isTrue();
        assertThat(RecentRequests.isTooNew(hidden, 20)).isFalse();
        assertThat(RecentRequests.isTooNew(PutUserRequest.getDefaultInstance(), 19))
                .isFalse();
    }
}
