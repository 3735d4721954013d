package io.peerlink.client.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.client.ErrorCode;
import io.peerlink.client.PeerLinkException;
import io.peerlink.protocol.v1.CreateGroup;
import io.peerlink.protocol.v1.CreateQueue;
import io.peerlink.protocol.v1.CreateTokenRequest;
import io.peerlink.protocol.v1.GetHistoryRequest;
import io.peerlink.protocol.v1.Profile;
import io.peerlink.protocol.v1.PutGroupRequest;
import io.peerlink.protocol.v1.PutUserRequest;
import io.peerlink.protocol.v1.QueueSettings;
import io.peerlink.protocol.v1.Request;
import io.peerlink.protocol.v1.Requests;
import io.peerlink.protocol.v1.SetProfile;
import io.peerlink.protocol.v1.TokenScope;
import io.peerlink.schema.RequestFormats;
import java.util.List;
import org.junit.jupiter.api.Test;

final class RecentRequestsTest {
    @Test
    void anOlderRouterGetsAnEmptyRequestInPlaceOfNewSettings() {
        List<Request.Builder> requests = List.of(
                Request.newBuilder().setCreateGroup(CreateGroup.newBuilder().setTitle("Team")),
                Request.newBuilder().setCreateGroup(CreateGroup.newBuilder().setRetentionMs(1_000)),
                Request.newBuilder()
                        .setCreateQueue(CreateQueue.newBuilder()
                                .setSettings(QueueSettings.newBuilder().setRetentionMs(1_000))),
                Request.newBuilder()
                        .setSetProfile(SetProfile.newBuilder()
                                .setProfile(Profile.newBuilder().setListed(false))));
        for (Request.Builder request : requests) {
            PendingRequest.Change<String> change =
                    new PendingRequest.Change<>(request.build(), 0, (subject, at) -> subject);
            Requests.Builder frame = Requests.newBuilder();

            change.routerSupports(15);
            change.addTo(frame, null);
            change.routerSupports(14);
            change.addTo(frame, null);
            change.fail(new PeerLinkException(ErrorCode.BAD_REQUEST, "empty", "", false));

            assertThat(frame.getRequestsList()).containsExactly(request.build(), Request.getDefaultInstance());
            assertThat(change.future().handle((done, failure) -> ((PeerLinkException) failure).code()))
                    .isCompletedWithValue(ErrorCode.UPGRADE_PENDING);
        }
    }

    @Test
    void someFieldsNeedTheirFormatOnlyInSomeCases() {
        assertThat(RequestFormats.neededByCluster(
                        Profile.newBuilder().setListed(false).build()))
                .isEqualTo(15);
        assertThat(RequestFormats.neededByCluster(
                        Profile.newBuilder().setListed(true).build()))
                .isZero();
        GetHistoryRequest byName =
                GetHistoryRequest.newBuilder().setByName(true).build();
        assertThat(RequestFormats.neededByRouter(byName)).isEqualTo(15);
        assertThat(RequestFormats.neededByCluster(byName)).isZero();
    }

    @Test
    void anOlderRouterDoesNotGetASuspensionThatItWouldIgnore() {
        for (Object request : List.of(
                PutUserRequest.newBuilder().setSuspended(false).build(),
                PutGroupRequest.getDefaultInstance(),
                CreateTokenRequest.newBuilder()
                        .addScopes(TokenScope.SCOPE_INTERACT)
                        .build())) {
            assertThat(RecentRequests.isTooNew(request, 15)).isTrue();
            assertThat(RecentRequests.isTooNew(request, 16)).isFalse();
        }
        assertThat(RecentRequests.isTooNew(PutUserRequest.getDefaultInstance(), 15))
                .isFalse();
    }
}
