package io.peerlink.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Status;
import io.peerlink.protocol.v1.DeadLetterChange;
import io.peerlink.protocol.v1.GetStatusResponse;
import io.peerlink.protocol.v1.ListQueuesResponse;
import io.peerlink.protocol.v1.OutboxGrpc;
import io.peerlink.protocol.v1.QueuesGrpc;
import io.peerlink.protocol.v1.RecipientStatus;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** A unary call must not deny a change that may have happened, or return part of a list as the whole. */
final class QueryResultTest extends ClientFixture {
    private static final MessageId MESSAGE = new MessageId("alice~bob", 1);

    private final FakeRouter router = router("r1");

    @Test
    void anUnansweredChangeHasAnUnknownOutcome() {
        List.of(QueuesGrpc.getServiceDescriptor(), OutboxGrpc.getServiceDescriptor())
                .forEach(service -> service.getMethods().forEach(method -> router.serve(method, request -> null)));
        PeerLinkClient client =
                start(builder(router).requestTimeout(Duration.ofMillis(300))).connect();
        WorkQueue queue = client.queue("jobs");

        CompletableFuture<?> read = queue.info();
        List<CompletableFuture<?>> changes = List.of(
                queue.purgeWaiting(),
                queue.purge(),
                queue.retry(),
                queue.pause(),
                client.retract(MESSAGE),
                client.cancel(MESSAGE),
                client.schedules().cancel(1));

        assertThat(changes).map(ClientFixture::errorOf).containsOnly(ErrorCode.OUTCOME_UNKNOWN);
        assertThat(errorOf(read)).isEqualTo(ErrorCode.UNAVAILABLE);
    }

    @Test
    void aRefusalIsDefiniteUnlessAnEarlierResponseWasLost() {
        Iterator<Status> responses = List.of(Status.PERMISSION_DENIED, Status.UNAVAILABLE, Status.PERMISSION_DENIED)
                .iterator();
        router.serve(OutboxGrpc.getRetractMessageMethod(), request -> {
            throw responses.next().asRuntimeException();
        });
        PeerLinkClient client = connect(router);

        assertThat(errorOf(client.retract(MESSAGE))).isEqualTo(ErrorCode.NOT_PERMITTED);
        assertThat(errorOf(client.retract(MESSAGE))).isEqualTo(ErrorCode.OUTCOME_UNKNOWN);
    }

    @Test
    void aPurgeThatFailsHalfwayDoesNotLookRefused() {
        router.serve(QueuesGrpc.getPurgeDeadLettersMethod(), request -> {
            if (request.getFirstSequence() > 0) {
                throw Status.PERMISSION_DENIED.asRuntimeException();
            }
            return DeadLetterChange.newBuilder().setCount(5).setNextSequence(6).build();
        });

        assertThat(errorOf(connect(router).queue("jobs").purge())).isEqualTo(ErrorCode.OUTCOME_UNKNOWN);
    }

    @Test
    void aRetractionDoesNotReturnPartOfItsRecipients() {
        router.serve(
                OutboxGrpc.getRetractMessageMethod(),
                request -> GetStatusResponse.newBuilder()
                        .setConversation("team")
                        .addRecipients(RecipientStatus.newBuilder().setPeer("bob"))
                        .setMore(true)
                        .build());

        // This router fails the query for the second page.
        assertThat(errorOf(connect(router).retract(MESSAGE))).isEqualTo(ErrorCode.OUTCOME_UNKNOWN);
    }

    @Test
    void aLongListIsComplete() {
        int total = 100_001;
        router.serve(QueuesGrpc.getListQueuesMethod(), request -> {
            int after = Integer.parseInt("0" + request.getAfterQueue());
            int last = Math.min(total, after + request.getPageSize());
            ListQueuesResponse.Builder page = ListQueuesResponse.newBuilder().setMore(last < total);
            for (int number = after + 1; number <= last; number++) {
                page.addQueuesBuilder().setQueue(Integer.toString(number));
            }
            return page.build();
        });

        assertThat(connect(router).queues().join().size()).isEqualTo(total);
    }

    @Test
    void aListThatCannotContinueFails() {
        router.serve(
                QueuesGrpc.getListQueuesMethod(),
                request -> ListQueuesResponse.newBuilder().setMore(true).build());

        assertThat(errorOf(connect(router).queues())).isEqualTo(ErrorCode.PROTOCOL_VIOLATION);
    }

    @Test
    void aRouterThatWouldIgnoreAFieldDoesNotGetTheCall() {
        PeerLinkClient client = connect(router);
        Chat chat = client.chat();

        List<CompletableFuture<?>> calls = List.of(
                chat.timeline("bob").latest(1),
                chat.timeline("bob").after(0, 1),
                chat.timeline("bob").changes("1", 1),
                chat.edit(MESSAGE, "new"),
                chat.react(MESSAGE, "+1"),
                chat.mute("bob"),
                client.ownData().reactions("", 1),
                client.groupSettings().update("team", GroupSettings.none().withTitle("")),
                client.groupSettings().update("team", GroupSettings.none().withDefaultRetention()),
                client.queue("jobs").update(QueueUpdate.none().withDefaultRetention()),
                client.backEnd("shop").putUser("1", "", "", List.of(), false),
                client.webhook().notifyUnreadAt("http://localhost/", Duration.ofSeconds(1)),
                client.tokens().create(Set.of(TokenScope.SELF), Optional.empty(), ""));

        assertThat(calls).map(ClientFixture::errorOf).containsOnly(ErrorCode.UPGRADE_PENDING);
    }
}
